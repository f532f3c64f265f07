package exchange

import (
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// share is the row that holds a record's id. Other rows with its number are compared with it.
type share struct {
	title string
	key   string // see shareKey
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

// assignShareID gives an item another id than its number derives, if that belongs to a different row or record. It reports whether it
// did, and returns the record if that exists.
func (t *Table) assignShareID(item *Item, cells []string) (existing *record.State, isSettled bool, err error) {
	isTaken := t.belongsToNoRow(item.Record)
	if item.Title == "" || t.sourceNumber(cells) == "" || !t.sharesNumbers && !isTaken {
		return nil, false, nil
	}
	key := t.shareKey(item.Title, cells)
	holder, isHeld := t.shares[stemOf(item.Record)]
	if !isHeld {
		t.shares[stemOf(item.Record)] = share{strings.Clone(item.Title), key}
		return nil, false, nil
	}
	isRetitled := holder.title != item.Title && areUnlike(holder.title, item.Title) && t.explicitTitle(cells) != ""
	if !isTaken && !isRetitled && !t.hasWordForNumber(cells) && (!isSharedByParts(t.kind.Name) || holder.key == key) {
		return nil, false, nil
	}
	t.warn(WarnSharedKey, t.keyColumn, cells[t.keyColumn])
	for free := key; ; free += "\x1e" { // The record that once had these values may have been corrected since.
		existing, err = t.lookUp(item, free)
		if holder, isHeld := t.shares[stemOf(item.Record)]; err != nil || !isHeld || holder.key == key {
			return existing, true, err
		}
	}
}

// belongsToNoRow reports whether findEarlierRecords has compared a record with the rows, and given it to none.
func (t *Table) belongsToNoRow(id record.ID) bool {
	holder, isHeld := t.shares[stemOf(id)]
	return isHeld && holder == share{}
}

// repeatSharedKeyWarning warns of a row's number if the import of its record did. The warning adds the number to the record's details,
// which must stay as they are wherever the row has moved.
func (t *Table) repeatSharedKeyWarning(cells []string, state *record.State) {
	if t.sourceNumber(cells) == "" || t.isHomelessKey(t.keyColumn) {
		return
	}
	texts := []string{state.Text(trait.FieldOtherDetails)}
	for _, note := range state.Fields[trait.FieldNotes].Items {
		texts = append(texts, note.Value.AsNamed()[trait.ItemText].AsText())
	}
	keyHeading, _ := parseDetail(formatDetail(t.Headings[t.keyColumn], "0"))
	for line := range strings.SplitSeq(strings.Join(texts, "\n"), "\n") {
		if heading, _ := parseDetail(line); heading == keyHeading {
			t.warn(WarnSharedKey, t.keyColumn, cells[t.keyColumn])
		}
	}
}
