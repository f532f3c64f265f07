package exchange

import (
	"io"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
)

// HiddenRecord is what a placeholder tells about a restricted record that the importing person cannot read.
type HiddenRecord struct {
	ID      record.ID
	Number  string
	Created time.Time // as its source gave it, or zero
	// Neighbours are readable records that were imported just before or after it. A table that has one of them is taken for its list.
	Neighbours []record.ID
	// IsFromSameFile says that it has no neighbours, but came from a file of this name.
	IsFromSameFile bool
}

// idStem is what a record's id has in common with those of its replacements; see desk.ReplacementID.
type idStem [12]byte

func stemOf(id record.ID) idStem { return idStem(id[:]) }

// newRow is a row for which no record was found.
type newRow struct {
	id            record.ID
	number, title string
	isDated       bool // its id derives from a plain number and a creation time
	isNumbered    bool // its id derives from its number alone
}

// mayCorrectHidden is the reason for skipping a row that cannot be told from the correction of a restricted record.
func mayCorrectHidden() i18n.Text {
	return i18n.T(
		"exchange.mayCorrectRestricted",
		"The row may correct a record from this list that is restricted to a team that you are not a member of. Ask a member to import the file, or import new rows in a separate file.",
	)
}

// findHiddenRows finds the rows that would create readable copies of restricted records, because a correction has changed the ids that they
// derive. Those that are known to be such a record go into t.hiddenIDs, and those that may be into t.mayBeHidden.
func (t *Table) findHiddenRows(from io.ReadSeeker) error {
	if t.options.Hidden == nil || t.snipe != nil && t.snipe.file.Content != snipeit.Assets || !t.hasField(record.FieldRestrictedTo) {
		return nil
	}
	hidden, err := t.options.Hidden(t.kind)
	if err != nil || len(hidden) == 0 {
		return err
	}
	found, rows, err := t.matchRows(from)
	if err != nil {
		return err
	}
	t.mayBeHidden, t.hiddenIDs = map[record.ID]bool{}, map[record.ID]record.ID{}
	byNumber := map[string]record.ID{}
	for _, row := range rows {
		byNumber[row.number] = row.id
	}
	var missing []HiddenRecord
	updates := t.Mapping.Changed == changedUpdate
	for _, h := range hidden {
		isListed := h.IsFromSameFile || slices.ContainsFunc(h.Neighbours, func(id record.ID) bool { return found[stemOf(id)] })
		id, isRow := byNumber[h.Number]
		if isRow = isRow && h.Number != ""; !isRow && !found[stemOf(h.ID)] && (isListed || updates) && !h.Created.IsZero() {
			id, isRow = t.redatedRow(rows, h)
		}
		if isRow {
			t.hiddenIDs[id], found[stemOf(h.ID)] = h.ID, true
		} else if isListed {
			missing = append(missing, h)
		}
	}
	missing = slices.DeleteFunc(missing, func(h HiddenRecord) bool { return found[stemOf(h.ID)] })
	lacksDate := slices.ContainsFunc(missing, func(h HiddenRecord) bool { return h.Created.IsZero() })
	for _, row := range rows {
		t.mayBeHidden[row.id] = len(missing) > 0 && !row.isNumbered && (!row.isDated || lacksDate)
	}
	return nil
}

// matchRows returns the records that the table's rows stand for, and the rows that have none.
func (t *Table) matchRows(from io.ReadSeeker) (found map[idStem]bool, rows []newRow, err error) {
	defer clear(t.traitsByKey)
	defer clear(t.seen)
	found = map[idStem]bool{}
	err = t.eachDataRow(from, func(cells []string) error {
		t.withdrawSharedKeys(cells)
		match, err := t.findForIndex(cells)
		if err != nil {
			return err
		}
		var item Item
		item.Title, _ = t.titleOf(cells)
		existing, err := t.assignID(&item, cells)
		if match != nil {
			existing, item.Record = match, match.ID
		}
		t.seen[item.Record], found[stemOf(item.Record)] = true, true
		if _, isUndone := t.directory.undone.byID[item.Record]; existing == nil && !isUndone {
			number, hasNoIdentifier := t.sourceNumber(cells), t.identityKey(cells) == ""
			isShare := slices.ContainsFunc(t.warnings, func(w Warning) bool { return w.Cause == WarnSharedKey })
			rows = append(rows, newRow{
				id: item.Record, number: number, title: item.Title,
				isNumbered: hasNoIdentifier && number != "" && !isDigits(number) && !isShare,
				isDated:    hasNoIdentifier && isDigits(number) && t.cellOf(cells, vocabulary.CreatedAt) != "",
			})
		}
		return err
	})
	return found, rows, err
}

// redatedRow returns the id of the row that would derive a record's id if it still had that record's creation time; see deriveRowID.
func (t *Table) redatedRow(rows []newRow, h HiddenRecord) (record.ID, bool) {
	created := minuteKey(h.Created)
	derives := func(key string) bool { return stemOf(t.deriveID("row:"+t.defaultKind.Name, key)) == stemOf(h.ID) }
	for _, row := range rows {
		if key := row.number + "\x1f" + created; row.number != "" && (derives(key) || derives(key+"\x1f"+row.title)) {
			return row.id, true
		}
	}
	return record.ID{}, false
}
