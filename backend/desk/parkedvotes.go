package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// IsVoteOf reports whether an edit is a person's vote and nothing else, apart from settling an earlier attempt.
func IsVoteOf(e *record.Edit, person record.ID) bool {
	return e.Author == person && len(e.Mutations) > 0 && isPartOfVote(&e.Mutations[0]) &&
		!slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return !isPartOfVote(&m) && m.Op != record.OpSettle })
}

// settlesOwnVotes reports whether a mutation only settles parked votes of its author. Like voting, that needs no permission.
func (d *Desk) settlesOwnVotes(author record.ID, m *record.Mutation) bool {
	if m.Op != record.OpSettle || m.Field != "" || len(m.Seen) == 0 || len(m.With)+len(m.Value) > 0 || d.spaces == nil {
		return false
	}
	return !slices.ContainsFunc(m.Seen, func(id record.EditID) bool {
		parked, _ := d.spaces.Edit(id) // without it, the permission is needed
		return parked == nil || !IsVoteOf(parked, author) || parked.Mutations[0].Record != m.Record
	})
}
