package service

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
)

// cancellationCode returns the mutation that corrects the closure code of a change which an edit cancels, if that is needed.
func cancellationCode(before *record.State, edited map[string]record.Value) []record.Mutation {
	from := before.Text(trait.FieldStatus)
	if edited[trait.FieldStatus].AsText() != change.Cancelled || from == change.Cancelled {
		return nil
	}
	code := cmp.Or(edited[change.FieldClosureCode].AsText(), before.Text(change.FieldClosureCode))
	if corrected := change.CodeAfterCancellation(from, code); corrected != code {
		return []record.Mutation{before.SetMutation(change.FieldClosureCode, record.Text(corrected))}
	}
	return nil
}

// withCancellationCode shows that on the author's device.
func withCancellationCode(_ *desk.Desk, state *record.State, _ string, mutations []record.Mutation) ([]record.Mutation, error) {
	return append(slices.Clip(mutations), cancellationCode(state, desk.ValuesOf(state.ID, mutations))...), nil
}

// deriveCancellationCode does the same on the leader, for a change whose implementation had begun without the author's knowledge.
func deriveCancellationCode(c *desk.EffectContext) []record.Mutation {
	if c.State.Kind != change.Change || c.Edit.Action == desk.ActionImport || c.Edited[trait.FieldStatus].AsText() != change.Cancelled {
		return nil
	}
	before, _ := c.Reader.Committed(c.State.ID) // the evaluation has read it already
	if before == nil {
		return nil
	}
	corrections := cancellationCode(before, map[string]record.Value{
		trait.FieldStatus: c.State.Shown(trait.FieldStatus), change.FieldClosureCode: c.State.Shown(change.FieldClosureCode),
	})
	for i := range corrections {
		corrections[i].Seen = c.State.SeenIn(change.FieldClosureCode)
	}
	return corrections
}

// clearedByReopening empties the outcome of a change that is planned anew.
func clearedByReopening(from, _ string) []string {
	if from == change.Cancelled {
		return []string{change.FieldClosureCode}
	}
	return nil
}
