package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/phone"
)

// statusStep is a change of status with the text that explains it.
type statusStep struct{ to, text string }

var reasonFields = map[string]string{"on_hold": "hold_reason", "resolved": "resolution_text", "cancelled": "cancel_reason"}

func (s statusStep) with() apptest.Fields {
	with := apptest.Fields{}
	if s.text != "" {
		with[reasonFields[s.to]] = s.text
	}
	if s.to == "resolved" {
		with["resolution_code"] = "solved"
	}
	return with
}

// newFieldTechnician returns a technician whose desktop belongs to a colleague, and a service.
func newFieldTechnician(t *testing.T) (c *technician, service string) {
	p := apptest.New(t, apptest.Frozen())
	me := p.Create(t, "person", apptest.Fields{"title": "Ben"})
	p.CommitEdit(t, me, apptest.Fields{"op": "add", "field": "roles", "value": "technician"})
	return &technician{t: t, desktop: p, phone: p.OnPhone(me), me: me}, p.Create(t, "service", apptest.Fields{"title": "VPN"})
}

func (c *technician) colleagueTakes(steps ...statusStep) {
	for _, step := range steps {
		c.desktop.Clock.Advance(time.Second)
		c.desktop.CommitEdit(c.t, c.job, apptest.Fields{"op": "transition", "to": step.to, "with": step.with()})
	}
	c.desktop.Clock.Advance(time.Second)
}

// seenNow returns the edits that a phone would download with a field.
func (c *technician) seenNow(id, field string) []string {
	seen := []string{}
	for _, edit := range c.desktop.CommittedRecord(c.t, id).SeenIn(field) {
		seen = append(seen, edit.String())
	}
	return seen
}

func TestAPhoneActionIsJudgedByWhatItsAuthorSaw(t *testing.T) {
	c, service := newFieldTechnician(t)
	work, hold, resolve := statusStep{to: "in_progress"}, statusStep{"on_hold", "Parts"}, statusStep{"resolved", "Fixed"}
	otherHold, otherResolve, cancel := statusStep{"on_hold", "Stop"}, statusStep{"resolved", "Swapped"}, statusStep{"cancelled", "Twice"}
	decisions := [][]statusStep{nil, {hold}, {otherHold}, {resolve}, {otherResolve}, {cancel}, {otherHold, work}, {otherResolve, work}}
	for _, situation := range []struct {
		before, actions []statusStep
		meanwhile       [][]statusStep
	}{
		{nil, []statusStep{work, hold, resolve, cancel}, append(decisions, []statusStep{work})},
		{[]statusStep{work}, []statusStep{hold, resolve, cancel}, decisions},
		{[]statusStep{hold}, []statusStep{work, cancel}, [][]statusStep{nil, {work, otherHold}}},
		{[]statusStep{resolve}, []statusStep{{to: "closed"}}, [][]statusStep{nil, {work}, {work, otherResolve}}},
	} {
		for _, mine := range situation.actions {
			for _, theirs := range situation.meanwhile {
				for _, actsAfter := range slices.Compact([]int{0, len(theirs)}) {
					c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
					c.colleagueTakes(situation.before...)
					from := c.desktop.Record(t, c.job).Text("status")
					input := apptest.Fields{"from": from, "to": mine.to, "with": mine.with(), "seen": c.seenNow(c.job, "status")}
					c.colleagueTakes(theirs[:actsAfter]...)
					action := c.phone.NewAction("transition", c.job, input)
					c.colleagueTakes(theirs[actsAfter:]...)

					want, wantResult := mine, phone.Committed
					if onlyStarted := from == "new" && slices.Equal(theirs, []statusStep{work}); len(theirs) > 0 && !onlyStarted {
						// Online, the same step before the colleague's steps would have left no trace.
						isRepeated := actsAfter == 0 && theirs[0] == mine
						if want = theirs[len(theirs)-1]; want != mine && !isRepeated && (from != "new" || mine != work) {
							wantResult = phone.Parked
						}
					}
					result, state := c.phone.Send(t, action).State, c.desktop.CommittedRecord(t, c.job)
					if got := (statusStep{state.Text("status"), state.Text(reasonFields[want.to])}); got != want || result != wantResult {
						t.Errorf("from %s, %v after %d of %v is %s with %v, want %s with %v",
							from, mine, actsAfter, theirs, result, got, wantResult, want)
					}
				}
			}
		}
	}
}

