package exchange

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
)

// identifying gives the fields of a kind that tell a record from all others. People have several too, but are known by their names.
func identifying(kind *record.Kind) []record.Definition {
	var fields []record.Definition
	for _, field := range kind.Fields {
		if field.Rule == record.RuleUnique && !isKnownByName(kind) && !ticket.Is(kind.Name) && !strings.HasPrefix(field.Name, record.OwnPrefix) {
			fields = append(fields, field)
		}
	}
	return fields
}

// told gives what a row says in a field that tells records apart, or "".
func (t *Table) told(field record.Definition, cells []string) string {
	cell := t.cellOf(cells, field.Name)
	if t.isPlaceholder(field, cell) {
		return ""
	}
	return cell
}

// identifier gives what names the record of a row for ever: the first value that only one has. "" leaves it to the row's number, or all that it says.
func (t *Table) identifier(cells []string) string {
	if field, value := t.identifyingCell(cells); value != "" {
		return field + "\x1f" + plainName(value)
	}
	return ""
}

// identifyingCell gives the first value of a row that only one record may have, with its field.
func (t *Table) identifyingCell(cells []string) (field, value string) {
	for _, field := range t.identifying {
		if value := t.told(field, cells); value != "" {
			return field.Name, value
		}
	}
	return "", ""
}

// note keeps on which line each value stands that only one record may have.
func (t *Table) note(row tabular.Row) {
	for _, field := range t.identifying {
		if value := t.told(field, row.Cells); value != "" {
			t.lines[alias{field.Name, plainName(value)}] = row.Line
		}
	}
}

// twin gives the record that is here of a row whose kind has values that only one record may have: by the first of them that is known here, or by its name where
// nothing speaks against it. A value that another record has already is told.
func (t *Table) twin(row tabular.Row) (here *record.State, problem string, err error) {
	if err := t.around.Here.Learn(t.kind); err != nil {
		return nil, "", err
	}
	if number := t.number(row.Cells); isOwnNumber(t.kind, number) {
		if id, err := t.holds(record.FieldNumber, number); err != nil || id != (record.ID{}) {
			here, err = t.views.View(id)
			return here, "", err
		}
	}
	for _, field := range t.identifying {
		value := t.told(field, row.Cells)
		if value == "" {
			continue
		}
		id, err := t.holds(field.Name, value)
		if err != nil {
			return nil, "", err
		}
		if id != (record.ID{}) {
			here, err = t.views.View(id)
			if err == nil && here != nil && t.isOther(here, row.Cells) && plainName(here.Shown(t.kind.Title).AsText()) != plainName(t.cellOf(row.Cells, t.kind.Title)) {
				return nil, fmt.Sprintf("The column %s says %q, which is that of %s here. Correct the line, or that record.",
					t.columnOf(field.Name), value, here.Shown(t.kind.Title).AsText()), nil
			}
			return here, "", err
		}
		if line := t.lines[alias{field.Name, plainName(value)}]; line > 0 && t.identifier(row.Cells) != field.Name+"\x1f"+plainName(value) {
			return nil, fmt.Sprintf("The column %s says %q, as line %d does. Only one can have it: correct one of the two.", t.columnOf(field.Name), value, line), nil
		}
	}
	return t.namesake(row)
}

// namesake gives the one record that is called as a row, unless it is another one: a tag or a serial number of its own tells.
func (t *Table) namesake(row tabular.Row) (here *record.State, problem string, err error) {
	if known, err := t.identify(&Item{}, row.Cells); known != nil || err != nil {
		return nil, "", err
	}
	var found *record.State
	several := 0
	name := t.cellOf(row.Cells, t.kind.Title)
	for _, known := range t.around.Here.Match(t.kind.Name, name) {
		state, err := t.views.View(known.ID)
		if err != nil {
			return nil, "", err
		}
		if state != nil && !t.isOther(state, row.Cells) {
			found = state
			several++
		}
	}
	switch {
	case several <= 1:
		return found, "", nil
	case t.identifier(row.Cells) != "":
		return nil, "", nil
	}
	return nil, t.ambiguous(t.columnOf(t.kind.Title), name, t.kind.Name, several), nil
}

// isOther reports whether a record has another value than a row where each has its own.
func (t *Table) isOther(state *record.State, cells []string) bool {
	for _, field := range t.identifying {
		own, theirs := t.told(field, cells), t.storedIdentifier(state, field)
		if own != "" && theirs != "" && plainName(own) != plainName(theirs) {
			return true
		}
	}
	return false
}

// whoIn gives the person of a field that several columns name together, as one cell would: Snipe-IT writes login, first name, last name and address beside each
// other.
func (t *Table) whoIn(cells []string, target, cell string) string {
	parts := map[vocabulary.Part]string{}
	for _, i := range t.order {
		if part := vocabulary.PartOf(t.Tool, t.Headings[i]); t.targets[i] == target && parts[part] == "" {
			parts[part] = strings.TrimSpace(cells[i])
		}
	}
	login := parts[vocabulary.Login]
	if len(parts) == 1 && login == "" || vocabulary.IsNobody(cell) {
		return cell
	}
	who := callingOf(cmp.Or(parts[vocabulary.Whole], strings.TrimSpace(parts[vocabulary.Given]+" "+parts[vocabulary.Surname]), login))
	if address := callingOf(parts[vocabulary.Address]).address; who.address == "" {
		who.address = address
	}
	if login != "" && !strings.Contains(login, " ") { // "front desk" is no login
		t.acquainted.logins[who] = login
	}
	return who.written()
}

// giveLogin adds the login to somebody who is new.
func (t *Table) giveLogin(id record.ID, login string) {
	for i := range t.queue {
		if item := &t.queue[i]; item.Record == id && item.Fresh && login != "" {
			item.Mutations = append(item.Mutations, record.Mutation{Op: record.OpSet, Record: id, Field: identity.FieldLogin, Value: record.Text(login)})
		}
	}
}

// warrantyMonthsMax tells a span of months from a year.
const warrantyMonthsMax = 600

// warrantyIn gives the last day of a warranty that a cell tells as months from the purchase.
func (t *Table) warrantyIn(cells []string, column int, cell string) string {
	months, counted := wholeNumber(strings.TrimSuffix(strings.ToLower(cell), " months"))
	if !counted || months < 0 || months > warrantyMonthsMax {
		return cell
	}
	for i, target := range t.targets {
		if target != asset.FieldPurchasedAt || months == 0 {
			continue
		}
		if bought, ok := t.instantIn(i, strings.TrimSpace(cells[i])); ok {
			return monthsAfter(bought, int(months)).Format(time.DateOnly)
		}
	}
	if months > 0 { // there is no purchase date to count from
		t.warn(WarnUnreadable, column, cell)
	}
	return "-"
}

// monthsAfter gives the same day some months later, or the last one of a month that has no such day.
func monthsAfter(day time.Time, months int) time.Time {
	first := time.Date(day.Year(), day.Month()+time.Month(months), 1, 0, 0, 0, 0, day.Location())
	last := first.AddDate(0, 1, -1).Day()
	return first.AddDate(0, 0, min(day.Day(), last)-1)
}
