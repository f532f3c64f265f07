package restriction

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/record"
)

// transferStep is what must happen next for a resubmitted transfer.
type transferStep int

const (
	stepWait    transferStep = iota // other edits that are on their way come first
	stepReserve                     // the cluster lacks the record, which first needs a number
	stepMove                        // the cluster has an older copy in another space, which must first be transferred
	stepErase                       // the cluster's copy has content that was erased before the transfer
	stepRestore
	stepIgnore
)

// resubmittedTransfer returns the edit as a transfer from before the latest recovery, or nil. It also returns nil if the edit's device may
// not make system edits, so that such an edit causes nothing before it is parked.
func resubmittedTransfer(d *desk.Desk, r record.Reader, e *record.Edit) *record.ResubmittedTransfer {
	if d.Spaces() == nil || !e.IsTransfer() {
		return nil
	}
	transfer := record.ResubmittedTransferIn(e, generation(d))
	if transfer == nil || d.PermitDevice(r, e) != nil {
		return nil
	}
	return transfer
}

// generation returns the generation of the cluster, which each recovery raises. The store alone does not tell: a recovered cluster's first
// leader advances each space separately, and may decide a team's space while the organisation is still in the old generation. It would then
// take a resubmitted transfer for an obsolete one and commit it without effect, which loses the record.
func generation(d *desk.Desk) uint64 {
	return max(d.Generation(), d.Spaces().Frontier(record.Organisation).Generation)
}

// nextStep returns what must happen next for a resubmitted transfer, and the record's current copy or nil.
func nextStep(d *desk.Desk, r record.Reader, t *record.ResubmittedTransfer) (transferStep, *record.State, error) {
	here, err := r.Committed(t.Copy.ID)
	if err != nil {
		return stepWait, nil, err
	}
	if here.IsSettledIn(t.Edit.Space) {
		if missed, err := missedErasures(d, t, here); err != nil || len(missed) > 0 {
			return stepErase, here, err
		}
		return stepRestore, here, nil
	}
	current, err := d.Store().Committed(t.Copy.ID)
	if err != nil {
		return stepWait, nil, err
	}
	isMissing := current == nil || current.IsPlaceholder()
	switch {
	case isAwaited(d, r, t.Copy.ID, func(other *record.ResubmittedTransfer) bool { return other.Restriction().At > t.Restriction().At }):
		return stepWait, current, nil
	case isMissing && !t.IsFirst():
		return stepWait, current, nil
	case isMissing && !t.IsComplete:
		return stepIgnore, current, nil
	case current == nil:
		return stepReserve, nil, nil
	case isMissing:
		return stepRestore, current, nil
	case current.IsInTransit(), current.Space == t.Edit.Space: // in the latter case, an entry in flight moves it
		return stepWait, current, nil
	case isOvertaken(t, current):
		return stepIgnore, current, nil
	}
	return stepMove, current, nil
}

// missedErasures returns the system edits that erase from the cluster's copy of a record what was erased before a resubmitted transfer.
// They spare a field's value, which the transfer then replaces.
func missedErasures(d *desk.Desk, t *record.ResubmittedTransfer, here *record.State) (drafts []record.Draft, err error) {
	erasures := slices.DeleteFunc(t.History(), func(row record.Change) bool { return !row.IsErasure() })
	if len(erasures) == 0 {
		return nil, nil
	}
	history, err := d.Spaces().HistoryIn(here.Space, here.ID)
	if err != nil || hasFailedErasure(history, t.Edit.Time) {
		return nil, err
	}
	add := func(op record.Op, name string, item record.ID) {
		m, field := recoveryErasure(op, here.ID, name, item), here.Fields[name]
		isSame := func(d record.Draft) bool { return d.Mutations[0].Field == name && d.Mutations[0].Item == item }
		if field.Redactable(&m) && !slices.ContainsFunc(drafts, isSame) {
			drafts = append(drafts, desk.SystemDraft(here.Space, record.ActionRedact, []record.Mutation{m}))
		}
	}
	for _, erasure := range erasures {
		for _, item := range t.Copy.Fields[erasure.Field].Items {
			entry := record.WithdrawnErasure{Field: erasure.Field, Item: item.ID}
			if item.Value.IsErased() && entry.IsExposedBy(here) {
				add(record.OpRedact, erasure.Field, item.ID)
			}
		}
		if past := (record.WithdrawnErasure{Field: erasure.Field, At: erasure.At}); !past.IsRedone(here, history) {
			add(record.OpRedactSparing, erasure.Field, record.ID{})
		}
	}
	return drafts, nil
}

// hasFailedErasure reports whether the leader has refused an erasure of its own since a time. That erasure waits among the sync conflicts,
// and is not proposed again and again.
func hasFailedErasure(history []record.Change, since clock.Stamp) bool {
	return slices.ContainsFunc(history, func(row record.Change) bool {
		isErasing := row.Action == record.ActionRedact || row.Action == membership.ActionRecover
		return isErasing && row.Author == (record.ID{}) && row.Field == "" && row.At > since
	})
}

