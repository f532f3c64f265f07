package portal

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// listRow is a record as a list shows it.
type listRow struct {
	ID                            record.ID
	Number, Title, Status, Caller string
	Phase                         string
	Created                       clock.Stamp
}

// newListRow summarises a record for a list, with the status of the ticket that it was merged into, if any. The requester is named
// unless that is the visitor, or the visitor follows the ticket only through a merge.
func (v *visit) newListRow(state *record.State) listRow {
	current := ticketservice.CurrentTicket(v.records, state)
	row := listRow{
		ID: state.ID, Number: v.services.NumberOf(state), Title: state.Text(trait.FieldTitle),
		Status: v.Locale.Term(v.services.StatusLabel(current)), Phase: v.services.Desk.PhaseOf(current),
		Created: lineage.Whole(v.records.Reader(), state).Created.When(),
	}
	if requester := state.Ref(trait.FieldCaller); requester != v.person.ID && (v.followsDirectly(state) || !v.follows(state)) {
		row.Caller = v.services.Desk.NameOf(requester)
	}
	if !v.mayRead(state) && !v.followsDirectly(state) { // the title of somebody else's case, into which the visitor's was merged
		row.Title = v.Localize(pagingservice.RestrictedTitle)
	}
	return row
}

// colleagues returns the ids of the visitor and of everyone in the same teams, according to committed data.
func (v *visit) colleagues() []record.ID {
	records, ids := v.services.Desk.CommittedRecords(), []record.ID{v.person.ID}
	for _, team := range records.CurrentTeamsOf(v.person.ID) {
		ids = append(ids, records.MembersOf(team.ID)...)
	}
	return ids
}

const pageSize = 25

var allPhases = []workflow.Phase{workflow.Open, workflow.Paused, workflow.Resolved, workflow.Closed, desk.PhaseMerged}

// listTickets returns, newest first, one page of the tickets in the given phases that the requesters raised or the visitor watches, and
// that match a text unless it is empty.
func (v *visit) listTickets(
	requesters []record.ID, text string, offset int, phases ...workflow.Phase,
) (lines []listRow, more bool, err error) {
	table := v.services.Tables.For(ticket.Incident)
	request := query.Request{
		Only: []record.ID{}, Filters: map[string][]string{}, Order: query.OrderCreated, Descending: true, Offset: offset, Limit: pageSize,
	}
	request.Only = append(request.Only, table.Matching(map[string][]string{trait.FieldWatchers: {v.person.ID.String()}})...)
	request.Only = append(request.Only, table.Matching(map[string][]string{trait.FieldCaller: uuid.UUIDs(requesters).Strings()})...)
	if text != "" {
		if request.Only, err = v.findTickets(request.Only, text); err != nil || len(request.Only) == 0 {
			return nil, false, err
		}
	}
	for _, phase := range phases {
		request.Filters[query.FacetPhase] = append(request.Filters[query.FacetPhase], string(phase))
	}
	page, err := table.List(request)
	if err != nil {
		return nil, false, err
	}
	for _, row := range page.Rows {
		if state := v.records.Get(row.ID); state != nil && !conversion.IsFormer(state) &&
			(v.mayRead(state) || v.follows(state)) { // the list may lag behind
			lines = append(lines, v.newListRow(state))
		}
	}
	return lines, offset+pageSize < page.Total, nil
}

// currentTickets returns the visitor's newest unclosed tickets, up to pageSize. A merged one keeps its own number and title, and is listed
// while the ticket that it was merged into is not closed, unless that is listed itself.
func (v *visit) currentTickets() ([]listRow, error) {
	own, unclosed := []record.ID{v.person.ID}, []workflow.Phase{workflow.Open, workflow.Paused, workflow.Resolved}
	lines, _, err := v.listTickets(own, "", 0, unclosed...)
	if err != nil {
		return nil, err
	}
	merged, _, err := v.listTickets(own, "", 0, desk.PhaseMerged)
	for _, row := range merged {
		target := ticketservice.CurrentTicket(v.records, v.records.Get(row.ID))
		isTarget := func(line listRow) bool { return line.ID == target.ID }
		if slices.Contains(unclosed, workflow.Phase(row.Phase)) && !slices.ContainsFunc(lines, isTarget) {
			lines = append(lines, row)
		}
	}
	slices.SortStableFunc(lines, func(a, b listRow) int { return cmp.Compare(b.Created, a.Created) })
	return lines[:min(len(lines), pageSize)], err
}

// ticketListPage shows one page of the tickets of the visitor and their teams, including closed and merged ones, filtered by the
// search text in "q" if there is one.
func (v *visit) ticketListPage() error {
	from, _ := strconv.ParseUint(v.FormValue("from"), 10, 24) // an invalid offset means the first page
	lines, more, err := v.listTickets(v.colleagues(), v.searchText("q"), int(from), allPhases...)
	if err != nil {
		return err
	}
	title := i18n.T("portal.ownTicketsTitle", "Your tickets")
	if slices.ContainsFunc(v.colleagues(), func(id record.ID) bool { return id != v.person.ID }) {
		title = i18n.T("portal.ticketsTitle", "Your tickets and your team's tickets")
	}
	return v.render("tickets", v.Localize(title), map[string]any{
		"Lines": lines, "More": more, "Next": from + pageSize,
	})
}
