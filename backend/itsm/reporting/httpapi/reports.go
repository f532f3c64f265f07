package httpapi

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerReports adds the routes that list the metrics with their definitions and fields, and compute one.
func (s routes) registerReports(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/reports", "list-figures", "List the metrics and their definitions",
		web.WithReadContext(s.Server, web.Localized(reportingservice.ListMetrics)),
	)
	web.Handle(
		router, http.MethodGet, "/reports/{name}", "report", "Compute a metric. Days are in the site's time zone unless zone is set",
		web.WithReadContext(s.Server, web.Localized(getReport)),
	)
	web.Handle(
		router, http.MethodGet, "/reports/{name}/fields", "report-fields", "List the fields by which a report can be grouped and filtered",
		web.WithReadContext(s.Server, web.Localized(listFields)),
	)
	web.Handle(
		router, http.MethodGet, "/report-progress", "report-progress", "Show how far the data for reports has been prepared",
		web.WithoutInput(s.Server, reportingservice.GetProgress),
	)
}

func getReport(ctx context.Context, r *site.ReadContext, in *reportInput, localizer site.Localizer) (reportingservice.Report, error) {
	return reportingservice.CheckedReport(ctx, r, in.Name, in.ReportParams, in.DrillDown, localizer)
}

// listFields describes the fields of a metric or of an aggregate's kind. It does not wait for the metric cache.
func listFields(
	_ context.Context, r *site.ReadContext, in *reportFieldsInput, localizer site.Localizer,
) (reportingservice.ReportFields, error) {
	b := reportingservice.NewReportBuilder(r, &metrics.Facts{}, reportingservice.ReportParams{Kind: in.Kind}, localizer)
	if err := b.ApplySubject(in.Name); err != nil {
		return reportingservice.ReportFields{}, err
	}
	return b.DescribeFields(), nil
}

// Resolve implements huma.Resolver.
func (in *reportInput) Resolve(ctx huma.Context) []error {
	return resolveGroupings(ctx, &in.ReportParams)
}

// resolveGroupings accepts a repeated "by" as well as a list.
func resolveGroupings(ctx huma.Context, params *reportingservice.ReportParams) []error {
	address := ctx.URL()
	params.SetGroupings(address.Query()["by"])
	return nil
}
