package desk_test

import (
	"maps"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

func TestAStepIsTakenBackByWhoeverTookIt(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID
	back := func(device string, author record.ID, from, to string) {
		b.force(device, author, id, "undo", record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to)})
	}
	b.step(id, "new", "in_progress")
	back("b", ben, "in_progress", "new")
	b.expect(record.Parked, "transition_refused")
	back("a", ana, "in_progress", "new")
	b.expect(record.Applied, "")
	if got := b.committed[id].Shown("status").AsText(); got != "new" {
		t.Errorf("the status is %q after the step was taken back, want new", got)
	}

	b.step(id, "new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")})
	b.expect(record.Applied, "")
	back("a", ana, "cancelled", "new")
	b.expect(record.Parked, "transition_refused")
}

func TestAResolutionTakenBackIsNoReopening(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID
	b.step(id, "new", "in_progress")
	b.step(id, "in_progress", "resolved", record.Pair{Field: "service", Value: record.Ref(ben)},
		record.Pair{Field: "resolution_code", Value: record.Text("solved")}, record.Pair{Field: "resolution_text", Value: record.Text("New cable")})
	b.expect(record.Applied, "")
	b.force("a", ana, id, "undo", record.Mutation{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("in_progress")})
	b.expect(record.Applied, "")
	state := b.committed[id]
	if count, resolved := state.Fields["reopen_count"].Sum, state.Shown("resolved_at"); count != 0 || len(resolved) > 0 {
		t.Errorf("reopened %d times and resolved at %v, want neither", count, resolved)
	}
}

// The laptop that resolved the ticket has not heard yet what its site made of that, and still shows the reason of the hold.
func TestAHoldThatComesBackHasItsReason(t *testing.T) {
	b := newBench(t)
	service := b.service()
	b.device = "a"
	id := b.incident().ID
	held := b.step(id, "new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")})
	if _, err := b.Change(t.Context(), admin, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", From: "on_hold", Value: record.Text("resolved"), With: solvedFor(service)},
	}}); err != nil {
		t.Fatal(err)
	}
	resolved := *b.committed[id]
	resolved.Fields = maps.Clone(resolved.Fields)
	resolved.Fields["hold_reason"] = held.Fields["hold_reason"]
	b.folded = map[record.ID]*record.State{id: &resolved}
	_, err := b.Change(t.Context(), admin, desk.Intent{Record: id, Action: desk.ActionUndo, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("on_hold")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	state := b.committed[id]
	b.expect(record.Applied, "")
	if status, reason := state.Shown("status").AsText(), state.Shown("hold_reason").AsText(); status != "on_hold" || reason != "Parts" {
		t.Errorf("it is %s for the reason %q, want on_hold for Parts", status, reason)
	}
}

// Other tools know no reasons for a hold. Nobody else gets past being asked for one.
func TestAHoldThatCameWithoutAReasonComesBackWithoutOne(t *testing.T) {
	b := newBench(t)
	id := b.imported("on_hold", b.now)
	move := func(action, from, to string) error {
		_, err := b.Change(t.Context(), admin, desk.Intent{Record: id, Action: action, Mutations: []record.Mutation{
			{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to)},
		}})
		return err
	}
	if err := move("transition", "on_hold", "in_progress"); err != nil {
		t.Fatal(err)
	}
	if err := move("transition", "in_progress", "on_hold"); fault.CodeOf(err) != workflow.FieldMissing {
		t.Errorf("a new hold without a reason is answered with %v", err)
	}
	if err := move(desk.ActionUndo, "in_progress", "on_hold"); err != nil {
		t.Fatal(err)
	}
	b.expect(record.Applied, "")
	if got := b.status(id); got != "on_hold" {
		t.Errorf("it is %s after the step was taken back, want on_hold", got)
	}
}

func TestAStepTakenBackAsksForNoMoreThanTheRecordHad(t *testing.T) {
	for _, c := range []struct{ imported, back, want string }{
		{"new", "new", "new"}, {"assigned", "assigned", "assigned"}, {"resolved", "resolved", "resolved"}, {"new", "resolved", "in_progress"},
	} {
		b := newBench(t)
		id := b.imported(c.imported, b.now)
		b.step(id, c.imported, "in_progress")
		b.force("a", ana, id, "undo", record.Mutation{Op: record.OpTransition, Field: "status", From: "in_progress", Value: record.Text(c.back)})
		if got := b.status(id); got != c.want {
			t.Errorf("imported as %s and taken back to %s it is %s, want %s", c.imported, c.back, got, c.want)
		}
	}
}
