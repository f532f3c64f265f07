package lineage

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
)

// MergedInto returns the ticket into which a ticket was merged, or the zero id if it is not merged. Two people who merge tickets into
// each other while offline create a cycle until the leader decides. The newest merge of a cycle is ignored, so that one ticket stays
// open for work.
func MergedInto(r record.Reader, state *record.State) (record.ID, error) {
	into := state.Shown(conversion.FieldMergedInto).AsRef()
	if into == (record.ID{}) {
		return into, nil
	}
	newest := state
	seen := []record.ID{state.ID}
	for next := into; ; {
		if next == state.ID {
			break
		}
		if slices.Contains(seen, next) || len(seen) > hopsMax {
			return into, nil // a cycle further along the chain, which another ticket breaks
		}
		other, err := r.Committed(next)
		if err != nil || other == nil || len(other.Shown(conversion.FieldMergedInto)) == 0 {
			return into, err
		}
		if isMergedLater(other, newest) {
			newest = other
		}
		seen, next = append(seen, next), other.Shown(conversion.FieldMergedInto).AsRef()
	}
	if newest == state {
		return record.ID{}, nil
	}
	return into, nil
}

// isMergedLater reports whether a was merged after b. The order is the same on every device.
func isMergedLater(a, b *record.State) bool {
	x, y := a.Fields[conversion.FieldMergedInto].Values[0], b.Fields[conversion.FieldMergedInto].Values[0]
	return cmp.Or(cmp.Compare(x.At, y.At), bytes.Compare(a.ID[:], b.ID[:])) > 0
}

// WouldCreateMergeCycle reports whether into is already merged into id, directly or indirectly. A chain longer than hopsMax
// counts as a cycle.
func WouldCreateMergeCycle(r record.Reader, id, into record.ID) (bool, error) {
	for range hopsMax {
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
