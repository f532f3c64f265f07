package httpapi

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/continuityconfig"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/ticket"
)

// MajorCandidate is an incident as far as it may be a major one.
type MajorCandidate struct {
	Incident api.LinkedView  `json:"incident"`
	Reasons  []string        `json:"reasons" enum:"priority,service,parts" doc:"the rules that propose it"`
	Major    *api.LinkedView `json:"major,omitempty" doc:"where somebody has proposed it, or the incident that it is part of"`
}

// MajorCandidates are those that nobody has decided on, the newest first.
type MajorCandidates struct {
	Candidates []MajorCandidate `json:"candidates"`
}

// An emergency is news: the rules look at the newest open incidents of the last days.
const (
	candidateAge    = 3 * 24 * time.Hour
	candidatesAmong = 5 * limit.PageRowsMax
)

var unresolved = []string{string(workflow.Open), string(workflow.Paused)}

func majorCandidates(_ context.Context, r *api.Reading, _ *api.None) (MajorCandidates, error) {
	found := MajorCandidates{Candidates: []MajorCandidate{}}
	newest := query.Request{
		Filters: map[string][]string{query.FacetKind: {ticket.Incident}, query.FacetPhase: unresolved},
		Ranges:  map[string][]query.Range{query.OrderCreated: {{From: clock.At(r.AsOf.Add(-candidateAge))}}},
		Order:   query.OrderCreated, Descending: true, Limit: limit.PageRowsMax,
	}
	for among := candidatesAmong; newest.Offset < among; newest.Offset += newest.Limit {
		page, err := r.Tables.For(ticket.Incident).List(newest)
		if err != nil {
			return found, err
		}
		among = min(among, page.Total)
		for i := range page.Rows {
			if row := &page.Rows[i]; len(majorReasons(r, row)) > 0 && majorOf(r, row.ID) == nil {
				found.Candidates = append(found.Candidates, MajorCandidate{Incident: r.LinkedView(row.ID), Reasons: majorReasons(r, row)})
			}
		}
	}
	return found, nil
}

func ticketMajor(ctx context.Context, r *api.Reading, in *api.ByID) (MajorCandidate, error) {
	incident, err := r.Find(ctx, ticket.Incident, in.ID)
	if err != nil {
		return MajorCandidate{}, err
	}
	view := MajorCandidate{Incident: r.LinkedView(incident.ID), Reasons: []string{}, Major: majorOf(r, incident.ID)}
	if row, listed := r.Tables.Row(incident.ID); listed && slices.Contains(unresolved, r.Desk.PhaseOf(incident)) {
		view.Reasons = majorReasons(r, &row)
	}
	return view, nil
}

func majorReasons(r *api.Reading, row *query.Row) []string {
	table, class := r.Tables.For(ticket.Incident), ""
	if id, err := api.ParseID(cmp.Or(table.Values(row, trait.FieldService)...)); err == nil && r.Shelf.One(id) != nil {
		class = r.Shelf.One(id).Shown(catalog.FieldContinuityClass).AsText()
	}
	// A link is kept by either of its records, and most incidents have too few to be read for them.
	rules, parts := continuityconfig.MajorIncidentRules(r.Config.Words().Configuration()), 0
	if len(table.Values(row, record.FieldLinks))+len(r.Tables.Pointing(row.ID)) >= rules.Parts {
		parts = len(r.Shelf.LinkedAs(link.HasPart, row.ID))
	}
	return rules.Reasons(cmp.Or(table.Values(row, trait.FieldPriority)...), class, parts)
}

// majorOf gives the major incident of a ticket or of the one that it is part of, rather one that was not rejected; nil: there is none.
func majorOf(r *api.Reading, id record.ID) (found *api.LinkedView) {
	for _, incident := range slices.Insert(r.Shelf.LinkedAs(link.PartOf, id), 0, id) {
		for _, one := range r.LinkedViews(r.Shelf.Naming(major.Kind, major.FieldIncident, incident)) {
			if found == nil || found.Status == major.Rejected {
				found = &one
			}
		}
	}
	return found
}
