// Package reporting defines service targets, scheduled reports, measurements and the continual improvement register.
//
// It is the root of the reporting area; the metrics themselves are computed by service/metrics. Operations are in service, routes in
// httpapi, and module registers the area.
package reporting

import (
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/service/metrics"
)

// Record kinds. The first three refer to a metric; a measurement is raw data for one.
const (
	KindTarget      = "service_target"
	KindImprovement = "improvement"
	KindReport      = "report"
	KindMeasurement = "measurement"
)

// Field names.
const (
	FieldMetric       = "figure"
	FieldPeriod       = "figure_period"
	FieldFilters      = "figure_where" // such as priority=1
	FieldStatistic    = "statistic"
	FieldBaseline     = "baseline"
	FieldTarget       = "target"
	FieldResult       = "measured_result"
	FieldGroupBy      = "figure_by"
	FieldSchedule     = "report_schedule"
	FieldFormat       = "report_format"
	FieldMeasuredAt   = "measured_at"
	FieldMilliseconds = "milliseconds"
)

// States of an improvement.
const (
	Proposed = "proposed"
	UnderWay = "under_way"
	Done     = "done"
	Dropped  = "dropped"
)

// MetricQueryFields defines the fields with which a record selects a metric, its period and its filters. required makes the metric
// mandatory.
func MetricQueryFields(required bool) []record.Definition {
	fields := []record.Definition{
		{
			Name: FieldMetric, Label: "Metric", Rule: record.RuleRegister, Type: record.TypeChoice,
			Choices: metricChoices(metrics.Standard()),
		},
		{Name: FieldPeriod, Label: "Period", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: metrics.Periods()},
		{Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service, Facet: true},
		{
			Name: customer.FieldCustomer, Label: "Customer", Rule: record.RuleRegister, Type: record.TypeRef, Target: customer.Customer,
			Facet: true,
		},
		{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
		{Name: FieldFilters, Label: "Metric filter", Rule: record.RuleSet, Type: record.TypeText, Query: &record.QueryFields{
			Kinds: FieldKind, FieldLists: []string{FieldGroupBy, FieldValueField, FieldDateField}, Divisor: FieldSecondMetric,
		}},
		{
			Name: FieldStatistic, Label: "Statistic for time metrics (e.g. median)", Rule: record.RuleRegister, Type: record.TypeChoice,
			Choices: []record.Choice{
				{Key: metrics.Median, Label: "Median"},
				{Key: metrics.Mean, Label: "Mean"},
				{Key: metrics.P90, Label: "90th percentile"},
				{Key: "sum", Label: "Sum"},
			},
		},
	}
	fields[0].Required = required
	return fields
}

// TargetField defines the field for the value that a metric should reach.
func TargetField() record.Definition {
	return record.Definition{Name: FieldTarget, Label: "Target", Rule: record.RuleRegister, Type: record.TypeText}
}

// Kinds returns the record kinds for service targets, improvements, scheduled reports and measurements.
func Kinds() []record.Kind {
	return []record.Kind{
		trait.Compose(record.Kind{
			Name: KindTarget, Label: "Service target", Shared: true, Title: trait.FieldTitle, Like: catalog.Service, Curated: true,
			Fields: append(MetricQueryFields(true), TargetField()),
		}, trait.Titled, trait.Owned, trait.HasReviewDate, trait.Linked),
		trait.Compose(record.Kind{
			Name: KindImprovement, Label: "Improvement", Prefix: "IMP", Title: trait.FieldTitle, Like: "ticket",
			Fields: append(MetricQueryFields(false), []record.Definition{
				{Name: FieldBaseline, Label: "Baseline", Rule: record.RuleRegister, Type: record.TypeText},
				{Name: FieldTarget, Label: "Target", Rule: record.RuleRegister, Type: record.TypeText},
				{Name: FieldResult, Label: "Measured result", Rule: record.RuleRegister, Type: record.TypeText},
			}...),
		}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Owned, trait.HasReviewDate, trait.HasComments, trait.Linked),
		reportKind(),
		commentKind(),
		{Name: KindMeasurement, Label: "Measurement", Title: trait.FieldTitle, Like: "ticket", Curated: true, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Facet: true,
			},
			{Name: FieldMeasuredAt, Label: "Measured at", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
			{Name: FieldMilliseconds, Label: "Milliseconds", Rule: record.RuleRegister, Type: record.TypeInteger, Required: true},
		}},
	}
}

// Workflows returns the workflow of an improvement.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindImprovement,
		States: []workflow.State{
			{Key: Proposed, Label: "Proposed", Phase: workflow.Open, Initial: true},
			{
				Key: UnderWay, Label: "In progress", Phase: workflow.Open,
				Required: []string{trait.FieldOwner, FieldMetric, FieldBaseline, FieldTarget},
			},
			{Key: Done, Label: "Done", Phase: workflow.Closed, Required: []string{FieldResult}},
			{Key: Dropped, Label: "Not needed", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: Proposed, To: UnderWay, Label: "Start work"},
			{From: Proposed, To: Dropped, Label: "Mark as not needed"},
			{From: UnderWay, To: Done, Label: "Close"},
			{From: UnderWay, To: Dropped, Label: "Mark as not needed"},
			{From: Done, To: UnderWay, Label: "Reopen"},
		},
	}}
}

// HasInvalidResult reports whether an improvement's result cannot be parsed as a value of its metric. The result may be followed by a
// period in parentheses.
func HasInvalidResult(known metrics.Catalogue, value func(field string) record.Value) bool {
	result := value(FieldResult).AsText()
	metric, err := known.Lookup(value(FieldMetric).AsText())
	if result == "" || err != nil {
		return false
	}
	amount, _, _ := strings.Cut(result, "(")
	_, readable := metric.ParseValue(amount)
	return !readable
}

// OfferMetrics sets the choices of every field that names a metric, which in a saved report can also be an aggregate.
// It changes the kinds in place.
func OfferMetrics(kinds record.Catalogue, known metrics.Catalogue) {
	for i := range kinds {
		for j := range kinds[i].Fields {
			if field := &kinds[i].Fields[j]; field.Name == FieldMetric {
				field.Choices = metricChoices(known)
				if kinds[i].Name == KindReport {
					field.Choices = append(field.Choices, metrics.Aggregates()...)
				}
			}
		}
	}
}

// metricChoices returns the name and label of each report metric as the options of a choice field.
func metricChoices(known metrics.Catalogue) (choices []record.Choice) {
	for _, metric := range known {
		choices = append(choices, record.Choice{Key: metric.Name, Label: metric.Label.String()})
	}
	return choices
}
