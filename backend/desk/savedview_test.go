package desk_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/itsm/desktest"
)

// forceSavedView creates a saved view without the checks of the author's device.
func forceSavedView(h *desktest.Harness, device string, author record.ID, whom string) record.ID {
	h.T.Helper()
	before := h.Device
	h.Device = device
	defer func() { h.Device = before }()
	id := uuid.New()
	set := func(field, value string) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: id, Field: field, Value: record.Text(value)}
	}
	mutations := []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: savedview.View},
		set(savedview.FieldTitle, "Printers"), set(savedview.FieldKinds, "incident"), set(savedview.FieldFor, whom),
	}
	if _, err := h.Append(h.T.Context(), record.Draft{
		Space: record.SiteSpace("LYO"), Author: author, Action: "create", Mutations: mutations,
	}); err != nil {
		h.T.Fatal(err)
	}
	return id
}

func TestOnlySharedViewsNeedAPermission(t *testing.T) {
	h := desktest.New(t)
	delete(h.States[desktest.Ben].Fields, identity.FieldRoles)
	rename := func(id record.ID, text string) record.Mutation {
		field := h.States[id].Fields[savedview.FieldTitle]
		return record.Mutation{Op: record.OpSet, Field: savedview.FieldTitle, Value: record.Text(text), Seen: field.Seen()}
	}

	own := forceSavedView(h, "b", desktest.Ben, savedview.ForPerson)
	h.Expect(record.Applied, "")
	h.Force("b", desktest.Ben, own, "edit", rename(own, "Plotters"))
	h.Expect(record.Applied, "")
	h.Force("b", desktest.Ben, own, "edit", record.Mutation{
		Op: record.OpSet, Field: savedview.FieldFor, Value: record.Text(savedview.ForSite),
	})
	h.Expect(record.Parked, "forbidden")

	forceSavedView(h, "b", desktest.Ben, savedview.ForTeam)
	h.Expect(record.Parked, "forbidden")
	others := forceSavedView(h, "a", desktest.Ana, savedview.ForPerson)
	h.Force("b", desktest.Ben, others, "edit", rename(others, "Mine now"))
	h.Expect(record.Parked, "forbidden")
	shared := forceSavedView(h, "a", desktest.Ana, savedview.ForSite)
	h.Expect(record.Applied, "")
	h.Force("b", desktest.Ben, shared, "edit", rename(shared, "Mine now"))
	h.Expect(record.Parked, "forbidden")
}
