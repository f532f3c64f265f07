package exchange

import (
	"cmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Difference is a field of a record that is here, of which a file says something else.
type Difference struct {
	Record             record.ID
	Kind, Title, Field string
	Here, There        record.Value
	Kept               bool // somebody changed it here, so it stays
}

// differencesMax bounds how many differences a summary names.
const differencesMax = 500

func (i *Item) differs(field string, here, there record.Value, kept bool) {
	i.Differences = append(i.Differences, Difference{Record: i.Record, Kind: i.Kind, Title: i.Title, Field: field, Here: here, There: there, Kept: kept})
}

// keep tells of a field that stays as somebody wrote it.
func (r *renewal) keep(item *Item, field string, there record.Value) {
	item.keep(r.labelOf(field))
	item.differs(field, r.here.Shown(field), there, true)
}

// tellChanges tells what the mutations do to a record, under the name that it has here.
func (i *Item) tellChanges(kind *record.Kind, here *record.State) {
	for _, m := range i.Mutations {
		switch {
		case m.Field == trait.FieldSource, m.Field == trait.FieldPhases:
		case m.Op == record.OpCount:
			i.differs(m.Field, nil, record.Integer(m.Delta), false)
		case m.Op == record.OpAppend:
			i.differs(m.Field, nil, m.Value.AsNamed()[trait.ItemText], false)
		default:
			i.differs(m.Field, here.Shown(m.Field), m.Value, false)
		}
	}
	for n := range i.Differences {
		i.Differences[n].Title = cmp.Or(here.Shown(kind.Title).AsText(), i.Title)
	}
}

func (s *Summary) countDifferences(item *Item) {
	if item.Problem != "" {
		return
	}
	room := differencesMax - len(s.Differences)
	if item.Fresh && item.Along && room > 0 {
		s.Newcomers[item.Record] = item.Title
	}
	s.DifferenceCount += len(item.Differences)
	s.Differences = append(s.Differences, item.Differences[:min(len(item.Differences), room)]...)
}
