package reporting

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The fields in which a saved report holds the options of the report builder. Each has the meaning of its parameter in the API.
const (
	FieldKind         = "report_kind"
	FieldValueField   = "report_field"
	FieldDateField    = "report_date"
	FieldFrom         = "report_from"
	FieldTo           = "report_to" // exclusive
	FieldPercentile   = "report_percentile"
	FieldSearch       = "report_search"
	FieldTop          = "report_top"
	FieldCompare      = "report_compare"
	FieldReportTarget = "report_target"
	FieldSecondMetric = "report_with"
	FieldChart        = "report_chart"
)

// reportKind defines a saved report. One without a metric is the service report.
func reportKind() record.Kind {
	return trait.Compose(record.Kind{
		Name: KindReport, Label: "Report", Title: trait.FieldTitle, Like: "ticket", Curated: true,
		Fields: slices.Concat(MetricQueryFields(false), []record.Definition{
			{Name: FieldGroupBy, Label: "Grouped by", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldSchedule, Label: "Report schedule", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: schedules()},
			{Name: FieldFormat, Label: "File format", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: "pdf", Label: "PDF"},
				{Key: "xlsx", Label: "XLSX"},
				{Key: "csv", Label: "CSV"},
			}},
			identity.LanguageField(),
		}, builderFields()),
	}, trait.Titled, trait.HasComments)
}

// builderFields defines the options of the report builder that only saved reports have.
func builderFields() []record.Definition {
	return []record.Definition{
		{Name: FieldKind, Label: "Reported record type", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldValueField, Label: "Aggregated field", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDateField, Label: "Date field", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldFrom, Label: "Period starts on", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldTo, Label: "Period ends before", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldPercentile, Label: "Reported percentile", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldSearch, Label: "Report search text", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldTop, Label: "Number of top groups", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldCompare, Label: "Compare with previous period", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldReportTarget, Label: "Report target", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldSecondMetric, Label: "Second metric", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldChart, Label: "Chart type", Rule: record.RuleRegister, Type: record.TypeText},
	}
}
