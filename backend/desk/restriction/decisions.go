package restriction

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// needsReservation reports whether a new restricted record of a kind takes its number from a placeholder.
func needsReservation(d *desk.Desk, kindName string) bool {
	kind, known := d.Kinds().Kind(kindName)
	return known && kind.Prefix != "" && d.IsRestrictable(kindName)
}

// Decision is the outcome of an edit and the new committed states of the records that it writes.
type Decision struct {
	Outcome *record.Outcome
	States  map[record.ID]*record.State
}

// DecideFunc decides any edit, such as the original of a delivery.
type DecideFunc = func(record.Reader, *record.Edit, clock.Stamp) (*record.Outcome, map[record.ID]*record.State, error)

// decided packs an outcome and its states into a decision, and passes err on.
func decided(outcome *record.Outcome, states map[record.ID]*record.State, err error) (*Decision, error) {
	return &Decision{outcome, states}, err
}

// DecideStep decides the edits that carry out a restriction, and those that come too late for their record's space. It returns
// nil for any other edit.
func DecideStep(d *desk.Desk, r record.Reader, e *record.Edit, received clock.Stamp, decide DecideFunc) (*Decision, error) {
	delivery, delivered := record.DeliveryIn(e.Mutations)
	refusal, err := refuseWrongSpace(r, e)
	if err != nil || !delivered && refusal == nil && !e.IsRestrictionStep() {
		return nil, err
	}
	if reason := d.PermitDevice(r, e); reason != nil {
		return decided(record.RefusedOutcome(e, received, reason), nil, nil)
	}
	switch {
	case delivered:
		return decideDelivery(r, e, delivery, received, decide)
	case e.IsEnvelope():
		return decided(record.StoreEnvelope(r, e, received))
	case e.IsReservation():
		return decideReservation(d, r, e, received)
	case e.IsTransfer():
		if resubmitted := resubmittedTransfer(d, r, e); resubmitted != nil {
			return decideResubmitted(d, r, resubmitted, received)
		}
		source, err := d.Store().Committed(e.Mutations[0].Record)
		if err != nil {
			return nil, err
		}
		return decided(record.Transfer(r, d.Kinds(), source, e, received))
	case e.IsVacating():
		return decideVacating(d, r, e, received)
	case refusal != nil && refusal.Code == desk.ReasonLate:
		return decideLateEdit(d, r, e, received, refusal)
	}
	return decided(record.RefusedOutcome(e, received, refusal), nil, nil)
}

// refuseWrongSpace refuses an edit of a record that has left the edit's space or is about to, or has never arrived there.
func refuseWrongSpace(r record.Reader, e *record.Edit) (*record.Reason, error) {
	var previous record.ID
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if m.Record == previous || m.Op == record.OpSettle && m.Field == "" {
			continue
		}
		if previous = m.Record; m.Op == record.OpCreate {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Space.Site() != e.Space.Site() {
			continue
		}
		isHere := state.Space == e.Space && !state.IsPlaceholder()
		if _, isAhead := e.After(); !isHere && (isAhead || state.Space != e.Space) {
			return record.NewReason(desk.ReasonNotRestricted, i18n.T(
				"desk.notRestricted",
				"This edit was made for a restriction that did not take effect. Check who can read the record before you repeat the edit.",
			), nil), nil
		}
		if !isHere || state.IsInTransit() {
			return record.NewReason(desk.ReasonLate, i18n.T(
				"desk.restrictionChanged", "The record’s restriction changed before this edit was committed. The edit is being forwarded.",
			), nil), nil
		}
	}
	return nil, nil
}

// decideDelivery decides a delivered edit as if its original had been made in this space, and only once.
func decideDelivery(r record.Reader, e *record.Edit, delivery record.Delivery, received clock.Stamp, decide DecideFunc) (*Decision, error) {
	if !desk.IsNode(r, e.ID.Device) {
		reason := record.NewReason("not_system", i18n.T("desk.notSystem", "Only a sync node may make edits on behalf of the system."), nil)
		return decided(record.RefusedOutcome(e, received, reason), nil, nil)
	}
	if receipt, err := r.Committed(delivery.ReceiptID()); err != nil || receipt != nil {
		return decided(record.NoOpOutcome(e, received), nil, err)
	}
	original := delivery.AsOriginal(e)
	result := &Decision{Outcome: record.RefusedOutcome(original, received, delivery.Refusal)}
	if delivery.Refusal == nil {
		var err error
		if result, err = decided(decide(r, original, received)); err != nil {
			return nil, err
		}
	}
	result.States = delivery.AddReceipt(e, result.Outcome, result.States)
	return result, nil
}

