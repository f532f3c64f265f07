package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/handover"
	"holdfast/backend/site"
)

// The number of tickets of each category in a new note. The limits are separate, so that a backlog cannot crowd out deadlines that can
// still be met.
const (
	maxHeld    = 30
	maxDue     = 30
	maxOverdue = 10
)

// AttentionItem is a ticket with the time at which it is due or its hold ends.
type AttentionItem struct {
	Ticket record.ID
	At     clock.Stamp
	Held   bool
}

// SelectForHandover picks a limited number of tickets for a shift handover note: the next to come off hold or fall due, then the most
// recently overdue. moreComing and moreOverdue count those that it left out. It sorts found in place.
func SelectForHandover(found []AttentionItem, now clock.Stamp) (chosen []AttentionItem, moreComing, moreOverdue int) {
	earliestFirst := func(a, b AttentionItem) int { return cmp.Compare(a.At, b.At) }
	slices.SortFunc(found, earliestFirst)
	var held, due, overdue []AttentionItem
	for _, item := range found {
		switch {
		case item.Held:
			held = append(held, item)
		case item.At > now:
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

// HandoverView is a note that the next shift has not taken over yet.
type HandoverView struct {
	ID      string    `json:"id"`
	HTML    string    `json:"html" doc:"sanitised"`
	Team    *site.Ref `json:"team,omitempty"`
	By      *site.Ref `json:"by"`
	At      time.Time `json:"at"`
	Pending bool      `json:"pending"`
}

// HandoverList lists the open handover notes for the user's teams.
type HandoverList struct {
	Notes []HandoverView `json:"notes"`
	Teams []site.Ref     `json:"teams" doc:"the user's teams, for a new note"`
}

// AttentionView is an open ticket that the next shift has to look at.
type AttentionView struct {
	site.RecordSummary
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

type AttentionInput struct {
	Hours int    `query:"hours" default:"8" minimum:"1" maximum:"168" doc:"how long the next shift is, from now"`
	Team  string `query:"team" doc:"the id of a team; omit it for all tickets"`
}

// ListHandovers returns the user's teams, and the open handover notes for those teams or for no team, newest first.
func ListHandovers(_ context.Context, r *site.ReadContext) (HandoverList, error) {
	list := HandoverList{Notes: []HandoverView{}, Teams: []site.Ref{}}
	mine := r.MyTeams()
	for _, key := range mine {
		if id, err := site.ParseID(key); err == nil && id != (record.ID{}) {
			list.Teams = append(list.Teams, *r.Ref(id))
		}
	}
	waiting := map[string][]string{query.FacetPhase: {string(workflow.Open)}, trait.FieldTeam: append(mine, query.None)}
	for _, id := range r.Tables.For(handover.Note).Matching(waiting) {
		state, err := r.Store.View(id)
		if err != nil {
			return HandoverList{}, err
		}
		if state == nil {
			continue
		}
		list.Notes = append(list.Notes, HandoverView{
			ID: id.String(), HTML: r.RenderMarkdown(state.Shown(trait.FieldDescription).AsText()),
			Team: r.Ref(state.Shown(trait.FieldTeam).AsRef()), By: r.Ref(state.Created.Author), At: state.Created.When().Time(),
			Pending: state.Pending > 0,
		})
	}
	slices.SortFunc(list.Notes, func(a, b HandoverView) int { return b.At.Compare(a.At) })
	return list, nil
}

// ListAttention returns the unresolved tickets that are overdue, fall due or come off hold within the next in.Hours, optionally for one
// team. Those that do not fit in a handover note are only counted. Restricted tickets are left out, because everybody reads the note.
func ListAttention(_ context.Context, r *site.ReadContext, in *AttentionInput) (AttentionList, error) {
	end := clock.At(r.Now().Add(time.Duration(in.Hours) * time.Hour))
	table := r.Tables.For(ticket.Incident)
	wanted := map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}
	wanted[record.FieldRestrictedTo] = []string{query.None}
	if in.Team != "" {
		wanted[trait.FieldTeam] = []string{in.Team}
	}
	var found []AttentionItem
	for _, id := range table.Matching(wanted) {
		row, there := table.Row(id)
		if !there {
			continue
		}
		if held := table.Date(&row, trait.FieldHeldUntil); held != 0 && held <= end {
			found = append(found, AttentionItem{Ticket: id, At: held, Held: true})
		} else if row.Due != 0 && row.Due <= end {
			found = append(found, AttentionItem{Ticket: id, At: row.Due, Held: false})
		}
	}
	list := AttentionList{Tickets: []AttentionView{}}
	found, list.MoreComing, list.MoreOverdue = SelectForHandover(found, clock.At(r.Now()))
	for _, item := range found {
		view, at := AttentionView{RecordSummary: r.RecordSummary(item.Ticket)}, item.At.Time()
		if item.Held {
			view.HeldUntil = &at
		} else {
			view.Due = &at
		}
		list.Tickets = append(list.Tickets, view)
	}
	return list, nil
}
