package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// singleReport is a report of the report builder that is being written to a file.
type singleReport struct {
	*site.ReadContext
	*Report
	localizer site.Localizer
	in        ReportFile
}

func (s singleReport) title() string { return cmp.Or(s.in.Title, s.Title) }

func (s singleReport) isCompared() bool { return s.in.Compare && s.Before != nil }

func (s singleReport) pivot() pivot {
	return pivotOf(s.Report, s.emptyCell(s.ReadContext, s.localizer))
}

// subtitle names the period and the filters.
func (s singleReport) subtitle() string {
	return strings.Join(append([]string{s.Period}, s.Where...), " · ")
}

// print writes the report's total, its chart, its table and its definition.
func (s singleReport) print(p *pdf.Document) {
	p.Title(s.subtitle(), s.title())
	if s.in.Comment != "" {
		p.Text(s.in.Comment)
	}
	p.Tiles(s.tiles())
	if len(s.Rows) > 0 {
		if s.title() != s.Title {
			p.Section(s.Title)
		}
		chartType := s.chartType(s.in.Chart)
		if chartType != chartPivot && chartType != chartHeatmap {
			s.printCharts(p, chartType)
		}
		if len(s.Dimensions) == 2 {
			s.printPivot(p, chartType == chartHeatmap)
		} else {
			s.printRows(p)
		}
	}
	notes := append([]string{s.Detail, s.localizer.Text(s.query.Definition)}, s.Notes...)
	if s.With != nil {
		notes = append(notes, s.With.subject(s.localizer)+": "+s.localizer.Text(s.With.query.Definition))
	}
	if s.Before != nil {
		notes = append(notes, s.localizer.Labelled(previousPeriodText, s.Before.Label))
	}
	p.Note(site.JoinNonEmpty("\n", append(notes, s.localizer.Text(lateEditsNote))...))
}

// printCharts draws the report's chart, or one for each metric if their units differ.
func (s singleReport) printCharts(p *pdf.Document, chartType string) {
	parts := []singleReport{s}
	if s.With != nil && s.With.RowUnit != s.RowUnit {
		parts = append(parts, singleReport{ReadContext: s.ReadContext, Report: s.With, localizer: s.localizer})
	}
	for _, part := range parts {
		chart := part.chart(chartType, pdf.BarsMax)
		if len(parts) > 1 {
			chart.Title = part.subject(s.localizer)
		}
		p.Chart(chart)
	}
}

// tiles returns the totals of the metric and of the second metric.
func (s singleReport) tiles() []pdf.Tile {
	tiles := []pdf.Tile{valueTile(s.subject(s.localizer), s.totalRow(s.localizer), s.localizer)}
	if s.Target != nil {
		tiles[0].Verdict = verdictOf(s.Target.Met)
		tiles[0].Status = targetStatusLine(s.Target, tiles[0].Verdict, s.localizer)
	}
	if s.With != nil {
		tiles = append(tiles, valueTile(s.With.subject(s.localizer), s.With.totalRow(s.localizer), s.localizer))
	}
	return tiles
}

// valueTile shows a value with its basis, or why it is missing, and the value of the previous period if there was one.
func valueTile(label string, row ReportRow, localizer site.Localizer) pdf.Tile {
	tile := pdf.Tile{Label: label, Value: row.Text, Below: row.basisOrReason(localizer)}
	if before := row.previousRow(localizer); before.Value != nil {
		tile.Below = site.JoinNonEmpty("\n", tile.Below, localizer.Labelled(previousPeriodText, before.valueOrReason(localizer)))
	}
	return tile
}

// printRows writes the table of a report with one dimension.
func (s singleReport) printRows(p *pdf.Document) {
	localizer, dimension := s.localizer, s.Dimensions[0]
	rows := append(slices.Clip(s.Rows), s.totalRow(localizer))
	table := pdf.Table{Rows: make([][]string, len(rows)), NumericFrom: 1, Totals: true}
	addColumn := func(heading string, from []ReportRow, text func(ReportRow) string) {
		table.Headings = append(table.Headings, heading)
		for i, row := range from {
			table.Rows[i] = append(table.Rows[i], text(row))
		}
	}
	value := func(row ReportRow) string { return row.valueOrReason(localizer) }
	addColumn(dimension.Label, rows, ReportRow.name)
	addColumn(s.subject(localizer), rows, value)
	if s.isCompared() {
		addColumn(localizer.Text(previousPeriodText), rows, func(row ReportRow) string { return value(row.previousRow(localizer)) })
		addColumn(localizer.Text(changeText), rows, func(row ReportRow) string { return cmp.Or(row.Previous, &PreviousValue{}).ChangeText })
	}
	if s.With != nil {
		addColumn(s.With.subject(localizer), append(slices.Clip(s.With.Rows), s.With.totalRow(localizer)), value)
	}
	if s.Target != nil {
		addColumn(localizer.Text(resultText), rows, func(row ReportRow) string { return verdictLabel(verdictOf(row.Met), localizer) })
		for _, row := range rows {
			table.Verdicts = append(table.Verdicts, verdictOf(row.Met))
		}
	}
	p.Table(table)
}

// printPivot writes the table of a report with two dimensions, and another one for the previous period. If the columns do not fit across
// the page, the longer dimension runs down it.
func (s singleReport) printPivot(p *pdf.Document, isHeatMap bool) {
	const columnsAcross, rowsMax, columnsMax = 13, 400, 60
	grid := s.pivot()
	if len(grid.columns.Groups) > max(columnsAcross, len(grid.rows.Groups)) {
		grid = grid.transposed()
	}
	grid, note := grid.limited(rowsMax, columnsMax, s.localizer)
	if note != "" {
		p.Note(note)
	}
	reasons := footnotes{localizer: s.localizer}
	table := s.pivotTable(grid, func(cell ReportRow) string {
		return site.JoinNonEmpty("\n", reasons.cell(cell), verdictLabel(verdictOf(cell.Met), s.localizer))
	})
	if low, high := grid.extremes(); isHeatMap && low != nil {
		table.Heat = heatOf(grid, *low.Value, *high.Value)
		p.HeatLegend(
			s.localizer.Labelled(i18n.T("reportFile.lowest", "Lowest value"), low.Text),
			s.localizer.Labelled(i18n.T("reportFile.highest", "Highest value"), high.Text),
		)
	}
	p.WideTable(table)
	if s.isCompared() {
		p.Section(s.localizer.Labelled(previousPeriodText, s.Before.Label))
		p.WideTable(s.pivotTable(grid, func(cell ReportRow) string { return reasons.cell(cell.previousRow(s.localizer)) }))
	}
	reasons.print(p)
}

func (s singleReport) pivotTable(grid pivot, text func(ReportRow) string) pdf.Table {
	total := s.totalRow(s.localizer)
	table := pdf.Table{Headings: grid.headings(total), NumericFrom: 1, Totals: true}
	for name, cells := range grid.lines(total) {
		row := []string{name}
		for _, cell := range cells {
			row = append(row, text(cell))
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// heatOf places each cell of a pivot's table between the lowest and the highest value. Names and subtotals stay white.
func heatOf(grid pivot, low, high float64) (heat [][]float64) {
	const faintest = 0.08
	for _, row := range grid.rows.Groups {
		shares := make([]float64, len(grid.columns.Groups)+2)
		for i, column := range grid.columns.Groups {
			if cell := grid.cell(row.Key, column.Key); cell.Value != nil && cell.Count > 0 {
				shares[i+1] = faintest + (1-faintest)*(*cell.Value-low)/cmp.Or(high-low, 1)
			}
		}
		heat = append(heat, shares)
	}
	return heat
}
