package desk_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/sla"
)

// withAutomation returns a harness with automation rules for incidents.
func withAutomation(t *testing.T, rules ...automation.Rule) *desktest.Harness {
	t.Helper()
	h := desktest.New(t)
	for i := range rules {
		rules[i].Label = rules[i].Key
		rules[i].Kinds = []string{"incident"}
	}
	h.Rules.Automation = rules
	return h
}

// runAutomation performs all pending rule runs of a record, as the leader does, and returns how many edits that took.
func runAutomation(h *desktest.Harness, id record.ID) (edits int) {
	h.T.Helper()
	for range 20 {
		draft := h.AutomationEdit(h, h.States[id])
		if draft == nil {
			return edits
		}
		h.CommitAsLeader(*draft)
		h.CommitAsLeader(*draft) // another leader proposes the same, which has no effect
		edits++
	}
	h.T.Fatal("the rules do not come to an end")
	return edits
}

// automationFailures returns why rules failed on a record.
func automationFailures(h *desktest.Harness, id record.ID) string {
	var all []string
	for _, item := range h.States[id].Fields[automation.Field].Items {
		if run := automation.DecodeRun(item.ID, item.Value); run.Failure != "" {
			all = append(all, run.FailureText().String())
		}
	}
	return strings.Join(all, "; ")
}

func fieldIs(field string, values ...string) []record.Condition {
	return []record.Condition{{Field: field, Values: values}}
}

func TestARuleRunsOnceOnANewTicket(t *testing.T) {
	h := withAutomation(t,
		automation.Rule{Key: "vpn", On: []automation.Event{automation.Created}, If: fieldIs("title", "vpn", "wlan"), Do: automation.Action{
			Fields: map[string]string{"category": "network"}, Tags: []string{"remote"}, Reply: "Hello {caller}, we look into “{title}”.",
		}},
		automation.Rule{
			Key: "mail", On: []automation.Event{automation.Created}, If: fieldIs("title", "mailbox"),
			Do: automation.Action{Tags: []string{"mail"}},
		},
	)
	id := h.NewIncident().ID
	if edits := runAutomation(h, id); edits != 1 {
		t.Errorf("the rules make %d edits, want 1", edits)
	}
	state := h.States[id]
	if got := state.Shown("category").AsText(); got != "network" {
		t.Errorf("the category is %q, want network", got)
	}
	replies := state.Fields["replies"].Items
	if len(replies) != 1 || replies[0].Value.AsNamed()["text"].AsText() != "Hello Ana, we look into “VPN drops”." {
		t.Errorf("the caller reads %v, want one greeting by name", replies)
	}
	if tags := state.Fields["tags"].Elements; len(tags) != 1 || tags[0].Value.AsText() != "remote" {
		t.Errorf("the tags are %v, want remote alone", tags)
	}
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpSet, Field: "title", Value: record.Text("VPN drops often"), Seen: state.SeenIn("title"),
	})
	if h.AutomationEdit(h, h.States[id]) != nil {
		t.Error("a rule for new tickets acts on a changed one")
	}
}

func TestARuleSeesTheDerivedPriorityAndTakesIntermediateTransitions(t *testing.T) {
	h := withAutomation(t, automation.Rule{
		Key: "urgent", On: []automation.Event{automation.Created, automation.Changed}, If: fieldIs("priority", "1"),
		Unless: fieldIs("tags", "known"),
		Do:     automation.Action{Status: "on_hold", Fields: map[string]string{"hold_reason": "The duty manager decides"}},
	})
	id := h.NewIncident().ID
	if runAutomation(h, id); h.Status(id) != "on_hold" {
		t.Errorf("it is %s, want on hold: %s", h.Status(id), automationFailures(h, id))
	}
}

