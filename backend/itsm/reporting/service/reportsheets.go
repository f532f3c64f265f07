package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
)

// sheets returns the report's workbook: the flat table and, with two dimensions, pivot sheets of the values, of their bases and of the
// comparison.
func (s singleReport) sheets() []tabular.Sheet {
	data := dataTable{s.ReadContext, s.localizer, s.in.ReportParams, true}.sheet(s.in.Name, []Report{*s.Report})
	data.Totals = true
	sheets := []tabular.Sheet{data}
	if len(s.Dimensions) < 2 {
		return sheets
	}
	numbers := func(name i18n.Text, value func(ReportRow) *float64) tabular.Sheet {
		return s.pivotSheet(name, func(cell ReportRow) tabular.Cell {
			unit := s.RowUnit
			if cell.Key == "" && cell.Label != "" { // the total
				unit = s.Unit
			}
			return s.numberCell(s.ReadContext, value(cell), unit, s.localizer)
		})
	}
	sheets = append(sheets, numbers(i18n.T("reportFile.pivot", "Pivot table"), func(cell ReportRow) *float64 { return cell.Value }))
	sheets[1].Active = true
	if !s.Additive {
		sheets = append(sheets, s.pivotSheet(basisText, func(cell ReportRow) tabular.Cell {
			return tabular.Cell{Text: cell.basisOrReason(s.localizer)}
		}))
	}
	if s.isCompared() {
		sheets = append(sheets,
			numbers(previousPeriodText, func(cell ReportRow) *float64 { return cell.previousRow(s.localizer).Value }),
			numbers(changeText, func(cell ReportRow) *float64 { return cmp.Or(cell.Previous, &PreviousValue{}).Change }),
		)
	}
	return sheets
}

// pivotSheet arranges one aspect of the cells by the two dimensions. Its size is limited, because it also holds the empty cells.
func (s singleReport) pivotSheet(name i18n.Text, convert func(ReportRow) tabular.Cell) tabular.Sheet {
	const columnsMax, cellsMax = 400, 200_000
	grid, total := s.pivot(), s.totalRow(s.localizer)
	grid, note := grid.limited(cellsMax/min(len(grid.columns.Groups)+1, columnsMax), columnsMax, s.localizer)
	sheet := tabular.Sheet{
		Name: s.localizer.Text(name), Headings: grid.headings(total), Totals: true,
		Intro: []string{
			strings.Join(slices.Compact([]string{s.title(), s.Title, s.localizer.Text(name)}), " · "),
			site.JoinNonEmpty(" · ", s.subtitle(), note),
		},
	}
	for label, cells := range grid.lines(total) {
		row := tabular.TextCells(label)
		for _, cell := range cells {
			row = append(row, convert(cell))
		}
		sheet.Rows = append(sheet.Rows, row)
	}
	return sheet
}
