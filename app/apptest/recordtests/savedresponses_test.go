package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestASavedCannedResponseIsOfferedToItsAuthorAndItsTeam(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "Desk"})
	technician := func(name string, fields apptest.Fields) *apptest.App {
		fields["title"], fields["roles"] = name, []string{"technician"}
		id := p.Create(t, "person", fields)
		p.Settle(t)
		return p.As(id)
	}
	leo, mia, outsider := technician(
		"Leo", apptest.Fields{"team": team},
	), technician("Mia", apptest.Fields{"team": team}), technician("Olga", apptest.Fields{})
	leo.Create(t, "canned_response", apptest.Fields{"title": "Own", "response_text": "Only for Leo"})
	leo.Create(t, "canned_response", apptest.Fields{"title": "Shared", "response_text": "About {title}", "team": team})
	path := "/records/" + p.CreateIncident(t, apptest.Fields{"title": "No sound"}) + "/replies"
	p.Settle(t)
	apptest.AssertContains(t, leo.Body(t, path), "Only for Leo", "About No sound")
	apptest.AssertContains(t, mia.Body(t, path), "About No sound")
	apptest.AssertOmits(t, mia.Body(t, path), "Only for Leo")
	apptest.AssertOmits(t, outsider.Body(t, path), "Only for Leo", "About No sound")
}
