package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
)

// Proposals are records that what has happened suggests. Nothing is saved.
type Proposals struct {
	Proposals []Proposal `json:"proposals"`
}

// Proposal is taken up by making a record with its id and fields; it is then not made again in this year.
type Proposal struct {
	ID     string         `json:"id"`
	Title  string         `json:"title"`
	Reason string         `json:"reason"`
	Fields map[string]any `json:"fields" fieldValue:"true"`
}

// What is a trend, within trendPeriod.
const (
	trendPeriod  = "90d"
	trendTickets = 10
	slowFactor   = 2
	levelLeast   = 90
	sameCause    = 5
)

func (s *Server) registerProposals(router huma.API) {
	Handle(router, http.MethodGet, "/improvements/proposals", "propose-improvements", "What the trends suggest", WithReading(s, Localized((*Reading).improvementProposals)))
}

// proposer gathers those of one kind.
type proposer struct {
	*Reading
	Localizer
	scope string // in which a proposal is made once
	all   Proposals
}

// newProposer starts an empty list of proposals. The same proposal is made once a year within a scope.
func newProposer(r *Reading, reader Localizer, scope string) *proposer {
	return &proposer{Reading: r, Localizer: reader, scope: scope, all: Proposals{Proposals: []Proposal{}}}
}

func (p *proposer) add(key, title, reason string, fields map[string]any) {
	id := uuid.NewSHA1(uuid.NameSpaceURL, fmt.Append(nil, "holdfast:proposal:", p.scope, p.AsOf.Year(), key))
	if p.Shelf.One(id) == nil {
		maps.DeleteFunc(fields, func(_ string, value any) bool { return value == "" })
		fields[trait.FieldTitle], fields[trait.FieldDescription] = title, reason
		p.all.Proposals = append(p.all.Proposals, Proposal{id.String(), title, reason, fields})
	}
}

func (r *Reading) improvementProposals(ctx context.Context, _ *Reader, reader Localizer) (Proposals, error) {
	p := newProposer(r, reader, r.Actor.Site)
	p.missedTargets(ctx)
	p.sameCauses()
	err := cmp.Or(p.missedLevels(ctx), p.slowCategories(ctx))
	return p.all, err
}

func improving(report *Report, baseline, target string, where ...string) map[string]any {
	return map[string]any{
		reporting.FieldFigure: report.Name, reporting.FieldPeriod: trendPeriod, reporting.FieldWhere: append([]string{}, where...),
		reporting.FieldBaseline: baseline + " (" + report.Period + ")", reporting.FieldTarget: target,
	}
}

func (p *proposer) missedTargets(ctx context.Context) {
	for _, state := range p.Shelf.All(reporting.KindTarget, nil) {
		g := p.computeGauge(ctx, state, questionOf(state), p.Localizer)
		if !g.missed() {
			continue
		}
		fields := improving(g.Report, g.Report.Text, g.Target, state.Texts(reporting.FieldWhere)...)
		fields[reporting.FieldPeriod], fields[reporting.FieldStatistic] = g.Period, g.Statistic
		for _, field := range []string{trait.FieldService, customer.FieldCustomer, trait.FieldTeam} {
			fields[field] = IDOrEmpty(state.Ref(field))
		}
		p.add(g.Record.ID, p.Translatef("Reach the target: %s", g.Record.Title), p.Translatef("It is at %s, and should be at %s.", g.Report.Text, g.Target), fields)
	}
}

func (p *proposer) missedLevels(ctx context.Context) error {
	levels, err := p.computeReport(ctx, "sla", Asking{Period: trendPeriod, By: trait.FieldService}, Tracing{}, p.Localizer)
	for _, row := range levels.Rows {
		if row.Key != metrics.None && row.Count >= trendTickets && *row.Value < levelLeast {
			fields := improving(&levels, row.Text, strconv.Itoa(levelLeast)+" %")
			fields[trait.FieldService] = row.Key
			p.add(row.Key, p.Translatef("Keep the service levels: %s", row.Label), p.Translatef("In 90 days, %s of %d clocks were kept.", row.Text, row.Count), fields)
		}
	}
	return err
}

func (p *proposer) slowCategories(ctx context.Context) error {
	times, err := p.computeReport(ctx, "resolution", Asking{Period: trendPeriod, By: ticket.FieldCategory}, Tracing{}, p.Localizer)
	for _, row := range times.Rows {
		if row.Key != metrics.None && row.Count >= trendTickets && *row.Value > *times.Total*slowFactor {
			reason := p.Translatef("Half of its tickets take more than %s; of all tickets, %s.", row.Text, times.Text)
			p.add(row.Key, p.Translatef("Resolve sooner: %s", row.Label), reason, improving(&times, row.Text, times.Text, "category="+row.Key))
		}
	}
	return err
}

func (p *proposer) sameCauses() {
	for _, cause := range p.Shelf.All(problem.Problem, map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}) {
		if count := len(p.Shelf.LinkedAs(link.Causes, cause.ID)); count >= sameCause {
			fields := map[string]any{reporting.FieldFigure: "created", trait.FieldService: IDOrEmpty(cause.Ref(trait.FieldService))}
			reason := p.Translatef("%d incidents have the same cause, %s.", count, cause.Text(trait.FieldNumber))
			p.add(cause.ID.String(), p.Translatef("Remove the cause: %s", cause.Text(trait.FieldTitle)), reason, fields)
		}
	}
}