func TestRulesThatTriggerEachOtherAreStopped(t *testing.T) {
	h := withAutomation(t,
		automation.Rule{
			Key: "a", On: []automation.Event{automation.Created, automation.Changed}, If: fieldIs("category", "none", "access"),
			Do: automation.Action{
				Fields: map[string]string{"category": "network"},
			},
		},
		automation.Rule{Key: "b", On: []automation.Event{automation.Changed}, If: fieldIs("category", "network"), Do: automation.Action{
			Fields: map[string]string{"category": "access"},
		}},
	)
	id := h.NewIncident().ID
	if edits := runAutomation(h, id); edits != 2 {
		t.Errorf("two rules that undo each other make %d edits, want 2", edits)
	}
	if !strings.Contains(automationFailures(h, id), "was stopped") {
		t.Errorf("nobody is told why they stopped: %q", automationFailures(h, id))
	}
}

func TestARuleThatCannotActSaysWhy(t *testing.T) {
	h := withAutomation(t, automation.Rule{
		Key: "team", On: []automation.Event{automation.Created}, Do: automation.Action{Fields: map[string]string{"team": "Nobody's"}},
	})
	id := h.NewIncident().ID
	if edits := runAutomation(h, id); edits != 1 || !strings.Contains(automationFailures(h, id), "Nobody's") {
		t.Errorf("%d edits, and it says %q", edits, automationFailures(h, id))
	}
	h.Rules.Automation = nil
	other := h.NewIncident().ID
	if h.AutomationEdit(h, h.States[other]) != nil {
		t.Error("without rules something is owed")
	}
}

func TestRulesReactToTheRequestersRepliesButNotTheirOwn(t *testing.T) {
	answer := automation.Rule{
		Key: "thanks", On: []automation.Event{automation.Answered, automation.Replied}, Do: automation.Action{Reply: "Thank you."},
	}
	h := withAutomation(t, answer)
	id := h.NewIncident().ID
	if h.AutomationEdit(h, h.States[id]) != nil {
		t.Fatal("a new ticket counts as an answer")
	}
	h.Device = "a"
	if _, err := h.AddComment(
		t.Context(), desk.Actor{Person: desktest.Ana, Site: "LYO"}, id, "replies", "Still broken", record.ID{9},
	); err != nil {
		t.Fatal(err)
	}
	if edits := runAutomation(h, id); edits != 1 {
		t.Errorf("one answer of the caller is answered %d times, want once", edits)
	}
}

func TestInactivityTriggersARule(t *testing.T) {
	h := withAutomation(t, automation.Rule{
		Key: "nudge", On: []automation.Event{automation.Quiet}, After: sla.Target{Amount: 48, Unit: sla.Hours},
		If: fieldIs("status", "on_hold"),
		Do: automation.Action{Reply: "Do you still need {title}?"},
	})
	id := newHeldIncident(h, time.Time{})
	look := func(hours int) bool {
		h.T.Helper()
		at := h.Clock.Add(time.Duration(hours) * time.Hour)
		draft, due, next := h.TimedEdit(h, h.States[id], at)
		if !due {
			if next == 0 && hours < 48 {
				t.Error("nobody looks at it again")
			}
			return false
		}
		h.Clock = at
		h.CommitAsLeader(draft)
		h.CommitAsLeader(draft)
		return runAutomation(h, id) == 1
	}
	if look(47) {
		t.Error("it is asked an hour early")
	}
	if !look(48) {
		t.Error("nobody is asked after 48 hours")
	}
	if look(400) {
		t.Error("the question is asked again although nobody has touched the ticket since")
	}
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpSet, Field: "title", Value: record.Text("VPN"), Seen: h.States[id].SeenIn("title"),
	})
	if !look(49) {
		t.Error("after somebody has touched it, it is not asked again")
	}
}

func TestATitleStaysLiteralInARulesNote(t *testing.T) {
	h := withAutomation(t, automation.Rule{
		Key: "a", On: []automation.Event{automation.Created}, Do: automation.Action{Note: "**New:** {title}"},
	})
	id := h.MustCreate(desktest.Admin, "incident", desktest.TicketFields(map[string]record.Value{"title": record.Text("[a](b) *c*")}))
	runAutomation(h, id)
	if got := h.States[id].Fields["notes"].Items[0].Value.AsNamed()["text"].AsText(); got != `**New:** [a]\(b) \*c\*` {
		t.Errorf("the note is %q", got)
	}
}
