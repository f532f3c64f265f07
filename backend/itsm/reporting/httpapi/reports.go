package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// Report is a computed metric with its rows.
type Report struct {
	Name       string             `json:"name"`
	Label      string             `json:"label"`
	Title      string             `json:"title,omitempty" doc:"the subject and the grouping as a heading, such as Tickets created by category"`
	Unit       string             `json:"unit" enum:"count,minutes,milliseconds,percent,score,money"`
	Total      *float64           `json:"total" doc:"null if there is no data"`
	Text       string             `json:"text" doc:"the formatted total"`
	Count      int                `json:"count" doc:"the number of data points"`
	Detail     string             `json:"detail" doc:"count, statistics and distribution as text"`
	Statistics map[string]float64 `json:"statistics,omitempty" doc:"median, mean, p90"`
	Spread     []int              `json:"spread,omitempty" doc:"for a survey: how often each rating was given, lowest first"`
	Before     *ReportRow         `json:"before,omitempty" doc:"the total of the previous period"`
	Better     int                `json:"better" doc:"1: higher is better; -1: lower is better; 0: neutral"`
	From       time.Time          `json:"from,omitzero"`
	To         time.Time          `json:"to"`
	Zone       string             `json:"zone" doc:"the time zone in which the days of the period begin and end"`
	Period     string             `json:"period" doc:"as display text"`
	By         string             `json:"by" doc:"the display name of the field or period by which the rows are grouped"`
	Grouping   string             `json:"grouping,omitempty" doc:"the grouping as a phrase that follows the label in a title, such as by priority"`
	Where      []string           `json:"where" doc:"as display text"`
	Ordered    bool               `json:"ordered" doc:"the rows are time intervals or ratings"`
	RowUnit    string             `json:"rowUnit" doc:"the unit of the rows; rows by rating count the answers"`
	Rows       []ReportRow        `json:"rows"`
	Notes      []string           `json:"notes,omitempty" doc:"data that is not included, and why"`
	Definition string             `json:"definition,omitempty"`
	Records    []ReportRecord     `json:"records,omitempty"`

	query *metrics.Query
}

// ReportRow is the metric's value for one group.
type ReportRow struct {
	Key     string   `json:"key"`
	Label   string   `json:"label"`
	Display string   `json:"display,omitempty" doc:"what people are shown instead of the label, for a time interval or a missing value"`
	Value   *float64 `json:"value"`
	Text    string   `json:"text"`
	Count   int      `json:"count"`
}

// ReportRecord is a record that contributes to a metric.
type ReportRecord struct {
	Record api.RecordSummary `json:"record"`
	At     time.Time         `json:"at"`
	Text   string            `json:"text" doc:"its contribution"`
}

// ReportParams selects the period, grouping and filters of a report.
type ReportParams struct {
	Period    string   `query:"period" doc:"such as 30d or last_month, see /reports; defaults to all"`
	From      string   `query:"from" doc:"the start of the period, inclusive: 2026-03-01, today-7, or RFC 3339"`
	To        string   `query:"to" doc:"the end of the period, exclusive"`
	By        string   `query:"by" doc:"a field, or day, week, month, quarter or year; time selects a suitable interval"`
	Where     []string `query:"where,explode" doc:"FIELD=VALUE; several values for one field match any of them"`
	Statistic string   `query:"statistic" enum:"median,mean,p90" doc:"for time metrics; defaults to median"`
}

// DrillDown selects the contributing records to return with a report.
type DrillDown struct {
	Explain bool   `query:"explain" doc:"adds the definition and the records"`
	Row     string `query:"row" doc:"the key of the row whose records these are"`
	Offset  int    `query:"offset" minimum:"0"`
	Limit   int    `query:"limit" minimum:"0" doc:"the maximum number of records; 0 for all"`
}

type reportInput struct {
	Name string `path:"name"`
	api.LocaleParams
	ReportParams
	DrillDown
}

// MetricList lists the available metrics and periods.
type MetricList struct {
	Figures []MetricView `json:"figures"`
	Periods []api.Choice `json:"periods"`
}

// MetricView describes a metric.
type MetricView struct {
	Name       string       `json:"name"`
	Label      string       `json:"label"`
	Unit       string       `json:"unit"`
	Definition string       `json:"definition"`
	Fields     []api.Choice `json:"fields" doc:"the fields available for grouping and filtering"`
	Timed      bool         `json:"timed" doc:"the metric accepts a statistic"`
	Periodic   bool         `json:"periodic" doc:"the metric accepts a period"`
}

// registerReports adds the routes that list the metrics with their definitions, and compute one.
func (s routes) registerReports(router huma.API) {
	api.Handle(
		router, http.MethodGet, "/reports", "list-figures", "List the metrics and their definitions",
		api.WithReadContext(s.Server, api.Localized(listMetrics)),
	)
	api.Handle(
		router, http.MethodGet, "/reports/{name}", "report", "Compute a metric. Days are in the site's time zone unless zone is set",
		api.WithReadContext(s.Server, api.Localized(getReport)),
	)
}

// listMetrics returns the translated descriptions of all metrics, and the named periods.
func listMetrics(_ context.Context, r *api.ReadContext, _ *api.LocaleParams, localizer api.Localizer) (list MetricList, err error) {
	for _, f := range knownMetrics(r) {
		view := MetricView{Name: f.Name, Label: localizer.Text(f.Label), Unit: f.Unit, Definition: localizer.Text(f.Definition)}
		view.Timed, view.Periodic = f.IsDuration(), !f.IsForecast()
		for _, d := range f.Dimensions {
			view.Fields = append(view.Fields, api.Choice{Key: d.Name(), Label: localizer.Text(d.Label())})
		}
		list.Figures = append(list.Figures, view)
	}
	for _, period := range metrics.Periods() {
		list.Periods = append(list.Periods, api.Choice{Key: period.Key, Label: localizer.Term(period.Label)})
	}
	return list, nil
}

