package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
)

func TestOnlyTheRequesterChangesTheirRating(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID // Ana is its requester
	rate := func(device string, author, by record.ID, mark int64) {
		h.Force(device, author, id, "survey", record.Mutation{
			Op: record.OpAppend, Field: ticket.FieldRatings, Item: uuid.New(), Value: (&ticket.Rating{Mark: mark}).Value(), By: by,
		})
	}
	rate("b", desktest.Ben, desktest.Ana, 5)
	h.Expect(record.Parked, "not_author")
	for mark := range int64(2) { // he takes it down on the phone, and corrects a slip
		rate("b", desktest.Ben, desktest.Ben, 4+mark)
		h.Expect(record.Applied, "")
	}
	rate("a", desktest.Ana, desktest.Ana, 1)
	h.Expect(record.Applied, "")
	rate("b", desktest.Ben, desktest.Ben, 5)
	h.Expect(record.Parked, "forbidden")
	h.Force("b", desktest.Ben, id, "edit", h.States[id].SetMutation("caller", record.Ref(desktest.Ben)))
	rate("b", desktest.Ben, desktest.Ben, 5)
	h.Expect(record.Parked, "forbidden")
	if rating, _ := ticket.LatestRating(h.States[id]); rating.Mark != 1 {
		t.Errorf("the rating is %d, want the requester's 1", rating.Mark)
	}
}
