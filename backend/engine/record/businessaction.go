package record

import (
	"slices"
	"strconv"
)

// FirstOfAction returns Payload.First for the next draft of a save. earlier holds the ids of the drafts before it, and own its id.
func FirstOfAction(drafts []Draft, earlier []EditID, own EditID) EditID {
	at := len(earlier)
	for first := at - 1; first >= 0 && drafts[at].IsEffect; first-- {
		if !drafts[first].IsEffect {
			return earlier[first]
		}
	}
	if at+1 < len(drafts) && drafts[at+1].IsEffect {
		return own
	}
	return EditID{}
}

// IsEffect reports whether the edit belongs to a business action that another edit begins.
func (e *Edit) IsEffect() bool { return !e.First.IsZero() && e.First != e.ID }

// ParkedActionID returns the id of the internal record whose existence shows that an edit was parked which others wait with.
func ParkedActionID(first EditID) ID { return internalID("parked", first.String()) }

// RetryReceiptID returns the id of the internal record whose existence shows that the parked edit which e repeats has been applied. It
// returns false if e repeats none.
func (e *Edit) RetryReceiptID() (ID, bool) {
	at := slices.IndexFunc(e.Mutations, func(m Mutation) bool { return resolvesParkedEdit(&m) && len(m.Seen) > 0 })
	if at < 1 || !slices.ContainsFunc(e.Mutations, func(m Mutation) bool { return m.Op == OpCreate || m.Op == OpCount }) {
		return ID{}, false // other operations can safely happen twice
	}
	return internalID("retried", string(e.Space), e.Mutations[at].Seen[0].String()), true
}

// AddActionReceipt adds to the outcome o and to states, which it returns, the record of ParkedActionID or RetryReceiptID if e calls for it.
// holdsUp says that, if e was parked, its author's later edits of the same fields must wait with it.
func AddActionReceipt(r Reader, e *Edit, o *Outcome, states map[ID]*State, holdsUp bool) (map[ID]*State, error) {
	id, isDue := e.RetryReceiptID()
	if o.Result == Parked {
		id, isDue = ParkedActionID(e.ID), e.First == e.ID || holdsUp
	}
	if !isDue || o.Result == Poison {
		return states, nil
	}
	if existing, err := r.Committed(id); err != nil || existing != nil {
		return states, err
	}
	return addReceipt(id, e, o, states), nil
}

// SettlementID returns the id of the internal record whose existence shows that a person has applied a parked edit, or has dismissed it.
func SettlementID(space Space, parked EditID, isApplied bool) ID {
	return internalID("settled", string(space), parked.String(), strconv.FormatBool(isApplied))
}

// AddSettlement adds the record with a SettlementID, created by the author of e, to the outcome o and to states, which it returns.
func AddSettlement(id ID, e *Edit, o *Outcome, states map[ID]*State) map[ID]*State {
	states = addReceipt(id, e, o, states)
	states[id].Created.Author = e.Author
	o.Writes[len(o.Writes)-1].Created = new(states[id].Created)
	return states
}
