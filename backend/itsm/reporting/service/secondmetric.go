package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// runSecondMetric runs the metric that the request wants beside the first, over the same period and grouping. It returns nil if there is
// none, and fails with fault.Invalid if the two cannot share the grouping.
func (b *reportBuilder) runSecondMetric(ctx context.Context) (*reportBuilder, error) {
	if b.params.With == "" {
		return nil, nil
	}
	params := ReportParams{Period: b.params.Period, From: b.params.From, To: b.params.To, Compare: b.params.Compare}
	second := NewReportBuilder(b.ReadContext, b.cached, params, b.localizer)
	if err := second.ApplySubject(b.params.With); err != nil {
		return nil, err
	}
	if len(b.groupings) > 1 || second.q.Event == metrics.Listed {
		return nil, InvalidReport(i18n.T(
			"reporting.invalidSecondMetric", "A second metric must be a built-in one, such as resolved, and allows only one grouping.",
		))
	}
	if len(b.groupings) == 1 {
		second.params.By = cmp.Or(b.interval, b.groupings[0].Name)
	}
	if b.report.From.IsZero() && len(b.q.Buckets) > 0 && b.q.From.Before(b.AsOf) {
		second.params.From = b.calendar.Interval(b.q.From, b.interval).From.Format(time.RFC3339)
	}
	if b.q.Event != metrics.Listed || b.measured == nil {
		second.params.Statistic, second.params.Percentile = b.params.Statistic, b.params.Percentile
	}
	b.shareFilters(second)
	return second, second.run(ctx)
}

// shareFilters gives the second metric the filters that mean the same for its records, and names the others in a note.
func (b *reportBuilder) shareFilters(second *reportBuilder) {
	sameRecords := len(b.kinds) > 0 && slices.Contains(second.kinds, b.kinds[0])
	var ignored []string
	for i, text := range b.params.Where {
		c, _ := parseCondition(text) // the first metric has accepted it
		f, _ := second.findField(c.name)
		if f != nil && (sameRecords || f.Type == typeRef || f.Via != "" || f.is(metrics.Site) || f.is(metrics.Priority)) ||
			sameRecords && c.name != metrics.Rating.Name() && second.isListFilter(c.name, f) {
			second.params.Where = append(second.params.Where, text)
		} else {
			ignored = append(ignored, b.report.Where[i])
		}
	}
	if !sameRecords {
		ignored = append(ignored, b.report.Where[len(b.params.Where):]...) // the search
	} else if second.params.Search = b.params.Search; len(b.kinds) < len(second.kinds) {
		second.params.Where = append(second.params.Where, metrics.Kind.Name()+"="+b.kinds[0])
	}
	if len(ignored) > 0 {
		b.addNote(i18n.T(
			"reporting.secondMetricUnfiltered", "These filters do not apply to “{{.metric}}”: {{.filters}}.", "metric", second.q.Label,
			"filters", site.Enumerate(ignored),
		))
	}
}

// attachSecondMetric gives the second metric, which may be nil, the groups of the first, and adds it to the report.
func (b *reportBuilder) attachSecondMetric(second *reportBuilder) error {
	if second == nil {
		return nil
	}
	for i, g := range b.groupings {
		var keys []string
		for _, group := range g.Groups {
			keys = append(keys, group.Key)
		}
		second.setGroups(i, keys)
	}
	r := &b.report
	r.With, second.report.Filters, second.report.Search = &second.report, second.params.Where, second.params.Search
	r.Title = site.JoinNonEmpty(" ", r.subject(b.localizer)+" / "+r.With.subject(b.localizer), r.Grouping)
	return second.finishRows()
}
