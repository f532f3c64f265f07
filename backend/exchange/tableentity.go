package exchange

import (
	"html"
	"regexp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/markup"
	"holdfast/backend/format/tabular"
)

// entity finds a character as web pages write it. Some tools save what they show in one.
var entity = regexp.MustCompile(`&(?:#\d{1,6}|#x[0-9a-fA-F]{1,5}|[a-zA-Z]{2,8});`)

// isError reports whether a spreadsheet could not reckon a cell: it says nothing then.
func isError(cell string) bool {
	switch cell {
	case "#DIV/0!", "#N/A", "#NAME?", "#NULL!", "#NUM!", "#REF!", "#VALUE!", "#NV", "#WERT!", "#BEZUG!":
		return true
	}
	return false
}

// next gives the next row with names, titles and words as people read them. Longer texts may be whole web pages, and are read as such later.
func (t *Table) next() (tabular.Row, error) {
	row, err := t.rows.Next()
	t.warnings = nil
	for i, cell := range row.Cells {
		if isError(cell) {
			if t.targets[i] != "" {
				t.warn(WarnUnreadable, i, cell)
			}
			row.Cells[i] = ""
			continue
		}
		field, _ := t.kind.Field(t.targets[i])
		if field.Type == record.TypeMarkdown || slices.Contains(lists, t.targets[i]) {
			continue
		}
		row.Cells[i] = markup.PlainLine(cell)
		if entity.MatchString(row.Cells[i]) {
			row.Cells[i] = entity.ReplaceAllStringFunc(row.Cells[i], html.UnescapeString)
		}
	}
	t.separateCheckout(row.Cells)
	return row, err
}
