package service

import (
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// indicatorSpec is a metric that the service report shows.
type indicatorSpec struct {
	metric string
	// perService says that the metric cannot be grouped by customer, because customers share services.
	perService bool
	// sectionTrend says that each section charts the metric, and not only the report as a whole.
	sectionTrend bool
	// noData says why a value is missing, in the same words for every month and group. Counts are zero instead.
	noData i18n.Text
}

var noFailureText = i18n.T("serviceReport.noFailure", "No failure was recorded in service hours.")

// indicatorSpecs returns the metrics in the order in which they are shown. Customers see their charges instead of the costs.
func indicatorSpecs(forCustomer bool) []indicatorSpec {
	money := indicatorSpec{metric: "cost", noData: i18n.T("serviceReport.noCosts", "No costs were recorded.")}
	if forCustomer {
		money = indicatorSpec{metric: "charge", noData: i18n.T("serviceReport.noCharges", "Nothing was charged.")}
	}
	return []indicatorSpec{
		{metric: "availability", perService: true, sectionTrend: true, noData: i18n.T(
			"serviceReport.noService", "No service hours were recorded.",
		)},
		{metric: "sla", sectionTrend: true, noData: i18n.T("serviceReport.noSLA", "No SLA target was met or breached.")},
		{metric: "satisfaction", noData: i18n.T(
			"serviceReport.noResponses", "Fewer than {{.required}} survey responses.", "required", metrics.MinResponses,
		)},
		{metric: "created", sectionTrend: true},
		{metric: "resolved", sectionTrend: true},
		{metric: "backlog"},
		{metric: "resolution", noData: i18n.T("serviceReport.noResolution", "No ticket was resolved.")},
		{metric: "change_success", perService: true, noData: i18n.T("serviceReport.noChange", "No change was closed.")},
		money,
		{metric: "mttr", perService: true, noData: noFailureText},
		{metric: "mtbf", perService: true, noData: noFailureText},
	}
}

// isAboutOutages reports whether the metric stands with the outages instead of on the summary page.
func (s indicatorSpec) isAboutOutages() bool { return s.metric == "mttr" || s.metric == "mtbf" }

// indicator is a metric's value for the whole report or for one section.
type indicator struct {
	indicatorSpec
	source          *Report // for the label and the unit
	value, previous ReportRow
	months          []ReportRow // empty if the trend is not shown
}

// hasTrend reports whether any month has something to draw.
func (i *indicator) hasTrend() bool {
	return slices.ContainsFunc(i.months, func(month ReportRow) bool { return month.Value != nil && month.Count > 0 })
}

// indicatorSet holds a metric's values for all groups, so that the number of reports does not grow with that of the sections.
type indicatorSet struct {
	indicatorSpec
	current Report
	trend   pivot // groups by months, or only months as its rows
	empty   ReportRow
}

// paramsFor returns the parameters for one metric of the report. A statistic applies only to the time to resolution.
func (s *reportScope) paramsFor(metric, by string) ReportParams {
	params := s.params
	if params.By = by; metric != "resolution" {
		params.Statistic, params.Percentile = "", 0
	}
	return params
}

// computeIndicators computes a metric for the period and by month, grouped by a field if one is given.
func (s *reportScope) computeIndicators(ctx context.Context, spec indicatorSpec, field string, withTrend bool) (*indicatorSet, error) {
	params := s.paramsFor(spec.metric, field)
	params.Compare = !s.period.From.IsZero()
	current, err := ComputeReport(ctx, s.ReadContext, spec.metric, params, DrillDown{}, s.localizer)
	if err != nil {
		return nil, err
	}
	set := &indicatorSet{indicatorSpec: spec, current: current, empty: current.emptyCell(s.ReadContext, s.localizer)}
	if !withTrend {
		return set, nil
	}
	params.By, params.Compare = site.JoinNonEmpty(",", field, "month"), false
	trend, err := ComputeReport(ctx, s.ReadContext, spec.metric, params.over(s.trendPeriod()), DrillDown{}, s.localizer)
	if err != nil {
		return nil, err
	}
	set.trend = pivotOf(&trend, set.empty)
	return set, nil
}

// overall returns the indicator of a set that is not grouped.
func (s *indicatorSet) overall(localizer site.Localizer) indicator {
	return s.indicator(s.current.totalRow(localizer), s.trend.rows.Groups, localizer)
}

// group returns the indicator of one service or customer.
func (s *indicatorSet) group(key string, localizer site.Localizer) indicator {
	value := s.empty
	if at := slices.IndexFunc(s.current.Rows, func(row ReportRow) bool { return row.Key == key }); at >= 0 {
		value = s.current.Rows[at]
	} else if s.current.Before != nil {
		value.Previous = &PreviousValue{Value: value.Value, Text: value.Text}
	}
	var months []ReportRow
	for _, month := range s.trend.columns.Groups {
		cell := s.trend.cell(key, month.Key)
		cell.Display = month.name()
		months = append(months, cell)
	}
	return s.indicator(value, months, localizer)
}

// indicator gives each missing value its reason, and returns the values as an indicator.
func (s *indicatorSet) indicator(value ReportRow, months []ReportRow, localizer site.Localizer) indicator {
	explained := func(row ReportRow) ReportRow {
		if s.current.Unit == metrics.Money && row.Count == 0 {
			row.Value, row.Text = nil, noValue
		}
		if row.Value == nil {
			row.Missing = localizer.Text(s.noData)
		}
		return row
	}
	i := indicator{indicatorSpec: s.indicatorSpec, source: &s.current, value: explained(value), previous: value.previousRow(localizer)}
	if value.Previous != nil {
		if i.previous = explained(i.previous); i.previous.Value == nil {
			i.value.Previous = nil
		}
	}
	for _, month := range months {
		i.months = append(i.months, explained(month))
	}
	return i
}

// explainGaps replaces the reason of each missing value.
func (i *indicator) explainGaps(reason string) {
	i.value.Missing, i.previous.Missing = reason, reason
	for at := range i.months {
		i.months[at].Missing = reason
	}
}
