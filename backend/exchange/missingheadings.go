package exchange

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// The question which row holds the headings, and its answers. The detected row is called present, and any other goes by its line.
const (
	QuestionHeadings = "headings"
	HeadingsAbsent   = "absent"
	headingsPresent  = "present"
)

// supplyHeadings asks about the headings if they are in doubt, and names the columns after their values if the first row is data.
func (t *Table) supplyHeadings(rows *tabular.Table) {
	if len(rows.Head) == 0 || t.Mapping.Headings == "" {
		return
	}
	columns := columnsOf(rows.Head)
	names := shape.NameColumns(columns, vocabulary.KindsOfFile(t.options.FileName))
	for i := range names {
		if columns[i].Most(shape.MayBePassword) {
			names[i] = cmp.Or(names[i], "#"+strconv.Itoa(i+1)) // A heading without words keeps it out of the details.
		}
		names[i] = cmp.Or(names[i], "Column "+strconv.Itoa(i+1))
	}
	isFirstPass := t.rows == nil
	if isFirstPass {
		t.askAboutHeadings(rows, names)
	}
	if t.Mapping.Headings == HeadingsAbsent {
		rows.SupplyHeadings(names)
	}
	if isFirstPass && !slices.ContainsFunc(rows.Headings, t.isMappedHeading) {
		t.Mapping.Fields, t.Mapping.Key = nil, "" // They belong to the other answer.
	}
}

// holdsUnheadedPasswords reports whether supplyHeadings has taken a column for passwords, and the user has not mapped it to a field.
func (t *Table) holdsUnheadedPasswords(column int) bool {
	heading := t.Headings[column]
	return t.Mapping.Headings == HeadingsAbsent && heading == "#"+strconv.Itoa(column+1) &&
		t.Mapping.Fields[heading]+t.options.Corrected[heading] == "" && t.sample.columns[column].Most(shape.MayBePassword) &&
		!t.sample.columns[column].ListsMailboxes()
}

// guessHeadings returns the likelier answer to QuestionHeadings, or "" if the first row clearly holds headings. The heading of a lone
// column is nearly always a known one, or says what the file lists.
func (t *Table) guessHeadings(first []string, columns []shape.Column) string {
	switch {
	case shape.IsDataRow(first, columns):
		return HeadingsAbsent
	case !shape.MayBeDataRow(first, columns), len(first) > 1 && !slices.ContainsFunc(first, isUnlikeCues):
		return ""
	case len(columns) == 1 && len(vocabulary.KindsOfFile(first[0])) == 0 &&
		!strings.Contains(vocabulary.Joined(t.options.FileName), vocabulary.Joined(first[0])):
		return HeadingsAbsent
	}
	return headingsPresent
}

// columnsOf returns the values of rows by column.
func columnsOf(rows []tabular.Row) (columns []shape.Column) {
	for _, row := range rows {
		for i, cell := range row.Cells[:min(len(row.Cells), tabular.ColumnsMax)] {
			if i == len(columns) {
				if len(row.Cells) > len(rows[0].Cells) && !row.Ragged {
					break
				}
				columns = append(columns, nil)
			}
			if !isBlank(cell) {
				columns[i] = append(columns[i], strings.TrimSpace(cell[:min(len(cell), peekCellBytes)]))
			}
		}
	}
	return columns
}
