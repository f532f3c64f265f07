package httpapi

import (
	"context"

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
