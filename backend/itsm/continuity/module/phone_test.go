package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site/phone"
)

func TestOfflinePhoneActivationJoinsTheLaptopsEvent(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	plan := p.Create(t, "plan", apptest.Fields{"title": "Power cut"})
	alert, servers := createPlanStep(t, p, plan, "Alert", 5, nil), createPlanStep(t, p, plan, "Servers", 5, nil)
	handset := p.OnPhone(p.Actor().Person.String())
	steps := apptest.PhoneData[continuityservice.PhonePlans](t, handset, "plans").Plans[0].Steps
	start, own := p.Clock.Now(), uuid.NewString()
	var outbox []apptest.PhoneAction
	offline := func(name string, input apptest.Fields) string {
		p.Clock.Advance(time.Minute)
		outbox = append(outbox, handset.NewAction(name, own, input))
		p.Clock.Advance(time.Minute)
		return outbox[len(outbox)-1].ID
	}

	offline("plan-start", apptest.Fields{"plan": plan, "occasion": "exercise", "steps": steps})
	p.Edit(t, servers, apptest.Fields{"op": "archive"}) // the phone still shows this step
	event := "/continuity/events/" + startExercise(t, p, plan)
	mistake := offline("plan-step", apptest.Fields{"step": alert, "what": "done"})
	apptest.Post[any](t, p, event+"/ticks", apptest.Fields{"step": alert, "what": "begun"})
	offline("plan-step", apptest.Fields{"step": alert, "what": "reopened", "undoes": []string{mistake}})
	offline("plan-step", apptest.Fields{"step": servers, "what": "skipped"})
	offline("plan-step", apptest.Fields{"what": "noted", "text": "Power is back"})
	p.Clock.Advance(time.Hour)
	for _, action := range slices.Concat(outbox, outbox) {
		if result := handset.Send(t, action); result.State != phone.Committed {
			t.Fatalf("%+v is %+v", action, result)
		}
	}

	view := apptest.Get[continuityservice.EventView](t, p, event)
	var lines []string
	for _, line := range view.Timeline {
		lines = append(lines, fmt.Sprintf("%.0f %s", line.At.Sub(start).Minutes(), line.What))
	}
	if want := []string{"1 started", "2 started", "3 done", "4 begun", "5 reopened", "7 skipped", "9 noted"}; !slices.Equal(lines, want) {
		t.Errorf("the timeline is %q, want %q", lines, want)
	}
	if view.Steps[0].Status != "begun" || view.Steps[1].Status != "left_out" {
		t.Errorf("reopening must undo only what the phone showed: %+v", view.Steps)
	}
	events := apptest.PhoneData[continuityservice.PhoneEvents](t, handset, "events").Events
	if len(events) != 1 || len(events[0].Records) != 2 || len(events[0].Progress) != 2 {
		t.Fatalf("want one event with two records and two entries that count: %+v", events)
	}
	handset.Do(t, "plan-step", events[0].Records[1], apptest.Fields{"step": servers, "what": "done"})
	unknown := handset.NewAction("plan-step", own, apptest.Fields{"step": plan, "what": "done"})
	handset.AssertRefused(t, unknown.Path(), unknown, "no such step")

	before := handset.Body(t, "/phone/data/events") + handset.Body(t, "/phone/data/plans")
	if p.Clock.Advance(time.Hour); handset.Body(t, "/phone/data/events")+handset.Body(t, "/phone/data/plans") != before {
		t.Error("the data changes with the time alone")
	}
}

func TestPhonePlansHaveNamedRunbooksAndWithholdPrivateNumbers(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	person := func(name, number string) string {
		return p.Create(t, "person", apptest.Fields{"title": name, "emergency_phone": number, "roles": []string{"requester"}})
	}
	holder, bystander := person("Hanna", "0171 5550141"), person("Bert", "0171 5550142")
	role := p.Create(t, "plan_role", apptest.Fields{"title": "Facilities", "held_by": holder, "hotline": "0800 555014"})
	p.Create(t, "plan", apptest.Fields{"title": "Obsolete"}, "retired")
	createPlanStep(t, p, p.Create(t, "plan", apptest.Fields{"title": "Flood"}), "Pump", 5, apptest.Fields{
		"description": "Wear boots", "step_role": role, "step_runbook": "holdfast/lost-node.md",
	})
	for _, reader := range []string{p.Actor().Person.String(), holder} {
		data := p.OnPhone(reader).Body(t, "/phone/data/plans")
		apptest.AssertContains(t, data, "Wear boots", "One node is lost", "0171 5550141")
		apptest.AssertOmits(t, data, "Obsolete", "0171 5550142", "holdfast/backup.md")
	}
	data := p.OnPhone(bystander).Body(t, "/phone/data/plans")
	apptest.AssertContains(t, data, "Hanna", "0800 555014")
	apptest.AssertOmits(t, data, "0171 5550141")
}
