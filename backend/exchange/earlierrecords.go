package exchange

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// earlierRecord is a record that an import has created, as rows are compared with it.
type earlierRecord struct {
	id      record.ID
	state   *record.State // nil if its import was undone
	titles  []string      // the current one, and then those that imports gave it
	created string        // see minuteKey; empty if its source had no time
}

// undoneRows holds the records of undone imports. A corrected row may derive another id than before, but must still become its record's
// replacement, so that late work on that record reaches it.
type undoneRows struct {
	byID     map[record.ID]undoneRow
	byNumber map[string][]record.ID // by their number in the source, which may be empty
}

type undoneRow struct{ kind, site, title, created string }

func (u *undoneRows) note(state *record.State) {
	if u.byID == nil {
		u.byID, u.byNumber = map[record.ID]undoneRow{}, map[string][]record.ID{}
	}
	if _, isNoted := u.byID[state.ID]; isNoted {
		return
	}
	for _, number := range append(formerKeys(state), state.Text(trait.FieldSourceNumber)) {
		u.byNumber[number] = append(u.byNumber[number], state.ID)
	}
	u.byID[state.ID] = undoneRow{state.Kind, state.Space.Site(), state.Text(trait.FieldTitle), creationKey(state)}
}

// latest returns the last undone record among id and its replacements, or id.
func (u *undoneRows) latest(id record.ID) record.ID {
	for u.byID[desk.ReplacementID(id)].kind != "" {
		id = desk.ReplacementID(id)
	}
	return id
}

// formerKeys returns the former numbers of an imported record. A kind without a field for the legacy number has its row's key there.
func formerKeys(state *record.State) []string {
	if ticket.IsTicket(state.Kind) || state.ID.Version() != derivedIDVersion {
		return nil
	}
	return state.Texts(record.FieldFormerNumbers)
}

func creationKey(state *record.State) string {
	if state.Created.On == 0 {
		return ""
	}
	return minuteKey(state.Created.On.Time())
}

// viewReplaced returns the record that a row stands for, or nil. That is the replacement even where late work has made the undone record
// active again.
func (t *Table) viewReplaced(id record.ID) (*record.State, error) {
	state, err := t.views.View(id)
	for next := state; err == nil && desk.WasArchived(next); {
		if next, err = t.views.View(desk.ReplacementID(next.ID)); next != nil && !next.Archived {
			state = next
		}
	}
	return state, err
}

// importedUnder returns the ids of the imported and the undone records that a row with a number, or without one, may be. They may be of
// other kinds.
func (t *Table) importedUnder(number string) []record.ID {
	imported := t.directory.imported
	ids := slices.Concat(imported.byNumber[number], imported.byFormerKey[number], t.directory.undone.byNumber[number])
	if number != "" {
		return ids
	}
	for kind, unnumbered := range imported.unnumbered {
		if t.mayList(kind) {
			ids = append(ids, unnumbered...)
		}
	}
	if t.keyColumn < 0 { // The list may have been imported with a key before.
		ids = append(ids, slices.Concat(slices.Collect(maps.Values(imported.byNumber))...)...)
	}
	return ids
}

// mayList reports whether the table's rows may be records of a kind. One list can mix all kinds of tickets.
func (t *Table) mayList(kind string) bool {
	return kind == t.kind.Name || ticket.IsTicket(kind) && ticket.IsTicket(t.kind.Name)
}

// viewEarlier returns a record, even an undone one, if a table like this may have created it at this site. Otherwise it returns nil.
// isDerived says that a row has led to the id, which proves that.
func (t *Table) viewEarlier(id record.ID, isDerived bool) (*earlierRecord, error) {
	isOwn := func(kind, site string) bool {
		return isDerived || t.mayList(kind) && (t.kind.Shared || site == t.space.Site())
	}
	state, err := t.viewReplaced(id)
	if state != nil && isOwn(state.Kind, state.Space.Site()) && (isDerived || sourceOf(state) == fromTable) {
		titles, err := t.importedTitles(state)
		return &earlierRecord{state.ID, state, titles, creationKey(state)}, err
	}
	id = t.directory.undone.latest(id)
	if row, isUndone := t.directory.undone.byID[id]; state == nil && isUndone && isOwn(row.kind, row.site) {
		return &earlierRecord{id, nil, []string{normaliseName(row.title)}, row.created}, err
	}
	return nil, err
}

// importedTitles returns a record's title, and then those that imports gave it. All are normalised.
func (t *Table) importedTitles(state *record.State) ([]string, error) {
	titles := []string{normaliseName(state.Text(t.kind.Title))}
	if t.options.History == nil || state.Origin(t.kind.Title).Edit == state.Created.Edit {
		return titles, nil
	}
	changes, err := t.options.History(state.ID)
	for _, change := range changes {
		if change.Field == t.kind.Title && change.Action == Action {
			titles = append(titles, normaliseName(change.To.AsText()))
		}
	}
	return titles, err
}

// wasImported reports whether an import has created a record. Emails and schedules derive their ids too.
func (t *Table) wasImported(r *earlierRecord) (bool, error) {
	if r.state == nil || t.options.History == nil {
		return true, nil
	}
	changes, err := t.options.History(r.id)
	return slices.ContainsFunc(changes, func(c record.Change) bool { return c.Edit == r.state.Created.Edit && c.Action == Action }), err
}

// shownTitle returns the title by which a question names the record.
func (t *Table) shownTitle(r *earlierRecord) string {
	if r.state == nil {
		return t.directory.undone.byID[r.id].title
	}
	return cmp.Or(r.state.Text(t.kind.Title), r.state.Text(record.FieldNumber))
}
