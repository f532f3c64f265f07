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

type readerInput struct {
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

func (s *server) registerTargets(api huma.API) {
	operation(api, http.MethodGet, "/targets", "list-targets", "Whether the agreed targets are reached", read(s, worded((*reading).targets)))
	operation(api, http.MethodGet, "/records/{id}/gauge", "gauge", "The figure that a record asks for", read(s, worded((*reading).gaugeOf)))
	operation(api, http.MethodPost, "/improvements/{id}/measure", "measure", "Note the present figure as baseline or result", read(s, worded((*reading).measure)))
}

// gauge does not fail for what a record asks wrongly, so that one target does not hide the others.
func (r *reading) gauge(ctx context.Context, state *record.State, asking Asking, reader speech) Gauge {
	g := Gauge{
		Record: r.linked(state.ID), Figure: state.Text(reporting.FieldFigure), Target: state.Text(reporting.FieldTarget),
		Period: asking.Period, By: asking.By, Where: append([]string{}, asking.Where...), Statistic: asking.Statistic,
	}
	if g.Figure == "" {
		return g
	}
	report, err := r.reckon(ctx, g.Figure, asking, Tracing{}, reader)
	if err != nil {
		g.Mistake = fault.SentenceOf(err)
		return g
	}
	g.Report = &report
	target, readable := report.asked.Read(g.Target)
	if readable && report.Total != nil && !r.countsNothing(ctx, &report, asking, reader) {
		g.Reached = new(report.asked.Reaches(*report.Total, target))
	} else if !readable && g.Target != "" {
		g.Mistake = reader.say("Write the target in the unit of its figure, such as 95 %, 4 h or 20.")
	}
	return g
}

// countsNothing reports whether a count of tickets is zero only because no ticket was created in the period. That is no data, not a
// reached target.
func (r *reading) countsNothing(ctx context.Context, report *Report, asking Asking, reader speech) bool {
	if report.Unit != metrics.Count || *report.Total != 0 || report.Better != metrics.Less {
		return false
	}
	created, err := r.reckon(ctx, "created", Asking{Period: asking.Period, From: asking.From, To: asking.To}, Tracing{}, reader)
	return err == nil && (created.Total == nil || *created.Total == 0)
}

func (g *Gauge) missed() bool { return g.Reached != nil && !*g.Reached }

func (r *reading) targets(ctx context.Context, _ *Reader, reader speech) (GaugeList, error) {
	list := GaugeList{Targets: []Gauge{}}
	for _, state := range r.shelf.All(reporting.KindTarget, nil) {
		list.Targets = append(list.Targets, r.gauge(ctx, state, askedBy(state), reader))
	}
	slices.SortStableFunc(list.Targets, func(a, b Gauge) int { return int(metrics.Whether(b.missed()) - metrics.Whether(a.missed())) })
	return list, nil
}

func (r *reading) gaugeOf(ctx context.Context, in *readerInput, reader speech) (Gauge, error) {
	state, err := r.named(ctx, in.ID)
	if err != nil {
		return Gauge{}, err
	}
	return r.gauge(ctx, state, askedBy(state), reader), nil
}

func (r *reading) measure(ctx context.Context, in *measureInput, reader speech) (RecordView, error) {
	state, err := r.find(ctx, reporting.KindImprovement, in.ID)
	if err != nil {
		return RecordView{}, err
	}
	report, err := r.reckon(ctx, state.Text(reporting.FieldFigure), askedBy(state), Tracing{}, reader)
	if err != nil || report.Total == nil {
		return RecordView{}, cmp.Or[error](err, fault.New(fault.Invalid, "api.measure", "There is nothing to measure in this period. Choose a longer one."))
	}
	measured := state.Setting(in.Body.As, record.Text(report.Text+" ("+report.Period+")"))
	return r.made(r.Desk.Change(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{measured}}))
}
