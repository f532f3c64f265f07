package desk_test

import (
	"log/slog"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/desktest"
)

// committingWhileRead returns cluster rules for which an edit of a device is committed just before they read the tentative edits.
func committingWhileRead(h *desktest.Harness, device record.ID, field string, value record.Value) desk.Membership {
	d, err := desk.New(desk.Config{
		Store: h, Kinds: itsm.Kinds(), Rulebook: h.Rulebook, NewID: uuid.NewV7, Log: slog.New(slog.DiscardHandler),
		Tentative: func(record.ID) []*record.Edit {
			h.Force("a", desktest.Ana, device, "edit", h.States[device].SetMutation(field, value))
			h.Expect(record.Applied, "")
			return nil
		},
	})
	desktest.Must(h.T, err)
	return d.Membership()
}

func TestAnAdmissionCheckSeesWhatIsCommittedMeanwhile(t *testing.T) {
	h := desktest.New(t)
	anas, bens := identity.DeviceRecord(h.DeviceID("a")), identity.DeviceRecord(h.DeviceID("b"))
	h.Force("a", desktest.Ana, anas, "edit", h.States[anas].SetMutation(identity.FieldMayAdmit, record.Flag(true)))
	if !h.Membership().IsAuthorisedToAdmit(h, anas) {
		t.Fatal("the laptop is not authorised")
	}
	if committingWhileRead(h, anas, identity.FieldMayAdmit, record.Flag(false)).IsAuthorisedToAdmit(h, anas) {
		t.Error("the withdrawal is missed")
	}
	revoking := committingWhileRead(h, bens, identity.FieldRevoked, record.Text("Left the company"))
	if revokedAs, err := revoking.KnownRevocation(h, h.DeviceID("b")); revokedAs != identity.Left {
		t.Errorf("the device is revoked as %q: %v", revokedAs, err)
	}
}
