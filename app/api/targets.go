package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/metrics"
)

// Gauge is the figure that a record asks for, held against its target.
type Gauge struct {
	Record    LinkedView `json:"record"`
	Figure    string     `json:"figure"`
	Period    string     `json:"period"`
	By        string     `json:"by"`
	Where     []string   `json:"where"`
	Statistic string     `json:"statistic"`
	Report    *Report    `json:"report,omitempty"`
	Target    string     `json:"target"`
	Reached   *bool      `json:"reached,omitempty" doc:"left out without a target, or without anything to reckon from"`
	Mistake   string     `json:"mistake,omitempty" doc:"in what the record asks"`
}

// GaugeList are targets, the missed ones first.
type GaugeList struct {
	Targets []Gauge `json:"targets"`
}

type LocalizedByID struct {
	ByID
	Reader
}

type measureInput struct {
	ByID
	Reader
	Body struct {
		As string `json:"as" enum:"baseline,measured_result"`
	}
}

func (s *Server) registerTargets(router huma.API) {
	Handle(router, http.MethodGet, "/targets", "list-targets", "Whether the agreed targets are reached", WithReading(s, Localized((*Reading).targets)))
	Handle(router, http.MethodGet, "/records/{id}/gauge", "gauge", "The figure that a record asks for", WithReading(s, Localized((*Reading).gaugeOf)))
	Handle(router, http.MethodPost, "/improvements/{id}/measure", "measure", "Note the present figure as baseline or result", WithReading(s, Localized((*Reading).measure)))
}

// computeGauge does not fail for what a record asks wrongly, so that one target does not hide the others.
func (r *Reading) computeGauge(ctx context.Context, state *record.State, asking Asking, reader Localizer) Gauge {
	g := Gauge{
		Record: r.LinkedView(state.ID), Figure: state.Text(reporting.FieldFigure), Target: state.Text(reporting.FieldTarget),
		Period: asking.Period, By: asking.By, Where: append([]string{}, asking.Where...), Statistic: asking.Statistic,
	}
	if g.Figure == "" {
		return g
	}
	report, err := r.computeReport(ctx, g.Figure, asking, Tracing{}, reader)
	if err != nil {
		g.Mistake = fault.SentenceOf(err)
		return g
	}
	g.Report = &report
	target, readable := report.asked.Read(g.Target)
	if readable && report.Total != nil && !r.countsNothing(ctx, &report, asking, reader) {
		g.Reached = new(report.asked.Reaches(*report.Total, target))
	} else if !readable && g.Target != "" {
		g.Mistake = reader.Translate("Write the target in the unit of its figure, such as 95 %, 4 h or 20.")
	}
	return g
}

// countsNothing reports whether a count of tickets is zero only because no ticket was created in the period. That is no data, not a
// reached target.
func (r *Reading) countsNothing(ctx context.Context, report *Report, asking Asking, reader Localizer) bool {
	if report.Unit != metrics.Count || *report.Total != 0 || report.Better != metrics.Less {
		return false
	}
	created, err := r.computeReport(ctx, "created", Asking{Period: asking.Period, From: asking.From, To: asking.To}, Tracing{}, reader)
	return err == nil && (created.Total == nil || *created.Total == 0)
}

func (g *Gauge) missed() bool { return g.Reached != nil && !*g.Reached }

func (r *Reading) targets(ctx context.Context, _ *Reader, reader Localizer) (GaugeList, error) {
	list := GaugeList{Targets: []Gauge{}}
	for _, state := range r.Shelf.All(reporting.KindTarget, nil) {
		list.Targets = append(list.Targets, r.computeGauge(ctx, state, questionOf(state), reader))
	}
	slices.SortStableFunc(list.Targets, func(a, b Gauge) int { return int(metrics.Whether(b.missed()) - metrics.Whether(a.missed())) })
	return list, nil
}

func (r *Reading) gaugeOf(ctx context.Context, in *LocalizedByID, reader Localizer) (Gauge, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return Gauge{}, err
	}
	return r.computeGauge(ctx, state, questionOf(state), reader), nil
}

func (r *Reading) measure(ctx context.Context, in *measureInput, reader Localizer) (RecordView, error) {
	state, err := r.Find(ctx, reporting.KindImprovement, in.ID)
	if err != nil {
		return RecordView{}, err
	}
	report, err := r.computeReport(ctx, state.Text(reporting.FieldFigure), questionOf(state), Tracing{}, reader)
	if err != nil || report.Total == nil {
		return RecordView{}, cmp.Or[error](err, fault.New(fault.Invalid, "api.measure", "There is nothing to measure in this period. Choose a longer one."))
	}
	measured := state.Setting(in.Body.As, record.Text(report.Text+" ("+report.Period+")"))
	return r.RecordResponse(r.Desk.Change(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{measured}}))
}
