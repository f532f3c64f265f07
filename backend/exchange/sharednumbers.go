package exchange

import (
	"io"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// share is the row that holds a record's id. Other rows with its number are compared with it.
type share struct {
	title string
	key   string // see shareKey; empty for a record of an earlier import, whose own row findShares has found
}

// isSharedByParts reports whether a list of the kind may have a row for each part of a record, as for the sites that share in a contract.
func isSharedByParts(kind string) bool {
	return kind == contract.Contract || kind == governance.KindRisk
}

// mayShareNumbers reports whether rows with one number may be different records. Assets and people have withdrawSharedKeys instead.
func (t *Table) mayShareNumbers() bool {
	return t.keyColumn >= 0 && len(t.identifying) == 0 && t.kind.Name != identity.Person && t.isFreeForm(t.kind)
}

// hasWordForNumber reports whether a ticket's number is a remark such as "Phone call", which many tickets may have.
func (t *Table) hasWordForNumber(cells []string) bool {
	return ticket.IsTicket(t.kind.Name) && !shape.HasDigit(t.sourceNumber(cells))
}

// shareKey returns what sets a row apart from others with its number.
func (t *Table) shareKey(title string, cells []string) string {
	key := t.sourceNumber(cells) + "\x1f\x1f" + strings.ToLower(title)
	if isSharedByParts(t.kind.Name) {
		key += "\x1f" + normaliseRow(t.mappedCells(cells))
	} else if t.hasWordForNumber(cells) {
		key += "\x1f" + t.creationCell(cells) + "\x1f" + t.cellOf(cells, trait.FieldCaller)
	}
	return key
}

// assignShareID gives an item another id than its number derives, if that belongs to a different row or record. It reports whether the
// id is settled, and returns the record if that exists.
func (t *Table) assignShareID(item *Item, cells []string) (existing *record.State, isSettled bool, err error) {
	if item.Title == "" || !t.sharesNumbers || t.sourceNumber(cells) == "" {
		return nil, false, nil
	}
	key := t.shareKey(item.Title, cells)
	if id := t.recordsByShare[key]; id != (record.ID{}) {
		if existing, err = t.viewReplaced(id); existing != nil {
			id = existing.ID
		}
		// The warning adds the number to the note, which must stay as it is wherever the row has moved.
		if existing == nil && lineageOf(id) != lineageOf(item.Record) || len(t.notedNumbers(existing)) > 0 {
			t.warn(WarnSharedKey, t.keyColumn, cells[t.keyColumn])
		}
		item.Record = id
		return existing, true, err
	}
	holder, isHeld := t.shares[lineageOf(item.Record)]
	if !isHeld {
		t.shares[lineageOf(item.Record)] = share{strings.Clone(item.Title), key}
		return nil, false, nil
	}
	isRetitled := holder.title != item.Title && areUnlike(holder.title, item.Title) && t.explicitTitle(cells) != ""
	if !isRetitled && !t.hasWordForNumber(cells) && (!isSharedByParts(t.kind.Name) || holder.key == key) {
		return nil, false, nil
	}
	t.warn(WarnSharedKey, t.keyColumn, cells[t.keyColumn])
	for existing, err = t.lookUp(item, key); err == nil && isSharedByParts(t.kind.Name) && t.isStoredShare(item.Record); {
		key += "\x1e" // The record that once had these values has been corrected since.
		existing, err = t.lookUp(item, key)
	}
	if existing == nil && err == nil {
		existing, err = t.adoptUndoneID(item, cells)
	}
	return existing, true, err
}

// isStoredShare reports whether findShares has compared a record with the rows, so that no other rule may give it to one.
func (t *Table) isStoredShare(id record.ID) bool {
	holder, isHeld := t.shares[lineageOf(id)]
	return isHeld && holder.key == ""
}

// describeUnclearShare returns why a row is rejected if findShares could not tell its record, and otherwise the zero text.
func (t *Table) describeUnclearShare(title string, cells []string) i18n.Text {
	if len(t.recordsByShare) == 0 {
		return i18n.Text{}
	}
	if id, isListed := t.recordsByShare[t.shareKey(title, cells)]; !isListed || id != (record.ID{}) {
		return i18n.Text{}
	}
	return i18n.T(
		"exchange.unclearShare",
		"Several rows or records have the number {{.number}}, and the values do not show which record this row corrects, if any. Make the change in Holdfast, or give the row its own number if it is new.",
		"number", t.sourceNumber(cells),
	)
}

// countNumber counts the rows of each number that findShares may need. Tickets with plain numbers have their dates in their ids.
func (s *surveyor) countNumber(cells []string) {
	t := s.table
	if number := t.sourceNumber(cells); t.sharesNumbers && number != "" && !t.hasWordForNumber(cells) &&
		(isSharedByParts(t.kind.Name) || !isDigits(number)) {
		t.rowsByNumber[strings.Clone(number)]++
	}
}

// shareGroup holds the distinct rows and the records of one number.
type shareGroup struct {
	keys    []string
	rows    []match.Share
	records []*record.State
}

// findShares decides by their values which rows describe which records, where several of either have one number. The result is in
// t.recordsByShare, with the zero id for a row that may correct a record but cannot be told from a new one.
func (t *Table) findShares(from io.ReadSeeker) error {
	groups, err := t.findShareGroups()
	if err != nil || len(groups) == 0 {
		return err
	}
	isListed := map[string]bool{}
	err = t.eachDataRow(from, func(cells []string) error {
		group := groups[t.sourceNumber(cells)]
		if group == nil {
			return nil
		}
		title, _ := t.titleOf(cells)
		key := t.shareKey(title, cells)
		if isListed[key] {
			return nil
		}
		row, err := t.shareOfRow(title, cells)
		isListed[key], group.keys, group.rows = true, append(group.keys, key), append(group.rows, row)
		return err
	})
	t.recordsByShare = map[string]record.ID{}
	for _, group := range groups {
		if err == nil && len(group.rows)*len(group.records) > 1 {
			err = t.matchShares(group)
		}
	}
	return err
}

// findShareGroups returns the imported records of the numbers that have several rows or several records.
func (t *Table) findShareGroups() (map[string]*shareGroup, error) {
	if t.directory == nil || len(t.rowsByNumber) == 0 {
		return nil, nil
	}
	known, err := t.recordsByNumber()
	groups := map[string]*shareGroup{}
	for number, rows := range t.rowsByNumber {
		ids := known[number]
		if isSharedByParts(t.kind.Name) && t.kind.Has(trait.Imported) {
			ids = slices.Concat(ids, t.undoneWithNumber(number))
		}
		if err != nil || rows*len(ids) < 2 {
			continue
		}
		group := &shareGroup{}
		for _, id := range ids {
			var state *record.State
			if state, err = t.viewShare(id); err != nil {
				break
			}
			if state != nil && !slices.ContainsFunc(group.records, func(other *record.State) bool { return other.ID == state.ID }) {
				group.records, groups[number] = append(group.records, state), group
			}
		}
	}
	return groups, err
}

// recordsByNumber returns the imported records by their numbers in the source. A kind without a field for that has it in a note.
func (t *Table) recordsByNumber() (map[string][]record.ID, error) {
	if t.kind.Has(trait.Imported) || !isSharedByParts(t.kind.Name) {
		return t.directory.imported.byNumber, nil
	}
	found := map[string][]record.ID{}
	for _, id := range slices.Concat(t.directory.imported.unnumbered[t.kind.Name], t.undoneWithNumber("")) {
		state, err := t.viewShare(id)
		if err != nil {
			return nil, err
		}
		for _, number := range t.notedNumbers(state) {
			found[number] = append(found[number], id)
		}
	}
	return found, nil
}

// notedNumbers returns the values that the notes of a record, which may be nil, list under the heading of the key column.
func (t *Table) notedNumbers(state *record.State) (numbers []string) {
	if state == nil {
		return nil
	}
	keyHeading, _ := parseDetail(formatDetail(t.Headings[t.keyColumn], "0"))
	for _, note := range state.Fields[trait.FieldNotes].Items {
		for line := range strings.SplitSeq(note.Value.AsNamed()[trait.ItemText].AsText(), "\n") {
			if heading, number := parseDetail(line); heading == keyHeading {
				numbers = append(numbers, normaliseNumber(number))
			}
		}
	}
	return numbers
}

// viewShare returns a record, even an undone one, if a row of this table may have created it. Otherwise it returns nil.
func (t *Table) viewShare(id record.ID) (*record.State, error) {
	state, err := t.viewReplaced(id)
	if state == nil && t.directory.undone.latest(id) == id {
		state = t.directory.undone.byID[id].state
	}
	if err != nil || state == nil || state.Kind != t.kind.Name || !t.kind.Shared && state.Space.Site() != t.space.Site() {
		return nil, err
	}
	return state, nil
}

// matchShares adds a group's results to t.recordsByShare, and reserves its records against its other rows.
func (t *Table) matchShares(group *shareGroup) error {
	stored, hasParts := make([]match.Share, len(group.records)), isSharedByParts(t.kind.Name)
	for i, state := range group.records {
		var err error
		if stored[i], err = t.shareOfRecord(state); err != nil {
			return err
		}
	}
	areAlike := func(a, b string) bool { return hasParts && (a == b || !areUnlike(a, b)) }
	found := match.Shares(group.rows, stored, areAlike)
	taken := slices.Collect(maps.Values(found))
	openTitles := map[string]bool{}
	for i, state := range group.records {
		isTaken := slices.Contains(taken, i)
		if isTaken || len(group.rows) > 1 || hasParts { // A lone ticket may have been retitled, and another list may have its number.
			t.shares[lineageOf(state.ID)] = share{title: stored[i].Title}
		}
		if !isTaken && !state.Archived {
			openTitles[stored[i].Title] = true
		}
	}
	titles := slices.Collect(maps.Keys(openTitles))
	for i, row := range group.rows {
		if at, isFound := found[i]; isFound {
			t.recordsByShare[group.keys[i]] = group.records[at].ID
		} else if slices.ContainsFunc(titles, func(title string) bool { return areAlike(row.Title, title) }) {
			t.recordsByShare[group.keys[i]] = record.ID{}
		}
	}
	return nil
}
