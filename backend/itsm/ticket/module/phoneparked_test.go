package module_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/phone"
)

// offlineSteps returns the unsent actions that take the job through statuses.
func (c *technician) offlineSteps(steps ...statusStep) (actions []apptest.PhoneAction) {
	c.desktop.Settle(c.t)
	from, seen := c.desktop.Record(c.t, c.job).Text("status"), c.seenNow(c.job, "status")
	for _, step := range steps {
		c.desktop.Clock.Advance(time.Second)
		input := apptest.Fields{"from": from, "to": step.to, "with": step.with(), "seen": seen}
		actions, from = append(actions, c.phone.NewAction("transition", c.job, input)), step.to
	}
	return actions
}

func (c *technician) sendExpecting(state string, actions ...apptest.PhoneAction) {
	c.t.Helper()
	for _, action := range actions {
		if result := c.phone.Send(c.t, action); result.State != state {
			c.t.Fatalf("the action %s is %+v, want it %s", action.Name, result, state)
		}
	}
}

func (c *technician) onlyCard() conflict.ParkedEdit {
	c.t.Helper()
	c.desktop.Settle(c.t)
	cards := apptest.Get[api.RecordDetail](c.t, c.desktop, "/records/"+c.job).Parked
	if len(cards) != 1 {
		c.t.Fatalf("the job has the cards %+v, want one", cards)
	}
	return cards[0]
}

func (c *technician) settleCard(choice string) {
	items := []conflict.SettlementRequest{{Choice: choice, Edit: c.onlyCard().Edit}}
	apptest.Post[any](c.t, c.desktop, "/conflicts/settle", apptest.Fields{"items": items})
	c.desktop.WaitCommitted(c.t)
}

func (c *technician) requireReplies(want int) {
	c.t.Helper()
	if got := len(c.desktop.CommittedRecord(c.t, c.job).Fields["replies"].Items); got != want {
		c.t.Fatalf("the job has %d replies, want %d", got, want)
	}
}

func (c *technician) rewriteWorkflow(pattern, replacement string) {
	const file = "workflows/incident.yaml"
	text := apptest.Get[site.ConfigFile](c.t, c.desktop, "/config/file?path="+file).Text
	c.desktop.PublishFile(c.t, file, regexp.MustCompile(pattern).ReplaceAllString(text, replacement))
}

func TestAPhonesRemovedTransitionTakesNoDetour(t *testing.T) {
	for removed, step := range map[string]statusStep{"on_hold": {"on_hold", "Parts"}, "(in_progress|on_hold)": {"resolved", "Fixed"}} {
		c, service := newFieldTechnician(t)
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
		actions := c.offlineSteps(step)
		c.rewriteWorkflow(`  - from: new\n    to: `+removed+`\n.*\n`, "")
		c.sendExpecting(phone.Committed, actions...)
		c.desktop.RequireStatus(t, c.job, step.to)
	}
}

func TestAPhonesRemovedStatusWaitsWithItsReply(t *testing.T) {
	c, _ := newFieldTechnician(t)
	c.job = c.desktop.CreateIncident(t, nil)
	c.rewriteWorkflow("transitions:\n", "  - {key: lab, label: Lab, phase: paused, required: [hold_reason]}\ntransitions:\n"+
		"  - {from: new, to: lab, label: Test}\n  - {from: lab, to: in_progress, label: Resume}\n")
	c.desktop.Settle(t)
	c.desktop.Clock.Advance(time.Second)
	decision := c.phone.NewAction("transition", c.job, apptest.Fields{
		"from": "new", "to": "lab", "with": apptest.Fields{"hold_reason": "Parts"}, "seen": c.seenNow(c.job, "status"),
	})
	c.rewriteWorkflow(".* lab,.*\n", "")
	c.sendExpecting(phone.Parked, decision, c.phone.NewAction("reply", c.job, apptest.Fields{"text": "It is in the lab"}))
	apptest.AssertContains(t, c.onlyCard().Reason.Sentence.String(), "removed from the workflow")
	apptest.AssertContains(t, fmt.Sprint(c.onlyCard().Proposed), "[Lab]")
	apptest.AssertContains(t, c.desktop.Body(t, "/tickets/"+c.job), ": Parts")
	c.requireReplies(0)
}

func TestAPhonesReplyWaitsWithItsDecision(t *testing.T) {
	c, service := newFieldTechnician(t)
	for choice, replies := range map[string]int{"keep": 1, "apply": 2} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
		actions := c.offlineSteps(statusStep{"resolved", "Fixed"})
		actions = append(actions, c.phone.NewAction("reply", c.job, apptest.Fields{"text": "It is resolved"}))
		c.colleagueTakes(statusStep{"on_hold", "Stop"})
		c.sendExpecting(phone.Parked, actions...)
		c.requireReplies(0)
		c.phone.Do(t, "reply", c.job, apptest.Fields{"text": "We are checking", "sawConflict": true})
		c.settleCard(choice)
		c.requireReplies(replies)
	}
}