// getReport validates the request's options and computes the named metric.
func getReport(ctx context.Context, r *api.ReadContext, in *reportInput, localizer api.Localizer) (Report, error) {
	if err := checkReportOptions(knownMetrics(r), in.Name, in.ReportParams, in.DrillDown); err != nil {
		return Report{}, err
	}
	return ComputeReport(ctx, r, in.Name, in.ReportParams, in.DrillDown, localizer)
}

// reportBuilder holds the state of computing one report.
type reportBuilder struct {
	*api.ReadContext
	q         metrics.Query
	localizer api.Localizer
	report    Report
	// recordedSince is the instant from which each service has availability data.
	recordedSince map[record.ID]time.Time
	historyErr    error // the first error from reading a history
}

// ComputeReport brings the metric cache up to date and computes the report of the named metric. Screens, scripts, PDFs and targets all
// use it, so their results agree.
func ComputeReport(
	ctx context.Context, r *api.ReadContext, name string, params ReportParams, drillDown DrillDown, localizer api.Localizer,
) (Report, error) {
	f, err := knownMetrics(r).Lookup(name)
	if err != nil {
		return Report{}, err
	}
	k := &reportBuilder{ReadContext: r, localizer: localizer, q: metrics.Query{Metric: f, Now: r.AsOf, Statistic: params.Statistic}}
	k.recordedSince = map[record.ID]time.Time{}
	k.report = Report{
		Name: f.Name, Label: localizer.Text(f.Label), Unit: f.Unit, Better: f.Better, Where: []string{}, Rows: []ReportRow{},
		query: &k.q,
	}
	k.report.Zone = localizer.Location.String()
	if err := k.applyPeriod(params); err != nil {
		return Report{}, err
	}
	cacheErr := r.MetricCache.WithFacts(ctx, func(cached *metrics.Facts) { err = k.compute(cached, params, drillDown) })
	return k.report, cmp.Or(cacheErr, k.historyErr, err)
}

// compute applies the grouping and filters, runs the query, and fills b.report with the total, the rows and the previous period's
// total. With drillDown.Explain, it adds the definition and the contributing records.
func (b *reportBuilder) compute(cached *metrics.Facts, params ReportParams, drillDown DrillDown) error {
	if b.q.Unit == metrics.Money {
		b.Archived = b.ArchivedAmong(cached, metrics.InputArchived)
	}
	if err := b.applyGrouping(cached, strings.ToLower(strings.TrimSpace(params.By))); err != nil {
		return err
	}
	facts := b.factsFor(&b.q, cached)
	if err := b.applyFilters(facts, params.Where); err != nil {
		return err
	}
	total, rows := b.q.Run(facts)
	r := &b.report
	r.Title = api.JoinNonEmpty(" ", r.subject(b.localizer), r.Grouping)
	r.Total, r.Text, r.Count = total.Value, b.formatValue(total.Value, b.q.Unit), total.Count
	r.Notes = append(r.Notes, b.availabilityNotes(facts)...)
	r.Statistics, r.Spread = total.Statistics, total.Distribution
	r.Detail, r.RowUnit = b.describeDetail(total, facts), b.q.RowUnit()
	for _, row := range rows {
		r.Rows = append(r.Rows, ReportRow{
			row.Key, b.rowLabel(row.Key), b.rowDisplay(row.Key), row.Value, b.formatValue(row.Value, r.RowUnit), row.Count,
		})
	}
	if err := b.checkRow(facts, rows, drillDown.Row); err != nil {
		return err
	}
	if b.q.IsRanked() {
		sortTiesByLabel(r.Rows)
	}
	if !r.From.IsZero() && !b.q.IsForecast() {
		earlier := b.q
		earlier.Period, earlier.By, earlier.Buckets = b.q.Previous(), nil, nil
		before, _ := earlier.Run(b.factsFor(&earlier, cached))
		r.Before = &ReportRow{
			"before", b.localizer.Period(earlier.Period), "", before.Value, b.formatValue(before.Value, b.q.Unit), before.Count,
		}
	}
	if drillDown.Explain {
		r.Definition = b.localizer.Text(b.q.Definition) + " " + b.localizer.Text(lateEditsNote)
		traces := b.q.Details(facts, drillDown.Row)
		traces = traces[min(drillDown.Offset, len(traces)):]
		for _, trace := range traces[:min(cmp.Or(drillDown.Limit, len(traces)), len(traces))] {
			r.Records = append(r.Records, ReportRecord{
				b.RecordSummary(trace.ID), time.UnixMilli(trace.At).UTC(), b.describeContribution(trace),
			})
		}
	}
	return nil
}

var lateEditsNote = i18n.T("reporting.lateEdits", "Edits that were made offline and sync later can change past values.")

// sortTiesByLabel sorts adjacent rows with the same displayed value by label.
func sortTiesByLabel(rows []ReportRow) {
	for len(rows) > 0 {
		end := 1
		for end < len(rows) && rows[end].Text == rows[0].Text {
			end++
		}
		slices.SortStableFunc(rows[:end], func(a, b ReportRow) int { return strings.Compare(a.Label, b.Label) })
		rows = rows[end:]
	}
}
