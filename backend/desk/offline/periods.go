package offline

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
)

// reversedPeriod is the reason for parking an edit of one end of a period that does not fit a concurrent edit of the other.
var reversedPeriod = i18n.T("desk.reversedPeriod", "Somebody else changed the period in the meantime. With this edit, it would end before it starts.")

// The arguments of that reason name the two fields.
const (
	argOwnEnd   = "own_end"
	argOtherEnd = "other_end"
)

// ReversedFields returns the field that a parked edit sets and the other end of the period that it would have reversed, or the amount
// or currency that does not fit it. Both are empty for any other reason.
func ReversedFields(reason *record.Reason) (own, other string) {
	if reason == nil {
		return "", ""
	}
	return reason.Args[argOwnEnd], reason.Args[argOtherEnd]
}

// reversal is a mutation's value for the field own that lies on the wrong side of what the field other holds.
type reversal struct {
	mutation   *record.Mutation
	own, other string
	held       record.Held
}

// reversals returns the ways in which mutations could leave a period of a record with its end before its start.
func reversals(d *desk.Desk, state *record.State, mutations []record.Mutation) (found []reversal) {
	kind, known := d.Kinds().Kind(state.Kind)
	setter := func(field string) (*record.Mutation, record.Value) {
		for i := range slices.Backward(mutations) {
			for _, pair := range erasure.WrittenBy(&mutations[i]) {
				if mutations[i].Record == state.ID && pair.Field == field {
					return &mutations[i], pair.Value
				}
			}
		}
		return nil, nil
	}
	compare := func(own, other string, wrongOrder int) {
		for _, held := range state.Fields[other].Values {
			m, value := setter(own)
			replacing, _ := setter(other)
			survives := replacing == nil || len(replacing.Seen) > 0 && !slices.Contains(replacing.Seen, held.Edit)
			if survives && len(value) > 0 && len(held.Value) > 0 && cmp.Compare(value.AsInstant(), held.Value.AsInstant()) == wrongOrder {
				found = append(found, reversal{m, own, other, held})
			}
		}
	}
	for i := 0; known && i < len(kind.Fields); i++ {
		if end := &kind.Fields[i]; end.Start != "" {
			compare(end.Name, end.Start, -1)
			compare(end.Start, end.Name, 1)
		}
	}
	return found
}

// seenReversed, as the From of a mutation that sets a value, says that its author saw the period reversed. That happens between two edits
// that move it field by field.
const seenReversed = "reversed"

// noteReversals marks the mutations that reverse a period as this device shows it. A phone may have shown other values than its node.
func noteReversals(d *desk.Desk, state *record.State, mutations []record.Mutation) {
	for _, r := range reversals(d, state, mutations) {
		if r.mutation.Op == record.OpSet && !d.IsClientAction() {
			r.mutation.From = seenReversed
		}
	}
}

// refuseReversal returns the reason to park an edit that reverses a period only together with an edit that its author had not seen.
func refuseReversal(d *desk.Desk, state *record.State, e *record.Edit, mutations []record.Mutation) *record.Reason {
	for _, r := range reversals(d, state, mutations) {
		by := r.held.Edit
		isOwn := r.held.Author == e.Author && by.HoldsClientActions() == e.ID.HoldsClientActions() &&
			(by.HoldsClientActions() || by.Device == e.ID.Device)
		if !isOwn && by != state.Created.Edit && r.mutation.From != seenReversed {
			return record.NewReason(fault.Conflict, reversedPeriod, map[string]string{argOwnEnd: r.own, argOtherEnd: r.other})
		}
	}
	return nil
}

// endsBeforeStart reports whether mutations change a period of a record so that it ends before it starts.
func endsBeforeStart(d *desk.Desk, state *record.State, mutations []record.Mutation) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	values := desk.ValuesSetBy(mutations)[state.ID]
	after := func(field string) record.Value {
		if value, isSet := values[field]; isSet {
			return value
		}
		return state.Shown(field)
	}
	return known && slices.ContainsFunc(kind.Fields, func(end record.Definition) bool {
		return len(values[end.Start])+len(values[end.Name]) > 0 && len(after(end.Start)) > 0 && len(after(end.Name)) > 0 &&
			after(end.Name).AsInstant() < after(end.Start).AsInstant()
	})
}
