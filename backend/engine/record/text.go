package record

import (
	"slices"

	"holdfast/backend/engine/record/textmerge"
)

// normaliseText converts a text value to LF line endings and NFC. Other values are returned unchanged.
func normaliseText(v Value) Value {
	plain := true // a false alarm from the CBOR header only costs the slow path
	for _, b := range v {
		if b >= 0x80 || b == '\r' {
			plain = false
			break
		}
	}
	if plain || !v.isText() {
		return v
	}
	text := v.AsText()
	if clean := textmerge.Normalise(text); clean != text {
		return Text(clean)
	}
	return v
}

// isText reports whether the value is a CBOR text.
func (v Value) isText() bool { return len(v) > 0 && v[0]>>5 == 3 }

// assignText sets a text field. If the author saw all its values, the new text replaces them. If base is an ancestor of a text that the
// author did not see, the two are merged. If they overlap or have no known common ancestor, both are kept as a conflict.
func (e *editMerger) assignText(f *Field, at fieldKey, held Held, base Value, seen []EditID) {
	before, self := f.Values, e.edit.ID
	complete := !f.awaitMissing(seen, self) // everything that the author saw has arrived
	known := newSeenSet(seen)
	saw := func(id EditID) bool { return id == self || known.has(id) }
	f.dropValues(func(h *Held) bool {
		return saw(h.Edit) && !slices.ContainsFunc(h.Merged, func(id EditID) bool { return !saw(id) })
	})
	if e.checkSuperseded(f, at) {
		return
	}
	target := -1
	if complete && len(f.Values) == len(before) {
		target = findMergeTarget(f.Values, saw)
	}
	if target < 0 || !e.mergeInto(f, at, target, held, base) {
		e.insertValue(f, held)
	}
	e.noteResolvedConflicts(before, f.Values)
}

// findMergeTarget returns the index of the value that descends from what the author saw: the only one that contains a seen edit, or the
// only value, which must have absorbed all earlier ones. It returns -1 if none certainly does, because merging on a base that is not an
// ancestor would undo the changes in between.
func findMergeTarget(values []Held, saw func(EditID) bool) int {
	target := -1
	for i := range values {
		if !saw(values[i].Edit) && !slices.ContainsFunc(values[i].Merged, saw) {
			continue
		}
		if target >= 0 {
			return -1
		}
		target = i
	}
	if target < 0 && len(values) == 1 {
		return 0
	}
	return target
}

// mergeInto replaces f.Values[target] with the three-way merge of that text and the edit's new text held, using base as their common
// ancestor, and notes the field at as merged. It returns false and changes nothing if the changes overlap or a value is not text.
func (e *editMerger) mergeInto(f *Field, at fieldKey, target int, held Held, base Value) bool {
	other := f.Values[target]
	for _, v := range []Value{base, other.Value, held.Value} {
		if len(v) > 0 && !v.isText() {
			return false
		}
	}
	result := textmerge.Merge(base.AsText(), other.Value.AsText(), held.Value.AsText())
	if !result.Clean {
		return false
	}
	ids := append([]EditID{other.Edit, held.Edit}, other.Merged...)
	joined := Held{Origin: held.Origin, Value: Text(result.Text)}
	if compareOrigins(&other.Origin, &held.Origin) > 0 {
		joined.Origin = other.Origin
	}
	slices.SortFunc(ids, EditID.Compare)
	joined.Merged = filterOut(slices.Compact(ids), func(id EditID) bool { return id == joined.Edit })
	f.Values = insertHeld(slices.Delete(slices.Clone(f.Values), target, target+1), joined)
	e.merged = append(e.merged, at)
	return true
}
