package desk

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// isObsolete reports whether a system edit is no longer needed when it is decided, because another leader proposed the same or it is no
// longer due. Nobody has to review such an edit, so it is committed without effect instead of being parked.
func (d *Decider) isObsolete(r record.Reader, e *record.Edit, received clock.Stamp) (bool, error) {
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
		at, closes := d.desk.Timers().ClosesAt(state)
		return !closes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case ActionResume:
		if state == nil {
			return true, nil
		}
		at, resumes := d.desk.Timers().ResumesAt(state)
		return !resumes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case ActionDateTransition:
		return state == nil || d.isDateTransitionObsolete(state, e, received), nil
	case ActionReroute:
		return d.isRerouteObsolete(r, state, e), nil
	case ActionAutomate:
		return state == nil || isRunFinished(state, e), nil
	case ActionInactivity:
		return state == nil || d.isInactivityEditObsolete(r, state, e, received), nil
	case ActionRecur:
		return state != nil, nil
	case ActionMail, ActionPortal, ActionKeep, ActionDirectory, ActionLeaver, ActionCallOut, ActionSchedule, ActionIssue, ActionAccess:
		return IsSuperseded(state, e), nil
	}
	if isObsolete := d.desk.hooks.actions[e.Action].IsObsolete; isObsolete != nil {
		return isObsolete(&ProposalContext{Desk: d.desk, Reader: r, State: state, Edit: e, Received: received})
	}
	return false, nil
}

// isInviteUsed reports whether an admission would use an invite that has already admitted another device.
func isInviteUsed(r record.Reader, e *record.Edit) (bool, error) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Op == record.OpCreate && m.Kind == identity.Invite {
			used, err := r.Committed(m.Record)
			return used != nil, err
		}
	}
	return false, nil
}

// ArrivalOrigin returns the old and the new id of a ticket that arrives from another site. Both are zero for any other edit.
func ArrivalOrigin(e *record.Edit) (from, id record.ID) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == sitemove.FieldMovedFrom {
			from, _ = sitemove.MovedFrom(&record.State{Fields: map[string]record.Field{sitemove.FieldMovedFrom: {Values: []record.Held{{Value: m.Value}}}}})
			return from, m.Record
		}
	}
	return record.ID{}, record.ID{}
}

// WasMovedTo reports whether a ticket was moved to the site of a space.
func WasSentTo(old *record.State, space record.Space) bool {
	return old != nil && space == record.SiteSpace(sitemove.MovedTo(old))
}

// arrivesBeforeMove reports whether a ticket's arrival is up for decision while the edit that moved it is still tentative. That happens
// after a recovery, when the cluster decides both again.
func (d *Decider) arrivesBeforeMove(r record.Reader, e *record.Edit) (bool, error) {
	from, _ := ArrivalOrigin(e)
	old, err := r.Committed(from)
	if err != nil || WasSentTo(old, e.Space) {
		return false, err
	}
	view, err := d.desk.store.View(from)
	return WasSentTo(view, e.Space), err
}

// refuseArrivalWithoutMove refuses the arrival of a ticket whose move is not committed, because a recovery lost it or another move won.
// The edits of people at the new site must not keep waiting for it.
func refuseArrivalWithoutMove(r record.Reader, e *record.Edit) (*record.Reason, error) {
	if !isArrival(e) {
		return nil, nil
	}
	from, _ := ArrivalOrigin(e)
	old, err := r.Committed(from)
	if err != nil || WasSentTo(old, e.Space) {
		return nil, err
	}
	return &record.Reason{
		Code:     "not_sent",
		Sentence: "The move that brought this ticket here was not agreed in the end, so it is where it was before. What was said of it here waits for review.",
	}, nil
}

// HasAllEntries reports whether all mutations append list entries that the record already has.
func HasAllEntries(state *record.State, mutations []record.Mutation) bool {
	held := map[record.ID]bool{}
	for name := range state.Fields {
		for _, item := range state.Fields[name].Items {
			held[item.ID] = true
		}
	}
	for i := range mutations {
		if mutations[i].Op != record.OpAppend || !held[mutations[i].Item] {
			return false
		}
	}
	return true
}
