package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/site"
)

const opValidateMetric = "api.validateMetric"

// metricFields names the fields that make up a record's metric query and its target.
func metricFields() []string {
	names := []string{reporting.FieldTarget}
	for _, field := range reporting.MetricQueryFields(false) {
		names = append(names, field.Name)
	}
	return names
}

// ValidateMetricQuery refuses the metric settings and the target that an edit adds to a service target or a control if they cannot be
// evaluated. Values that the record already holds never block another edit.
func ValidateMetricQuery(ctx context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	if !slices.ContainsFunc(metricFields(), func(name string) bool { _, added := edit.Added.Fields[name]; return added }) {
		return nil
	}
	return tryMetricQuery(ctx, r, metricQueryToValidate(r, edit), site.Localizer{Location: r.Zone()})
}

// metricQueryToValidate returns the record's metric with the settings that the edit adds, or with all settings if the metric is new.
func metricQueryToValidate(r *site.ReadContext, edit site.EnteredValues) *record.State {
	source := edit.Added
	if source.Text(reporting.FieldMetric) != "" {
		source = edit.Result
	}
	query := &record.State{ID: source.ID, Kind: source.Kind, Fields: map[string]record.Field{}}
	for _, name := range metricFields() {
		// An import may refer to a team or service that it has yet to create.
		if id := source.Ref(name); id == (record.ID{}) || r.Cache.Get(id) != nil {
			query.Fields[name] = source.Fields[name]
		}
	}
	query.Fields[reporting.FieldMetric] = edit.Result.Fields[reporting.FieldMetric]
	return query
}

// tryMetricQuery computes a record's metric, because only the report engine knows which filters and options each metric takes.
func tryMetricQuery(ctx context.Context, r *site.ReadContext, query *record.State, localizer site.Localizer) error {
	metric, params := query.Text(reporting.FieldMetric), ReportParamsOf(query)
	if metric == "" {
		if len(query.Texts(reporting.FieldFilters)) == 0 {
			return nil
		}
		return fault.New(
			fault.Invalid, opValidateMetric,
			i18n.T("reporting.filterWithoutMetric", "A metric filter needs a metric. Choose the metric first."),
		)
	}
	report, err := ComputeReport(ctx, r, metric, params, DrillDown{}, localizer)
	if fault.Is(err, fault.Invalid) || fault.Is(err, fault.NotFound) {
		return fault.New(fault.Invalid, opValidateMetric, i18n.T(
			"reporting.invalidMetricQuery", "The metric cannot be calculated with these settings. {{.reason}}", "reason",
			fault.MessageOf(err),
		))
	}
	target := query.Text(reporting.FieldTarget)
	if err == nil && target != "" && ComputeGauge(ctx, r, query, params, localizer).Mistake != "" {
		return fault.New(fault.Invalid, opValidateMetric, i18n.T(
			"reporting.invalidMetricTarget",
			"The target “{{.target}}” does not match the metric. Clear it, or enter it in the metric's unit, such as {{.example}}.",
			"target", target, "example", exampleTarget(report.Unit),
		))
	}
	return cmp.Or(err, r.Cache.Err())
}