func TestAPhonesTransitionOutlastsItsRemovalFromTheWorkflow(t *testing.T) {
	const file = "workflows/incident.yaml"
	c, _ := newFieldTechnician(t)
	original := apptest.Get[site.ConfigFile](t, c.desktop, "/config/file?path="+file).Text
	publish := func(transition string) {
		added := "  - {key: lab, label: Lab, phase: paused}\ntransitions:\n" +
			"  - {from: in_progress, to: lab, label: Test}\n  - {from: lab, to: in_progress, label: Resume}\n" + transition
		c.desktop.PublishFile(t, file, strings.Replace(original, "transitions:\n", added, 1))
	}
	publish("  - {from: new, to: lab, label: Test}\n")
	c.job = c.desktop.CreateIncident(t, nil)
	c.desktop.Settle(t)
	action := c.phone.NewAction("transition", c.job, apptest.Fields{"from": "new", "to": "lab", "seen": c.seenNow(c.job, "status")})
	publish("")
	if result := c.phone.Send(t, action); result.State != phone.Committed {
		t.Fatalf("the action is %+v", result)
	}
	c.desktop.RequireStatus(t, c.job, "lab")
}

func TestARequestersReplyFromAPhoneLiftsOnlyAnEarlierHold(t *testing.T) {
	c, _ := newFieldTechnician(t)
	c.job = c.desktop.CreateIncident(t, apptest.Fields{"caller": c.me})
	c.colleagueTakes(statusStep{to: "in_progress"})
	early := c.phone.NewAction("reply", c.job, apptest.Fields{"text": "Any news?"})
	c.colleagueTakes(statusStep{"on_hold", "Which room?"})
	if result := c.phone.Send(t, early); result.State != phone.Committed {
		t.Errorf("the reply is %s", result.State)
	}
	c.desktop.RequireStatus(t, c.job, "on_hold")
	c.phone.Do(t, "reply", c.job, apptest.Fields{"text": "Room 12"})
	c.desktop.RequireStatus(t, c.job, "in_progress")
}

func TestAPhoneActionSurvivesANewConfiguration(t *testing.T) {
	for name, change := range map[string]struct{ file, old, new, shown string }{
		"required field": {"workflows/incident.yaml", "[service, ", "[location, service, ", `"incomplete":["location"]`},
		"removed choice": {"choices.yaml", "key: solved", "key: repaired", `"solved"`},
		"removed field":  {"fields/incident.yaml", "key: meter", "key: gauge", "Fixed"},
	} {
		t.Run(name, func(t *testing.T) {
			c, service := newFieldTechnician(t)
			c.desktop.PublishFile(t, "fields/incident.yaml", "kinds: [incident]\nfields: [{key: meter, label: Meter, type: text}]\n")
			c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
			with := apptest.Fields{"resolution_code": "never offered", "resolution_text": "Fixed", "own_meter": "4711"}
			input := apptest.Fields{"from": "new", "to": "resolved", "with": with, "seen": c.seenNow(c.job, "status")}
			file, err := c.desktop.Services().Config.File(t.Context(), change.file, "")
			if err != nil {
				t.Fatal(err)
			}
			c.desktop.PublishFile(t, change.file, strings.Replace(file.Text, change.old, change.new, 1))
			c.assertRefused("transition", c.job, input, "not a valid value")
			with["resolution_code"] = "solved"
			c.phone.Do(t, "transition", c.job, input)
			c.desktop.RequireStatus(t, c.job, "resolved")
			apptest.AssertContains(t, c.desktop.Body(t, "/tickets/"+c.job), change.shown)
			apptest.AssertContains(t, c.desktop.Record(t, c.job).Text("own_meter"), "4711")
		})
	}
}

func TestAPhoneDoesNotBringBackAnErasedText(t *testing.T) {
	const secret = "Door code hunter2"
	for _, field := range []string{"location", "work_done"} {
		for _, hasDownloaded := range []bool{true, false} {
			t.Run(fmt.Sprint(field, " ", hasDownloaded), func(t *testing.T) {
				c, _ := newFieldTechnician(t)
				id := c.desktop.CreateIncident(t, nil)
				if field != "location" {
					id = c.desktop.Create(t, "visit", apptest.Fields{"title": "Visit", "visit_for": id, "technician": c.me})
				}
				c.phone.Do(t, "set", id, apptest.Fields{"field": field, "value": secret, "saw": apptest.Fields{}})
				saw := apptest.Fields{"value": secret}
				if hasDownloaded {
					saw["seen"] = c.seenNow(id, field)
				}
				c.desktop.Clock.Advance(time.Minute)
				erasing := erasure.Request{Field: field, Why: "A password"}
				if _, err := erasure.Erase(t.Context(), c.desktop.Desk(), c.desktop.Actor(), uuid.MustParse(id), erasing); err != nil {
					t.Fatal(err)
				}
				c.desktop.WaitCommitted(t)
				for _, text := range []string{secret + ", upstairs", secret + ", upstairs left"} {
					c.desktop.Clock.Advance(time.Minute)
					c.phone.Send(t, c.phone.NewAction("set", id, apptest.Fields{"field": field, "value": text, "saw": saw}))
					saw["value"] = text
					for _, held := range c.desktop.CommittedRecord(t, id).Fields[field].Values {
						apptest.AssertOmits(t, held.Value.AsText(), "hunter2")
					}
				}
			})
		}
	}
}

