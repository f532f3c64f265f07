package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestATeamIsToldWhenItsRestrictionEnds(t *testing.T) {
	p, hr := siteWithHR(t)
	hanna := p.As(p.Create(t, "person", apptest.Fields{"title": "Hanna", "roles": []string{"technician"}, "team": hr}))
	otto := p.Create(t, "person", apptest.Fields{"title": "Otto", "roles": []string{"technician"}})
	legal := p.Create(t, "team", apptest.Fields{"title": "Legal", "members": []string{otto, p.Actor().Person.String()}})
	p.PublishFile(t, "automation/tidy.yaml", "label: Tidy\nwhen: [replied]\nthen:\n  fields: {restricted_to: none}\n")
	restricted := func() string {
		id := p.CreateIncident(t, apptest.Fields{"title": confidentialWord, "restricted_to": hr})
		waitForTeamSpace(t, p, id, hr)
		return id
	}
	moved, lifted := restricted(), restricted()
	number := p.Record(t, moved).Text("number")
	p.Set(t, moved, "restricted_to", legal)
	p.Comment(t, lifted, "replies", "Done")
	hanna.WaitForText(t, "/notifications", "The rule “Tidy” lifted the restriction")
	hanna.WaitForText(t, "/notifications", number+": "+p.Desk().NameOf(p.Actor().Person)+" moved the restriction")
	apptest.AssertOmits(t, hanna.Body(t, "/notifications"), confidentialWord)
	apptest.AssertOmits(t, p.As(otto).Body(t, "/notifications"), "the restriction")
}
