package httpapi

import (
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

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
	params.By = strings.Join(address.Query()["by"], ",")
	return nil
}
