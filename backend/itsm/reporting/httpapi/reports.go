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
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// Report is a figure with its rows.
type Report struct {
	Name       string             `json:"name"`
	Label      string             `json:"label"`
	Unit       string             `json:"unit" enum:"count,minutes,milliseconds,percent,score,money"`
	Total      *float64           `json:"total" doc:"null: there is nothing to reckon it from"`
	Text       string             `json:"text" doc:"the total as people read it"`
	Count      int                `json:"count" doc:"of what is behind it"`
	Detail     string             `json:"detail" doc:"count, statistics and spread in words"`
	Statistics map[string]float64 `json:"statistics,omitempty" doc:"median, mean, p90"`
	Spread     []int              `json:"spread,omitempty" doc:"of a survey: how often each mark was given, the lowest first"`
	Before     *ReportRow         `json:"before,omitempty" doc:"the total of the period before"`
	Better     int                `json:"better" doc:"1: more is better, -1: less is, 0: neither"`
	From       time.Time          `json:"from,omitzero"`
	To         time.Time          `json:"to"`
	Zone       string             `json:"zone" doc:"the time zone in which the days of the period begin and end"`
	Period     string             `json:"period" doc:"in words"`
	By         string             `json:"by" doc:"in words"`
	Where      []string           `json:"where" doc:"in words"`
	Ordered    bool               `json:"ordered" doc:"the rows are steps of time or marks"`
	RowUnit    string             `json:"rowUnit" doc:"by mark, rows count the answers"`
	Rows       []ReportRow        `json:"rows"`
	Notes      []string           `json:"notes,omitempty" doc:"what is left out"`
	Definition string             `json:"definition,omitempty"`
	Records    []ReportRecord     `json:"records,omitempty"`

	asked *metrics.Question
}

// ReportRow is the figure of those with one key.
type ReportRow struct {
	Key   string   `json:"key"`
	Label string   `json:"label"`
	Value *float64 `json:"value"`
	Text  string   `json:"text"`
	Count int      `json:"count"`
}

// ReportRecord is a record behind a figure.
type ReportRecord struct {
	Record api.LinkedView `json:"record"`
	At     time.Time      `json:"at"`
	Text   string         `json:"text" doc:"what it adds"`
}

// Asking says of which records and which time a figure is.
type Asking struct {
	Period    string   `query:"period" doc:"such as 30d or last_month, see /reports; left out: all"`
	From      string   `query:"from" doc:"included: 2026-03-01, today-7, or RFC 3339"`
	To        string   `query:"to" doc:"not included"`
	By        string   `query:"by" doc:"a field, or day, week, month, quarter, year, or time for whichever fits"`
	Where     []string `query:"where,explode" doc:"FIELD=VALUE. Several of one field: any of them"`
	Statistic string   `query:"statistic" enum:"median,mean,p90" doc:"of times; left out: median"`
}

// Tracing says which of the records behind a figure are wanted.
type Tracing struct {
	Explain bool   `query:"explain" doc:"adds the definition and the records"`
	Row     string `query:"row" doc:"the key of the row whose records these are"`
	Offset  int    `query:"offset" minimum:"0"`
	Limit   int    `query:"limit" minimum:"0" doc:"of the records; 0: all"`
}

type reportInput struct {
	Name string `path:"name"`
	api.Reader
	Asking
	Tracing
}

// FigureList is what can be asked for.
type FigureList struct {
	Figures []FigureView `json:"figures"`
	Periods []api.Choice `json:"periods"`
}

// FigureView describes one.
type FigureView struct {
	Name       string       `json:"name"`
	Label      string       `json:"label"`
	Unit       string       `json:"unit"`
	Definition string       `json:"definition"`
	Fields     []api.Choice `json:"fields" doc:"to group and filter by"`
	Timed      bool         `json:"timed" doc:"it takes a statistic"`
	Periodic   bool         `json:"periodic" doc:"it takes a period"`
}

func (s routes) registerReports(router huma.API) {
	api.Handle(router, http.MethodGet, "/reports", "list-figures", "The figures with their definitions", api.WithReading(s.Server, api.Localized(figures)))
	api.Handle(router, http.MethodGet, "/reports/{name}", "report", "A figure. Days are those of the site unless zone says otherwise", api.WithReading(s.Server, api.Localized(report)))
}

func figures(_ context.Context, r *api.Reading, _ *api.Reader, reader api.Localizer) (list FigureList, err error) {
	for _, f := range knownMetrics(r) {
		view := FigureView{Name: f.Name, Label: reader.Translate(f.Label), Unit: f.Unit, Definition: reader.Translate(f.Definition)}
		view.Timed, view.Periodic = f.Timed(), !f.Ahead()
		for _, d := range f.Dimensions {
			view.Fields = append(view.Fields, api.Choice{Key: d.Name(), Label: reader.Translate(d.Label())})
		}
		list.Figures = append(list.Figures, view)
	}
	for _, period := range metrics.Periods() {
		list.Periods = append(list.Periods, api.Choice{Key: period.Key, Label: reader.Translate(period.Label)})
	}
	return list, nil
}

