package recordtests_test

import (
	"context"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/parked"
)

// committedRecords is a store without parked edits, on the records of a desk in memory.
type committedRecords struct {
	conflict.Store
	h *desktest.Harness
}

func (c committedRecords) View(id record.ID) (*record.State, error) { return c.h.View(id) }
func (committedRecords) Parked(context.Context, string) ([]store.ParkedEdit, string, error) {
	return nil, "", nil
}

func TestAVersionThatTheReviewerHasNotSeenIsNeverDropped(t *testing.T) {
	h := desktest.New(t)
	ticket := h.NewIncident()
	h.Force("a", desktest.Ana, ticket.ID, "edit", ticket.SetMutation("category", record.Text("network")))
	first := h.States[ticket.ID].SeenIn("category")
	h.Force("b", desktest.Ben, ticket.ID, "edit", ticket.SetMutation("category", record.Text("hardware")))
	both := h.States[ticket.ID].SeenIn("category")

	records := committedRecords{h: h}
	reviewer := &conflict.Reviewer{
		Records: &site.Services{Desk: h.Desk, Kinds: h.Kinds()}, Desk: h.Desk, Kinds: h.Kinds(), Store: records, Actor: desktest.Admin,
		Parked: parked.Queue{Desk: h.Desk, Store: records, Actor: desktest.Admin, Lock: &parked.Lock{}},
	}
	var request conflict.SettleConflictsInputBody
	for _, seen := range [][]record.EditID{first, both, both} {
		item := conflict.SettlementRequest{Choice: "mine", Record: ticket.ID.String(), Field: "category", Seen: site.FormatEditIDs(seen)}
		request.Items = append(request.Items, item)
	}
	settled, err := conflict.Settle(t.Context(), reviewer, &request)
	desktest.Must(t, err)
	for i, want := range []string{"refused", "settled", "not_open"} {
		if got := settled.Results[i]; got.Result != want {
			t.Errorf("item %d is %s, want %s: %v", i, got.Result, want, got.Reason)
		}
	}
	if values := h.States[ticket.ID].Fields["category"].Values; len(values) != 1 || values[0].Value.AsText() != "network" {
		t.Errorf("the category is %v, want only Ana's", values)
	}
}
