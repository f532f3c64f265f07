package finishing

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Line is a record that a finished one shows. The order of the fields is stored.
type Line struct {
	_      struct{} `cbor:",toarray"`
	Record record.ID
	// Version is the time of the record's newest edit when the result was stored.
	Version clock.Stamp
	// Group and By say where the record is listed and who put it there. Their meaning is up to the finished record's kind.
	Group string
	By    []record.ID
}

// FinishedAt returns when a record got its present status.
func FinishedAt(state *record.State) clock.Stamp { return state.Origin(trait.FieldStatus).When() }

// StoredAt returns when the result of a record's present status was stored, or zero if there is none.
func StoredAt(state *record.State) clock.Stamp {
	if parts := currentParts(state); len(parts) > 0 {
		return parts[0].When()
	}
	return 0
}

// LinesOf returns the result of a record's present status. It reports false if there is none.
func LinesOf(state *record.State) (lines []Line, isStored bool) {
	parts := currentParts(state)
	isStored = Join(func(position int) record.Value {
		if position < len(parts) {
			return parts[position].Value
		}
		return nil
	}, &lines)
	return lines, isStored
}

// currentParts returns the first complete result since the record got its status. The leader may have added one before that of an
// offline author arrived, and a reopening leaves the earlier ones behind.
func currentParts(state *record.State) []record.Item {
	batches := map[record.ID][]record.Item{}
	for _, item := range state.Fields[trait.FieldFinalResults].Items {
		content := item.Value.AsNamed()
		batch := content[itemBatch].AsRef()
		batches[batch] = append(batches[batch], item)
		if content[itemIsLast].AsFlag() && batches[batch][0].When() >= FinishedAt(state) {
			return slices.Clip(batches[batch])
		}
	}
	return nil
}
