package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

func pagesOn(t *testing.T, phone *apptest.Phone) []peopleservice.PhonePage {
	return apptest.PhoneData[peopleservice.PhonePages](t, phone, "pages").Pages
}

func TestAPhoneAcknowledgesOnlyTheEscalationThatItShowed(t *testing.T) {
	ana, ben := leaderAndLaptop(t, nil)
	handset := ana.OnPhone(ben.Actor().Person.String())
	acknowledgeNew := func() apptest.PhoneAction {
		id := reportCritical(t, ana)
		ana.Settle(t)
		ana.Clock.Advance(time.Minute)
		page := pagesOn(t, handset)[0]
		if page.Record.ID != id || page.Requester != "Eva" || page.Priority != "1" {
			t.Fatalf("the newest page is %+v", page)
		}
		return handset.NewAction("acknowledge", id, apptest.Fields{"page": page.ID})
	}
	late, overtaken := acknowledgeNew(), acknowledgeNew()
	ana.Clock.Advance(40 * time.Minute) // Ana is paged, and then Ben again
	for range 2 {
		result := handset.Send(t, late)
		incident := ana.Record(t, late.Record)
		log := paging.Log(incident)
		if result.State != phone.Committed || len(log) != 1 || incident.Ref("assignee") != ben.Actor().Person {
			t.Fatalf("the action is %+v, and the log has %+v", result, log)
		}
	}
	handset.Do(t, "acknowledge", late.Record, late.Input)

	apptest.Post[any](t, ana, "/pages/"+overtaken.Record+"/acknowledge", nil)
	handset.AssertRefused(t, overtaken.Path(), overtaken, "took this incident before")
	ana.Clock.Advance(time.Minute)
	ana.Set(t, overtaken.Record, "assignee", nil)
	ana.Settle(t)
	handset.AssertRefused(t, overtaken.Path(), overtaken, "no longer open")
	if pages := pagesOn(t, handset); len(pages) != 1 {
		t.Errorf("want the page of the new escalation, got %+v", pages)
	}
}

func TestAPhoneGetsTheRotaButNoRestrictedPage(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart))
	me := p.Actor().Person
	p.Set(t, me.String(), "emergency_phone", "+447700900123")
	createRota(t, p, me)
	id := p.Create(t, "incident", apptest.Fields{
		"title": "Payroll", "caller_name": "Eva", "channel": "phone", "impact": "1", "urgency": "1",
		record.FieldRestrictedTo: p.CreateTeam(t, "HR", p),
	})
	p.Settle(t)
	p.Clock.Advance(time.Minute)
	phone := p.OnPhone(me.String())
	allowed := pagesOn(t, p.OnPhoneAs(site.Principal{Person: me, Scope: &site.Scope{Restricted: true}}))
	if hidden := pagesOn(t, phone); len(hidden) != 0 || len(allowed) != 1 {
		t.Fatalf("without the policy the phone has %+v, and with it %+v", hidden, allowed)
	}
	action := phone.NewAction("acknowledge", id, apptest.Fields{"page": allowed[0].ID})
	phone.AssertRefused(t, action.Path(), action, "restricted")

	shifts := apptest.PhoneData[peopleservice.PhoneOnCall](t, phone, "on-call").Rotas[0].Shifts
	if shifts[0].Person.Phone != "+447700900123" || shifts[len(shifts)-1].End.Before(p.Clock.Now().AddDate(0, 0, 28)) {
		t.Errorf("the shifts are %+v", shifts)
	}
	before := phone.Body(t, "/phone/data/on-call")
	if p.Clock.Advance(time.Hour); phone.Body(t, "/phone/data/on-call") != before {
		t.Error("the data changes with the time of day")
	}
}
