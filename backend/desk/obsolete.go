package desk

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// IsObsoleteProposal reports whether a system edit is no longer needed when it is decided, because another leader proposed the same or it
// is no longer due. Nobody has to review such an edit, so it is committed without effect instead of being parked.
func (d *Desk) IsObsoleteProposal(r record.Reader, e *record.Edit, received clock.Stamp) (bool, error) {
	if len(e.Mutations) == 0 || e.Unreadable != "" {
		return false, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	if err != nil {
		return false, err
	}
	switch e.Action {
	case ActionAdmit:
		return isInviteUsed(r, e)
	case ActionAutoClose:
		if state == nil {
			return true, nil
		}
		at, closes := d.closesAt(state)
		return !closes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case actionResume:
		if state == nil {
			return true, nil
		}
		at, resumes := d.resumesAt(state)
		return !resumes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case actionDateTransition:
		return state == nil || d.isDateTransitionObsolete(state, e, received), nil
	case ActionAutomate:
		return state == nil || isRunFinished(state, e) || isRunOutdated(state, e), nil
	case actionInactivity:
		return state == nil || d.isInactivityEditObsolete(r, state, e, received), nil
	case ActionMigrate:
		return state == nil || state.Text(FieldMain) != e.Mutations[0].Base.AsText(), nil
	case actionRecur:
		return state != nil, nil
	case ActionMail, ActionPortal, ActionUpsert, ActionDirectory, ActionLeaver, ActionPage, ActionSchedule, ActionIssue, ActionAccess:
		return IsSuperseded(state, e), nil
	}
	if isObsolete := d.hooks.actions[e.Action].IsObsolete; isObsolete != nil {
		return isObsolete(&ProposalContext{Desk: d, Reader: r, State: state, Edit: e, Received: received})
	}
	return false, nil
}

// isInviteUsed reports whether an edit that admits a device to the cluster uses an invitation whose use is already committed.
func isInviteUsed(r record.Reader, e *record.Edit) (bool, error) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Op == record.OpCreate && m.Kind == identity.Invite {
			used, err := r.Committed(m.Record)
			return used != nil, err
		}
	}
	return false, nil
}
