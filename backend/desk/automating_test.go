package desk_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/sla"
)

// ruled is a bench with rules for incidents.
func ruled(t *testing.T, rules ...automation.Rule) *bench {
	t.Helper()
	b := newBench(t)
	for i := range rules {
		rules[i].Label = rules[i].Key
		rules[i].Kinds = []string{"incident"}
	}
	b.rules.Automation = rules
	return b
}

// carryOut does what rules have to do on a record until nothing is left, as the leader does, and tells how many edits that took.
func (b *bench) carryOut(id record.ID) (edits int) {
	b.t.Helper()
	for range 20 {
		draft := b.Automation().AutomationEdit(b, b.committed[id])
		if draft == nil {
			return edits
		}
		b.note(*draft)
		b.note(*draft) // another leader proposes the same: it comes to nothing
		edits++
	}
	b.t.Fatal("the rules do not come to an end")
	return edits
}

// troubles gives why rules did nothing on a record.
func (b *bench) troubles(id record.ID) string {
	var all []string
	for _, item := range b.committed[id].Fields[automation.Field].Items {
		if run := automation.ReadRun(item.ID, item.Value); run.Trouble != "" {
			all = append(all, run.Trouble)
		}
	}
	return strings.Join(all, "; ")
}

func when(field string, values ...string) []record.Condition {
	return []record.Condition{{Field: field, Values: values}}
}

func TestARuleActsOnceOnWhatIsNew(t *testing.T) {
	b := ruled(t,
		automation.Rule{Key: "vpn", On: []automation.Event{automation.Created}, If: when("title", "vpn", "wlan"), Do: automation.Action{
			Fields: map[string]string{"category": "network"}, Tags: []string{"remote"}, Reply: "Hello {caller}, we look into “{title}”.",
		}},
		automation.Rule{Key: "mail", On: []automation.Event{automation.Created}, If: when("title", "mailbox"), Do: automation.Action{Tags: []string{"mail"}}},
	)
	id := b.incident().ID
	if edits := b.carryOut(id); edits != 1 {
		t.Errorf("the rules make %d edits, want 1", edits)
	}
	state := b.committed[id]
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
	b.change(admin, id, record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("VPN drops often"), Seen: state.SeenIn("title")})
	if b.Automation().AutomationEdit(b, b.committed[id]) != nil {
		t.Error("a rule for new tickets acts on a changed one")
	}
}

func TestARuleSeesThePriorityThatFollowsAndTakesTheStepsBetween(t *testing.T) {
	b := ruled(t, automation.Rule{
		Key: "urgent", On: []automation.Event{automation.Created, automation.Changed}, If: when("priority", "1"), Unless: when("tags", "known"),
		Do: automation.Action{Status: "on_hold", Fields: map[string]string{"hold_reason": "The duty manager decides"}},
	})
	id := b.incident().ID
	if b.carryOut(id); b.status(id) != "on_hold" {
		t.Errorf("it is %s, want on hold: %s", b.status(id), b.troubles(id))
	}
}

func TestRulesThatSetEachOtherOffAreStopped(t *testing.T) {
	b := ruled(t,
		automation.Rule{Key: "a", On: []automation.Event{automation.Created, automation.Changed}, If: when("category", "none", "access"), Do: automation.Action{
			Fields: map[string]string{"category": "network"},
		}},
		automation.Rule{Key: "b", On: []automation.Event{automation.Changed}, If: when("category", "network"), Do: automation.Action{
			Fields: map[string]string{"category": "access"},
		}},
	)
	id := b.incident().ID
	if edits := b.carryOut(id); edits != 2 {
		t.Errorf("two rules that undo each other make %d edits, want 2", edits)
	}
	if !strings.Contains(b.troubles(id), "was stopped") {
		t.Errorf("nobody is told why they stopped: %q", b.troubles(id))
	}
}

func TestARuleThatCannotActSaysWhy(t *testing.T) {
	b := ruled(t, automation.Rule{Key: "team", On: []automation.Event{automation.Created}, Do: automation.Action{Fields: map[string]string{"team": "Nobody's"}}})
	id := b.incident().ID
	if edits := b.carryOut(id); edits != 1 || !strings.Contains(b.troubles(id), "Nobody's") {
		t.Errorf("%d edits, and it says %q", edits, b.troubles(id))
	}
	b.rules.Automation = nil
	other := b.incident().ID
	if b.Automation().AutomationEdit(b, b.committed[other]) != nil {
		t.Error("without rules something is owed")
	}
}

func TestRulesHearTheCallerAndNotThemselves(t *testing.T) {
	answer := automation.Rule{Key: "thanks", On: []automation.Event{automation.Answered, automation.Replied}, Do: automation.Action{Reply: "Thank you."}}
	b := ruled(t, answer)
	id := b.incident().ID
	if b.Automation().AutomationEdit(b, b.committed[id]) != nil {
		t.Fatal("a new ticket counts as an answer")
	}
	b.device = "a"
	if _, err := b.Say(t.Context(), desk.Actor{Person: ana, Site: "LYO"}, id, "replies", "Still broken", record.ID{9}); err != nil {
		t.Fatal(err)
	}
	if edits := b.carryOut(id); edits != 1 {
		t.Errorf("one answer of the caller is answered %d times, want once", edits)
	}
}

func TestARuleLooksAfterWhatNobodyTouches(t *testing.T) {
	b := ruled(t, automation.Rule{
		Key: "nudge", On: []automation.Event{automation.Quiet}, After: sla.Target{Amount: 48, Unit: sla.Hours}, If: when("status", "on_hold"),
		Do: automation.Action{Reply: "Do you still need {title}?"},
	})
	id := b.held(time.Time{})
	look := func(hours int) bool {
		b.t.Helper()
		at := b.now.Add(time.Duration(hours) * time.Hour)
		draft, due, next := b.Timers().Timed(b, b.committed[id], at)
		if !due {
			if next == 0 && hours < 48 {
				t.Error("nobody looks at it again")
			}
			return false
		}
		b.now = at
		b.note(draft)
		b.note(draft)
		return b.carryOut(id) == 1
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
	b.change(admin, id, record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("VPN"), Seen: b.committed[id].SeenIn("title")})
	if !look(49) {
		t.Error("after somebody has touched it, it is not asked again")
	}
}
