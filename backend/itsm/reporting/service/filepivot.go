package service

import (
	"iter"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// pivot looks up the cells of a report by the groups of its dimensions.
type pivot struct {
	rows, columns ReportDimension
	cells         map[[2]string]*ReportRow
	empty         ReportRow // stands for the cells that the report leaves out
	isTransposed  bool
}

// pivotOf indexes a grouped report. With one dimension, the pivot has no columns.
func pivotOf(report *Report, empty ReportRow) pivot {
	p := pivot{rows: report.Dimensions[0], cells: map[[2]string]*ReportRow{}, empty: empty}
	if len(report.Dimensions) == 2 {
		p.columns = report.Dimensions[1]
		for i := range report.Rows {
			p.cells[[2]string(report.Rows[i].Keys)] = &report.Rows[i]
		}
	}
	if slices.ContainsFunc(report.Rows, func(row ReportRow) bool { return row.Previous != nil }) {
		p.empty.Previous = &PreviousValue{Value: empty.Value, Text: empty.Text, Change: empty.Value}
	}
	return p
}

func (p pivot) transposed() pivot {
	p.rows, p.columns, p.isTransposed = p.columns, p.rows, !p.isTransposed
	return p
}

func (p *pivot) cell(row, column string) ReportRow {
	if p.isTransposed {
		row, column = column, row
	}
	if cell := p.cells[[2]string{row, column}]; cell != nil {
		return *cell
	}
	return p.empty
}

// limited returns the pivot with at most the given numbers of rows and columns, and a note on what it leaves out.
func (p pivot) limited(rows, columns int, localizer site.Localizer) (pivot, string) {
	notes := []string{p.rows.limit(rows, localizer), p.columns.limit(columns, localizer)}
	return p, site.JoinNonEmpty(" ", notes...)
}

// limit keeps the first groups of a dimension, or the latest time intervals. It returns a note if it leaves any out.
func (d *ReportDimension) limit(groups int, localizer site.Localizer) string {
	all := len(d.Groups)
	if excess := max(len(d.Groups)-groups, 0); d.Time {
		d.Groups = d.Groups[excess:]
	} else {
		d.Groups = d.Groups[:len(d.Groups)-excess]
	}
	if len(d.Groups) == all {
		return ""
	}
	return localizer.Text(i18n.T(
		"reportFile.limited", "{{.dimension}}: {{.shown}} of {{.all}} shown.", "dimension", d.Label, "shown", i18n.Number(len(d.Groups)),
		"all", i18n.Number(all),
	))
}

// headings returns the headings of the pivot as a table with a last column of subtotals.
func (p *pivot) headings(total ReportRow) []string {
	return slices.Concat([]string{p.rows.Label + " / " + p.columns.Label}, namesOf(p.columns.Groups), []string{total.name()})
}

// lines yields the name and the cells of each row, followed by its subtotal. The last line has the subtotals of the columns.
func (p *pivot) lines(total ReportRow) iter.Seq2[string, []ReportRow] {
	return func(yield func(string, []ReportRow) bool) {
		for _, row := range p.rows.Groups {
			cells := make([]ReportRow, 0, len(p.columns.Groups)+1)
			for _, column := range p.columns.Groups {
				cells = append(cells, p.cell(row.Key, column.Key))
			}
			if !yield(row.name(), append(cells, row)) {
				return
			}
		}
		yield(total.name(), append(slices.Clip(p.columns.Groups), total))
	}
}

// extremes returns the cells with the lowest and the highest value, or nil if no cell has a value.
func (p *pivot) extremes() (low, high *ReportRow) {
	for _, cell := range p.cells {
		if cell.Value != nil && (low == nil || *cell.Value < *low.Value) {
			low = cell
		}
		if cell.Value != nil && (high == nil || *cell.Value > *high.Value) {
			high = cell
		}
	}
	return low, high
}
