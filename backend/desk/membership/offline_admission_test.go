package membership_test

import (
	"log/slog"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/parts"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/desktest"
)

// committingWhileRead returns cluster rules for which an edit of a device is committed just before they read the tentative edits.
func committingWhileRead(h *desktest.Harness, device record.ID, field string, value record.Value) *desk.Desk {
	d, err := parts.NewDesk(desk.Config{
		Store: h, Kinds: itsm.Kinds(), Rulebook: h.Rulebook, NewID: uuid.NewV7, Log: slog.New(slog.DiscardHandler),
		Tentative: func(record.ID) []*record.Edit {
			h.Force("a", desktest.Ana, device, "edit", h.States[device].SetMutation(field, value))
			h.Expect(record.Applied, "")
			return nil
		},
	})
	desktest.Must(h.T, err)
	return d
}

func TestAnAdmissionCheckSeesWhatIsCommittedMeanwhile(t *testing.T) {
	h := desktest.New(t)
	anas, bens := identity.DeviceRecord(h.DeviceID("a")), identity.DeviceRecord(h.DeviceID("b"))
	h.Force("a", desktest.Ana, anas, "edit", h.States[anas].SetMutation(identity.FieldMayAdmit, record.Flag(true)))
	if !membership.IsAuthorisedToAdmit(h.Desk, h, anas) {
		t.Fatal("the laptop is not authorised")
	}
	if membership.IsAuthorisedToAdmit(committingWhileRead(h, anas, identity.FieldMayAdmit, record.Flag(false)), h, anas) {
		t.Error("the withdrawal is missed")
	}
	revoking := committingWhileRead(h, bens, identity.FieldRevoked, record.Text("Left the company"))
	if revokedAs, err := membership.KnownRevocation(revoking, h, h.DeviceID("b")); revokedAs != identity.Left {
		t.Errorf("the device is revoked as %q: %v", revokedAs, err)
	}
}
