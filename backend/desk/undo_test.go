package desk_test

import (
	"maps"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/desktest"
)

func TestATransitionIsUndoneByItsAuthor(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	back := func(device string, author record.ID, from, to string) {
		h.Force(device, author, id, "undo", record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to)})
	}
	h.ForceTransition(id, "new", "in_progress")
	back("b", desktest.Ben, "in_progress", "new")
	h.Expect(record.Parked, "transition_refused")
	back("a", desktest.Ana, "in_progress", "new")
	h.Expect(record.Applied, "")
	if got := h.States[id].Shown("status").AsText(); got != "new" {
		t.Errorf("the status is %q after the step was taken back, want new", got)
	}

	h.ForceTransition(id, "new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")})
	h.Expect(record.Applied, "")
	back("a", desktest.Ana, "cancelled", "new")
	h.Expect(record.Parked, "transition_refused")
}

func TestAnUndoneResolutionIsNoReopening(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.ForceTransition(id, "new", "in_progress")
	h.ForceTransition(id, "in_progress", "resolved", record.Pair{Field: "service", Value: record.Ref(desktest.Ben)},
		record.Pair{Field: "resolution_code", Value: record.Text("solved")},
		record.Pair{Field: "resolution_text", Value: record.Text("New cable")})
	h.Expect(record.Applied, "")
	h.Force("a", desktest.Ana, id, "undo", record.Mutation{
		Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("in_progress"),
	})
	h.Expect(record.Applied, "")
	state := h.States[id]
	if count, resolved := state.Fields["reopen_count"].Sum, state.Shown("resolved_at"); count != 0 || len(resolved) > 0 {
		t.Errorf("reopened %d times and resolved at %v, want neither", count, resolved)
	}
}

// The laptop that resolved the ticket has not received the leader's outcome yet, and still shows the reason of the hold.
func TestARestoredHoldHasItsReason(t *testing.T) {
	h := desktest.New(t)
	service := h.NewService()
	h.Device = "a"
	id := h.NewIncident().ID
	held := h.ForceTransition(id, "new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")})
	if _, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", From: "on_hold", Value: record.Text("resolved"), With: resolutionFields(service)},
	}}); err != nil {
		t.Fatal(err)
	}
	resolved := *h.States[id]
	resolved.Fields = maps.Clone(resolved.Fields)
	resolved.Fields["hold_reason"] = held.Fields["hold_reason"]
	h.Tentative = map[record.ID]*record.State{id: &resolved}
	_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: id, Action: desk.ActionUndo, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("on_hold")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	state := h.States[id]
	h.Expect(record.Applied, "")
	if status, reason := state.Shown("status").AsText(), state.Shown("hold_reason").AsText(); status != "on_hold" || reason != "Parts" {
		t.Errorf("it is %s for the reason %q, want on_hold for Parts", status, reason)
	}
}

// Other tools have no reasons for a hold. Everybody else has to give one.
func TestAnImportedHoldIsRestoredWithoutAReason(t *testing.T) {
	h := desktest.New(t)
	id := h.ImportTicket("on_hold", h.Clock)
	move := func(action, from, to string) error {
		_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: id, Action: action, Mutations: []record.Mutation{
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
	h.Expect(record.Applied, "")
	if got := h.Status(id); got != "on_hold" {
		t.Errorf("it is %s after the step was taken back, want on_hold", got)
	}
}

func TestAnUndoRequiresNoMoreThanTheRecordHad(t *testing.T) {
	for _, c := range []struct{ imported, back, want string }{
		{"new", "new", "new"}, {"assigned", "assigned", "assigned"}, {"resolved", "resolved", "resolved"},
		{"new", "resolved", "in_progress"},
	} {
		h := desktest.New(t)
		id := h.ImportTicket(c.imported, h.Clock)
		h.ForceTransition(id, c.imported, "in_progress")
		h.Force("a", desktest.Ana, id, "undo", record.Mutation{
			Op: record.OpTransition, Field: "status", From: "in_progress", Value: record.Text(c.back),
		})
		if got := h.Status(id); got != c.want {
			t.Errorf("imported as %s and taken back to %s it is %s, want %s", c.imported, c.back, got, c.want)
		}
	}
}
