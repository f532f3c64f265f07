package desk

import (
	"slices"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
)

// These replace the reason that was given at one site, which the people at the other may not read.
const (
	erasedAfterMove  = "This was erased at the site to which the record was moved."
	erasedBeforeMove = "This was erased at the site from which the record was moved."
)

// ErasuresAcrossMove returns the system edits that repeat the committed erasures of a moved record, here, on its record at the former site,
// and those of list entries on that record's duplicates too, and the other way round. Each is dated like its original, by which it is
// recognised as done.
func ErasuresAcrossMove(d *Desk, here, old *record.State, duplicates []*record.State) (drafts []record.Draft, _ error) {
	propose := func(on *record.State, m record.Mutation, applies bool) {
		if applies && !wasRepeated(d, &m) {
			drafts = append(drafts, SystemDraft(on.Space, record.ActionRedact, []record.Mutation{m}))
		}
	}
	rows, _ := d.History(here.ID) // without it, the next change or start tries again
	erasures, err := erasuresIn(d, rows)
	if err != nil {
		return nil, err
	}
	for _, original := range erasures {
		copies := []*record.State{old}
		if original.Item != (record.ID{}) {
			copies = append(copies, duplicates...)
		} else {
			copies = append(copies, conversion.Former(d.store, old)...)
		}
		for _, left := range copies {
			m, applies := repeatedErasure(&original.Mutation, here, left)
			propose(left, m, applies)
		}
	}
	for _, left := range append([]*record.State{old}, duplicates...) {
		rows, _ := d.History(left.ID)
		moved := slices.IndexFunc(rows, func(row record.Change) bool { return row.Field == sitemove.FieldMovedTo })
		if erasures, err = erasuresIn(d, rows[moved+1:]); err != nil {
			return nil, err
		}
		for _, original := range erasures {
			if !original.isByPerson || left != old && original.Item == (record.ID{}) {
				continue
			}
			for _, holder := range conversion.Records(d.store, conversion.Current(d.store, here)) {
				m, applies := forwardedErasure(&original.Mutation, here, holder)
				propose(holder, m, applies)
			}
		}
	}
	return drafts, nil
}

// committedErasure is the mutation of an erasure, with its time in On.
type committedErasure struct {
	record.Mutation
	isByPerson bool // or repeats another erasure; the system also clears out old records, whose work may continue elsewhere
}

// erasuresIn returns the committed erasures of content among the rows of a history.
func erasuresIn(d *Desk, rows []record.Change) (erasures []committedErasure, _ error) {
	for _, row := range rows {
		if row.Action != record.ActionRedact || row.Commit == 0 || row.Field == "" || d.spaces == nil ||
			sitemove.IsMoveField(row.Field) || row.Field == succession.Field {
			continue
		}
		edit, err := d.spaces.Edit(row.Edit)
		if err != nil {
			return nil, err
		}
		if edit != nil && len(edit.Mutations) == 1 && !edit.IsVacating() {
			erasure := committedErasure{edit.Mutations[0], edit.Author != (record.ID{}) || edit.Mutations[0].On != 0}
			erasure.On = row.At
			erasures = append(erasures, erasure)
		}
	}
	return erasures, nil
}

// forwardedErasure returns an erasure at a former site as it applies to holder, which is here or another record of its ticket, and false
// if that has no such content. A value that was written since the arrival is spared, because whoever erased has not seen it.
func forwardedErasure(original *record.Mutation, here, holder *record.State) (record.Mutation, bool) {
	m := record.Mutation{
		Op: original.Op, Record: holder.ID, Field: original.Field, Item: original.Item, On: original.On,
		Value: record.Text(erasedBeforeMove),
	}
	field := holder.Fields[m.Field]
	switch {
	case holder.IsInTransit() || holder.Shown(m.Field).IsErased():
		return m, false
	case m.Item != record.ID{}:
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
		return m, slices.ContainsFunc(field.Items, func(item record.Item) bool { return item.ID == m.Item && !item.Value.IsErased() })
	}
	hasArrived := func(element record.Element) bool { return slices.Contains(element.Adds, here.Created.Edit) }
	isAsArrived := here.Origin(m.Field).Edit == here.Created.Edit && holder.Shown(m.Field).Equal(here.Shown(m.Field)) ||
		slices.ContainsFunc(here.Fields[m.Field].Elements, hasArrived)
	if !isAsArrived {
		m.Op = record.OpRedactSparing
	}
	return m, field.Redactable(&m)
}

// repeatedErasure returns an erasure of here as it applies to left, and false if that has no such content. The value with which a record
// moved is spared only while it is current at the new site.
func repeatedErasure(original *record.Mutation, here, left *record.State) (record.Mutation, bool) {
	m := record.Mutation{
		Op: original.Op, Record: left.ID, Field: original.Field, Item: original.Item, On: original.On, Value: record.Text(erasedAfterMove),
	}
	field, values := left.Fields[m.Field], valuesIn(left, m.Field)
	switch {
	case left.IsInTransit():
		return m, false
	case m.Item != record.ID{}:
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
		return m, slices.ContainsFunc(field.Items, func(item record.Item) bool { return item.ID == m.Item && !item.Value.IsErased() })
	case len(field.Values)+len(field.Elements) == 0:
		m.Op = record.OpRedactSparing
	case slices.ContainsFunc(values, func(value record.Value) bool { return !slices.ContainsFunc(valuesIn(here, m.Field), value.Equal) }):
		m.Op = record.OpRedact
	}
	return m, field.Redactable(&m)
}

// wasRepeated reports whether an erasure has been proposed already. The row of a parked edit names no field.
func wasRepeated(d *Desk, m *record.Mutation) bool {
	rows, read := d.History(m.Record)
	return !read || slices.ContainsFunc(rows, func(row record.Change) bool {
		return row.Action == record.ActionRedact && row.At == m.On && (row.Field == "" || row.Field == m.Field && m.Item == record.ID{})
	})
}
