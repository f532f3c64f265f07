package exchange

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
)

// remark is something that was said, with its time and author as Jira writes them in front.
type remark struct {
	when, account, text string
}

var datedEntry = regexp.MustCompile(`(?s)^(\d[^;\n]{5,30});([^;\n]{1,100});(.*)$`)

func remarkOf(cell string) remark {
	if m := datedEntry.FindStringSubmatch(cell); m != nil {
		return remark{when: m[1], account: m[2], text: strings.TrimSpace(m[3])}
	}
	return remark{text: cell}
}

// instantIn reads a date as its column spells them.
func (t *Table) instantIn(column int, text string) (time.Time, bool) {
	if text == "" {
		return time.Time{}, false
	}
	return dates.Read(text, t.orders[column], t.zone)
}

// callerOf gives who reported a ticket: some tools write the name in one column and the address in another.
func (t *Table) callerOf(cells []string) calling {
	who := callingOf(t.cellOf(cells, trait.FieldCaller))
	if address := callingOf(t.cellOf(cells, vocabulary.CallerAddress)).address; who.address == "" {
		who.address = address
	}
	return who
}

// written gives somebody as one cell names them.
func (c calling) written() string {
	switch {
	case c.address == "":
		return c.name
	case c.name == "":
		return c.address
	}
	return c.name + " <" + c.address + ">"
}

// measure reads a date, a number, an amount or a yes or no of any kind of record.
func (t *Table) measure(field record.Definition, column int, word string) (value record.Value, problem string, err error) {
	if isNothing(word) {
		return nil, "", nil
	}
	switch field.Type {
	case record.TypeInstant:
		if at, ok := t.instantIn(column, word); ok {
			if field.Day {
				at = t.storedDate(at)
			}
			return record.Instant(stamp(at)), "", nil
		}
		return nil, notADate(t.Headings[column], word), nil
	case record.TypeInteger:
		if n, ok := wholeNumber(word); ok {
			return record.Integer(n), "", nil
		}
	case record.TypeMoney:
		if cents, ok := centsOf(word); ok {
			return record.Integer(cents), "", nil
		}
	case record.TypeFlag:
		if yes, known := vocabulary.IsTrue(word); known {
			return record.Flag(yes), "", nil
		}
	}
	return nil, fmt.Sprintf("The column %s says %q, which cannot be %s.", t.Headings[column], shortened(word), strings.ToLower(field.Label)), nil
}
