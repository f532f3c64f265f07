package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// trendCharts returns the twelve-month charts of the whole report or of a section. Created and resolved tickets share a chart. The note
// of the last chart also names the metrics that have no value in any month.
func (c *serviceReportContent) trendCharts(part *serviceReportPart) (charts []pdf.Chart) {
	var omitted []string
	for _, i := range part.indicators {
		switch resolved := part.indicator("resolved"); {
		case len(i.months) == 0 || i.metric == "resolved":
		case i.metric == "created" && resolved != nil && (i.hasTrend() || resolved.hasTrend()):
			chart := c.trendChart(part, &i)
			chart.Title = c.localizer.Text(i18n.T("serviceReport.createdAndResolved", "Tickets created and resolved"))
			chart.Series = append(chart.Series, seriesOf(resolved.source.Label, resolved.months, c.localizer))
			chart.Series[1].Faint = true
			chart.Captions = slices.Concat(
				captionsOf(i.source.Label, i.months, c.localizer), captionsOf(resolved.source.Label, resolved.months, c.localizer),
			)
			charts = append(charts, chart)
		case i.hasTrend():
			charts = append(charts, c.trendChart(part, &i))
		case !i.noData.IsZero():
			omitted = append(omitted, i.source.Subject+": "+gapNote(i.months, c.localizer))
		}
	}
	if last := len(charts) - 1; last >= 0 {
		charts[last].Note = site.JoinNonEmpty("\n", charts[last].Note, strings.Join(omitted, "\n"))
	}
	return charts
}

func (c *serviceReportContent) trendChart(part *serviceReportPart, i *indicator) pdf.Chart {
	chart := pdf.Chart{
		Title: i.source.Subject, Style: pdf.Lines, Categories: namesOf(i.months), Target: c.trendTarget(part, i),
		Series: []pdf.Series{seriesOf(i.source.Label, i.months, c.localizer)}, Note: gapNote(i.months, c.localizer),
		Captions: captionsOf(c.localizer.Text(valueText), i.months, c.localizer),
	}
	if i.source.Additive {
		chart.Style = pdf.Columns
	}
	if i.source.Unit == metrics.Money { // a month's column is too narrow for cents and the currency
		chart.Captions[0].Name = currencyOf(c.ReadContext)
		for at, month := range i.months {
			if month.Value != nil {
				chart.Captions[0].Texts[at] = c.localizer.Number(*month.Value, 0)
			}
		}
	}
	chart.Axis = axisFor(c.ReadContext, i.source.Unit, chart.Series, c.localizer)
	return chart
}

// trendTarget returns the line of the part's own target, or else that of the whole report's target for a percentage. A target for a sum
// over the period says nothing about a single month, so it has no line.
func (c *serviceReportContent) trendTarget(part *serviceReportPart, i *indicator) *pdf.TargetLine {
	t, name := part.targetFor(i), targetText
	if t == nil && i.source.Unit == metrics.Percent {
		t, name = c.targetFor(i), i18n.T("serviceReport.overallTarget", "Overall target")
	}
	isMonthly := c.period.From.AddDate(0, 1, 0).Equal(c.period.To)
	if t == nil || i.source.Additive && i.metric != "backlog" && !isMonthly {
		return nil
	}
	return &pdf.TargetLine{Value: t.target.Value, Label: c.localizer.Labelled(name, t.target.Text)}
}

// gapNote says why intervals have no value. Adjacent intervals with the same reason are named as a range.
func gapNote(intervals []ReportRow, localizer site.Localizer) string {
	var reasons, sentences []string
	ranges := map[string][]string{}
	for first, last := 0, 0; first < len(intervals); first = last + 1 {
		reason := intervals[first].reason(localizer)
		for last = first; last+1 < len(intervals) && intervals[last+1].reason(localizer) == reason; {
			last++
		}
		if reason != "" && ranges[reason] == nil {
			reasons = append(reasons, reason)
		}
		ranges[reason] = append(
			ranges[reason], strings.Join(slices.Compact([]string{intervals[first].name(), intervals[last].name()}), " – "),
		)
	}
	for _, reason := range reasons {
		sentences = append(sentences, localizer.Text(i18n.T(
			"serviceReport.gap", "No value for {{.months}}. {{.reason}}", "months", strings.Join(ranges[reason], ", "), "reason", reason,
		)))
	}
	return strings.Join(sentences, " ")
}
