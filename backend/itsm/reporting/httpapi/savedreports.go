package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog/customer"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/reporting"
)

// ReportDelivery says whether scheduled reports can reach their recipients.
type ReportDelivery struct {
	CanSend bool `json:"canSend" doc:"a mailbox can send email"`
}

// registerSavedReports adds the route that says whether scheduled reports can be emailed.
func (s routes) registerSavedReports(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/report-delivery", "report-delivery", "Check whether scheduled reports can be emailed",
		api.WithReadContext(s.Server, func(_ context.Context, r *api.ReadContext, _ *api.None) (ReportDelivery, error) {
			return ReportDelivery{CanSend: len(integrationservice.OutgoingMailboxes(r.Cache)) > 0}, nil
		}),
	)
}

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
