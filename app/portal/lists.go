package portal

import (
	"cmp"
	"html/template"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// line is a record in a list.
type line struct {
	ID                            record.ID
	Number, Title, Status, Caller string
	Created                       clock.Stamp
}

func (v *visit) lineOf(state *record.State) line {
	one := line{
		ID: state.ID, Number: cmp.Or(state.Text(trait.FieldNumber), v.services.Provisional(state)), Title: state.Text(trait.FieldTitle),
		Status: v.Say(v.services.StatusOf(ticketservice.CurrentTicket(v.shelf, state))), Created: state.Created.When(),
	}
	if caller := state.Ref(trait.FieldCaller); caller != v.me.ID && (v.followsDirectly(state) || !v.follows(state)) {
		one.Caller = v.services.Desk.NameOf(caller)
	}
	return one
}

// colleagues gives the visitor and those who are in a team with them, as that is agreed.
func (v *visit) colleagues() []record.ID {
	shelf, ids := v.services.Desk.AgreedShelf(), []record.ID{v.me.ID}
	for _, team := range shelf.All(identity.Team, nil) {
		members := team.Refs(identity.FieldMembers)
		if v.me.Ref(identity.FieldTeam) != team.ID && !slices.Contains(members, v.me.ID) {
			continue
		}
		ids = append(ids, members...)
		for _, person := range shelf.Naming(identity.Person, identity.FieldTeam, team.ID) {
			if person.Ref(identity.FieldTeam) == team.ID {
				ids = append(ids, person.ID)
			}
		}
	}
	return ids
}

const linesShown = 25

// ticketsOf gives a page of the tickets that some people called for or the visitor watches, newest first.
func (v *visit) ticketsOf(callers []record.ID, offset int, phases ...workflow.Phase) (lines []line, more bool, err error) {
	table := v.services.Tables.For(ticket.Incident)
	wanted := query.Request{Only: []record.ID{}, Filters: map[string][]string{}, Order: query.OrderCreated, Descending: true, Offset: offset, Limit: linesShown}
	wanted.Only = append(wanted.Only, table.Having(map[string][]string{trait.FieldWatchers: {v.me.ID.String()}})...)
	wanted.Only = append(wanted.Only, table.Having(map[string][]string{trait.FieldCaller: uuid.UUIDs(callers).Strings()})...)
	if !slices.Contains(phases, desk.PhaseMerged) {
		survivors, err := v.survivorsOf(table, wanted.Only)
		if err != nil {
			return nil, false, err
		}
		wanted.Only = append(wanted.Only, survivors...)
	}
	for _, phase := range phases {
		wanted.Filters[query.FacetPhase] = append(wanted.Filters[query.FacetPhase], string(phase))
	}
	page, err := table.List(wanted)
	if err != nil {
		return nil, false, err
	}
	for _, row := range page.Rows {
		if state := v.shelf.One(row.ID); state != nil {
			lines = append(lines, v.lineOf(state))
		}
	}
	return lines, offset+linesShown < page.Total, nil
}

func (v *visit) home() (err error) {
	var page struct {
		Outages []string
		Asked   api.AskedOfYou
		Lines   []line
	}
	if v.Member() {
		if _, page.Outages, err = continuityapi.StatusHTML(v.services, false, time.UTC); err != nil {
			return err
		}
	}
	if page.Asked, err = v.services.Approvals(); err != nil {
		return err
	}
	if page.Lines, _, err = v.ticketsOf([]record.ID{v.me.ID}, 0, workflow.Open, workflow.Paused, workflow.Resolved); err != nil {
		return err
	}
	return v.show("home", v.Say("How can we help?"), page)
}

func (v *visit) tickets() error {
	from, _ := strconv.ParseUint(v.Typed("from"), 10, 24) // anything else is the beginning
	lines, more, err := v.ticketsOf(v.colleagues(), int(from), workflow.Open, workflow.Paused, workflow.Resolved, workflow.Closed, desk.PhaseMerged)
	if err != nil {
		return err
	}
	return v.show("tickets", v.Say("Your tickets and your team's"), map[string]any{"Lines": lines, "More": more, "Next": from + linesShown})
}

func (v *visit) status() error {
	html, _, err := continuityapi.StatusHTML(v.services, v.Language == identity.German, v.zone())
	if err != nil {
		return err
	}
	return v.show("status", v.Say("Status"), template.HTML(html))
}
