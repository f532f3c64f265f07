package program

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// standingIn gives the tickets in which changed ones stand, or stood until now: their pages show what was said on all of them, and whether their own merge counts
// may hang on the others'.
func (f *feed) standingIn(changed []*record.State) []record.ID {
	var found []record.ID
	var follow func(id record.ID)
	note := func(into record.ID) {
		if into != (record.ID{}) && !slices.Contains(found, into) {
			found = append(found, into)
			follow(into)
		}
	}
	follow = func(id record.ID) { note(f.mergedIntoAsListed(id)) }
	for _, state := range changed {
		if ticket.Is(state.Kind) && state.Changed.Edit != state.Created.Edit {
			note(state.Shown(ticket.FieldMergedInto).AsRef())
			follow(state.ID)
		}
	}
	return found
}

// mergedIntoAsListed gives what the lists last knew of where a ticket was merged into.
func (f *feed) mergedIntoAsListed(id record.ID) record.ID {
	table := f.tables.For(ticket.Incident)
	row, listed := table.Row(id)
	if !listed {
		return record.ID{}
	}
	keys := table.Values(&row, ticket.FieldMergedInto)
	if len(keys) == 0 || keys[0] == query.None {
		return record.ID{}
	}
	into, err := uuid.Parse(keys[0])
	if err != nil {
		return record.ID{}
	}
	return into
}

// refreshMerged brings the rows of such tickets up to date.
func (f *feed) refreshMerged(ids []record.ID) error {
	states, _, err := f.views(ids)
	f.tables.Refresh(states...)
	f.changed.Add(int64(len(states)))
	return err
}
