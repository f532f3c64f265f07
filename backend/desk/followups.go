package desk

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// reconcileFollowUp handles an edit that changes a value which its device set in a parked decision. A correction or next step waits with
// that decision, as does a later reply, and an undo withdraws it. It reports false for any other edit.
func reconcileFollowUp(r record.Reader, state *record.State, e *record.Edit, result *record.Reconciliation) (bool, *record.Reason, error) {
	isRetry := slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle })
	parked, err := parkedBeforeReply(r, state, e)
	if err == nil && parked.IsZero() && !isRetry {
		parked, err = parkedPredecessor(r, state, e)
	}
	if err != nil || parked.IsZero() {
		return false, nil, err
	}
	if e.Action != ActionUndo {
		return true, waitingReason(parked), nil
	}
	result.Mutations = []record.Mutation{{Op: record.OpSettle, Record: state.ID, Seen: []record.EditID{parked}}}
	for _, m := range retractComments(state, parked) { // the author's device did not know the notes that the leader has kept
		m.Record, m.Item = state.ID, uuid.NewSHA1(state.ID, m.Value)
		result.Mutations = append(result.Mutations, m)
	}
	return true, nil, nil
}

// parkedPredecessor returns the parked edit of the same device or phone that an edit builds on, or the zero id.
func parkedPredecessor(r record.Reader, state *record.State, e *record.Edit) (none record.EditID, err error) {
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
