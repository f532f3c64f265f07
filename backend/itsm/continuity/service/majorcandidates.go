package service

import (
	"cmp"
	"context"
	"slices"
	"time"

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
	"holdfast/backend/site"
)

// MajorCandidate is an incident with the reasons why it may be a major incident.
type MajorCandidate struct {
	Incident site.RecordSummary  `json:"incident"`
	Reasons  []string            `json:"reasons" enum:"priority,service,parts" doc:"the rules that propose it"`
	Major    *site.RecordSummary `json:"major,omitempty" doc:"the major incident, if this incident or its parent was proposed as one"`
}

// MajorCandidates lists the candidates that nobody has decided on, newest first.
type MajorCandidates struct {
	Candidates []MajorCandidate `json:"candidates"`
}

// Only the newest open incidents of the last few days are candidates.
const (
	maxCandidateAge     = 3 * 24 * time.Hour
	maxIncidentsScanned = 5 * limit.PageRowsMax
)

var unresolvedPhases = []string{string(workflow.Open), string(workflow.Paused)}

// ListMajorCandidates returns the unresolved incidents of the last maxCandidateAge that meet a major incident rule, newest first, unless
// they or their parent have been proposed already. It examines only the newest maxIncidentsScanned incidents.
func ListMajorCandidates(_ context.Context, r *site.ReadContext) (MajorCandidates, error) {
	found := MajorCandidates{Candidates: []MajorCandidate{}}
	newest := query.Request{
		Filters: map[string][]string{query.FacetKind: {ticket.Incident}, query.FacetPhase: unresolvedPhases},
		Ranges:  map[string][]query.Range{query.OrderCreated: {{From: clock.At(r.AsOf.Add(-maxCandidateAge))}}},
		Order:   query.OrderCreated, Descending: true, Limit: limit.PageRowsMax,
	}
	for scanLimit := maxIncidentsScanned; newest.Offset < scanLimit; newest.Offset += newest.Limit {
		page, err := r.Tables.For(ticket.Incident).List(newest)
		if err != nil {
			return found, err
		}
		scanLimit = min(scanLimit, page.Total)
		for i := range page.Rows {
			if row := &page.Rows[i]; len(majorReasons(r, row)) > 0 && findMajorIncident(r, row.ID) == nil {
				found.Candidates = append(found.Candidates, MajorCandidate{
					Incident: r.RecordSummary(row.ID), Reasons: majorReasons(r, row),
				})
			}
		}
	}
	return found, nil
}

// GetMajorCandidate returns an incident's major incident, if any, and, while it is unresolved, the rules by which it qualifies as one.
func GetMajorCandidate(_ context.Context, r *site.ReadContext, incident *record.State) (MajorCandidate, error) {
	view := MajorCandidate{Incident: r.RecordSummary(incident.ID), Reasons: []string{}, Major: findMajorIncident(r, incident.ID)}
	if row, listed := r.Tables.Row(incident.ID); listed && slices.Contains(unresolvedPhases, r.Desk.PhaseOf(incident)) {
		view.Reasons = majorReasons(r, &row)
	}
	return view, nil
}

// majorReasons returns the reasons why an incident qualifies as a major incident, judged by its priority, its service's continuity class
// and its number of child tickets.
func majorReasons(r *site.ReadContext, row *query.Row) []string {
	table, class := r.Tables.For(ticket.Incident), ""
	if id, err := site.ParseID(cmp.Or(table.Values(row, trait.FieldService)...)); err == nil && r.Cache.Get(id) != nil {
		class = r.Cache.Get(id).Shown(catalog.FieldContinuityClass).AsText()
	}
	// Either record can store a link. Count the links first, since most incidents have too few to be worth reading.
	rules, parts := continuityconfig.MajorIncidentRules(r.Config.Published().Configuration()), 0
	if len(table.Values(row, record.FieldLinks))+len(r.Tables.LinkingTo(row.ID)) >= rules.Parts {
		parts = len(r.Cache.LinkedAs(link.HasPart, row.ID))
	}
	return rules.Reasons(cmp.Or(table.Values(row, trait.FieldPriority)...), class, parts)
}

// findMajorIncident returns the primary major incident of a ticket or of its parent, or nil. It prefers one that was not rejected.
func findMajorIncident(r *site.ReadContext, id record.ID) (found *site.RecordSummary) {
	for _, incident := range slices.Insert(r.Cache.LinkedAs(link.PartOf, id), 0, id) {
		for _, state := range r.Cache.Referring(major.Kind, major.FieldIncident, incident) {
			summary := r.RecordSummary(Declarations(r.Cache, state)[0].ID)
			if found == nil || found.Status == major.Rejected {
				found = &summary
			}
		}
	}
	return found
}
