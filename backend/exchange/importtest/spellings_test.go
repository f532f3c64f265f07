package importtest

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
)

// spelling is one ordinary way to save a table.
type spelling struct {
	separator     rune
	headings      func(string) string
	dates         string // a layout of package time
	above, spacer string // the lines before the header, and after each row
	encode        func(string) (string, error)
}

func (s spelling) write(t *testing.T, table string) string {
	t.Helper()
	var file strings.Builder
	file.WriteString(s.above)
	to := csv.NewWriter(&file)
	to.Comma, to.UseCRLF = cmp.Or(s.separator, ','), s.encode != nil
	for i, line := range strings.Split(table, "\n") {
		if i == 0 && s.headings != nil {
			line = s.headings(line)
		}
		cells := strings.Split(line, "|")
		for n, cell := range cells {
			if day, err := time.Parse(time.DateTime, cell); err == nil && s.dates != "" {
				cells[n] = day.Format(s.dates)
			}
		}
		if err := to.WriteAll([][]string{cells}); err != nil {
			t.Fatal(err)
		}
		file.WriteString(s.spacer)
	}
	if s.encode == nil {
		return file.String()
	}
	encoded, err := s.encode(file.String())
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

func TestOrdinarySpellingsOfATableGiveTheSameRecords(t *testing.T) {
	spellings := map[string]spelling{
		"semicolons": {separator: ';'}, "tabs": {separator: '\t'}, "bars": {separator: '|'},
		"capitals": {headings: strings.ToUpper}, "small letters": {headings: strings.ToLower},
		"underscores":  {headings: strings.NewReplacer(" ", "_").Replace},
		"German dates": {dates: "02.01.2006 15:04"}, "American dates": {dates: "1/2/2006 3:04 PM"},
		"months in words": {dates: "2 Jan 2006 15:04"},
		"empty lines":     {above: "\n", spacer: "\n"}, "empty rows": {spacer: ",,,,,\n"},
		"a title": {above: "Export of January\n\n"}, "a title in cells": {above: "Export of January,,,,,\n"},
		"a byte order mark": {above: "\ufeff"},
		"UTF-16":            {separator: '\t', encode: unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String},
		"Windows-1252":      {separator: ';', encode: charmap.Windows1252.NewEncoder().String},
	}
	for _, table := range []string{
		"Ticket number|Subject|Status|Priority|Requester|Created at\n71|Café printer, 2nd floor|Open|High|Zoë Müller|2026-01-25 14:05:00\n" +
			"72|Tür klemmt|Closed|Low|Björn Roy|2026-02-03 09:30:00",
		"Gerätename|Seriennummer|Modell|Standort|Kaufpreis|Kaufdatum\npc-1|X71|Book 14|Büro Süd|1.299,00 €|2026-01-25 00:00:00\n" +
			"pc-2|X72|Book 15|Köln|899,50 €|2026-02-03 00:00:00",
		"First name|Last name|Email|Job title|Department|Phone\nZoë|Müller|zoe@example.org|Buyer|Einkauf Süd|555 0101\n" +
			"Björn|Roy|bjorn@example.org|Director, Finance|Legal|555 0102",
	} {
		s := newParisFixture(t)
		recordsOf := func(spelled spelling) (records string) {
			items, layout := s.read(t, spelled.write(t, table), exchange.TableMapping{})
			for _, item := range items {
				for _, m := range item.Mutations {
					if m.Field != trait.FieldSource { // It has a checksum of the headings.
						records += fmt.Sprintf("%s %s %s %q %d\n", item.Kind, item.Title, m.Field, m.Value, m.On)
					}
				}
			}
			return records + strings.Join(openQuestions(layout), "\n")
		}
		s.want(t, spelling{}.write(t, table), exchange.TableMapping{}, "!asks|!line |!warns")
		want := recordsOf(spelling{})
		for name, spelled := range spellings {
			if got := recordsOf(spelled); got != want {
				t.Errorf("with %s, the table became\n%s\nwant\n%s", name, got, want)
			}
		}
	}
}