func report(ctx context.Context, r *api.Reading, in *reportInput, reader api.Localizer) (Report, error) {
	if err := checkReportOptions(knownMetrics(r), in.Name, in.Asking, in.Tracing); err != nil {
		return Report{}, err
	}
	return ComputeReport(ctx, r, in.Name, in.Asking, in.Tracing, reader)
}

// reckoning is one figure on its way from question to report.
type reckoning struct {
	*api.Reading
	q      metrics.Question
	reader api.Localizer
	report Report
	// recordedSince is the instant from which each service has availability data.
	recordedSince map[record.ID]time.Time
	unread        error // the first history that could not be read
}

// ComputeReport is the one way to a figure, for screens, scripts, papers and targets.
func ComputeReport(ctx context.Context, r *api.Reading, name string, asking Asking, tracing Tracing, reader api.Localizer) (Report, error) {
	f, err := knownMetrics(r).Called(name)
	if err != nil {
		return Report{}, err
	}
	k := &reckoning{Reading: r, reader: reader, q: metrics.Question{Figure: f, Now: r.AsOf, Statistic: asking.Statistic}}
	k.recordedSince = map[record.ID]time.Time{}
	k.report = Report{Name: f.Name, Label: reader.Translate(f.Label), Unit: f.Unit, Better: f.Better, Where: []string{}, Rows: []ReportRow{}, asked: &k.q}
	k.report.Zone = reader.Location.String()
	if err := k.choosePeriod(asking); err != nil {
		return Report{}, err
	}
	unread := r.Tally.With(ctx, func(kept *metrics.Facts) { err = k.answer(kept, asking, tracing) })
	return k.report, cmp.Or(unread, k.unread, err)
}

func (k *reckoning) answer(kept *metrics.Facts, asking Asking, tracing Tracing) error {
	if k.q.Unit == metrics.Money {
		k.Archived = k.ArchivedAmong(kept, metrics.InputArchived)
	}
	if err := k.chooseRows(kept, strings.ToLower(strings.TrimSpace(asking.By))); err != nil {
		return err
	}
	facts := k.factsFor(&k.q, kept)
	if err := k.chooseFilters(facts, asking.Where); err != nil {
		return err
	}
	total, rows := k.q.Answer(facts)
	r := &k.report
	r.Total, r.Text, r.Count = total.Value, k.text(total.Value, k.q.Unit), total.Count
	r.Notes = append(r.Notes, k.availabilityNotes(facts)...)
	r.Statistics, r.Spread = total.Statistics, total.Spread
	r.Detail, r.RowUnit = k.detail(total, facts), k.q.RowUnit()
	for _, row := range rows {
		r.Rows = append(r.Rows, ReportRow{row.Key, k.rowLabel(row.Key), row.Value, k.text(row.Value, r.RowUnit), row.Count})
	}
	if err := k.checkRow(facts, rows, tracing.Row); err != nil {
		return err
	}
	if k.q.Ranked() {
		orderEquals(r.Rows)
	}
	if !r.From.IsZero() && !k.q.Ahead() {
		earlier := k.q
		earlier.Period, earlier.By, earlier.Parts = k.q.Before(), nil, nil
		before, _ := earlier.Answer(k.factsFor(&earlier, kept))
		r.Before = &ReportRow{"before", k.reader.Period(earlier.Period), before.Value, k.text(before.Value, k.q.Unit), before.Count}
	}
	if tracing.Explain {
		r.Definition = k.reader.Translate(k.q.Definition) + " " + k.reader.Translate(lateWork)
		traces := k.q.Traces(facts, tracing.Row)
		traces = traces[min(tracing.Offset, len(traces)):]
		for _, one := range traces[:min(cmp.Or(tracing.Limit, len(traces)), len(traces))] {
			r.Records = append(r.Records, ReportRecord{k.LinkedView(one.ID), time.UnixMilli(one.At).UTC(), k.traceText(one)})
		}
	}
	return nil
}

const lateWork = "Work that was done without a network and arrives later can change past figures."

// orderEquals puts neighbours that read the same in the order of their names.
func orderEquals(rows []ReportRow) {
	for len(rows) > 0 {
		end := 1
		for end < len(rows) && rows[end].Text == rows[0].Text {
			end++
		}
		slices.SortStableFunc(rows[:end], func(a, b ReportRow) int { return strings.Compare(a.Label, b.Label) })
		rows = rows[end:]
	}
}
