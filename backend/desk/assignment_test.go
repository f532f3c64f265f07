package desk_test

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
)

func TestAssigningANewTicketAdvancesItsStatus(t *testing.T) {
	h := desktest.New(t)
	team := record.ID{0: 7, 15: 7}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: field, Value: value}
	}
	step := func(from, to string) record.Mutation {
		return record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to)}
	}
	id := h.NewIncident().ID
	for _, change := range []struct {
		what      string
		mutations []record.Mutation
		status    string
	}{
		{"an agent without a team", []record.Mutation{set("assignee", record.Ref(desktest.Ben))}, "new"},
		{"nobody any more", []record.Mutation{set("assignee", nil)}, "new"},
		{"a team", []record.Mutation{set("team", record.Ref(team))}, "new"},
		{"an agent", []record.Mutation{set("assignee", record.Ref(desktest.Ben))}, "assigned"},
		{"nobody", []record.Mutation{set("assignee", nil)}, "new"},
		{"an agent and a step", []record.Mutation{set("assignee", record.Ref(desktest.Ben)), step("new", "in_progress")}, "in_progress"},
		{"another agent later", []record.Mutation{set("assignee", record.Ref(desktest.Ana))}, "in_progress"},
	} {
		for i := range change.mutations {
			change.mutations[i].Seen = h.States[id].SeenIn(change.mutations[i].Field)
		}
		h.Force("a", desktest.Ana, id, "edit", change.mutations...)
		if got := h.Status(id); got != change.status {
			t.Errorf("after %s the ticket is %s, want %s", change.what, got, change.status)
		}
	}
	// A manual transition by somebody who had not seen it is accepted.
	other := h.NewIncident().ID
	h.Force("a", desktest.Ana, other, "edit", set("team", record.Ref(team)), set("assignee", record.Ref(desktest.Ben)))
	h.Force("b", desktest.Ben, other, "transition", step("new", "assigned"))
	h.Expect(record.Applied, "")
}

func TestClaimingATicketTwiceIsHarmless(t *testing.T) {
	h := desktest.New(t)
	ticket := h.NewIncident()
	for range 2 { // the second click saw nobody on it, either
		state, err := h.Claim(t.Context(), desktest.Admin, ticket.ID, record.ID{})
		if err != nil || state.Shown(trait.FieldAssignee).AsRef() != desktest.Ana {
			t.Fatalf("it is %v's: %v", state.Shown(trait.FieldAssignee).AsRef(), err)
		}
		h.Expect(record.Applied, "")
	}
	h.Device = "b"
	if _, err := h.Claim(t.Context(), desktest.Technician, ticket.ID, record.ID{}); err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Parked, record.ReasonClaimed)
}
