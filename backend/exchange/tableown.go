package exchange

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// peekRows is how many rows are looked at to tell what a list has.
const peekRows = 50

// tellKind has a list that Holdfast wrote say what it lists: by its numbers, by the kind that it names in a column or on its sheet, and by the names of who and
// what is here. Headings alone would not, as everything has a title.
func (t *Table) tellKind(from io.ReadSeeker) error {
	var rows []tabular.Row
	for len(rows) < peekRows {
		row, err := t.rows.Next()
		if err != nil {
			break // the end, or what reading the table says again
		}
		if row.Problem == "" {
			rows = append(rows, row)
		}
	}
	told := ""
	for _, tell := range []func([]tabular.Row) string{t.kindByNumbers, t.kindByColumn, t.kindBySheet, t.kindByNames} {
		if told == "" && len(rows) > 0 {
			told = tell(rows)
		}
	}
	switch {
	case t.Mapping.Kind == "":
		t.Mapping.Kind = cmp.Or(told, t.kindByFields())
	case told != "" && told != t.Mapping.Kind:
		t.Mapping = TableMapping{Kind: told, Answers: t.Mapping.Answers} // the earlier table listed something else
	}
	if t.Mapping.Kind == "" {
		t.settleKind()
	}
	if t.Open() { // the user needs some values to answer
		t.Samples = make([][]string, len(t.Headings))
		for _, row := range rows {
			for i := range t.Headings {
				t.sample(i, row.Cells[i])
			}
		}
	}
	return t.open(from)
}

// kindByNumbers tells that PRB-LYO-00042 is a problem.
func (t *Table) kindByNumbers(rows []tabular.Row) string {
	for i, heading := range t.Headings {
		if vocabulary.Plain(heading) != record.FieldNumber && !slices.Contains(vocabulary.Headings("", heading), record.FieldNumber) {
			continue
		}
		for _, kind := range t.kinds {
			if isOwnNumber(&kind, strings.TrimSpace(rows[0].Cells[i])) {
				return kind.Name
			}
		}
	}
	return ""
}

// isOwnNumber reports whether a number is one as Holdfast gives it to records of the kind.
func isOwnNumber(kind *record.Kind, number string) bool {
	prefix, place, found := strings.Cut(number, "-")
	return found && prefix != "" && prefix == kind.Prefix && isCount(place[strings.LastIndexByte(place, '-')+1:])
}

// kindByColumn gives the kind that a column names in all rows alike, as lists without numbers do, where every other column is of such records too: what other
// tools call a service is a request.
func (t *Table) kindByColumn(rows []tabular.Row) string {
	for i, heading := range t.Headings {
		if !slices.Contains(vocabulary.Headings("incident", heading), vocabulary.TicketKind) {
			continue
		}
		named := t.kindCalled(rows[0].Cells[i])
		kind, known := t.kinds.Kind(named)
		if known && t.listsOnly(kind) && !slices.ContainsFunc(rows, func(row tabular.Row) bool { return t.kindCalled(row.Cells[i]) != named }) {
			return named
		}
	}
	return ""
}

// kindBySheet gives the kind that a workbook's sheet is called after, where all of its columns are of such records.
func (t *Table) kindBySheet([]tabular.Row) string {
	if kind, known := t.kinds.Kind(t.kindCalled(t.rows.Sheet)); known && t.listsOnly(kind) {
		return kind.Name
	}
	return ""
}

// kindCalled gives the kind of a name as the program and the interface write it.
func (t *Table) kindCalled(word string) string {
	word = strings.TrimSpace(word)
	for _, kind := range t.kinds {
		if word == kind.Name || word == kind.Label || word != "" && word == vocabulary.GermanKind(kind.Name) {
			return kind.Name
		}
	}
	return ""
}

// listsOnly reports whether every column is one that a list of the kind has.
func (t *Table) listsOnly(kind *record.Kind) bool {
	titled := false
	for _, heading := range t.Headings {
		name := fieldNamed(kind, heading, "")
		titled = titled || name == kind.Title
		if name == "" && !isFieldOf(kind, heading) && !vocabulary.IsOfAnyList(heading) {
			return false
		}
	}
	return titled
}

// isFieldOf reports whether a heading is what a list of the kind calls one of its fields, also of those that no table brings in.
func isFieldOf(kind *record.Kind, heading string) bool {
	plain := vocabulary.Plain(heading)
	return slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return plain == vocabulary.Plain(field.Name) || plain == vocabulary.Plain(field.Label) || plain == vocabulary.Plain(vocabulary.GermanField(field.Name))
	})
}

// kindByNames gives the kind of which most rows name a record that is here: people, teams and places have no numbers.
func (t *Table) kindByNames(rows []tabular.Row) string {
	best, most := "", len(rows)/2
	for i := range t.kinds {
		kind := &t.kinds[i]
		if kind.Prefix != "" || !IsImported(kind) || !t.listsOnly(kind) {
			continue
		}
		if aliases[kind.Name] == nil && t.around.Here.Learn(kind) != nil {
			continue // what cannot be read here is told when the rows are read
		}
		title := slices.IndexFunc(t.Headings, func(heading string) bool { return fieldNamed(kind, heading, "") == kind.Title })
		here := 0
		for _, row := range rows {
			if len(t.around.Here.Match(kind.Name, strings.TrimSpace(row.Cells[title]))) > 0 {
				here++
			}
		}
		if here > most {
			best, most = kind.Name, here
		}
	}
	return best
}

// kindByFields gives the only kind that has a field for each column, or "". Two columns are too little evidence for the kinds that
// configure the organisation: a name and an address fit only a site, and a title and a colour only a portal, but seldom mean one.
func (t *Table) kindByFields() string {
	only := ""
	for i := range t.kinds {
		kind := &t.kinds[i]
		takesAll := !slices.ContainsFunc(t.Headings, func(heading string) bool {
			return fieldNamed(kind, heading, "") == "" && !vocabulary.IsOfAnyList(heading)
		})
		if takesAll && IsImported(kind) && t.listsOnly(kind) {
			if only != "" {
				return ""
			}
			only = kind.Name
		}
	}
	if kind, found := t.kinds.Kind(only); found && kind.Shared && len(t.Headings) <= 2 {
		return ""
	}
	return only
}
