package service

import (
	"math/big"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
)

// HoldsBookedPieces reports whether a visit lists at least count pieces of a supply. It does not if the booking was refused, or if
// somebody has already returned them.
func HoldsBookedPieces(usedFor, from *record.State, count int64) bool {
	covers := func(part visit.Part) bool {
		return strings.EqualFold(part.Name, from.Text(trait.FieldTitle)) && part.Amount.Cmp(big.NewRat(count, 1)) >= 0
	}
	parts := visit.SumParts([]visit.Report{visit.Read(usedFor)})
	return slices.Contains(usedFor.Refs(visit.FieldFromStock), from.ID) && slices.ContainsFunc(parts, covers)
}
