package module_test

import (
	"log/slog"
	"net/http"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/program"
	"holdfast/backend/core/porttest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
)

// drillOffice is a site in which Ana's device is the node, and Ben and Cem are the responders of a plan with one step.
type drillOffice struct {
	ana, ben, cem           *apptest.App
	role, plan, step, event string
}

func newDrillOffice(t *testing.T) *drillOffice {
	t.Helper()
	o := &drillOffice{}
	o.ana, o.ben, o.cem = apptest.NewOffice(t)
	waittest.True(t, "the people", func() bool { return o.ana.Has(o.ben.Actor().Person) && o.ana.Has(o.cem.Actor().Person) })
	o.role = o.ana.Create(t, "plan_role", apptest.Fields{
		"title": "Servers", "held_by": o.ben.Actor().Person, "role_deputy": o.cem.Actor().Person,
	})
	o.plan = o.ana.Create(t, "plan", apptest.Fields{
		"title": "Data centre", "lead_role": o.role, "rto_minutes": 20, "owner": o.ana.Actor().Person,
	})
	o.step = createPlanStep(t, o.ana, o.plan, "Restore", 10, nil)
	return o
}

// start starts a drill of 30 minutes, and waits until Ben and Cem ignore the node and have reached each other.
func (o *drillOffice) start(t *testing.T, organiser *apptest.App) {
	t.Helper()
	o.ana.Settle(t)
	organiser.CatchUpWith(t, o.ana)
	organiser.AwaitLists(t.Context())
	o.event = apptest.Post[site.RecordView](t, organiser, "/plans/"+o.plan+"/drill", apptest.Fields{"minutes": 30}).ID
	for _, p := range []*apptest.App{o.ben, o.cem} {
		waitForOutage(t, p, site.OutageDrill)
		p.WaitForText(t, "/continuity/now", `"reached":true,"steps":0},"participants"`)
	}
}

func (o *drillOffice) path() string { return "/continuity/events/" + o.event }

