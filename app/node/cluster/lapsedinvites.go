package cluster

import (
	"context"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/sync/enrol"
)

// hasLapsed reports whether an invitation was still unused when the person who created it became inactive or its site closed, or
// stems from a lost device.
func (r *Replica) hasLapsed(invite enrol.IssuedInvite) bool {
	records := r.Desk.Records()
	return invite.UsedBy.IsZero() && (identity.HasLeftSince(records.Get(invite.IssuedBy), clock.At(invite.Issued)) ||
		records.ClosedSite(invite.Site) != nil || r.stemsFromLostDevice(invite))
}

// stemsFromLostDevice reports whether an invitation was created with a sign-in method that is revoked together with a lost device.
func (r *Replica) stemsFromLostDevice(invite enrol.IssuedInvite) bool {
	records := r.Desk.CommittedRecords()
	method := records.Get(invite.IssuedWith)
	return method != nil && membership.KnownLosses(records).Revokes(method.Created)
}

// lapsingLedger is a ledger that refuses lapsed invitations.
type lapsingLedger struct {
	enrol.Ledger
	replica *Replica
}

// Find implements enrol.Ledger.
func (l lapsingLedger) Find(ctx context.Context, id enrol.InviteID) (enrol.IssuedInvite, error) {
	invite, err := l.Ledger.Find(ctx, id)
	if err == nil && l.replica.hasLapsed(invite) {
		if closed := l.replica.Desk.Records().RequireOpenSite("cluster.findInvite", invite.Site); closed != nil {
			return enrol.IssuedInvite{}, fault.New(enrol.InviteUnknown, "cluster.findInvite", fault.MessageOf(closed))
		}
		if l.replica.stemsFromLostDevice(invite) {
			return enrol.IssuedInvite{}, fault.New(enrol.InviteUnknown, "cluster.findInvite", i18n.T(
				"cluster.inviteOfLostDevice", "This invitation was revoked together with a lost device. Ask for a new one.",
			))
		}
		return enrol.IssuedInvite{}, fault.New(enrol.InviteUnknown, "cluster.findInvite", i18n.T(
			"cluster.inviteLapsed", "This invitation was revoked when the person who created it became inactive. Ask for a new one.",
		))
	}
	return invite, err
}