// isOvertaken reports whether the record's restriction has changed again since the transfer. Of two changes that did not know of each
// other, the transfer wins so that its content is kept, unless it would lift a restriction that a person made later.
func isOvertaken(t *record.ResubmittedTransfer, current *record.State) bool {
	latest := current.Origin(record.FieldRestrictedTo)
	return current.KnowsRestriction(t.Restriction().Edit) ||
		!t.Edit.Space.IsRestricted() && latest.Author != (record.ID{}) && latest.At > t.Restriction().At
}

// isAwaited reports whether a record has a tentative resubmitted transfer that matches. Only the first edit of a transfer counts.
func isAwaited(d *desk.Desk, r record.Reader, id record.ID, matches func(*record.ResubmittedTransfer) bool) bool {
	for _, e := range d.TentativeEdits(id) {
		if t := resubmittedTransfer(d, r, e); t != nil && t.IsFirst() && matches(t) {
			return true
		}
	}
	return false
}

// awaitsRecovery reports whether an edit is a resubmitted transfer that cannot be decided yet, or concerns a record that such a transfer is
// about to bring to the edit's space. An error counts as having to wait.
func awaitsRecovery(d *desk.Desk, r record.Reader, e *record.Edit) bool {
	if t := resubmittedTransfer(d, r, e); t != nil {
		step, _, err := nextStep(d, r, t)
		return err != nil || step != stepRestore && step != stepIgnore
	}
	if d.Spaces() == nil || e.IsRestrictionStep() {
		return false
	}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if i > 0 && m.Record == e.Mutations[i-1].Record || m.Op == record.OpCreate {
			continue
		}
		here, err := r.Committed(m.Record)
		if err != nil || (here == nil || here.Space != e.Space || here.IsPlaceholder()) &&
			isAwaited(d, r, m.Record, func(t *record.ResubmittedTransfer) bool { return t.Edit.Space == e.Space }) {
			return true
		}
	}
	return false
}

// decideResubmitted restores the record of a resubmitted transfer, or commits the transfer without effect.
func decideResubmitted(d *desk.Desk, r record.Reader, t *record.ResubmittedTransfer, received clock.Stamp) (*Decision, error) {
	step, current, err := nextStep(d, r, t)
	switch {
	case err != nil:
		return nil, err
	case step == stepIgnore:
		return decided(record.NoOpOutcome(t.Edit, received), nil, nil)
	case step != stepRestore: // another space has changed since Ready; without an outcome the edit is tried again
		return &Decision{}, nil
	}
	return decided(t.Restore(r, d.Kinds(), current, received))
}

// RecoveryEdits returns the system edits that the resubmitted transfers among the tentative edits are waiting for. With keepOrder, a lost
// record gets its placeholder only once the site's sequence has reached its old number, because the records before it may yet come back.
// The order is irrelevant if the recovery left a gap, from which the record reclaims its number.
func RecoveryEdits(d *desk.Desk, tentative []*record.Edit, keepOrder bool) ([]record.Draft, error) {
	var drafts []record.Draft
	var failed error
	for _, e := range tentative {
		if t := resubmittedTransfer(d, d.Store(), e); t != nil && t.IsFirst() {
			preparing, err := preparingDrafts(d, t, keepOrder)
			drafts, failed = append(drafts, preparing...), cmp.Or(failed, err)
		}
	}
	return drafts, failed
}

// preparingDrafts returns the system edit that one resubmitted transfer is waiting for, if any.
func preparingDrafts(d *desk.Desk, t *record.ResubmittedTransfer, keepOrder bool) ([]record.Draft, error) {
	step, current, err := nextStep(d, d.Store(), t)
	switch {
	case err != nil:
		return nil, err
	case step == stepErase:
		return missedErasures(d, t, current)
	case step == stepMove:
		team := t.Edit.Space.Team()
		if reason, err := d.ValidateRestrictionTeam(d.Store(), current.Kind, record.Ref(team)); team != (record.ID{}) &&
			(reason != nil || err != nil) {
			return nil, err // the team itself has yet to come back
		}
		return []record.Draft{desk.InheritanceDraft(current, team)}, nil
	case step != stepReserve || !d.IsRestrictable(t.Copy.Kind):
		return nil, nil
	}
	if kind, _ := d.Kinds().Kind(t.Copy.Kind); keepOrder && kind.Prefix != "" && len(d.NumberGaps()) == 0 {
		reached, err := record.IsNumberReached(d.Store(), kind, t.Edit.Space.Unrestricted(), t.Copy.Text(record.FieldNumber))
		if err != nil || !reached {
			return nil, err
		}
	}
	return []record.Draft{record.ReservationDraft(t.Edit.Space, record.ID{}, t.Copy.ID, t.Copy.Kind)}, nil
}