// decideReservation creates a placeholder, unless the record exists. Permissions are checked when the record itself is created.
func decideReservation(d *desk.Desk, r record.Reader, e *record.Edit, received clock.Stamp) (*Decision, error) {
	existing, err := r.Committed(e.Mutations[0].Record)
	if err != nil || existing != nil || !d.IsRestrictable(e.Mutations[0].Kind) {
		return decided(record.NoOpOutcome(e, received), nil, err)
	}
	return decided(record.Evaluate(r, reservationRules{d}, d.Kinds(), e, received))
}

// reservationRules allow everything and derive nothing, because a placeholder has no content.
type reservationRules struct{ record.NumberGapSource }

// Permit implements record.Rules.
func (reservationRules) Permit(record.Reader, *record.Edit) *record.Reason { return nil }

// Transition implements record.Rules.
func (reservationRules) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}

// Consequences implements record.Rules.
func (reservationRules) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return nil
}

// decideVacating erases a field of the copy that a transfer has left behind. It has no effect unless a newer copy is committed elsewhere
// and all late edits have been delivered to it.
func decideVacating(d *desk.Desk, r record.Reader, e *record.Edit, received clock.Stamp) (*Decision, error) {
	left, err := r.Committed(e.Mutations[0].Record)
	if err != nil {
		return nil, err
	}
	current, err := d.Store().Committed(e.Mutations[0].Record)
	if err != nil || left == nil || left.Space != e.Space || !isLeftBehind(left, current) {
		return decided(record.NoOpOutcome(e, received), nil, err)
	}
	late, err := lateEdits(d, left)
	if err != nil || len(late.undelivered) > 0 {
		return decided(record.NoOpOutcome(e, received), nil, err)
	}
	return decided(record.Vacate(r, left, late.parked, e, received))
}

// isLeftBehind reports whether a copy of a record has been superseded by its current copy in another space.
func isLeftBehind(left, current *record.State) bool {
	return current != nil && current.Space != left.Space && !current.IsPlaceholder() && current.IsNewerCopyThan(left) && !left.IsStaged()
}

// reservedReader hides the placeholders of the records that an edit creates, and provides their numbers.
type reservedReader struct {
	record.Reader
	numbers map[record.ID]record.Value
}

// Committed returns a committed record, or nil for a placeholder whose record the edit creates.
func (r reservedReader) Committed(id record.ID) (*record.State, error) {
	state, err := r.Reader.Committed(id)
	if _, reserved := r.numbers[id]; reserved && state != nil && state.IsPlaceholder() {
		return nil, err
	}
	return state, err
}

// ReservedNumber returns the number that a placeholder holds for a record that the edit creates, or nil.
func (r reservedReader) ReservedNumber(id record.ID) record.Value { return r.numbers[id] }

// WithReservations wraps r for deciding an edit of a restricted space: it hides the placeholders of the records that the edit creates, and
// supplies their numbers. It returns a reason instead if the edit creates a numbered record without a matching placeholder.
func WithReservations(d *desk.Desk, r record.Reader, e *record.Edit) (record.Reader, *record.Reason, error) {
	reserved := reservedReader{r, map[record.ID]record.Value{}}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if m.Op != record.OpCreate {
			continue
		}
		state, err := d.Store().Committed(m.Record)
		switch {
		case err != nil:
			return nil, nil, err
		case state.ReservesFor(m.Kind, e.Space):
			reserved.numbers[m.Record] = state.Shown(record.FieldNumber)
		case state != nil && state.IsPlaceholder(), state == nil && needsReservation(d, m.Kind):
			message := i18n.T("desk.notReserved", "No number could be assigned to this restricted record. Retry the edit.")
			return nil, record.NewReason("not_reserved", message, nil), nil
		}
	}
	return reserved, nil, nil
}

