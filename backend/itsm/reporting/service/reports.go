package service

import (
	"context"

	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// ListMetrics returns the translated descriptions of all metrics, and the other choices of the report builder.
func ListMetrics(_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer) (list MetricList, err error) {
	for _, f := range KnownMetrics(r) {
		view := MetricView{Name: f.Name, Label: localizer.Text(f.Label), Unit: f.Unit, Definition: localizer.Text(f.Definition)}
		view.Timed, view.Periodic = f.HasStatistics(), !f.IsForecast()
		for _, d := range f.Dimensions {
			view.Fields = append(view.Fields, site.Choice{Key: d.Name(), Label: localizer.Text(d.Label())})
		}
		list.Figures = append(list.Figures, view)
	}
	for _, period := range metrics.Periods() {
		list.Periods = append(list.Periods, site.Choice{Key: period.Key, Label: localizer.Term(period.Label)})
	}
	for _, aggregate := range metrics.Aggregates() {
		list.Aggregates = append(list.Aggregates, site.Choice{Key: aggregate.Key, Label: localizer.Term(aggregate.Label)})
	}
	list.Kinds, list.Intervals = reportedKinds(r, localizer), intervalChoices(localizer)
	list.Sources = offeredSources(r, list.Kinds)
	return list, nil
}

// GetProgress says how far the metric cache has got with reading the records.
func GetProgress(_ context.Context, r *site.ReadContext) (ReportProgress, error) {
	done, total := r.MetricCache.Progress()
	if total == 0 {
		return ReportProgress{Ready: true}, nil
	}
	visible := min(total, r.Tables.Len()) // the cache's own count includes restricted records
	return ReportProgress{Done: done * visible / total, Total: visible}, nil
}

// CheckedReport validates the request's options and computes the named metric.
func CheckedReport(
	ctx context.Context, r *site.ReadContext, name string, params ReportParams, drill DrillDown, localizer site.Localizer,
) (Report, error) {
	if err := CheckReportOptions(KnownMetrics(r), name, params, drill); err != nil {
		return Report{}, err
	}
	return ComputeReport(ctx, r, name, params, drill, localizer)
}
