package exchange

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/contract"
)

// parseDate parses a date in the date order and the zone of its column.
func (t *Table) parseDate(column int, text string) (time.Time, bool) {
	if text == "" {
		return time.Time{}, false
	}
	return dates.Read(text, t.dateOrders[column], t.zones[column])
}

// requesterOf returns the ticket's requester. Some tools write the name in one column and the address in another.
func (t *Table) requesterOf(cells []string) personRef {
	name, addressCell := "", t.cellOf(cells, vocabulary.CallerAddress)
	for _, i := range t.order {
		switch cell := strings.TrimSpace(cells[i]); {
		case t.targets[i] != trait.FieldCaller:
		case t.parts[i] == vocabulary.Address && shape.IsEmail(cell):
			addressCell = cmp.Or(addressCell, cell)
		default:
			name = cmp.Or(name, cell)
		}
	}
	if name = cmp.Or(name, t.cellOf(cells, trait.FieldCaller)); t.countAroundComma(trait.FieldCaller, name) == 2 {
		name = strings.Replace(name, ",", ";", 1)
	}
	person := t.parseName(identity.Person, separatePeople(name))
	if address := parsePerson(addressCell).address; person.address == "" &&
		!strings.Contains(person.name, ";") { // It may belong to any of several requesters.
		person.address = address
	}
	return person
}

// cellText formats the person as a single cell, which parsePerson reads back.
func (r personRef) cellText() string {
	switch {
	case r.address == "":
		return r.name
	case r.name == "":
		return r.address
	}
	return r.name + " <" + r.address + ">"
}

// parseScalar parses a date, an integer, an amount in cents or a yes or no, according to the field's type. A blank word gives nil, and an
// unreadable one gives a problem message for the user. currency is that of an amount.
func (t *Table) parseScalar(field record.Definition, column int, word, currency string) (value record.Value, problem i18n.Text, err error) {
	if isBlank(word) {
		return nil, i18n.Text{}, nil
	}
	switch field.Type {
	case record.TypeInstant:
		if at, ok := t.parseDate(column, word); ok && isTooEarly(at) {
			t.warn(WarnUnreadable, column, word)
			return nil, i18n.Text{}, nil
		} else if ok {
			if field.Day {
				at = t.storedDate(at)
			}
			return record.Instant(stamp(at)), i18n.Text{}, nil
		}
	case record.TypeInteger:
		n, ok := t.readQuantity(field, column, word)
		// Inventories write -1 for an unknown size, and a small one must not be rounded to nothing. A term of 365 is not in months.
		if unitOf(field) != "" && (word == "-1" || ok && n == 0 && strings.ContainsAny(word, "123456789")) ||
			field.Name == contract.FieldRenewalMonths && n > renewalMonthsMax && isDigits(word) &&
				unitInHeading(field, t.Headings[column]) == "" {
			t.warn(WarnUnreadable, column, word)
			return nil, i18n.Text{}, nil
		}
		if ok {
			return record.Integer(n), i18n.Text{}, nil
		}
	case record.TypeMoney:
		if cents, ok := t.readAmount(column, word, currency); ok {
			return record.Integer(cents), i18n.Text{}, nil
		}
	case record.TypeFlag:
		if key, known := t.choiceKey(field.Name, word); known && key == "" {
			return nil, i18n.Text{}, nil
		} else if known {
			return record.Flag(key == flagYes), i18n.Text{}, nil
		}
	}
	switch {
	case vocabulary.IsNoValue(word):
		return nil, i18n.Text{}, nil
	case t.keepsUnreadable() && field.Type != record.TypeFlag,
		t.keepsRest() && (!shape.HasDigit(word) || field.Type == record.TypeInstant && shape.IsPeriod(word)):
		t.warn(WarnUnreadable, column, word) // The details keep words such as "Perpetual", "Unlimited" and "Q3 2026".
		return nil, i18n.Text{}, nil
	case field.Type == record.TypeInstant:
		return nil, invalidDateMessage(t.Headings[column], word), nil
	}
	return nil, i18n.T(
		"exchange.invalidValue", "The value “{{.value}}” in the column {{.column}} is not valid for the field “{{.field}}”.", "column",
		t.Headings[column], "value", truncateSample(word), "field", i18n.Term(field.Label),
	), nil
}

// The choices to which the values of a flag are mapped.
const (
	flagYes = "yes"
	flagNo  = "no"
)

// flagKey returns the choice for a yes or no under a heading, or "". The status of an account has more words.
func flagKey(field, heading, word string) string {
	yes, known := vocabulary.ParseBool(word)
	if field == identity.FieldActive {
		yes, known = vocabulary.ParseActive(heading, word)
	}
	switch {
	case !known:
		return ""
	case yes:
		return flagYes
	}
	return flagNo
}
