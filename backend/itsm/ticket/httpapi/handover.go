package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/handover"
)

// HandoverView is a note that the next shift has not taken over yet.
type HandoverView struct {
	ID      string    `json:"id"`
	HTML    string    `json:"html" doc:"sanitised"`
	Team    *api.Ref  `json:"team,omitempty"`
	By      *api.Ref  `json:"by"`
	At      time.Time `json:"at"`
	Pending bool      `json:"pending"`
}

// HandoverList lists the open handover notes for the user's teams.
type HandoverList struct {
	Notes []HandoverView `json:"notes"`
	Teams []api.Ref      `json:"teams" doc:"the user's teams, for a new note"`
}

// AttentionView is an open ticket that the next shift has to look at.
type AttentionView struct {
	api.RecordSummary
	Due       *time.Time `json:"due,omitempty" doc:"its next SLA deadline"`
	HeldUntil *time.Time `json:"heldUntil,omitempty" doc:"when its hold ends"`
}

// AttentionList lists the tickets for the next shift: first those that come up during it, by time, then overdue ones, most recent
// first.
type AttentionList struct {
	Tickets     []AttentionView `json:"tickets"`
	MoreComing  int             `json:"moreComing" doc:"further tickets that are due or come off hold during the shift"`
	MoreOverdue int             `json:"moreOverdue" doc:"further tickets that are already overdue"`
}

type attentionInput struct {
	Hours int    `query:"hours" default:"8" minimum:"1" maximum:"168" doc:"how long the next shift is, from now"`
	Team  string `query:"team" doc:"the id of a team; omit it for all tickets"`
}

// The number of tickets of each category in a new note. The limits are separate, so that a backlog cannot crowd out deadlines that can
// still be met.
const (
	maxHeld    = 30
	maxDue     = 30
	maxOverdue = 10
)

// registerHandover adds the routes that list the shift handover notes of the user's teams, and the tickets that the next shift must attend
// to.
func (s routes) registerHandover(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/handovers", "list-handovers", "List the last shift's handover notes for the user's teams",
		s.listHandovers,
	)
	api.Handle(router, http.MethodGet, "/handovers/attention", "list-attention",
		"List the tickets that are overdue, or are due or come off hold in the next shift, for a handover note", s.listAttention)
}

// listHandovers returns the user's teams, and the open handover notes for those teams or for no team, newest first.
func (s routes) listHandovers(ctx context.Context, _ *struct{}) (*api.Body[HandoverList], error) {
	v, err := s.Services(ctx, "api.listHandovers")
	if err != nil {
		return nil, err
	}
	list := HandoverList{Notes: []HandoverView{}, Teams: []api.Ref{}}
	mine := v.MyTeams()
	for _, key := range mine {
		if id, err := api.ParseID(key); err == nil && id != (record.ID{}) {
			list.Teams = append(list.Teams, *v.Ref(id))
		}
	}
	waiting := map[string][]string{query.FacetPhase: {string(workflow.Open)}, trait.FieldTeam: append(mine, query.None)}
	for _, id := range v.Tables.For(handover.Note).Matching(waiting) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		list.Notes = append(list.Notes, HandoverView{
			ID: id.String(), HTML: v.RenderMarkdown(state.Shown(trait.FieldDescription).AsText()),
			Team: v.Ref(state.Shown(trait.FieldTeam).AsRef()), By: v.Ref(state.Created.Author), At: state.Created.When().Time(),
			Pending: state.Pending > 0,
		})
	}
	slices.SortFunc(list.Notes, func(a, b HandoverView) int { return b.At.Compare(a.At) })
	return api.Respond(list, nil)
}

// listAttention returns the unresolved tickets that are overdue, fall due or come off hold within the next in.Hours, optionally for one
// team. Those that do not fit in a handover note are only counted. Restricted tickets are left out, because everybody reads the note.
func (s routes) listAttention(ctx context.Context, in *attentionInput) (*api.Body[AttentionList], error) {
	v, err := s.Services(ctx, "api.listAttention")
	if err != nil {
		return nil, err
	}
	end := clock.At(v.Now().Add(time.Duration(in.Hours) * time.Hour))
	table := v.Tables.For(ticket.Incident)
	wanted := map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}
	wanted[record.FieldRestrictedTo] = []string{query.None}
	if in.Team != "" {
		wanted[trait.FieldTeam] = []string{in.Team}
	}
	var found []attentionItem
	for _, id := range table.Matching(wanted) {
		row, there := table.Row(id)
		if !there {
			continue
		}
		if held := table.Date(&row, trait.FieldHeldUntil); held != 0 && held <= end {
			found = append(found, attentionItem{id, held, true})
		} else if row.Due != 0 && row.Due <= end {
			found = append(found, attentionItem{id, row.Due, false})
		}
	}
	list := AttentionList{Tickets: []AttentionView{}}
	found, list.MoreComing, list.MoreOverdue = selectForHandover(found, clock.At(v.Now()))
	for _, item := range found {
		view, at := AttentionView{RecordSummary: v.RecordSummary(item.ticket)}, item.at.Time()
		if item.held {
			view.HeldUntil = &at
		} else {
			view.Due = &at
		}
		list.Tickets = append(list.Tickets, view)
	}
	return api.Respond(list, nil)
}

// attentionItem is a ticket with the time at which it is due or its hold ends.
type attentionItem struct {
	ticket record.ID
	at     clock.Stamp
	held   bool
}

// selectForHandover picks a limited number of tickets for a shift handover note: the next to come off hold or fall due, then the most
// recently overdue. moreComing and moreOverdue count those that it left out. It sorts found in place.
func selectForHandover(found []attentionItem, now clock.Stamp) (chosen []attentionItem, moreComing, moreOverdue int) {
	earliestFirst := func(a, b attentionItem) int { return cmp.Compare(a.at, b.at) }
	slices.SortFunc(found, earliestFirst)
	var held, due, overdue []attentionItem
	for _, item := range found {
		switch {
		case item.held:
			held = append(held, item)
		case item.at > now:
			due = append(due, item)
		default:
			overdue = append(overdue, item)
		}
	}
	coming := slices.Concat(held[:min(len(held), maxHeld)], due[:min(len(due), maxDue)])
	slices.SortStableFunc(coming, earliestFirst)
	slices.Reverse(overdue)
	latest := overdue[:min(len(overdue), maxOverdue)]
	return slices.Concat(coming, latest), len(held) + len(due) - len(coming), len(overdue) - len(latest)
}
