package httpapi

import (
	"context"
	"net/http"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type measureInput struct {
	web.ByID
	site.LocaleParams
	Body struct {
		As string `json:"as" enum:"baseline,measured_result"`
	}
}

// registerTargets adds the routes that list service targets with their attainment, return a record's metric, and measure an improvement.
func (s routes) registerTargets(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/targets", "list-targets", "List the agreed targets and whether they are met",
		web.WithReadContext(s.Server, web.Localized(reportingservice.ListTargets)),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/gauge", "gauge", "Compute a record's metric and compare it with its target",
		web.WithReadContext(s.Server, web.Localized(getGauge)),
	)
	web.Handle(
		router, http.MethodPost, "/improvements/{id}/measure", "measure", "Save the metric's current value as the baseline or the result",
		web.WithReadContext(s.Server, web.Localized(measureImprovement)),
	)
}

// getGauge evaluates the metric that a record of any kind specifies against that record's target.
func getGauge(ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer) (reportingservice.Gauge, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return reportingservice.Gauge{}, err
	}
	return reportingservice.ComputeGauge(ctx, r, state, reportingservice.ReportParamsOf(state), localizer), nil
}

func measureImprovement(ctx context.Context, r *site.ReadContext, in *measureInput, localizer site.Localizer) (site.RecordView, error) {
	return reportingservice.MeasureImprovement(ctx, r, in.ID, in.Body.As, localizer)
}
