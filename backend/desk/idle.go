package desk

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// idle reports whether an edit of the system has come to nothing by the time that it is decided: another leader proposed the same before, or it is no longer
// due. Such an edit is no matter for a person, so it is passed over and not parked.
func (d *Decider) idle(r record.Reader, e *record.Edit, received clock.Stamp) (bool, error) {
	if len(e.Mutations) == 0 || e.Unreadable != "" {
		return false, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	if err != nil {
		return false, err
	}
	switch e.Action {
	case ActionAdmit:
		return spent(r, e)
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
	case ActionOnDay:
		return state == nil || d.notToday(state, e, received), nil
	case ActionReroute:
		return d.obsoleteReroute(r, state, e), nil
	case ActionAutomate:
		return state == nil || isRunFinished(state, e), nil
	case ActionQuiet:
		return state == nil || d.stirred(r, state, e, received), nil
	case ActionRecur:
		return state != nil, nil
	case ActionMail, ActionPortal, ActionKeep, ActionDirectory, ActionLeaver, ActionCallOut, ActionSchedule, ActionIssue, ActionAccess:
		return IsOvertaken(state, e), nil
	}
	if isObsolete := d.desk.hooks.actions[e.Action].IsObsolete; isObsolete != nil {
		return isObsolete(&ProposalContext{Desk: d.desk, Reader: r, State: state, Edit: e, Received: received})
	}
	return false, nil
}

// spent reports whether the invite of a device that would be admitted has admitted another one.
func spent(r record.Reader, e *record.Edit) (bool, error) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Op == record.OpCreate && m.Kind == identity.Invite {
			used, err := r.Committed(m.Record)
			return used != nil, err
		}
	}
	return false, nil
}

// ArrivalOrigin gives the ticket that an arriving one was, and the one that it becomes; nothing where the edit names none.
func ArrivalOrigin(e *record.Edit) (from, id record.ID) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == sitemove.FieldMovedFrom {
			from, _ = sitemove.MovedFrom(&record.State{Fields: map[string]record.Field{sitemove.FieldMovedFrom: {Values: []record.Held{{Value: m.Value}}}}})
			return from, m.Record
		}
	}
	return record.ID{}, record.ID{}
}

// WasSentTo reports whether a ticket was moved to the site of a space.
func WasSentTo(old *record.State, space record.Space) bool {
	return old != nil && space == record.SiteSpace(sitemove.MovedTo(old))
}

// early reports whether a ticket arrives before the edit is decided that sent it. That happens after a recovery, which has the group decide both anew.
func (d *Decider) early(r record.Reader, e *record.Edit) (bool, error) {
	from, _ := ArrivalOrigin(e)
	old, err := r.Committed(from)
	if err != nil || WasSentTo(old, e.Space) {
		return false, err
	}
	view, err := d.desk.store.View(from)
	return WasSentTo(view, e.Space), err
}

// unsent refuses a ticket that arrives although it was not sent: a recovery lost the move, or it lost to another one. Whoever works on it there is not to wait
// for it.
func unsent(r record.Reader, e *record.Edit) (*record.Reason, error) {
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

// HasAllEntries reports whether a record has all entries that an edit would append.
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
