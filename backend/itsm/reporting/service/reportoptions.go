package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

const opReport = "api.report"

// InvalidReport returns the fault.Invalid error for a parameter of a report.
func InvalidReport(message i18n.Text) error { return fault.New(fault.Invalid, opReport, message) }

// CheckReportOptions rejects an unknown metric, and options that would have no effect, so that nobody misreads the result.
func CheckReportOptions(known metrics.Catalogue, name string, params ReportParams, drillDown DrillDown) error {
	if err := checkQuery(known, name, params); err != nil {
		return err
	}
	switch {
	case params.Statistic != "" && !usesStatistic(known, strings.ToLower(name), params.With):
		return InvalidReport(i18n.T("reporting.statisticNotApplicable", "Only time metrics have a statistic. Leave out the statistic."))
	case name == ServiceReport && params.By != "":
		return InvalidReport(i18n.T("reporting.groupingNotApplicable", "The service report has its own groupings. Leave out the grouping."))
	case drillDown.Denominator && !(drillDown.Explain && isRatio(params.With)):
		return InvalidReport(i18n.T(
			"reporting.denominatorNeedsRatio", "Denominator selects the records behind a ratio. Add explain and a ratio, or leave it out.",
		))
	case !drillDown.Explain && drillDown != DrillDown{}:
		return InvalidReport(i18n.T(
			"reporting.needsExplain",
			"Row, column, earlier, offset and limit select the records behind a report. Add explain, or leave them out.",
		))
	}
	return nil
}

// checkQuery rejects an unknown metric, and options that contradict it, in a report or its denominator.
func checkQuery(known metrics.Catalogue, name string, params ReportParams) error {
	isField := func(by string) bool {
		_, isInterval := intervalNamed(by)
		return !isInterval && !strings.Contains(by, ":")
	}
	switch {
	case params.Top > 0 && !slices.ContainsFunc(groupingNames(params.By), isField):
		return InvalidReport(i18n.T("reporting.topNeedsGrouping", "To show only the top groups, group the report by a field."))
	case !isAggregate(name) && params.Kind+params.Field+params.Date != "":
		return InvalidReport(i18n.T(
			"reporting.kindNotApplicable",
			"Kind, field and date belong to count, sum, average, median and percentile. To narrow a metric, use a filter such as kind=incident.",
		))
	case name == ServiceReport:
		return nil
	}
	return checkStatistic(known, strings.ToLower(name), params)
}

// checkStatistic rejects an unknown metric, and a field or percentile that the report would not use.
func checkStatistic(known metrics.Catalogue, name string, params ReportParams) error {
	if _, err := known.Lookup(name); err != nil && !isAggregate(name) {
		return err
	}
	switch {
	case name == metrics.Count && params.Field != "":
		return InvalidReport(i18n.T(
			"reporting.fieldNotApplicable", "A count needs no field. Group by the field, or choose sum or average.",
		))
	case params.Statistic != "" && params.Percentile > 0:
		return InvalidReport(i18n.T("reporting.statisticAndPercentile", "Specify either a statistic or a percentile, but not both."))
	case params.Percentile > 0 && name != metrics.Percentile && !usesStatistic(known, name, params.With):
		return InvalidReport(i18n.T("reporting.percentileNotApplicable", "Only time metrics have percentiles. Leave out the percentile."))
	}
	return nil
}

// usesStatistic reports whether the choice of a statistic affects the named report or its second metric.
func usesStatistic(known metrics.Catalogue, name, with string) bool {
	first, _ := known.Lookup(name) // computing the report rejects unknown metrics
	second, _ := known.Lookup(with)
	return name == ServiceReport || first != nil && first.HasStatistics() ||
		(first != nil || name == metrics.Count) && second != nil && second.HasStatistics()
}

// KnownMetrics returns the standard metrics and those that areas have added.
func KnownMetrics(r *site.ReadContext) metrics.Catalogue {
	return r.Config.Published().Configuration().Metrics()
}
