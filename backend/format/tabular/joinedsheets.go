package tabular

import (
	"errors"
	"io"
	"reflect"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
)

// sheetSeparator joins the names of sheets or lists that are read as one table. The name of a sheet cannot contain a slash.
const sheetSeparator = " / "

// offerTogether adds a choice for each group of alike sheets or lists, before its first member. order has the names as in the file.
func (q *Question) offerTogether(order []string, areAlike func(a, b string) bool) {
	var choices []Choice
	offered := map[string]bool{}
	for _, choice := range q.Choices {
		group := slices.DeleteFunc(slices.Clone(order), func(name string) bool {
			return offered[name] || offered[choice.Key] || strings.Contains(name, sheetSeparator) || !areAlike(choice.Key, name)
		})
		if len(group) > 1 {
			choices = append(choices, Choice{Key: strings.Join(group, sheetSeparator), Sample: choice.Sample, FullRows: choice.FullRows})
		}
		for _, name := range group {
			offered[name] = true
		}
		choices = append(choices, choice)
	}
	q.Choices = choices
}

// haveSameColumns reports whether two lists of several headings differ in at most a fifth, whatever their order.
func haveSameColumns(a, b []string) bool {
	a, b = columnKeys(a), columnKeys(b)
	shared := slices.DeleteFunc(slices.Clone(a), func(key string) bool {
		_, isShared := slices.BinarySearch(b, key)
		return !isShared
	})
	return len(shared) > 1 && 5*len(shared) >= 4*max(len(a), len(b))
}

func columnKeys(headings []string) (keys []string) {
	for _, heading := range headings {
		if key := strings.ToLower(cleanHeading(heading)); key != "" {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// joinedPart is one of the sheets or lists of a table.
type joinedPart struct {
	table   *Table
	columns []int // for each of its columns, that of the whole table
	offset  int   // what is added to its line numbers
}

// join makes t read the rows of several tables in turn. A last column names the origin of each row, which may be all that says where a
// device stands or that it was scrapped.
func (t *Table) join(parts []joinedPart, originHeading string) {
	at := map[string][]int{}
	for i, part := range parts {
		used := map[string]int{}
		for _, heading := range part.table.Headings {
			key := strings.ToLower(heading)
			if used[key] == len(at[key]) {
				at[key], t.Headings = append(at[key], len(t.Headings)), append(t.Headings, heading)
			}
			parts[i].columns = append(parts[i].columns, at[key][used[key]])
			used[key]++
		}
		t.Above = append(t.Above, part.table.Above...)
		for _, remark := range part.table.Remarks {
			if !slices.ContainsFunc(t.Remarks, func(made i18n.Text) bool { return reflect.DeepEqual(made, remark) }) {
				t.Remarks = append(t.Remarks, remark)
			}
		}
	}
	if at[strings.ToLower(originHeading)] != nil {
		originHeading += " in the file"
	}
	t.Headings, t.HeadingLine, t.parts = append(t.Headings, originHeading), parts[0].table.HeadingLine, parts
	t.rows = &joinedRows{parts: parts, width: len(t.Headings)}
}

type joinedRows struct {
	parts []joinedPart // those that are not finished
	width int
}

func (j *joinedRows) next() (Row, error) {
	for ; len(j.parts) > 0; j.parts = j.parts[1:] {
		part := j.parts[0]
		own, err := part.table.Next()
		if errors.Is(err, io.EOF) {
			continue
		}
		if own.Line += part.offset; err != nil || !own.Problem.IsZero() {
			own.brokenCells = j.alignBroken(part, own.brokenCells)
			return own, err
		}
		row := Row{Line: own.Line, Cells: make([]string, j.width), Hidden: own.Hidden, Displayed: map[int]string{}}
		for i, column := range part.columns {
			row.Cells[column] = own.Cells[i]
			if shown, differs := own.Displayed[i]; differs {
				row.Displayed[column] = shown
			}
			if isPublic, isMarked := own.IsPublic[i]; isMarked {
				row.MarkComment(column, isPublic)
			}
		}
		for _, column := range own.Inherited {
			row.Inherited = append(row.Inherited, part.columns[column])
		}
		if row.Inherited != nil { // A merged cell lies within one sheet.
			row.Inherited = append(row.Inherited, j.width-1)
		}
		if filledCells(own.Cells) > 1 { // A note below a table is recognised by its single cell.
			row.Cells[j.width-1] = part.table.Sheet
		}
		return row, nil
	}
	return Row{}, io.EOF
}

// alignBroken puts the cells of a part's row that is too long below the headings of the whole table, and its surplus after them.
func (j *joinedRows) alignBroken(part joinedPart, cells []string) []string {
	aligned := make([]string, j.width)
	for i, column := range part.columns {
		aligned[column] = cellAt(cells, i)
	}
	aligned[j.width-1] = part.table.Sheet
	return append(aligned, cells[min(len(cells), len(part.columns)):]...)
}

// remarkOnOthers names the sheets or lists that are left out.
func (t *Table) remarkOnOthers(others []string) {
	if len(others) > 0 {
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.otherSheets", "Only “{{.sheet}}” is imported. To import another sheet or list, choose the file again: {{.others}}.",
			"sheet", t.Sheet, "others", strings.Join(others, ", "),
		))
	}
}
