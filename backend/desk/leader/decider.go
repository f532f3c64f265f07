// Package leader decides edits as the Raft leader does. It asks the desk and each of its parts in a fixed order.
package leader

import (
	"context"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/offline"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// Decider decides edits on the leader. It reads only committed state and the published configuration.
type Decider struct {
	Desk *desk.Desk
	// VerifyAdmission may be nil, and then no provisional certificate is genuine.
	VerifyAdmission membership.AdmissionVerifier
}

// Decide returns the outcome of one edit against committed state, and the records that it modifies. received is the leader's time when the
// edit arrived, which caps the edit's effective time. A redundant edit or an obsolete system edit is committed without effect. Nothing is
// stored.
func (l Decider) Decide(
	_ context.Context, committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	return l.decide(committed, edit, received)
}

// decide is also called for the original edit inside a delivery.
func (l Decider) decide(
	committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if edit.Action == membership.ActionAdmitOffline {
		return membership.DecideOfflineAdmission(l.Desk, l.VerifyAdmission, committed, edit, received)
	}
	step, err := restriction.DecideNumberClaim(l.Desk, committed, edit, received)
	if err == nil && step == nil {
		step, err = restriction.DecideStep(l.Desk, committed, edit, received, l.decide)
	}
	switch {
	case err != nil:
		return nil, nil, err
	case step != nil:
		return step.Outcome, step.States, nil
	}
	edit = edit.WithoutRoutingNotes()
	return record.DecideOnce(committed, edit, received, func() (*record.Outcome, map[record.ID]*record.State, error) {
		return l.decideOrdinary(committed, edit, received)
	})
}

// decideOrdinary decides an edit that is neither an offline admission nor a step of a restriction.
func (l Decider) decideOrdinary(
	committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	d := l.Desk
	if edit.Space.IsRestricted() {
		reserved, reason, err := restriction.WithReservations(d, committed, edit)
		if err != nil || reason != nil {
			return record.RefusedOutcome(edit, received, reason), nil, err
		}
		committed = reserved
	}
	if repeats, err := offline.OnlyRepeats(d, committed, edit); err != nil || repeats && d.PermitDevice(committed, edit) == nil {
		return record.NoOpOutcome(edit, received), nil, err
	}
	if repeats, err := approvals.OnlyRepeatsLeader(d, committed, edit); err != nil {
		return nil, nil, err
	} else if repeats && d.PermitDevice(committed, edit) == nil {
		return approvals.DecideRepeatedStep(d, committed, edit, received)
	}
	if edit.Author == (record.ID{}) && d.PermitDevice(committed, edit) == nil {
		if obsolete, err := d.IsObsoleteProposal(committed, edit, received); err != nil || obsolete {
			return record.NoOpOutcome(edit, received), nil, err
		}
	}
	return offline.DecideAsPartOfAction(d, rules{d, received}, committed, edit, received)
}

// Understands reports whether this release knows the kinds of the records that an edit creates.
func (l Decider) Understands(e *record.Edit) bool { return l.Desk.Kinds().Understands(e) }

// MayGiveUp reports whether a request to abandon a waiting edit is permitted. Its author must have made the waiting edit, or be allowed
// to revoke devices.
func (l Decider) MayGiveUp(r record.Reader, request, waiting *record.Edit) bool {
	if l.Desk.Permit(r, request) != nil {
		return false
	}
	if request.Author == waiting.Author {
		return true
	}
	roles, err := desk.RolesOf(r, request.Author)
	return err == nil && l.Desk.Rulebook().Policy.May(roles, policy.DeviceRevoke).Allowed
}

// Ready reports whether an edit can be decided: everything that it depends on is committed, including the move of a ticket that arrives
// from another site, and the cluster knows its device. A founding edit or a system device needs no device record. The edit
// that adds its author to a shared computer is decided first.
func (l Decider) Ready(committed record.Reader, e *record.Edit) bool {
	// The erasure of a transferred record has nothing to do if a recovery has lost the record.
	_, delivered := record.DeliveryIn(e.Mutations)
	if !delivered && !e.IsVacating() && !record.Ready(committed, e) || restriction.Awaits(l.Desk, committed, e) {
		return false
	}
	if desk.IsArrival(e) {
		if early, err := arrivesBeforeMove(l.Desk, committed, e); err != nil || early {
			return false
		}
	}
	device, err := committed.Committed(identity.DeviceRecord(e.ID.Device))
	if err == nil && device != nil {
		return !membership.AwaitsAuthor(l.Desk, device, e)
	}
	return err == nil && (desk.IsFoundingEdit(committed, e) || l.Desk.IsSystemDevice(e.ID.Device))
}

// arrivesBeforeMove reports whether a record's arrival is up for decision while the edit that moved it is still tentative. That happens
// after a recovery, when the cluster decides both again.
func arrivesBeforeMove(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	from, _ := desk.ArrivalOrigin(e)
	old, err := r.Committed(from)
	if err != nil || desk.WasMovedTo(old, e.Space) {
		return false, err
	}
	view, err := d.Store().View(from)
	return desk.WasMovedTo(view, e.Space), err
}