func TestAnAppliedDecisionKeepsNoFieldOfTheOther(t *testing.T) {
	c, service := newFieldTechnician(t)
	until := apptest.Fields{"hold_reason": "Stop", "held_until": c.desktop.Services().Now().Add(48 * time.Hour)}
	for mine, theirs := range map[statusStep]apptest.Fields{
		{"cancelled", "Twice"}: {"op": "transition", "to": "resolved", "with": statusStep{"resolved", "Fixed"}.with()},
		{"on_hold", "Parts"}:   {"op": "transition", "to": "on_hold", "with": until},
	} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
		actions := c.offlineSteps(mine)
		c.desktop.CommitEdit(t, c.job, theirs)
		c.sendExpecting(phone.Parked, actions...)
		c.settleCard("apply")
		state := c.desktop.CommittedRecord(t, c.job)
		apptest.AssertContains(t, state.Text(reasonFields[mine.to]), mine.text)
		for _, field := range []string{"resolution_text", "resolution_code", "resolved_at", "held_until"} {
			if len(state.Shown(field)) > 0 {
				t.Errorf("%v keeps the field %s", mine, field)
			}
		}
	}
}

func TestAPhoneLearnsThatItsParkedTextWasErased(t *testing.T) {
	c, service := newFieldTechnician(t)
	c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
	action := c.offlineSteps(statusStep{"resolved", "hunter2"})[0]
	c.colleagueTakes(statusStep{"on_hold", "Stop"})
	if c.phone.Send(t, action).Erased {
		t.Fatal("the text counts as erased too early")
	}
	for _, note := range c.desktop.CommittedRecord(t, c.job).Fields["notes"].Items {
		erasing := erasure.Request{Field: "notes", Item: note.ID, Why: "A password"}
		if _, err := erasure.Erase(t.Context(), c.desktop.Desk(), c.desktop.Actor(), uuid.MustParse(c.job), erasing); err != nil {
			t.Fatal(err)
		}
	}
	c.desktop.WaitCommitted(t)
	open := c.phone.Send(t, action)
	c.settleCard("keep")
	if settled := c.phone.Send(t, action); !open.Erased || !settled.Erased || !settled.Settled {
		t.Errorf("the action is %+v, and then %+v", open, settled)
	}
}

func TestACardShowsTheFinalDecision(t *testing.T) {
	c, service := newFieldTechnician(t)
	for theirs, shown := range map[statusStep]string{{"on_hold", "Stop"}: "Fixed", {"cancelled", "Twice"}: "changed to “Resolved”"} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
		actions := c.offlineSteps(statusStep{"on_hold", "Parts"}, statusStep{to: "in_progress"}, statusStep{"resolved", "Fixed"})
		reply := c.phone.NewAction("reply", c.job, apptest.Fields{"text": "We need parts"}) // it keeps the hold from being withdrawn
		reply.At = actions[0].At.Add(time.Millisecond)
		actions = slices.Insert(actions, 1, reply)
		c.colleagueTakes(theirs)
		c.sendExpecting(phone.Parked, actions...)
		card := c.onlyCard()
		apptest.AssertOmits(t, fmt.Sprint(card.Texts, card.Proposed, card.Options.Form), "hold_reason")
		apptest.AssertContains(t, fmt.Sprint(card.Options.Form, card.Options.Refusal.String()), shown)
	}
}

func TestAHoldThatThePhoneHasEndedLeavesNoCard(t *testing.T) {
	c, service := newFieldTechnician(t)
	work, hold, otherHold := statusStep{to: "in_progress"}, statusStep{"on_hold", "Parts"}, statusStep{"on_hold", "Stop"}
	for _, theirs := range [][]statusStep{{work}, {hold}, {otherHold}, {otherHold, work}, {{"resolved", "Swapped"}}} {
		c.job = c.desktop.CreateIncident(t, apptest.Fields{"service": service})
		actions := c.offlineSteps(hold, work, statusStep{"resolved", "Fixed"})
		c.colleagueTakes(theirs...)
		c.phone.Send(t, actions[0])
		c.sendExpecting(phone.Committed, actions[1], actions[1])
		c.desktop.RequireStatus(t, c.job, theirs[len(theirs)-1].to)
		cards := apptest.Get[api.RecordDetail](t, c.desktop, "/records/"+c.job).Parked
		if result := c.phone.Send(t, actions[0]); len(cards) > 0 || result.State == phone.Parked && !result.Settled {
			t.Errorf("against %v, the hold is %+v with the cards %+v", theirs, result, cards)
		}
		apptest.AssertContains(t, c.desktop.Body(t, "/records/"+c.job+"/history"), "Parts")
		if theirs[0] != work {
			c.sendExpecting(phone.Parked, actions[2])
			apptest.AssertContains(t, c.onlyCard().Reason.Sentence.String(), "Ben resolved this")
		}
	}
}
