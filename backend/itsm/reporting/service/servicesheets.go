package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// sheets returns the service report's workbook. It opens at the summary, but the data stays on the first sheet, where scripts read it.
func (c *serviceReportContent) sheets() []tabular.Sheet {
	sheets := []tabular.Sheet{c.dataSheet(), c.summarySheet(), c.trendSheet()}
	if len(c.sections) > 0 {
		sheets = append(sheets, c.sectionSheet())
	}
	if len(c.outages) > 0 {
		sheets = append(sheets, c.outageSheet())
	}
	return sheets
}

// dataSheet has the rows of the CSV file, followed by the lists of records.
func (c *serviceReportContent) dataSheet() tabular.Sheet {
	sheet := dataTable{c.ReadContext, c.localizer, c.params, true}.sheet(ServiceReport, c.breakdowns)
	add := func(heading i18n.Text, table pdf.Table) {
		if len(table.Rows) == 0 {
			table.Headings = []string{c.localizer.Text(i18n.T("reporting.noneInPeriod", "None in this period."))}
		}
		for _, texts := range append([][]string{nil, {c.localizer.Text(heading)}, table.Headings}, table.Rows...) {
			sheet.Rows = append(sheet.Rows, tabular.TextCells(texts...))
		}
	}
	add(targetsText, targetTable(c.targets, c.localizer))
	add(outagesText, c.outageTable())
	add(changesText, c.changeTable())
	add(improvementsText, c.improvementTable())
	return sheet
}

func (c *serviceReportContent) summarySheet() tabular.Sheet {
	_, statement, explanation := c.targetStatus()
	intro := []string{c.title, c.subtitle(), site.JoinNonEmpty("\n", statement, explanation)}
	if comment := c.ownerComment; comment.Text != "" {
		intro = append(intro, site.JoinNonEmpty("\n", c.localizer.Text(ownerCommentText), comment.Text, comment.Byline))
	}
	return tabular.Sheet{
		Name: c.localizer.Text(i18n.T("serviceReport.summary", "Summary")), Active: true, Intro: append(intro, c.notes...),
		Headings: c.indicatorHeadings(), Rows: c.indicatorCells(),
	}
}

func (p *serviceReportPart) indicatorHeadings() []string {
	return p.localizer.NewTable(metricText, valueText, basisText, previousPeriodText, previousBasisText, targetText, resultText).Headings
}

// indicatorCells returns a row for each metric. A missing value has its reason in the place of its basis.
func (p *serviceReportPart) indicatorCells() (rows [][]tabular.Cell) {
	for _, i := range p.indicators {
		row := slices.Concat(tabular.TextCells(i.source.Subject), p.valueCells(&i, i.value), p.valueCells(&i, i.previous))
		if t := p.targetFor(&i); t != nil {
			row = append(row, tabular.TextCells(t.target.Text, verdictLabel(t.verdict, p.localizer))...)
		}
		rows = append(rows, row)
	}
	return rows
}

func (p *serviceReportPart) valueCells(i *indicator, row ReportRow) []tabular.Cell {
	return []tabular.Cell{
		i.source.numberCell(p.ReadContext, row.Value, i.source.Unit, p.localizer), {Text: row.basisOrReason(p.localizer)},
	}
}

// trendSheet has a row for each month, and columns for each metric.
func (c *serviceReportContent) trendSheet() tabular.Sheet {
	sheet := tabular.Sheet{Name: c.localizer.Text(trendsText), Headings: []string{c.localizer.Text(periodText)}}
	for _, i := range c.indicators {
		headings := []string{i.source.Subject, c.localizer.Text(basisText)}
		if i.source.Additive {
			headings = headings[:1]
		}
		if len(i.months) > 0 {
			sheet.Headings = append(sheet.Headings, headings...)
		}
		for at, month := range i.months {
			if at == len(sheet.Rows) {
				sheet.Rows = append(sheet.Rows, tabular.TextCells(month.name()))
			}
			sheet.Rows[at] = append(sheet.Rows[at], c.valueCells(&i, month)[:len(headings)]...)
		}
	}
	return sheet
}

func (c *serviceReportContent) sectionSheet() tabular.Sheet {
	one, several := c.sectionHeadings()
	sheet := tabular.Sheet{Name: several, Headings: append([]string{one}, c.indicatorHeadings()...)}
	for _, section := range slices.Concat(c.sections, c.unassigned) {
		for _, row := range section.indicatorCells() {
			sheet.Rows = append(sheet.Rows, append(tabular.TextCells(section.title), row...))
		}
		if comment := section.ownerComment.Text; comment != "" {
			sheet.Rows = append(sheet.Rows, tabular.TextCells(section.title, c.localizer.Text(ownerCommentText), "", comment))
		}
	}
	return sheet
}

// outageSheet is the table of outages with times and durations that a spreadsheet can calculate with.
func (c *serviceReportContent) outageSheet() tabular.Sheet {
	const startColumn, endColumn, durationColumn = 2, 3, 5
	table := c.outageTable()
	sheet := tabular.Sheet{
		Name:     c.localizer.Text(outagesText),
		Headings: append(table.Headings, c.localizer.Text(i18n.T("serviceReport.durationInPeriod", "Duration in the period"))),
	}
	minutes := func(d time.Duration) tabular.Cell {
		return tabular.NumberCell(new(d.Round(time.Minute).Minutes()), 0, unitSymbol(c.ReadContext, metrics.Minutes, c.localizer))
	}
	for at, o := range c.outages {
		row := tabular.TextCells(table.Rows[at][:durationColumn]...)
		row[startColumn].At, row[endColumn].At = o.Start.In(c.localizer.Location), o.End.In(c.localizer.Location)
		sheet.Rows = append(sheet.Rows, append(row, minutes(o.duration), minutes(o.inPeriod)))
	}
	return sheet
}
