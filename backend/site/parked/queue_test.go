package parked_test

import (
	"context"
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/site/parked"
)

// parkedEdits is a store that holds nothing but parked edits.
type parkedEdits []store.ParkedEdit

func (p parkedEdits) Parked(context.Context, string) ([]store.ParkedEdit, string, error) {
	return slices.Clone(p), "", nil
}
func (parkedEdits) PendingOf(record.ID) []*record.Edit { return nil }

func TestAnEditOfACompromisedDeviceIsOnlyForAdministrators(t *testing.T) {
	h := desktest.New(t)
	ticket := h.NewIncident()
	park := func(code string) store.ParkedEdit {
		change := ticket.SetMutation("title", record.Text(code))
		change.Record = ticket.ID
		edit := h.Seal(record.Draft{Space: ticket.Space, Author: desktest.Ben, Action: "edit", Mutations: []record.Mutation{change}})
		return store.ParkedEdit{Edit: edit, Outcome: &record.Outcome{Result: record.Parked, Reason: &record.Reason{Code: code}}}
	}
	edits := parkedEdits{park(record.ReasonClaimed), park(desk.DeviceCompromised)}
	for actor, want := range map[desk.Actor]int{desktest.Admin: 2, desktest.Technician: 1} {
		queue := parked.Queue{Desk: h.Desk, Store: edits, Actor: actor, Lock: &parked.Lock{}}
		if actions, err := queue.Reviewable(t.Context()); err != nil || len(actions) != want {
			t.Errorf("%s can review %d actions, want %d: %v", h.NameOf(actor.Person), len(actions), want, err)
		}
		if shown, err := queue.OpenOn(t.Context(), ticket.ID); err != nil || len(shown) != 1 || parked.IsQuarantined(shown[0].Cause()) {
			t.Errorf("the ticket shows %v, %v", shown, err)
		}
	}
}
