package service

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/itsm/ticket"
)

// RotaOf reads one with its covers.
func RotaOf(s *desk.Shelf, state *record.State, now time.Time) rota.Rota {
	return rota.Of(state, s.Naming(rota.KindCover, rota.FieldRota, state.ID), s.One, now)
}

// PagingEdits gives the system's edits that call somebody for the grave incidents that nobody has taken. What is older than its rota calls nobody.
func PagingEdits(d *desk.Desk, now time.Time) (drafts []record.Draft, err error) {
	shelf, settled := d.AgreedShelf(), map[record.ID]bool{}
	rotas := shelf.All(rota.Kind, nil)
	// A team's own goes before those for everybody.
	slices.SortStableFunc(rotas, func(a, b *record.State) int { return len(b.Shown(trait.FieldTeam)) - len(a.Shown(trait.FieldTeam)) })
	for _, state := range rotas {
		turns := RotaOf(shelf, state, now)
		if len(turns.Chain(now)) == 0 {
			continue
		}
		for _, incident := range shelf.All(ticket.Incident, calledFor(d, state)) {
			if settled[incident.ID] || incident.Created.When().Time().Before(state.Created.At.Time()) {
				continue
			}
			settled[incident.ID] = true
			calls, last := callsOn(incident)
			if person := shelf.One(turns.Next(calls, last, now)); person != nil && identity.Works(person) {
				drafts = append(drafts, callOut(incident, person, state, calls))
			}
		}
	}
	return drafts, shelf.Err()
}

func calledFor(d *desk.Desk, of *record.State) map[string][]string {
	wanted := map[string][]string{query.FacetPhase: {string(workflow.Open)}, trait.FieldAssignee: {query.None}}
	for i, level := range d.Rulebook().Priorities.Priorities() {
		if int64(i) < max(of.Integer(rota.FieldPriority), 1) {
			wanted[trait.FieldPriority] = append(wanted[trait.FieldPriority], level.Key)
		}
	}
	if team := of.Ref(trait.FieldTeam); team != (record.ID{}) {
		wanted[trait.FieldTeam] = []string{team.String()}
	}
	return wanted
}

func callsOn(incident *record.State) (calls int, last time.Time) {
	for _, item := range incident.Fields[trait.FieldNotes].Items {
		if len(item.Value.AsNamed()[trait.ItemCalled]) > 0 {
			calls, last = calls+1, item.At.Time()
		}
	}
	return calls, last
}

func callOut(incident, person, of *record.State, before int) record.Draft {
	text := fmt.Sprintf(desk.InLanguage(person, "%s is called out (%s).", "%s wird gerufen (%s)."), person.Text(identity.FieldTitle), of.Text(trait.FieldTitle))
	mutations := desk.SystemNote(incident.ID, uuid.NewSHA1(incident.ID, []byte("call "+strconv.Itoa(before))), text, person.ID)
	mutations[0].Value = record.Named(map[string]record.Value{trait.ItemText: record.Text(text), trait.ItemCalled: record.Ref(person.ID)})
	return record.Draft{Space: incident.Space, Action: desk.ActionCallOut, Mutations: mutations}
}
