package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// The values of the parameter chart, apart from auto.
const (
	chartBar     = "bar"
	chartColumn  = "column"
	chartStacked = "stacked"
	chartLine    = "line"
	chartHeatmap = "heatmap"
	chartPivot   = "pivot"
)

// namedColumnsMax is the number of columns whose names can be read in a chart. Of time intervals, only some need a name.
const namedColumnsMax = 12

// chartType returns the requested type if it suits the grouped report, and otherwise one that does.
func (r *Report) chartType(requested string) string {
	isPivot := len(r.Dimensions) == 2
	isOverTime := slices.ContainsFunc(r.Dimensions, func(d ReportDimension) bool { return d.Time })
	switch {
	case slices.Contains([]string{chartBar, chartColumn, chartLine, chartPivot}, requested), requested == chartHeatmap && isPivot:
		return requested
	case isPivot && r.Additive:
		return chartStacked
	case isOverTime && r.Additive && r.With == nil:
		return chartColumn
	case isOverTime:
		return chartLine
	case isPivot:
		return chartHeatmap
	}
	return chartBar
}

// chart draws a grouped report as bars, columns, stacks or lines. Time always runs along the axis.
func (s singleReport) chart(chartType string, barsMax int) pdf.Chart {
	grid := s.pivot()
	if grid.columns.Time && !grid.rows.Time {
		grid = grid.transposed()
	}
	chart := pdf.Chart{Style: pdf.Columns, Stacked: chartType == chartStacked}
	switch {
	case chartType == chartLine:
		chart.Style = pdf.Lines
	case chartType == chartBar || chart.Stacked && !grid.rows.Time:
		chart.Style = pdf.Bars
	}
	series := s.chartSeries(grid, chart.Stacked)
	categories := len(grid.rows.Groups)
	switch {
	case chart.Style == pdf.Bars && chart.Stacked:
		categories = barsMax
	case chart.Style == pdf.Bars:
		categories = min(barsMax, 2*barsMax/max(len(series), 1))
	case !grid.rows.Time:
		categories = namedColumnsMax
	}
	if chart.Note = grid.rows.limit(categories, s.localizer); !chart.Stacked {
		chart.Note = site.JoinNonEmpty(" ", chart.Note, grid.columns.limit(pdf.SeriesMax, s.localizer))
	}
	for _, one := range series {
		var rows []ReportRow
		for _, group := range grid.rows.Groups {
			rows = append(rows, one.valueIn(group))
		}
		drawn := seriesOf(one.name, rows, s.localizer)
		drawn.Faint = one.isComparison
		chart.Series = append(chart.Series, drawn)
	}
	if chart.Stacked {
		chart.Captions = captionsOf(s.localizer.Text(totalText), grid.rows.Groups, s.localizer)
	}
	if s.Target != nil && s.RowUnit == s.Unit {
		chart.Target = &pdf.TargetLine{Value: s.Target.Value, Label: s.localizer.Labelled(targetText, s.Target.Text)}
	}
	chart.Categories, chart.Axis = namesOf(grid.rows.Groups), axisFor(s.ReadContext, s.RowUnit, chart.Series, s.localizer)
	return chart
}

// seriesSource gives the values of one series.
type seriesSource struct {
	name         string
	valueIn      func(category ReportRow) ReportRow
	isComparison bool
}

// chartSeries returns a series for each of the pivot's columns or, with one dimension, for the metric, a second metric of the same unit,
// and the previous period.
func (s singleReport) chartSeries(grid pivot, isStacked bool) []seriesSource {
	if len(s.Dimensions) == 2 {
		return s.columnSeries(grid, isStacked)
	}
	series := []seriesSource{{name: s.subject(s.localizer), valueIn: func(row ReportRow) ReportRow { return row }}}
	if s.With != nil && s.With.RowUnit == s.RowUnit {
		series = append(series, seriesSource{name: s.With.subject(s.localizer), valueIn: func(row ReportRow) ReportRow {
			return s.With.Rows[slices.IndexFunc(s.Rows, func(other ReportRow) bool { return other.Key == row.Key })]
		}})
	}
	if s.isCompared() {
		series = append(series, seriesSource{
			s.localizer.Text(previousPeriodText), func(row ReportRow) ReportRow { return row.previousRow(s.localizer) }, true,
		})
	}
	return series
}

// columnSeries returns the first columns of a pivot as series. A stack sums up the others, so that its height stays right.
func (s singleReport) columnSeries(grid pivot, isStacked bool) (series []seriesSource) {
	columns := grid.columns.Groups
	shown := min(len(columns), pdf.SeriesMax)
	for _, column := range columns[:shown] {
		series = append(series, seriesSource{name: column.name(), valueIn: func(row ReportRow) ReportRow {
			return grid.cell(row.Key, column.Key)
		}})
	}
	if !isStacked || shown == len(columns) {
		return series
	}
	return append(series, seriesSource{s.localizer.Text(i18n.T("reportFile.others", "All others")), func(row ReportRow) ReportRow {
		sum := 0.0
		for _, column := range columns[shown:] {
			sum += *cmp.Or(grid.cell(row.Key, column.Key).Value, new(0.0))
		}
		return ReportRow{Value: &sum}
	}, true})
}

func seriesOf(name string, rows []ReportRow, localizer site.Localizer) pdf.Series {
	series := pdf.Series{Name: name}
	for _, row := range rows {
		series.Values, series.Texts = append(series.Values, row.Value), append(series.Texts, row.valueOrReason(localizer))
	}
	return series
}

// captionsOf returns the values of rows as a caption, followed by one with their bases if any has one.
func captionsOf(name string, rows []ReportRow, localizer site.Localizer) []pdf.Caption {
	values, bases := pdf.Caption{Name: name}, pdf.Caption{Name: localizer.Text(basisText)}
	for _, row := range rows {
		values.Texts, bases.Texts = append(values.Texts, row.Text), append(bases.Texts, row.Basis)
	}
	if cmp.Or(bases.Texts...) == "" {
		return []pdf.Caption{values}
	}
	return []pdf.Caption{values, bases}
}

// axisFor returns the scale for values in a unit. Long durations are labelled in hours.
func axisFor(r *site.ReadContext, unit string, series []pdf.Series, localizer site.Localizer) pdf.Axis {
	const hour = 60
	isLong := func(value *float64) bool { return value != nil && *value >= 2*hour }
	if unit == metrics.Minutes && slices.ContainsFunc(series, func(s pdf.Series) bool { return slices.ContainsFunc(s.Values, isLong) }) {
		return pdf.Axis{Divisor: hour, Label: func(number string) string {
			return localizer.Text(i18n.T("format.hours", "{{.hours}} h", "hours", number))
		}}
	}
	return pdf.Axis{Percent: unit == metrics.Percent, Whole: unit == metrics.Count, Label: func(number string) string {
		return site.JoinNonEmpty(" ", number, unitSymbol(r, unit, localizer))
	}}
}