func TestSuccessiveDecisionsOnAPhoneWaitAsOneConflict(t *testing.T) {
	c, service := newFieldTechnician(t)
	work, resolve := statusStep{to: "in_progress"}, statusStep{"resolved", "Fixed"}
	for _, steps := range [][]statusStep{{resolve, work}, {resolve, {to: "closed"}}, {{"on_hold", "Parts"}, work, resolve}} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service, "assignee": c.me})
		c.colleagueTakes(work)
		from, seen := work.to, c.seenNow(c.job, "status")
		c.colleagueTakes(statusStep{"on_hold", "Do not touch"})
		for _, step := range steps {
			input := apptest.Fields{"from": from, "to": step.to, "with": step.with(), "seen": seen}
			c.phone.Send(t, c.phone.NewAction("transition", c.job, input))
			c.desktop.Clock.Advance(time.Second)
			from = step.to
		}
		c.desktop.Settle(t)
		apptest.AssertContains(t, fmt.Sprint(apptest.PhoneData[any](t, c.phone, "jobs")), "holdReason:Do not touch")
		cards := apptest.Get[conflict.ConflictReview](t, c.desktop, "/conflicts").Parked
		if len(cards) != 1 {
			t.Fatalf("%v gives %d conflicts", steps, len(cards))
		}
		apptest.Post[site.Ref](t, c.desktop, "/sync/retry", apptest.Fields{"edit": cards[0].Edit})
		c.desktop.WaitCommitted(t)
		c.desktop.RequireStatus(t, c.job, from)
	}
}

func TestAPhoneCompletesAJob(t *testing.T) {
	c, _ := newFieldTechnician(t)
	c.job = c.desktop.CreateIncident(t, apptest.Fields{"assignee": c.me})
	contested := c.desktop.CreateIncident(t, apptest.Fields{"assignee": c.me})
	const fields = "kinds: [incident]\nfields: [{key: meter, label: Meter, type: text, required: true}]\n"
	c.desktop.PublishFile(t, "fields/incident.yaml", fields)
	c.phone.WaitForText(t, "/phone/data/jobs", `"incomplete":[{"name":"own_meter","editable":true}]`)
	apptest.AssertContains(t, c.jobs().FormFields["incident"]["own_meter"].Label, "Meter")
	c.assertRefused("set", c.job, apptest.Fields{"field": "title", "value": "Other", "saw": apptest.Fields{}}, "not available")
	c.desktop.Set(t, contested, "own_meter", "815")
	for id, values := range map[string]int{c.job: 1, contested: 2} {
		c.set(id, "own_meter", "4711", nil)
		c.desktop.WaitCommitted(t)
		if got := c.desktop.CommittedRecord(t, id).Fields["own_meter"].Values; len(got) != values {
			t.Errorf("the field has %d values, want %d", len(got), values)
		}
	}
	apptest.AssertOmits(t, c.phone.Body(t, "/phone/data/jobs"), `"incomplete"`)
}

func TestAPhoneLearnsThatItsConflictWasSettled(t *testing.T) {
	c, service := newFieldTechnician(t)
	for choice, status := range map[string]string{"keep": "on_hold", "apply": "resolved"} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service, "assignee": c.me})
		c.colleagueTakes(statusStep{to: "in_progress"})
		action := c.phone.NewAction("transition", c.job, apptest.Fields{
			"from": "in_progress", "to": "resolved", "with": statusStep{"resolved", "Fixed"}.with(), "seen": c.seenNow(c.job, "status"),
		})
		c.colleagueTakes(statusStep{"on_hold", "Do not touch"})
		for _, isSettled := range []bool{false, true} {
			if result := c.phone.Send(t, action); result.State != phone.Parked || result.Settled != isSettled {
				t.Fatalf("%s: the action is %+v, want it settled: %t", choice, result, isSettled)
			}
			c.desktop.Settle(t)
			for _, card := range apptest.Get[conflict.ConflictReview](t, c.desktop, "/conflicts").Parked {
				items := []conflict.SettlementRequest{{Choice: choice, Edit: card.Edit}}
				apptest.Post[any](t, c.desktop, "/conflicts/settle", apptest.Fields{"items": items})
			}
			c.desktop.WaitCommitted(t)
		}
		c.desktop.RequireStatus(t, c.job, status)
	}
}
