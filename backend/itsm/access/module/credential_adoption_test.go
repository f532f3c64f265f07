package module_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/monitoring/alert"
)

func TestAnUntrackedTokenOutlivesItsIssuerAndTheLeaderChecksItsAdoption(t *testing.T) {
	h := desktest.New(t)
	hash := alert.HashToken("secret")
	id := h.MustCreate(desktest.Admin, access.KindToken, map[string]record.Value{
		"title": record.Text("Export"), "acts_as": record.Ref(desktest.Ana), "token_rights": record.Text("read"),
		"token_until": record.Instant(1 << 60), alert.FieldToken: hash,
	})
	adoption := h.States[id].SetMutation(alert.FieldToken, hash)
	h.Force("b", desktest.Ben, id, "adopt_credential", adoption)
	h.Expect(record.Parked, "forbidden")

	h.States[id].Fields[alert.FieldToken].Values[0].Author = desktest.Ben
	h.Deactivate(desktest.Ben)
	if accessservice.UseToken(h.Desk, h.States[id]) == nil {
		t.Error("an unused token outlives its issuer")
	}
	delete(h.States[id].Fields, identity.FieldUseTracked) // as earlier releases store it
	desktest.Must(t, accessservice.UseToken(h.Desk, h.States[id]))

	h.MustEdit(desktest.Admin, id, record.Mutation{Op: record.OpArchive})
	h.Force("a", desktest.Ana, id, "adopt_credential", adoption)
	h.Expect(record.Parked, "conflict")
}

func TestNobodyAppliesASecretThatOnlyAnotherPersonKnows(t *testing.T) {
	h := desktest.New(t)
	draft, _, err := h.CreationDraft(desktest.Technician, desk.Creation{Kind: access.KindToken, Fields: map[string]record.Value{
		"title": record.Text("Export"), "acts_as": record.Ref(desktest.Ana), "token_rights": record.Text("read"),
		"token_until": record.Instant(1 << 60), alert.FieldToken: alert.HashToken("secret"),
	}})
	desktest.Must(t, err)
	if _, err := offline.RetryDrafts(h.Desk, desktest.Admin, []*record.Edit{h.Seal(draft)}); !fault.Is(err, fault.Forbidden) {
		t.Errorf("applying Ben's token in Ana's name gives %v", err)
	}
	draft.Author = desktest.Ana
	_, err = offline.RetryDrafts(h.Desk, desktest.Admin, []*record.Edit{h.Seal(draft)})
	desktest.Must(t, err)
}

func TestNobodyAppliesASecretFromALostDevice(t *testing.T) {
	h := desktest.New(t)
	draft, _, err := h.CreationDraft(desktest.Admin, desk.Creation{Kind: access.KindToken, Fields: map[string]record.Value{
		"title": record.Text("Export"), "acts_as": record.Ref(desktest.Ana), "token_rights": record.Text("read"),
		"token_until": record.Instant(1 << 60), alert.FieldToken: alert.HashToken("secret"),
	}})
	desktest.Must(t, err)
	thiefs := h.Seal(draft)
	thiefs.ID.Device = h.DeviceID("b")
	theft := membership.Revocation{Why: "Stolen", As: identity.Compromised}
	desktest.Must(t, membership.Revoke(t.Context(), h.Desk, desktest.Admin, h.DeviceID("b"), theft))
	if _, err := offline.RetryDrafts(h.Desk, desktest.Admin, []*record.Edit{thiefs}); !fault.Is(err, fault.Forbidden) {
		t.Errorf("applying the thief's token gives %v", err)
	}
}
