package offline_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestWhoMayGiveUpAWaitingEdit(t *testing.T) {
	h := desktest.New(t)
	h.NewIncident()
	gone := uuid.Must(uuid.NewV7())
	edit := func(device string, author record.ID, mutation record.Mutation) *record.Edit {
		mutation.Record = gone
		e := h.Seal(record.Draft{Space: record.SiteSpace("LYO"), Author: author, Action: "give_up", Mutations: []record.Mutation{mutation}})
		e.ID.Device = h.DeviceID(device)
		return e
	}
	title := record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("Lost")}
	settle := record.Mutation{Op: record.OpSettle}
	for _, c := range []struct {
		name    string
		by      *record.Edit
		waiting *record.Edit
		want    bool
	}{
		{"its author", edit("b", desktest.Ben, settle), edit("b", desktest.Ben, title), true},
		{"a technician, of somebody else's", edit("b", desktest.Ben, settle), edit("a", desktest.Ana, title), false},
		{"an administrator, of somebody else's", edit("a", desktest.Ana, settle), edit("b", desktest.Ben, title), true},
		{"a device that nobody enrolled", edit("x", desktest.Ben, settle), edit("b", desktest.Ben, title), false},
		{"in somebody else's name", edit("b", desktest.Ana, settle), edit("b", desktest.Ben, title), false},
	} {
		if got := h.Decider().MayGiveUp(h, c.by, c.waiting); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestOnlyEditsThatWaitForAMissingRecordAreGivenUp(t *testing.T) {
	h := desktest.New(t)
	state := h.NewIncident()
	e := h.Seal(
		record.Draft{
			Space:     state.Space,
			Author:    desktest.Ana,
			Action:    "edit",
			Mutations: []record.Mutation{{Op: record.OpSet, Record: state.ID, Field: "title", Value: record.Text("Here")}},
		},
	)
	if err := offline.GiveUp(t.Context(), h.Desk, desktest.Admin, []*record.Edit{e}); !fault.Is(err, fault.Conflict) {
		t.Errorf("%v, want a conflict", err)
	}
	e.Mutations[0].Record = uuid.Must(uuid.NewV7())
	if err := offline.GiveUp(t.Context(), h.Desk, desktest.Admin, []*record.Edit{e}); err != nil {
		t.Fatal(err)
	}
	if o := h.LastOutcome(); o.Result != record.Applied || len(o.Settles) != 1 || o.Settles[0] != e.ID {
		t.Errorf("the outcome is %+v", o)
	}
}