// Awaits reports whether an edit must wait for another space: for the team that it names, for the placeholder of a record that
// it creates, or for a record that is on its way to the edit's space. An error counts as having to wait.
func Awaits(d *desk.Desk, r record.Reader, e *record.Edit) bool {
	if awaitsRestrictingEdit(d, r, e) || awaitsRecovery(d, r, e) {
		return true
	}
	_, delivered := record.DeliveryIn(e.Mutations) // a delivery must not hold up the node's other edits
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if value, _ := desk.RestrictionSetBy(m); len(value) > 0 && isOnlyTentative(d, r, value.AsRef()) {
			return true
		}
		if !e.Space.IsRestricted() || delivered || e.IsTransfer() || e.IsVacating() || i > 0 && m.Record == e.Mutations[i-1].Record {
			continue
		}
		current, err := d.Store().Committed(m.Record)
		switch {
		case err != nil:
			return true
		case m.Op == record.OpCreate && current == nil && needsReservation(d, m.Kind):
			if rejected, err := d.Spaces().CreationRejected(e.Space.Unrestricted(), m.Record); err != nil || !rejected {
				return true
			}
		case current != nil && current.IsInTransit() && current.Destination() == e.Space:
			if here, err := r.Committed(m.Record); err != nil || here == nil || here.Space != e.Space || here.IsPlaceholder() {
				return true
			}
		}
	}
	return false
}

// awaitsRestrictingEdit reports whether an edit follows a restriction that is not decided yet. After a recovery the restricting edit may be
// lost, and only the restored record knows of it.
func awaitsRestrictingEdit(d *desk.Desk, r record.Reader, e *record.Edit) bool {
	restricting, isAhead := e.After()
	if !isAhead || d.Spaces().IsDecided(restricting) {
		return false
	}
	state, err := r.Committed(e.Mutations[len(e.Mutations)-1].Record)
	return err != nil || state == nil || !state.KnowsRestriction(restricting)
}

// isOnlyTentative reports whether a record's creation has reached this replica and is not committed yet.
func isOnlyTentative(d *desk.Desk, r record.Reader, id record.ID) bool {
	if committed, err := r.Committed(id); err != nil || committed != nil {
		return err != nil
	}
	view, err := d.Store().View(id)
	return err != nil || view != nil
}

// decideLateEdit parks an edit whose record has left its space: with the reason late, so that it is forwarded, unless that publishes it.
func decideLateEdit(d *desk.Desk, r record.Reader, e *record.Edit, received clock.Stamp, late *record.Reason) (*Decision, error) {
	if publishes, err := wouldPublish(d, r, e); err != nil || !publishes {
		return decided(record.RefusedOutcome(e, received, late), nil, err)
	}
	outcome := record.RefusedOutcome(e, received, record.NewReason(record.ReasonLifted, i18n.T(
		"desk.liftedMeanwhile",
		"The restriction was lifted before this edit was synced. Only the team can read the edit. Apply it only if everybody may read it.",
	), nil))
	states, err := record.AddActionReceipt(r, e, outcome, nil, true)
	return decided(outcome, states, err)
}

// wouldPublish reports whether an edit has a text or file for a record whose restriction somebody else has lifted, or builds on such an
// edit. What a node writes for an outsider, such as a requester, does not count: they could not settle it.
func wouldPublish(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if !e.Space.IsRestricted() || e.Author == (record.ID{}) || desk.IsNode(r, e.ID.Device) &&
		!identity.IsMember(r, e.Author, e.Space.Team()) {
		return false, nil
	}
	for _, id := range desk.RecordsUpdatedBy(e) {
		state, err := r.Committed(id)
		if state != nil && state.IsPlaceholder() {
			state, err = d.Store().Committed(id)
		}
		if err != nil {
			return false, err
		}
		if state == nil || state.Destination().IsRestricted() || state.Origin(record.FieldRestrictedTo).Author == e.Author {
			continue
		}
		earlier, err := offline.ParkedPredecessor(r, state, e)
		if err != nil || !earlier.IsZero() || len(e.Blobs)+len(erasure.TypedFields(d, state, e)) > 0 {
			return true, err
		}
	}
	return false, nil
}
