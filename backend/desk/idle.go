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
		at, closes := d.desk.ClosesAt(state)
		return !closes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case ActionResume:
		if state == nil {
			return true, nil
		}
		at, resumes := d.desk.ResumesAt(state)
		return !resumes || at > e.Time || state.Shown(trait.FieldStatus).AsText() != e.Mutations[0].From, nil
	case ActionOnDay:
		return state == nil || d.notToday(state, e, received), nil
	case ActionProlong:
		return state == nil || d.notProlonged(r, state, e, received), nil
	case ActionUnschedule:
		if state == nil {
			return true, nil
		}
		_, due := d.desk.Unschedule(state, min(e.Time, received).Time())
		return !due, nil
	case ActionArrive:
		return needless(r, e)
	case ActionGoAlong:
		return state == nil || sitemove.MovedTo(state) != "", nil
	case ActionFollow:
		return state == nil || known(state, e.Mutations), nil // nothing is said to a ticket whose arrival was refused
	case ActionBreach, ActionRetract:
		return state != nil && d.turned(r, state, e, received), nil
	case ActionFulfil:
		return d.fulfilled(r, state, e)
	case ActionReroute:
		return d.obsoleteReroute(r, state, e), nil
	case ActionRemind:
		return state == nil || d.untimely(r, state, e, received), nil
	case ActionAutomate:
		return state == nil || settled(state, e), nil
	case ActionQuiet:
		return state == nil || d.stirred(r, state, e, received), nil
	case ActionRecur:
		return state != nil, nil
	case ActionAlert:
		return heardBefore(state, e), nil
	case ActionCorrelate:
		return correlatedBefore(r, e)
	case ActionMail, ActionPortal, ActionKeep, ActionDirectory, ActionLeaver, ActionCallOut, ActionSchedule, ActionIssue, ActionAccess:
		return overtaken(state, e), nil
	case ActionForward:
		return pointless(r, state)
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

// needless reports whether a ticket that arrives is here already.
func needless(r record.Reader, e *record.Edit) (bool, error) {
	from, id := origin(e)
	if here, err := r.Committed(id); err != nil || here != nil || from == (record.ID{}) {
		return true, err
	}
	old, err := r.Committed(from)
	if err != nil || !sentTo(old, e.Space) {
		return false, err
	}
	next, here, err := sitemove.Landing(r, old)
	return id != next || here != nil, err
}

// origin gives the ticket that an arriving one was, and the one that it becomes; nothing where the edit names none.
func origin(e *record.Edit) (from, id record.ID) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == sitemove.FieldMovedFrom {
			from, _ = sitemove.MovedFrom(&record.State{Fields: map[string]record.Field{sitemove.FieldMovedFrom: {Values: []record.Held{{Value: m.Value}}}}})
			return from, m.Record
		}
	}
	return record.ID{}, record.ID{}
}

// sentTo reports whether a ticket was moved to the site of a space.
func sentTo(old *record.State, space record.Space) bool {
	return old != nil && space == record.SiteSpace(sitemove.MovedTo(old))
}

// early reports whether a ticket arrives before the edit is decided that sent it. That happens after a recovery, which has the group decide both anew.
func (d *Decider) early(r record.Reader, e *record.Edit) (bool, error) {
	from, _ := origin(e)
	old, err := r.Committed(from)
	if err != nil || sentTo(old, e.Space) {
		return false, err
	}
	view, err := d.desk.store.View(from)
	return sentTo(view, e.Space), err
}

// unsent refuses a ticket that arrives although it was not sent: a recovery lost the move, or it lost to another one. Whoever works on it there is not to wait
// for it.
func unsent(r record.Reader, e *record.Edit) (*record.Reason, error) {
	if !arrives(e) {
		return nil, nil
	}
	from, _ := origin(e)
	old, err := r.Committed(from)
	if err != nil || sentTo(old, e.Space) {
		return nil, err
	}
	return &record.Reason{
		Code:     "not_sent",
		Sentence: "The move that brought this ticket here was not agreed in the end, so it is where it was before. What was said of it here waits for review.",
	}, nil
}

// pointless reports whether a ticket that was moved points to where it went already, was refused itself, or has not arrived: a recovery may have left its
// arrival behind, and who pointed there now would keep it from arriving again.
func pointless(r record.Reader, old *record.State) (bool, error) {
	if old == nil || len(old.Shown(sitemove.FieldMovedAs)) > 0 {
		return true, nil
	}
	_, here, err := sitemove.Landing(r, old)
	return here == nil, err
}

// known reports whether a record has all entries that an edit would append.
func known(state *record.State, mutations []record.Mutation) bool {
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
