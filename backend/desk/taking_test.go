package desk_test

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func TestWhoeverTakesATicketTwiceHasItOnce(t *testing.T) {
	b := newBench(t)
	ticket := b.incident()
	for range 2 { // the second click saw nobody on it, either
		state, err := b.Take(t.Context(), admin, ticket.ID, record.ID{})
		if err != nil || state.Shown(trait.FieldAssignee).AsRef() != ana {
			t.Fatalf("it is %v's: %v", state.Shown(trait.FieldAssignee).AsRef(), err)
		}
		b.expect(record.Applied, "")
	}
	b.device = "b"
	if _, err := b.Take(t.Context(), tech, ticket.ID, record.ID{}); err != nil {
		t.Fatal(err)
	}
	b.expect(record.Parked, record.ReasonClaimed)
}
