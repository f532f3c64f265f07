package service

import (
	"cmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/reporting"
)

// ReportParamsOf returns the report parameters stored in a record, such as a target or a saved report.
func ReportParamsOf(state *record.State) ReportParams {
	params := ReportParams{
		Period: cmp.Or(state.Text(reporting.FieldPeriod), reporting.SchedulePeriod(state), "30d"),
		By:     state.Text(reporting.FieldGroupBy), Statistic: state.Text(reporting.FieldStatistic),
		Where: state.Texts(reporting.FieldFilters), Search: state.Text(reporting.FieldSearch),
		Kind: state.Text(reporting.FieldKind), Field: state.Text(reporting.FieldValueField), Date: state.Text(reporting.FieldDateField),
		From: state.Text(reporting.FieldFrom), To: state.Text(reporting.FieldTo), Compare: state.Shown(reporting.FieldCompare).AsFlag(),
		Percentile: int(state.Integer(reporting.FieldPercentile)), Top: int(state.Integer(reporting.FieldTop)),
		Target: state.Text(reporting.FieldReportTarget), With: state.Text(reporting.FieldSecondMetric),
	}
	// Unlike a request, a record is not checked against the ranges of its numbers.
	params.Percentile, params.Top = min(max(params.Percentile, 0), 100), max(params.Top, 0)
	if params.From+params.To != "" {
		params.Period = "all"
	}
	for _, field := range []string{trait.FieldService, customer.FieldCustomer, trait.FieldTeam} {
		if id := state.Ref(field); id != (record.ID{}) {
			params.Where = append(params.Where, field+"="+id.String())
		}
	}
	return params
}
