package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// dataTable writes reports as one flat table, for a CSV file or the first sheet of a workbook.
type dataTable struct {
	*site.ReadContext
	localizer  site.Localizer
	params     ReportParams
	isWorkbook bool
}

// dataLine is a row of a report, or its total.
type dataLine struct {
	ReportRow
	report  *Report
	groups  [2]string
	second  ReportRow // of the second metric
	isTotal bool
}

// unitIn returns the unit of the line in the report or in that of its second metric.
func (l *dataLine) unitIn(report *Report) string {
	if l.isTotal {
		return report.Unit
	}
	return report.RowUnit
}

type dataColumn struct {
	heading i18n.Text
	cell    func(*dataLine) tabular.Cell
}

func textColumn(heading i18n.Text, text func(*dataLine) string) dataColumn {
	return dataColumn{heading, func(line *dataLine) tabular.Cell { return tabular.Cell{Text: text(line)} }}
}

func (t dataTable) valueColumn(heading i18n.Text, value func(*dataLine) *float64) dataColumn {
	return dataColumn{heading, func(line *dataLine) tabular.Cell {
		return line.report.numberCell(t.ReadContext, value(line), line.unitIn(line.report), t.localizer)
	}}
}

// sheet returns the rows and the total of each report.
func (t dataTable) sheet(name string, reports []Report) tabular.Sheet {
	sheet, columns := tabular.Sheet{Name: name}, slices.Concat(t.fixedColumns(), t.optionalColumns(&reports[0]))
	for _, column := range columns {
		sheet.Headings = append(sheet.Headings, t.localizer.Text(column.heading))
	}
	for i := range reports {
		for _, line := range t.linesOf(&reports[i]) {
			row := make([]tabular.Cell, len(columns))
			for at, column := range columns {
				row[at] = column.cell(&line)
			}
			sheet.Rows = append(sheet.Rows, row)
		}
	}
	return sheet
}

func (t dataTable) linesOf(report *Report) (lines []dataLine) {
	labels := [2]map[string]string{{}, {}}
	for i, dimension := range report.Dimensions {
		for _, group := range dimension.Groups {
			labels[i][group.Key] = group.Label
		}
	}
	for i, row := range append(slices.Clip(report.Rows), report.totalRow(t.localizer)) {
		line := dataLine{ReportRow: row, report: report, groups: [2]string{row.Label}, isTotal: i == len(report.Rows)}
		if len(row.Keys) == 2 {
			line.groups = [2]string{labels[0][row.Keys[0]], labels[1][row.Keys[1]]}
		}
		if report.With != nil && line.isTotal {
			line.second = report.With.totalRow(t.localizer)
		} else if report.With != nil {
			line.second = report.With.Rows[i]
		}
		lines = append(lines, line)
	}
	return lines
}

// fixedColumns returns the columns that every file has. Each row repeats the filters, notes and time zone, so that the file stays one
// table.
func (t dataTable) fixedColumns() []dataColumn {
	return []dataColumn{
		textColumn(i18n.T("reporting.metric", "Metric"), func(l *dataLine) string { return l.report.Label }),
		textColumn(periodText, func(l *dataLine) string { return l.report.Period }),
		textColumn(i18n.T("reporting.group", "Group"), func(l *dataLine) string { return l.groups[0] }),
		t.valueColumn(valueText, func(l *dataLine) *float64 { return l.Value }),
		textColumn(i18n.T("reporting.unit", "Unit"), func(l *dataLine) string { return t.unitName(l.unitIn(l.report)) }),
		{i18n.T("reporting.count", "Count"), func(l *dataLine) tabular.Cell { return tabular.NumberCell(new(float64(l.Count)), 0, "") }},
		textColumn(i18n.T("reporting.filters", "Filters"), func(l *dataLine) string { return t.filters(l.report) }),
		textColumn(i18n.T("reporting.notes", "Notes"), func(l *dataLine) string { return strings.Join(l.report.Notes, " ") }),
		textColumn(i18n.T("reporting.timeZone", "Time zone"), func(l *dataLine) string { return l.report.Zone }),
	}
}

