package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// withMovedEnds keeps the length of a planned period whose start an edit moves past its end, as a calendar does. Forms save one field at
// a time, so nobody could otherwise postpone work by its start.
func (d *Desk) withMovedEnds(state *record.State, mutations []record.Mutation) []record.Mutation {
	kind, known := d.kinds.Kind(state.Kind)
	for i := 0; known && i < len(kind.Fields); i++ {
		field := &kind.Fields[i]
		if !field.IsPlanned {
			continue
		}
		edited := ValuesOf(state.ID, mutations)
		_, setsEnd := edited[field.Name]
		start, end, moved := state.Time(field.Start), state.Time(field.Name), edited[field.Start].AsInstant()
		if !setsEnd && moved != 0 && !start.IsZero() && start.Before(end) && !moved.Time().Before(end) {
			mutations = append(slices.Clip(mutations), state.SetMutation(field.Name, record.Instant(moved.Add(end.Sub(start)))))
		}
	}
	return mutations
}
