package service

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract"
)

// renewalID derives the id of a contract's successor from its values, so that people who renew on the same terms while apart create one
// record. It skips the ids of earlier successors. For a restricted contract it returns zero, which asks for a random id, because
// everybody can see the id and could use it to test guesses of the terms.
func renewalID(records *desk.RecordCache, renewed *record.State, successor desk.Creation) record.ID {
	if renewed.RestrictedTo() != (record.ID{}) {
		return record.ID{}
	}
	var values []string
	for field, value := range successor.Fields {
		values = append(values, field+"="+string(value))
	}
	for field, elements := range successor.Elements {
		for _, value := range elements {
			values = append(values, field+"="+string(value))
		}
	}
	slices.Sort(values)
	id := renewed.ID
	for records.Get(id) != nil {
		id = uuid.NewSHA1(id, []byte(strings.Join(values, "\n")))
	}
	return id
}

// repeatsRenewal reports whether an edit creates a successor that somebody else has created with the same values and not withdrawn.
func repeatsRenewal(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	renews := func(m record.Mutation) bool {
		l, isLink := record.LinkIn(m.Value)
		return m.Field == record.FieldLinks && isLink && l.As == link.Renews
	}
	if e.Action == desk.ActionImport || len(e.Mutations) == 0 || e.Mutations[0].Kind != contract.Contract ||
		!slices.ContainsFunc(e.Mutations, renews) {
		return false, nil
	}
	existing, err := r.Committed(e.Mutations[0].Record)
	return existing != nil && !isWithdrawn(existing), err
}

// isWithdrawn reports whether a successor no longer counts as a renewal.
func isWithdrawn(successor *record.State) bool {
	return successor.Archived || successor.Text(trait.FieldStatus) == contract.Terminated
}
