package service

import (
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/itsm/ticket"
)

// RotaOf reads an on-call rota together with its temporary overrides (covers).
func RotaOf(s *desk.RecordCache, state *record.State, now time.Time) rota.Rota {
	return rota.FromRecord(state, s.Referring(rota.KindCover, rota.FieldRota, state.ID), s.Get, now)
}

// PagingEdits returns, without saving them, the system edits that page the next person on call for unassigned high-priority incidents.
// Incidents that are older than the rota page nobody.
func PagingEdits(d *desk.Desk, now time.Time) (drafts []record.Draft, err error) {
	records, handled := d.CommittedRecords(), map[record.ID]bool{}
	rotas := records.Find(rota.Kind, nil)
	// A team's own rota takes precedence over the general ones.
	slices.SortStableFunc(rotas, func(a, b *record.State) int { return len(b.Shown(trait.FieldTeam)) - len(a.Shown(trait.FieldTeam)) })
	for _, state := range rotas {
		schedule := RotaOf(records, state, now)
		if len(schedule.EscalationChain(now)) == 0 {
			continue
		}
		for _, incident := range records.Find(ticket.Incident, pagingFilter(d, state)) {
			if handled[incident.ID] || incident.Created.When().Time().Before(state.Created.At.Time()) {
				continue
			}
			handled[incident.ID] = true
			pages, last := pagesOn(incident)
			if person := records.Get(schedule.NextToPage(pages, last, now)); person != nil && identity.IsActive(person) {
				drafts = append(drafts, pageDraft(incident, person, state, pages))
			}
		}
	}
	return drafts, records.Err()
}

// pagingFilter returns the list filter for the open, unassigned incidents that a rota pages for.
func pagingFilter(d *desk.Desk, rotaRecord *record.State) map[string][]string {
	wanted := map[string][]string{query.FacetPhase: {string(workflow.Open)}, trait.FieldAssignee: {query.None}}
	for i, level := range d.Rulebook().Priorities.Priorities() {
		if int64(i) < max(rotaRecord.Integer(rota.FieldPriority), 1) {
			wanted[trait.FieldPriority] = append(wanted[trait.FieldPriority], level.Key)
		}
	}
	if team := rotaRecord.Ref(trait.FieldTeam); team != (record.ID{}) {
		wanted[trait.FieldTeam] = []string{team.String()}
	}
	return wanted
}

// pagesOn returns how often somebody was paged for an incident, and when last.
func pagesOn(incident *record.State) (pages int, last time.Time) {
	for _, item := range incident.Fields[trait.FieldNotes].Items {
		if len(item.Value.AsNamed()[trait.ItemPaged]) > 0 {
			pages, last = pages+1, item.At.Time()
		}
	}
	return pages, last
}

// pageDraft returns the system edit that pages a person for a rota by adding a note to the incident. The note's id is derived from the
// number of earlier pages, so that two leaders page only once.
func pageDraft(incident, person, rotaRecord *record.State, earlierPages int) record.Draft {
	text := desk.LocaleOf(person).Text(i18n.T(
		"people.paged", "{{.name}} has been paged ({{.schedule}}).",
		"name", person.Text(identity.FieldTitle), "schedule", rotaRecord.Text(trait.FieldTitle),
	))
	mutations := desk.SystemNote(incident.ID, uuid.NewSHA1(incident.ID, []byte("call "+strconv.Itoa(earlierPages))), text, person.ID)
	mutations[0].Value = record.Named(map[string]record.Value{trait.ItemText: record.Text(text), trait.ItemPaged: record.Ref(person.ID)})
	return record.Draft{Space: incident.Space, Action: desk.ActionPage, Mutations: mutations}
}
