package ticket

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// FieldMergedInto names the ticket that one stands in since somebody found both to be the same matter. Nothing else of the merged one changes, so it is as it was
// when that is taken back.
const FieldMergedInto = "merged_into"

// mergesMax bounds how many tickets are followed from one into the next.
const mergesMax = 100

// MergedInto gives the ticket that one was merged into; the zero id for one that stands for itself. Two people who merge tickets into each other while apart leave
// a circle until a leader has decided: there the newest merge does not count, so that one of them goes on being worked on.
func MergedInto(r record.Reader, state *record.State) (record.ID, error) {
	into := state.Shown(FieldMergedInto).AsRef()
	if into == (record.ID{}) {
		return into, nil
	}
	newest := state
	seen := []record.ID{state.ID}
	for next := into; ; {
		if next == state.ID {
			break
		}
		if slices.Contains(seen, next) || len(seen) > mergesMax {
			return into, nil // a circle further on, which another ticket breaks
		}
		other, err := r.Committed(next)
		if err != nil || other == nil || len(other.Shown(FieldMergedInto)) == 0 {
			return into, err
		}
		if later(other, newest) {
			newest = other
		}
		seen, next = append(seen, next), other.Shown(FieldMergedInto).AsRef()
	}
	if newest == state {
		return record.ID{}, nil
	}
	return into, nil
}

// later reports whether a ticket was merged after another one. Every device orders them the same.
func later(a, b *record.State) bool {
	x, y := a.Fields[FieldMergedInto].Values[0], b.Fields[FieldMergedInto].Values[0]
	return cmp.Or(cmp.Compare(x.At, y.At), bytes.Compare(a.ID[:], b.ID[:])) > 0
}

// Encircles reports whether merging a ticket into another one would lead back to it: that one stands in it already, if only through others.
func Encircles(r record.Reader, id, into record.ID) (bool, error) {
	for range mergesMax {
		if into == id {
			return true, nil
		}
		state, err := r.Committed(into)
		if err != nil || state == nil {
			return false, err
		}
		if into, err = MergedInto(r, state); err != nil || into == (record.ID{}) {
			return false, err
		}
	}
	return true, nil
}