// putOnCall makes somebody the only person on call.
func (o *drillOffice) putOnCall(t *testing.T, p *apptest.App) {
	t.Helper()
	o.ana.Create(t, "rota", apptest.Fields{
		"title": "Days", "members": []string{p.Actor().Person.String()}, "first_hand_over": o.ana.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
}

func outageOf(p *apptest.App) string {
	if outage := p.Services().Sync.Status().Outage; outage != nil {
		return outage.Cause
	}
	return ""
}

func waitForOutage(t *testing.T, p *apptest.App, cause string) {
	t.Helper()
	waittest.Equal(t, "the cause of the outage", cause, func() string { return outageOf(p) })
}

func raiseUrgentIncident(t *testing.T, p *apptest.App) string {
	t.Helper()
	return p.CreateIncident(t, apptest.Fields{"title": "Core switch down", "impact": "1", "urgency": "1"})
}

func TestADrillIsolatesRespondersEndsByItselfAndIsEvidence(t *testing.T) {
	o := newDrillOffice(t)
	dan := o.ana.AddDesktop(t, "Dan")
	waittest.True(t, "Dan", func() bool { return o.ana.Has(dan.Actor().Person) })
	away := o.ana.Create(t, "plan_role", apptest.Fields{"title": "Network", "held_by": o.ana.Actor().Person})
	check := createPlanStep(t, o.ana, o.plan, "Check", 5, apptest.Fields{"step_role": away})
	control := o.ana.Create(t, "control", apptest.Fields{"title": "Plans are tested", "indicator": "plans_exercised"})
	o.start(t, o.ben)

	status := o.ben.Services().Sync.Status()
	if status.State != "cut_off" {
		t.Errorf("the state is %s", status.State)
	}
	apptest.AssertContains(t, status.Sentence.String(), "Drill")
	apptest.AssertOmits(t, o.ben.Body(t, "/status"), "node_contact")
	if nodes, err := o.ben.Services().Sync.Members(t.Context()); err != nil || !nodes.Members[0].Unknown {
		t.Errorf("the node is shown as failed: %+v, error %v", nodes, err)
	}
	o.ana.AssertRefused(t, "/plans/"+o.plan+"/drill", apptest.Fields{"minutes": 5}, "Another drill is in progress")

	o.ana.Clock.Advance(12 * time.Minute)
	apptest.Post[any](t, o.ben, o.path()+"/ticks", apptest.Fields{"step": o.step, "what": "done"})
	o.cem.WaitForText(t, o.path(), `"what":"done"`)
	ticket := dan.CreateIncident(t, apptest.Fields{"title": "Printer"})
	dan.WaitCommitted(t)
	apptest.AssertOmits(t, o.ana.Body(t, o.path()), `"what":"done"`)
	if code, _ := o.cem.Fetch(t, "/records/"+ticket); code != http.StatusNotFound {
		t.Errorf("a participant has received a ticket from outside the drill: %d", code)
	}

	o.ana.Clock.Advance(18 * time.Minute)
	for _, p := range []*apptest.App{o.ben, o.cem} {
		waitForOutage(t, p, "")
	}
	waittest.True(t, "both to report back", func() bool {
		drill := apptest.Get[continuityservice.EventView](t, o.ana, o.path()).Drill
		return !drill.Ended.IsZero() && drill.Participants[0].State == "returned" && drill.Participants[1].State == "returned"
	})
	apptest.AssertOmits(t, o.ana.Body(t, "/controls/"+control), o.event)
	apptest.Post[any](t, o.ana, o.path()+"/ticks", apptest.Fields{"step": check, "what": "done"})
	o.ana.Transition(t, o.event, "validated")
	o.ana.WaitForText(t, "/controls/"+control, o.event)
	report := o.ana.PDFText(t, o.path()+"/report", "drill")
	apptest.AssertContains(t, report, "Drill without sync nodes", "The time was up.", "Ben", "Cem", "Stayed connected", "RTO")
	apptest.AssertOmits(t, report, "Dan", "not demonstrated")

	apptest.Post[any](t, o.ana, o.path()+"/ticks", apptest.Fields{"step": check, "what": "reopened"})
	apptest.AssertOmits(t, o.ana.Body(t, "/controls/"+control), o.event)
	apptest.AssertContains(t, o.ana.PDFText(t, o.path()+"/report", "drill"), "20 min, not demonstrated")
}

func TestARealStaffAlertLeavesADrill(t *testing.T) {
	o := newDrillOffice(t)
	sms := channelstest.Start(t, channel.TwilioSMS)
	apptest.Call[any](t, o.ana, http.MethodPut, "/channels/"+sms.Config.ID.String(), sms.SaveRequest())
	o.ana.Set(t, o.ana.Actor().Person.String(), "emergency_phone", "+447700900123")
	o.start(t, o.ana)
	apptest.Post[any](t, o.ben, "/staff-alerts", apptest.Fields{
		"id": record.ID{7}.String(), "audience": "everybody", "channels": []string{sms.Config.ID.String()}, "title": "Office closed",
	})
	apptest.AssertContains(t, sms.WaitFor(t, 1)[0].Text, "Office closed")
	waitForOutage(t, o.ben, "")
}

func TestARealPageGetsThroughADrill(t *testing.T) {
	t.Run("from the node to a participant", func(t *testing.T) {
		o := newDrillOffice(t)
		o.putOnCall(t, o.ben)
		o.start(t, o.ana)
		incident := raiseUrgentIncident(t, o.ana)
		o.ben.WaitForField(t, incident, "title", "Core switch down")
		o.ana.WaitForText(t, o.path(), "A real page took precedence.")
		if outageOf(o.cem) != site.OutageDrill {
			t.Error("the drill has ended for somebody who was not paged")
		}
		o.cem.WaitForText(t, o.path(), `"state":"returned","status":"A real page took precedence."`)
	})
	t.Run("from a participant, through a rule", func(t *testing.T) {
		o := newDrillOffice(t)
		o.ana.PublishFile(t, "automation/payments.yaml",
			"label: Payments\nwhen: [created, changed]\nif: {title: [payments]}\nthen:\n  fields: {impact: '1', urgency: '1'}\n")
		o.putOnCall(t, o.ana)
		earlier := o.ana.CreateIncident(t, apptest.Fields{"title": "Shop slow"})
		o.start(t, o.ana)
		logged := o.ben.CreateIncident(t, apptest.Fields{"title": "No payments"})
		o.ana.WaitForField(t, logged, "priority", "1")
		o.cem.WaitForText(t, o.path(), "An incident was logged or edited")
		o.cem.Set(t, earlier, "title", "Slow payments")
		o.ana.WaitForField(t, earlier, "priority", "1")
		if pages, _ := peopleservice.OpenPages(o.ana.Desk().Records(), o.ana.Clock.Now()); len(pages) != 2 {
			t.Errorf("the pages are %+v", pages)
		}
	})
	t.Run("from a participant, past an emergency sender", func(t *testing.T) {
		o := newDrillOffice(t)
		sms := channelstest.Start(t, channel.TwilioSMS)
		sender := identity.DeviceRecord(o.cem.Services().Device).String()
		apptest.Call[any](t, o.ana, http.MethodPut, "/channels/"+sms.Config.ID.String(), sms.SaveRequest(sender))
		o.ana.Set(t, o.ana.Actor().Person.String(), "emergency_phone", "+447700900123")
		o.ana.Set(t, o.ben.Actor().Person.String(), "emergency_phone", "+447700900124")
		o.putOnCall(t, o.ana)
		o.start(t, o.ana)
		apptest.AssertContains(t, sms.WaitFor(t, 1)[0].Text, "EXERCISE: Data centre", "Ben, this is an exercise")

		incident := raiseUrgentIncident(t, o.ben)
		page := sms.WaitFor(t, 2)[1].Text
		apptest.AssertContains(t, page, "Core switch down")
		apptest.AssertOmits(t, page, "EXERCISE")
		waitForOutage(t, o.cem, "")
		log := waittest.Len(t, "the log", 1, func() []paging.Entry { return paging.Log(o.ana.Record(t, incident)) })
		if log[0].Device != o.ana.Services().Device {
			t.Error("the emergency sender took over from a working leader")
		}
	})
}

func TestARealEmergencyEndsADrill(t *testing.T) {
	for name, declare := range map[string]func(*testing.T, *drillOffice){
		"a participant activates the plan": func(t *testing.T, o *drillOffice) {
			apptest.Post[any](t, o.ben, "/plans/"+o.plan+"/start", apptest.Fields{"occasion": "real"})
		},
		"a major incident at the node": func(t *testing.T, o *drillOffice) {
			apptest.Post[any](t, o.ana, "/tickets/"+o.ana.CreateIncident(t, apptest.Fields{"title": "No VPN"})+"/major", nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := newDrillOffice(t)
			o.start(t, o.ana)
			declare(t, o)
			waitForOutage(t, o.ben, "")
			waitForOutage(t, o.cem, "")
			o.ana.WaitForText(t, o.path(), `"reason":"A real emergency or major incident took precedence."`)
		})
	}
}

func TestADrillSurvivesARestartAndCanBeLeftOrEnded(t *testing.T) {
	o := newDrillOffice(t)
	o.start(t, o.ana)
	o.ben.Stop(t)
	o.ben = o.ana.OpenFolder(t, o.ben.Folder)
	if outageOf(o.ben) != site.OutageDrill {
		t.Error("the restart has ended the drill")
	}
	o.cem.AssertRefused(t, o.path()+"/drill/end", nil, "Only the person who started the drill")
	apptest.Post[any](t, o.cem, o.path()+"/drill/leave", nil)
	o.ana.WaitForText(t, o.path(), "The participant left the drill.")
	o.ben.WaitForText(t, o.path(), "The participant left the drill.")
	if outageOf(o.ben) != site.OutageDrill {
		t.Error("Cem has ended the drill for Ben")
	}
	apptest.Post[any](t, o.ana, o.path()+"/drill/end", nil)
	waitForOutage(t, o.ben, "")
	o.ben.WaitForText(t, o.path(), `"reason":"The organiser ended the drill."`)
}

func TestTheNodesClockEndsADrill(t *testing.T) {
	o := newDrillOffice(t)
	o.start(t, o.ana)
	restart := func(p *apptest.App, offset time.Duration) *apptest.App {
		p.Stop(t)
		back, err := program.Open(t.Context(), program.Config{
			Data: p.Folder, Version: "test", Listen: porttest.Reserve(t), Log: slog.New(slog.DiscardHandler),
			Wall: func() time.Time { return o.ana.Clock.Now().Add(offset) }, PollInterval: 100 * time.Millisecond,
		})
		if err != nil {
			t.Fatal(err)
		}
		app := apptest.Wrap(back)
		t.Cleanup(func() { app.Stop(t) })
		return app
	}
	ahead, behind := restart(o.ben, 45*time.Minute), restart(o.cem, -20*time.Minute)
	for _, p := range []*apptest.App{ahead, behind} {
		if err := p.Parts().Scheduler.RunJob(t.Context(), "drill"); err != nil {
			t.Fatal(err)
		}
		if outageOf(p) != site.OutageDrill {
			t.Error("a wrong clock has ended the drill early")
		}
	}
	o.ana.Clock.Advance(30 * time.Minute)
	waitForOutage(t, ahead, "")
	waitForOutage(t, behind, "")
}

func TestOnlySomebodyWhoMayEditEventsStartsADrill(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	me := p.Actor().Person
	role := p.Create(t, "plan_role", apptest.Fields{"title": "Servers", "held_by": me})
	recoveryPlan := p.Create(t, "plan", apptest.Fields{"title": "VPN", "lead_role": role})
	createPlanStep(t, p, recoveryPlan, "Restore", 10, nil)
	withoutRole := p.Create(t, "person", apptest.Fields{"title": "Eva"})
	requester := p.Create(t, "person", apptest.Fields{"title": "Rui", "roles": []string{"requester"}})
	p.Settle(t)
	path, body := "/plans/"+recoveryPlan+"/drill", apptest.Fields{"minutes": 30}
	for name, person := range map[string]string{"somebody without a role": withoutRole, "a requester": requester} {
		if code := p.As(person).Request(t, http.MethodPost, path, body).Code; code != http.StatusForbidden {
			t.Errorf("a drill by %s is answered with %d", name, code)
		}
	}

	for _, minutes := range []int{0, plan.MaxDrillMinutes + 1} {
		p.AssertRefused(t, path, apptest.Fields{"minutes": minutes}, "minutes")
	}

	start := plan.DrillEntry{What: plan.DrillStarted, Minutes: 30, Responders: []record.ID{me}}
	event := p.Record(t, startExercise(t, p, recoveryPlan))
	added := []record.Mutation{start.Mutation(event.ID, record.ID{1})}
	id := record.ID{2}
	fresh := []record.Mutation{{Op: record.OpCreate, Record: id, Kind: plan.KindEvent}, start.Mutation(id, record.ID{3})}
	for name, draft := range map[string]record.Draft{
		"an edit of an exercise": {Author: me, Mutations: added},
		"a rule":                 {OnBehalfOf: me, Mutations: fresh},
	} {
		if p.Desk().CheckProtectedFacts(p.Desk().Records().Reader(), draft) == nil {
			t.Errorf("%s starts a drill", name)
		}
	}
}

func TestADrillIncludesThePlansLead(t *testing.T) {
	ana := apptest.New(t)
	lead, performer := ana.Create(t, "person", apptest.Fields{"title": "Lea"}), ana.Create(t, "person", apptest.Fields{"title": "Per"})
	leading := ana.Create(t, "plan_role", apptest.Fields{"title": "Crisis lead", "held_by": lead})
	performing := ana.Create(t, "plan_role", apptest.Fields{"title": "Servers", "held_by": performer})
	id := ana.Create(t, "plan", apptest.Fields{"title": "Data centre", "lead_role": leading, "owner": ana.Actor().Person})
	createPlanStep(t, ana, id, "Restore", 10, apptest.Fields{"step_role": performing})
	ana.AwaitLists(t.Context())
	proposal := ana.Body(t, "/plans/"+id+"/drill")
	apptest.AssertContains(t, proposal, lead)
	apptest.AssertContains(t, proposal, performer)
}

func TestADrillInWhichNoLaptopReachedAnotherSaysSo(t *testing.T) {
	const finding = "2 laptops joined the drill, but none is known to have reached another."
	o := newDrillOffice(t)
	control := o.ana.Create(t, "control", apptest.Fields{"title": "Plans are tested", "indicator": "plans_exercised"})
	o.ana.Settle(t)
	for _, p := range []*apptest.App{o.ben, o.cem} {
		if err := p.Health().Cluster.Listener().Close(); err != nil {
			t.Fatal(err)
		}
	}
	o.event = apptest.Post[site.RecordView](t, o.ana, "/plans/"+o.plan+"/drill", apptest.Fields{"minutes": 30}).ID
	waitForOutage(t, o.ben, site.OutageDrill)
	waitForOutage(t, o.cem, site.OutageDrill)
	apptest.Post[any](t, o.ana, o.path()+"/ticks", apptest.Fields{"step": o.step, "what": "done"})
	o.ana.Transition(t, o.event, "validated")
	apptest.AssertContains(t, o.ana.Body(t, o.path()), finding)
	o.ana.WaitForText(t, "/controls/"+control, `"`+o.event+`":"`+finding)
	apptest.AssertContains(t, o.ana.PDFText(t, o.path()+"/report", "drill"), finding)
}
