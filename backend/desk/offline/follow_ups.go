package offline

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// reconcileFollowUp handles an edit that changes a value which its device set in a parked decision. A correction or next step waits with
// that decision, as does a later reply, and an undo withdraws it. It reports false for any other edit.
func reconcileFollowUp(
	d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, result *record.Reconciliation,
) (bool, *record.Reason, error) {
	isRetry := slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle })
	parked, err := parkedBeforeReply(r, state, e)
	if err == nil && parked.IsZero() && !isRetry {
		parked, err = ParkedPredecessor(r, state, e)
	} else if settled, isApplied := settlementIn(e); err == nil && parked.IsZero() && isApplied && e.Action != desk.ActionUndo {
		parked, err = ParkedPredecessor(r, state, seeingOnlyLaterEdits(e, settled))
	}
	if err != nil || parked.IsZero() {
		return false, nil, err
	}
	if e.Action != desk.ActionUndo && !endsParkedHold(d, r, state, e, parked) {
		return true, waitingReason(parked), nil
	}
	result.Mutations = []record.Mutation{{Op: record.OpSettle, Record: state.ID, Seen: []record.EditID{parked}}}
	if e.Action != desk.ActionUndo {
		return true, nil, nil // the reason for the hold stays as a note
	}
	for _, m := range desk.RetractComments(state, parked) { // the author's device did not know the notes that the leader has kept
		m.Record, m.Item = state.ID, uuid.NewSHA1(state.ID, m.Value)
		result.Mutations = append(result.Mutations, m)
	}
	return true, nil, nil
}

// seeingOnlyLaterEdits returns a copy of a retry that names as seen only what its device saved after the edit that it repeats. A retry
// waits with the retry of the step before it, but not with that step's first attempt.
func seeingOnlyLaterEdits(retry *record.Edit, repeated record.EditID) *record.Edit {
	later := *retry
	later.Mutations = slices.Clone(retry.Mutations)
	for i, m := range later.Mutations {
		later.Mutations[i].Seen = slices.DeleteFunc(slices.Clone(m.Seen), func(id record.EditID) bool {
			return id.Incarnation != retry.ID.Incarnation || id.Incarnation == repeated.Incarnation && id.Sequence <= repeated.Sequence
		})
	}
	return &later
}

// endsParkedHold reports whether a phone resumes a ticket after its own parked hold, and nothing else waits with that. Together the two
// only continue the work, which leaves nothing to decide.
func endsParkedHold(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, parked record.EditID) bool {
	rules, resume := d.StatusRules(state), &e.Mutations[0]
	if !e.ID.HoldsClientActions() || d.Spaces() == nil || !rules.IsTicket || rules.Machine == nil || len(e.Mutations) > 1 ||
		resume.Op != record.OpTransition || len(resume.With) > 0 || rules.Machine.Phase(resume.From) != workflow.Paused ||
		!rules.IsStart(resume.From, resume.Value.AsText()) {
		return false
	}
	hold, _ := d.Spaces().Edit(parked) // without it, the resumption waits
	applied, err := r.Committed(record.SettlementID(e.Space, parked, true))
	if err != nil || applied != nil || hold == nil || len(hold.Mutations) != 1 || hold.Author != e.Author {
		return false
	}
	expired := d.ExpiredReasons(rules.Machine, resume.From, resume.Value.AsText())
	outlastsHold := func(pair record.Pair) bool { return !slices.Contains(expired, pair.Field) }
	isWithheldReply := func(note record.Item) bool {
		return note.ID.Version() == erasure.NameBased && note.Author == e.Author && note.Edit != parked && note.At >= hold.Time
	}
	earlier, err := ParkedPredecessor(r, state, hold)
	return err == nil && earlier.IsZero() && rules.Machine.Phase(hold.Mutations[0].From) == workflow.Open &&
		!slices.ContainsFunc(hold.Mutations[0].With, outlastsHold) &&
		!slices.ContainsFunc(state.Fields[trait.FieldNotes].Items, isWithheldReply)
}

// ParkedPredecessor returns the parked edit of the same device or phone that an edit builds on, or the zero id.
func ParkedPredecessor(r record.Reader, state *record.State, e *record.Edit) (none record.EditID, err error) {
	for _, m := range e.Mutations {
		if m.Record != state.ID || !slices.Contains([]record.Op{record.OpSet, record.OpText, record.OpTransition, record.OpRemove}, m.Op) {
			continue
		}
		for _, seen := range m.Seen {
			if seen.Device != e.ID.Device && !e.ID.HoldsClientActions() || seen == state.Origin(m.Field).Edit {
				continue
			}
			if receipt, err := r.Committed(record.ParkedActionID(seen)); err != nil || receipt != nil {
				return seen, err
			}
		}
	}
	return none, nil
}

// isShared reports whether somebody else's earlier value is one that the author of m chose too, alone or with the same change of status.
// The author's next step then replaces it.
func isShared(state *record.State, name string, held *record.Held, e *record.Edit, m *record.Mutation) bool {
	field, status := state.Fields[name], state.Fields[trait.FieldStatus].Values
	isOwnCopy := func(own record.Held) bool { return slices.Contains(m.Seen, own.Edit) && own.Value.Equal(held.Value) }
	hasJoined := func(id record.EditID) bool {
		return len(status) > 0 && status[0].Edit == held.Edit && slices.Contains(status[0].Merged, id) && !field.HasArrived(id)
	}
	return m.Op == record.OpSet && held.At < e.Time &&
		(slices.ContainsFunc(field.Values, isOwnCopy) || slices.ContainsFunc(m.Seen, hasJoined))
}
