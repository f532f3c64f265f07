package erasure

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// reachesAll in the From of an erasure extends it to splits and merged records. Without it, it may only clear out an expired record,
// whose content is still needed there.
const reachesAll = "all"

// erasedElsewhere replaces the reason for an erasure, which the readers of another record may not know.
func erasedElsewhere(via lineage.Copy, erased *record.State) string {
	switch isAcrossSites := via.Step&(lineage.Move|lineage.Entry) != 0 && via.Holder.Space.Site() != erased.Space.Site(); {
	case isAcrossSites && via.IsOriginal:
		return "This was erased at the site to which the record was moved."
	case isAcrossSites:
		return "This was erased at the site from which the record was moved."
	case via.Step == lineage.Split:
		return "This was erased on another ticket that had the same message."
	}
	return "This repeated content that was erased elsewhere."
}

// committedErasure is an erasure in a record's history. Its mutation has its time in On.
type committedErasure struct {
	record.Mutation
	author     record.ID
	isByPerson bool // or repeats another erasure; the system also clears out old records, whose work may continue elsewhere
}

// mayShareErased reports whether a record has copied content, or erased content that a split may have copied.
func mayShareErased(d *desk.Desk, state *record.State) bool {
	for name, field := range state.Fields {
		isConcerned := func(item record.Item) bool {
			return bytes.Contains(item.Value, []byte(record.Removed)) || trait.ReturnedWith(item.Value) != record.ID{}
		}
		if slices.Contains(lineageFields, name) || state.Shown(name).Equal(erasedText) || slices.ContainsFunc(field.Items, isConcerned) {
			return true
		}
	}
	return len(d.RulesOf(state.Kind).Drafts) > 0
}

var lineageFields = []string{
	conversion.FieldFrom, conversion.FieldConverted, sitemove.FieldMovedFrom, sitemove.FieldMovedTo, trait.FieldSplitFrom,
	succession.FieldDuplicates, succession.FieldCarried,
}

// repeatErasures proposes to repeat a record's erasures in the places that are one step away, and those of such places in the record.
// Either may be committed last. Committing one queues its record, which takes it a step further.
func repeatErasures(c *desk.JobContext) (drafts []record.Draft, _ error) {
	if c.Desk.Spaces() == nil || !mayShareErased(c.Desk, c.State) {
		return nil, nil
	}
	// The histories are read first, because an erasure must not be judged by a record from before it.
	earlier, records := c.Desk.RecordsFrom(c.Reader), c.Desk.RecordsFrom(c.Reader)
	sources := lineage.Sources(earlier, c.State)
	for _, source := range sources {
		historyOf(records, source)
	}
	for _, source := range sources {
		source = cmp.Or(records.Get(source.ID), source)
		for _, erasure := range erasuresOf(records, source) {
			erased := lineage.Place{Holder: source, Field: erasure.Field, Item: erasure.Item}
			past := lineage.Past{Place: erased, History: historyOf(records, source)}
			copies := append(lineage.CopiesOf(records, erased), lineage.FormerSurvivors(records, past)...)
			if draft := c.Desk.RulesOf(source.Kind).Drafts[erased.Field]; draft != "" {
				copies = append(copies, lineage.Copy{Place: lineage.Place{Holder: source, Field: draft}, Step: lineage.Draft})
			}
			for _, via := range copies {
				if source.ID != c.State.ID && via.Holder.ID != c.State.ID {
					continue
				}
				m, isDue := erasure.repeatedIn(records, erased, via)
				if isDue && !slices.ContainsFunc(drafts, func(draft record.Draft) bool { return erasesTheSame(&draft.Mutations[0], &m) }) {
					drafts = append(drafts, desk.SystemDraft(via.Holder.Space, record.ActionRedact, []record.Mutation{m}))
				}
			}
		}
	}
	return drafts, cmp.Or(earlier.Err(), records.Err())
}

func erasesTheSame(a, b *record.Mutation) bool {
	return a.Record == b.Record && a.Field == b.Field && a.Item == b.Item
}

// historyOf returns a record's history. Without it nothing is proposed, and the next change tries again.
func historyOf(records *desk.RecordCache, state *record.State) []record.Change {
	type key record.ID
	return desk.Memoise(records, key(state.ID), func() []record.Change {
		rows, err := records.Desk().ReadHistory(state.ID)
		records.Fail(err)
		return rows
	})
}