// optionalColumns returns the columns for the options that the report uses. A CSV file without any has only the fixed columns.
func (t dataTable) optionalColumns(report *Report) (columns []dataColumn) {
	localizer := t.localizer
	if len(report.Dimensions) == 2 {
		columns = append(columns, textColumn(i18n.T("reportFile.secondGroup", "Second group"), func(l *dataLine) string {
			return l.groups[1]
		}))
	}
	if len(columns) > 0 || t.isWorkbook || t.params.Compare || report.Target != nil || report.With != nil || isRatio(t.params.With) {
		columns = append(columns, textColumn(basisText, func(l *dataLine) string { return l.basisOrReason(localizer) }))
	}
	if t.params.Compare {
		columns = append(columns,
			t.valueColumn(previousPeriodText, func(l *dataLine) *float64 { return l.previousRow(localizer).Value }),
			textColumn(previousBasisText, func(l *dataLine) string { return l.previousRow(localizer).basisOrReason(localizer) }),
			t.valueColumn(changeText, func(l *dataLine) *float64 { return cmp.Or(l.Previous, &PreviousValue{}).Change }),
		)
	}
	if report.Target != nil {
		verdicts := map[pdf.Verdict]string{pdf.Met: localizer.Text(metText), pdf.Missed: localizer.Text(missedText)}
		columns = append(columns,
			textColumn(targetText, func(*dataLine) string { return report.Target.Text }),
			textColumn(resultText, func(l *dataLine) string { return verdicts[verdictOf(l.Met)] }),
		)
	}
	if with := report.With; with != nil {
		columns = append(columns,
			textColumn(i18n.T("reportFile.secondMetric", "Second metric"), func(*dataLine) string { return with.Label }),
			dataColumn{i18n.T("reportFile.secondValue", "Second value"), func(l *dataLine) tabular.Cell {
				return with.numberCell(t.ReadContext, l.second.Value, l.unitIn(with), localizer)
			}},
			textColumn(i18n.T("reportFile.secondUnit", "Second unit"), func(l *dataLine) string { return t.unitName(l.unitIn(with)) }),
			textColumn(i18n.T("reportFile.secondBasis", "Second value based on"), func(l *dataLine) string {
				return l.second.basisOrReason(localizer)
			}),
		)
	}
	return columns
}

var unitNames = map[string]i18n.Text{
	metrics.Count:        i18n.T("reportFile.unitCount", "count"),
	metrics.Minutes:      i18n.T("reportFile.unitMinutes", "minutes"),
	metrics.Milliseconds: i18n.T("reportFile.unitMilliseconds", "milliseconds"),
	metrics.Percent:      i18n.T("reportFile.unitPercent", "percent"),
	metrics.Score:        i18n.T("reportFile.unitScore", "score"),
	metrics.Money:        i18n.T("reportFile.unitMoney", "money"),
	metrics.Number:       i18n.T("reportFile.unitNumber", "number"),
}

// unitName returns the currency or the name of a unit. Only a workbook translates it.
func (t dataTable) unitName(unit string) string {
	switch {
	case unit == metrics.Money && currencyOf(t.ReadContext) != "":
		return currencyOf(t.ReadContext)
	case t.isWorkbook:
		return t.localizer.Text(unitNames[unit])
	}
	return unit
}

// filters describes a report's selection. A CSV file names the statistic by its key.
func (t dataTable) filters(report *Report) string {
	labels := report.selectionLabels(t.localizer)
	if len(labels) > len(report.Where) && !t.isWorkbook && t.params.Statistic != "" {
		labels[len(report.Where)] = t.localizer.Labelled(statisticText, t.params.Statistic)
	}
	return strings.Join(labels, "; ")
}
