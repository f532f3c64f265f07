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

// listRow is a record as a list shows it.
type listRow struct {
	ID                            record.ID
	Number, Title, Status, Caller string
	Created                       clock.Stamp
}

func (v *visit) newListRow(state *record.State) listRow {
	one := listRow{
		ID: state.ID, Number: cmp.Or(state.Text(trait.FieldNumber), v.services.Provisional(state)), Title: state.Text(trait.FieldTitle),
		Status: v.Translate(v.services.StatusLabel(ticketservice.CurrentTicket(v.records, state))), Created: state.Created.When(),
	}
	if requester := state.Ref(trait.FieldCaller); requester != v.person.ID && (v.followsDirectly(state) || !v.follows(state)) {
		one.Caller = v.services.Desk.NameOf(requester)
	}
	return one
}

// colleagues returns the ids of the visitor and of everyone in the same teams, according to committed data.
func (v *visit) colleagues() []record.ID {
	shelf, ids := v.services.Desk.CommittedRecords(), []record.ID{v.person.ID}
	for _, team := range shelf.Find(identity.Team, nil) {
		members := team.Refs(identity.FieldMembers)
		if v.person.Ref(identity.FieldTeam) != team.ID && !slices.Contains(members, v.person.ID) {
			continue
		}
		ids = append(ids, members...)
		for _, person := range shelf.Referring(identity.Person, identity.FieldTeam, team.ID) {
			if person.Ref(identity.FieldTeam) == team.ID {
				ids = append(ids, person.ID)
			}
		}
	}
	return ids
}

const pageSize = 25

// listTickets returns, newest first, one page of the tickets that the given people requested or that the visitor watches.
func (v *visit) listTickets(requesters []record.ID, offset int, phases ...workflow.Phase) (lines []listRow, more bool, err error) {
	table := v.services.Tables.For(ticket.Incident)
	wanted := query.Request{
		Only: []record.ID{}, Filters: map[string][]string{}, Order: query.OrderCreated, Descending: true, Offset: offset, Limit: pageSize,
	}
	wanted.Only = append(wanted.Only, table.Matching(map[string][]string{trait.FieldWatchers: {v.person.ID.String()}})...)
	wanted.Only = append(wanted.Only, table.Matching(map[string][]string{trait.FieldCaller: uuid.UUIDs(requesters).Strings()})...)
	if !slices.Contains(phases, desk.PhaseMerged) {
		survivors, err := v.mergeTargets(table, wanted.Only)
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
		if state := v.records.Get(row.ID); state != nil {
			lines = append(lines, v.newListRow(state))
		}
	}
	return lines, offset+pageSize < page.Total, nil
}

func (v *visit) homePage() (err error) {
	var page struct {
		Outages []string
		Asked   api.PendingApprovals
		Lines   []listRow
	}
	if v.IsMember() {
		if _, page.Outages, err = continuityapi.StatusHTML(v.services, false, time.UTC); err != nil {
			return err
		}
	}
	if page.Asked, err = v.services.PendingApprovals(); err != nil {
		return err
	}
	if page.Lines, _, err = v.listTickets([]record.ID{v.person.ID}, 0, workflow.Open, workflow.Paused, workflow.Resolved); err != nil {
		return err
	}
	return v.render("home", v.Translate("How can we help?"), page)
}

func (v *visit) ticketListPage() error {
	from, _ := strconv.ParseUint(v.FormValue("from"), 10, 24) // an invalid offset means the first page
	lines, more, err := v.listTickets(
		v.colleagues(), int(from), workflow.Open, workflow.Paused, workflow.Resolved, workflow.Closed, desk.PhaseMerged,
	)
	if err != nil {
		return err
	}
	return v.render("tickets", v.Translate("Your tickets and your team's"), map[string]any{
		"Lines": lines, "More": more, "Next": from + pageSize,
	})
}

func (v *visit) statusPage() error {
	html, _, err := continuityapi.StatusHTML(v.services, v.Language == identity.German, v.zone())
	if err != nil {
		return err
	}
	return v.render("status", v.Translate("Status"), template.HTML(html))
}