// erasuresOf returns the committed erasures of a record's content.
func erasuresOf(records *desk.RecordCache, state *record.State) (erasures []committedErasure) {
	for _, row := range historyOf(records, state) {
		if row.Action != record.ActionRedact || row.Commit == 0 || row.Field == "" || sitemove.IsMoveField(row.Field) ||
			row.Field == succession.Field {
			continue
		}
		erasure := committedErasure{record.Mutation{Op: record.OpRedactSparing, Field: row.Field}, row.Author, row.Author != record.ID{}}
		edit, err := records.Desk().Spaces().Edit(row.Edit)
		records.Fail(err)
		if edit != nil && len(edit.Mutations) == 1 && !edit.IsVacating() {
			erasure.Mutation, erasure.isByPerson = edit.Mutations[0], erasure.isByPerson || edit.Mutations[0].On != 0
		} else if edit != nil || !erasure.isByPerson {
			continue
		}
		erasure.On = row.At
		list := state.Fields[row.Field]
		if list.Rule != record.RuleList || erasure.Item != (record.ID{}) {
			erasures = append(erasures, erasure)
			continue
		}
		for _, item := range list.Items { // the edit that named the entry has left the log
			if erasure.Item = item.ID; item.Value.IsErased() {
				erasures = append(erasures, erasure)
			}
		}
	}
	return erasures
}

// repeatedIn returns an erasure of one place as it applies to another, and whether it is due. It is dated like its original, by which it
// is recognised as done.
func (e *committedErasure) repeatedIn(records *desk.RecordCache, erased lineage.Place, via lineage.Copy) (record.Mutation, bool) {
	m := record.Mutation{
		Op: e.Op, Record: via.Holder.ID, Field: via.Field, Item: via.Item, From: e.From, On: e.On,
		Value: record.Text(erasedElsewhere(via, erased.Holder)),
	}
	if via.Holder.IsInTransit() || via.Item != (record.ID{}) && !via.HasContent() || !e.spreads(records, erased, via) {
		return m, false
	}
	rows := historyOf(records, via.Holder)
	if slices.ContainsFunc(rows, func(row record.Change) bool { // the row of a parked edit names no field
		isOfField := row.Field == m.Field && m.Item == record.ID{}
		return row.Action == record.ActionRedact && (row.At == m.On && (row.Field == "" || isOfField) || isOfField && row.Commit == 0)
	}) {
		return m, false
	}
	switch {
	case via.Item != record.ID{}:
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
	case erased.Item != record.ID{}: // a split has made a description of the message
		erased.Field = "" // so that none of its holder's values counts as intact
		fallthrough
	default:
		past := lineage.Past{Place: erased, History: historyOf(records, erased.Holder)}
		other := lineage.Past{Place: via.Place, History: rows}
		if m.Op = lineage.RepeatedErasure(past, other, via); !via.IsOriginal && via.Step != lineage.Draft {
			m.Seen = e.seenIn(other, lineage.CopyingEdits(erased.Holder, other, via.Step))
		}
	}
	field := via.Holder.Fields[m.Field]
	return m, m.Op != "" && field.Redactable(&m)
}

// seenIn returns the edits of a copy that stand for what the author of an erasure saw, so that later additions are kept. That is known only
// for a person's own erasure.
func (e *committedErasure) seenIn(copied lineage.Past, copying []record.EditID) (seen []record.EditID) {
	for _, row := range copied.History {
		isKnown := len(seen) > 0 && (row.Author == e.author || slices.Contains(e.Seen, row.Edit))
		if row.Field == copied.Field && e.author != (record.ID{}) && (isKnown || slices.Contains(copying, row.Edit)) {
			seen = append(seen, row.Edit)
		}
	}
	return slices.Compact(seen)
}

// spreads reports whether an erasure concerns a place at all. A copy that was made without knowledge of it is always concerned.
func (e *committedErasure) spreads(records *desk.RecordCache, erased lineage.Place, via lineage.Copy) bool {
	switch {
	case via.Step&(lineage.Split|lineage.RecordMerge) == 0:
		return e.isByPerson || via.IsOriginal
	case e.From == reachesAll:
		return true
	case via.IsOriginal, via.Step == lineage.Split && via.Holder.Created.On != 0:
		return false
	}
	copied := lineage.Past{Place: via.Place, History: historyOf(records, via.Holder)}
	return slices.ContainsFunc(lineage.CopyingEdits(erased.Holder, copied, via.Step), func(edit record.EditID) bool {
		arrived, err := records.Desk().Spaces().DecidedAt(edit)
		records.Fail(err)
		return e.On <= arrived
	})
}

// isErasureRepeated reports whether another proposal has already repeated the same erasure.
func isErasureRepeated(c *desk.ProposalContext) (bool, error) {
	m := &c.Edit.Mutations[0]
	if m.On == 0 || c.State == nil {
		return false, nil
	}
	if m.Item != (record.ID{}) {
		return !lineage.Place{Holder: c.State, Field: m.Field, Item: m.Item}.HasContent(), nil
	}
	return c.State.Origin(m.Field).On == m.On && !lineage.Place{Holder: c.State, Field: m.Field}.HasContent(), nil
}
