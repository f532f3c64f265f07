package restriction

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/record"
)

// ClaimNumber reports a number that a record had before a recovery. The leader gives it back to the record if it can, and otherwise keeps
// it as a former number. device is this one. It returns false if the record has not been numbered again yet, or on an error.
func ClaimNumber(ctx context.Context, d *desk.Desk, actor desk.Actor, device record.DeviceID, id record.ID, number string) (bool, error) {
	numbered, err := numberedCopy(d, id)
	if err != nil || numbered == nil {
		return false, err
	}
	view, err := d.Store().View(id)
	if err != nil || view == nil {
		return false, err
	}
	mayReclaim, err := record.MayReclaimNumber(d.Store(), d.Kinds(), numbered, number, device)
	isKnown := numbered.Text(record.FieldNumber) == number || slices.Contains(view.Texts(record.FieldFormerNumbers), number)
	switch {
	case err != nil:
	case mayReclaim && view.MayHaveCopies():
		_, err = membership.AppendOne(ctx, d.Store(), record.NumberClaimDraft(numbered, actor.Person, record.ActionReclaim, number))
	case mayReclaim, !isKnown && !view.IsPlaceholder(): // only the devices that hold a restricted record can edit it
		_, err = membership.AppendOne(ctx, d.Store(), record.NumberClaimDraft(view, actor.Person, membership.ActionRecover, number))
	}
	return err == nil, err
}

// numberedCopy returns the committed copy of a record that has its number from the sequence, or nil. For a restricted record that is its
// placeholder.
func numberedCopy(d *desk.Desk, id record.ID) (*record.State, error) {
	if d.Spaces() == nil {
		return d.Store().Committed(id)
	}
	copies, err := d.Spaces().Copies(id)
	return numberedCopyIn(copies), err
}

// numberedCopyIn returns the copy in the unrestricted space if it has a number, or else nil.
func numberedCopyIn(copies []*record.State) *record.State {
	for _, state := range copies {
		if !state.Space.IsRestricted() && state.Text(record.FieldNumber) != "" {
			return state
		}
	}
	return nil
}

// DecideNumberClaim gives a record back the number that an edit claims for it. It returns nil if the edit is to be decided like any
// other, which refuses it or adds a former number.
func DecideNumberClaim(d *desk.Desk, r record.Reader, e *record.Edit, received clock.Stamp) (*Decision, error) {
	if !e.IsNumberClaim() {
		return nil, nil
	}
	if reason := d.PermitDevice(r, e); reason != nil {
		return decided(record.RefusedOutcome(e, received, reason), nil, nil)
	}
	state, err := r.Committed(e.Mutations[0].Record)
	if err != nil {
		return nil, err
	}
	isHere := state != nil && state.Space == e.Space
	isRepeat := isHere && state.Shown(record.FieldNumber).Equal(e.Mutations[0].Value)
	if isHere && !isRepeat {
		switch accepted, err := acceptsNumberClaim(d, r, state, e); {
		case err != nil:
			return nil, err
		case accepted:
			return decided(record.ReclaimNumber(r, state, e, received))
		}
	}
	if isRepeat || e.Action == record.ActionReclaim {
		return decided(record.NoOpOutcome(e, received), nil, nil)
	}
	return nil, nil
}

// acceptsNumberClaim reports whether a copy of a record gets the claimed number. A restricted copy only ever follows its placeholder.
func acceptsNumberClaim(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit) (bool, error) {
	if reason, err := d.Authorize(r, e.Author, e.Action, e.Mutations); err != nil || reason != nil {
		return false, err
	}
	number := e.Mutations[0].Value.AsText()
	if !e.Space.IsRestricted() {
		return record.MayReclaimNumber(r, d.Kinds(), state, number, e.ID.Device)
	}
	placeholder, err := numberedCopy(d, state.ID)
	return placeholder != nil && placeholder.Text(record.FieldNumber) == number && state.IsSettledIn(e.Space), err
}

// placeholderNumberDrafts returns the system edit that gives a restricted record the number that its placeholder has reclaimed, if any.
func placeholderNumberDrafts(current *record.State, copies []*record.State) []record.Draft {
	placeholder := numberedCopyIn(copies)
	if placeholder == nil || !current.Space.IsRestricted() || current.IsInTransit() ||
		placeholder.Text(record.FieldNumber) == current.Text(record.FieldNumber) {
		return nil
	}
	return []record.Draft{record.NumberClaimDraft(current, record.ID{}, record.ActionReclaim, placeholder.Text(record.FieldNumber))}
}
