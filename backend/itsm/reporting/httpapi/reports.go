package httpapi

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/service/metrics"
)

// registerReports adds the routes that list the metrics with their definitions and fields, and compute one.
func (s routes) registerReports(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/reports", "list-figures", "List the metrics and their definitions",
		api.WithReadContext(s.Server, api.Localized(listMetrics)),
	)
	api.Handle(
		router, http.MethodGet, "/reports/{name}", "report", "Compute a metric. Days are in the site's time zone unless zone is set",
		api.WithReadContext(s.Server, api.Localized(getReport)),
	)
	api.Handle(
		router, http.MethodGet, "/reports/{name}/fields", "report-fields", "List the fields by which a report can be grouped and filtered",
		api.WithReadContext(s.Server, api.Localized(listFields)),
	)
	api.Handle(
		router, http.MethodGet, "/report-progress", "report-progress", "Show how far the data for reports has been prepared",
		api.WithReadContext(s.Server, getProgress),
	)
}

// listMetrics returns the translated descriptions of all metrics, and the other choices of the report builder.
func listMetrics(_ context.Context, r *api.ReadContext, _ *api.LocaleParams, localizer api.Localizer) (list MetricList, err error) {
	for _, f := range knownMetrics(r) {
		view := MetricView{Name: f.Name, Label: localizer.Text(f.Label), Unit: f.Unit, Definition: localizer.Text(f.Definition)}
		view.Timed, view.Periodic = f.HasStatistics(), !f.IsForecast()
		for _, d := range f.Dimensions {
			view.Fields = append(view.Fields, api.Choice{Key: d.Name(), Label: localizer.Text(d.Label())})
		}
		list.Figures = append(list.Figures, view)
	}
	for _, period := range metrics.Periods() {
		list.Periods = append(list.Periods, api.Choice{Key: period.Key, Label: localizer.Term(period.Label)})
	}
	for _, aggregate := range metrics.Aggregates() {
		list.Aggregates = append(list.Aggregates, api.Choice{Key: aggregate.Key, Label: localizer.Term(aggregate.Label)})
	}
	list.Kinds, list.Intervals = reportedKinds(r, localizer), intervalChoices(localizer)
	return list, nil
}

// getReport validates the request's options and computes the named metric.
func getReport(ctx context.Context, r *api.ReadContext, in *reportInput, localizer api.Localizer) (Report, error) {
	if err := checkReportOptions(knownMetrics(r), in.Name, in.ReportParams, in.DrillDown); err != nil {
		return Report{}, err
	}
	return ComputeReport(ctx, r, in.Name, in.ReportParams, in.DrillDown, localizer)
}

// listFields describes the fields of a metric or of an aggregate's kind. It does not wait for the metric cache.
func listFields(_ context.Context, r *api.ReadContext, in *reportFieldsInput, localizer api.Localizer) (ReportFields, error) {
	b := newReportBuilder(r, &metrics.Facts{}, ReportParams{Kind: in.Kind}, localizer)
	if err := b.applySubject(in.Name); err != nil {
		return ReportFields{}, err
	}
	return b.fields().describe(), nil
}

// getProgress says how far the metric cache has got with reading the records.
func getProgress(_ context.Context, r *api.ReadContext, _ *api.None) (ReportProgress, error) {
	done, total := r.MetricCache.Progress()
	if total == 0 {
		return ReportProgress{Ready: true}, nil
	}
	visible := min(total, r.Tables.Len()) // the cache's own count includes restricted records
	return ReportProgress{Done: done * visible / total, Total: visible}, nil
}

// Resolve implements huma.Resolver. It accepts a repeated "by" as well as a list.
func (p *ReportParams) Resolve(ctx huma.Context) []error {
	address := ctx.URL()
	p.By = strings.Join(address.Query()["by"], ",")
	return nil
}
