package offline_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// parkedTransition resolves a ticket that is not in progress, and returns the parked edit.
func parkedTransition(h *desktest.Harness, id record.ID) *record.Edit {
	h.T.Helper()
	e := h.Seal(record.Draft{Space: h.States[id].Space, Author: desktest.Ana, Action: "transition", Mutations: []record.Mutation{
		{Op: record.OpTransition, Record: id, Field: "status", From: "in_progress", Value: record.Text("resolved"), With: []record.Pair{
			{
				Field: "service",
				Value: record.Ref(id),
			}, {Field: "resolution_code", Value: record.Text("solved")}, {Field: "resolution_text", Value: record.Text("Renewed")},
		}},
		{
			Op: record.OpAppend, Record: id, Field: "notes", Item: id,
			Value: record.Named(map[string]record.Value{"text": record.Text("Stands already")}),
		},
	}})
	return e
}

func TestAParkedTransitionIsRetriedFromTheCurrentState(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	late := parkedTransition(h, id)
	h.Force("a", desktest.Ana, id, "note", late.Mutations[1]) // the leader keeps the note of a transition that it parks
	cancelled := h.NewIncident().ID
	h.ForceTransition(cancelled, "new", "cancelled", desktest.TextPair("cancel_reason", "Duplicate"))
	refused := []*record.Edit{parkedTransition(h, cancelled)}
	if _, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, refused); !fault.Is(err, "transition_refused") {
		t.Errorf("a step that is refused again gives %v", err)
	}
	h.ForceTransition(id, "new", "assigned", record.Pair{Field: "team", Value: record.Ref(desktest.Ben)}, record.Pair{
		Field: "assignee", Value: record.Ref(desktest.Ben),
	})
	h.ForceTransition(id, "assigned", "in_progress")
	if _, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{late}); err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Applied, "")
	if o := h.LastOutcome(); len(o.Settles) != 1 || o.Settles[0] != late.ID || len(h.States[id].Fields["notes"].Items) != 1 {
		t.Errorf("the outcome is %+v", o)
	}
	if got := h.States[id].Shown("status").AsText(); got != "resolved" {
		t.Errorf("the status is %s", got)
	}
}

func TestAParkedClaimIsRetriedOnlyWhenUnassigned(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	claim := h.Seal(
		record.Draft{
			Space:     h.States[id].Space,
			Author:    desktest.Ana,
			Action:    "take",
			Mutations: []record.Mutation{{Op: record.OpClaim, Record: id, Field: "assignee", Value: record.Ref(desktest.Ana)}},
		},
	)
	h.Force("b", desktest.Ben, id, "take", record.Mutation{Op: record.OpClaim, Field: "assignee", Value: record.Ref(desktest.Ben)})
	if _, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{claim}); !fault.Is(err, record.ReasonClaimed) {
		t.Errorf("%v, want claimed", err)
	}
	state := h.States[id]
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpSet, Field: "assignee", Seen: state.SeenIn("assignee")})
	if _, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{claim}); err != nil {
		t.Fatal(err)
	}
	if got := h.States[id].Shown("assignee").AsRef(); got != desktest.Ana {
		t.Errorf("it is %s's", got)
	}
}

func TestARetrySkipsTheIntermediateTransitionsOfAParkedEdit(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.ForceTransition(id, "new", "assigned", record.Pair{Field: "team", Value: record.Ref(desktest.Ben)}, record.Pair{
		Field: "assignee", Value: record.Ref(desktest.Ben),
	})
	h.ForceTransition(id, "assigned", "in_progress")
	start := record.Mutation{Op: record.OpTransition, Record: id, Field: "status", From: "assigned", Value: record.Text("in_progress")}
	late := h.Seal(record.Draft{
		Space: h.States[id].Space, Author: desktest.Ana, Action: "transition",
		Mutations: []record.Mutation{start, parkedTransition(h, id).Mutations[0]},
	})
	if _, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{late}); err != nil {
		t.Fatal(err)
	}
	if status := h.States[id].Text("status"); status != "resolved" {
		t.Errorf("the ticket is %s", status)
	}
}
