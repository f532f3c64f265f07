package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// ClockNotice is a step to which the running clock of a ticket has come, or the promise that it broke.
type ClockNotice struct {
	ID     string     `json:"id" doc:"stays the same, so that nobody is told twice"`
	Record api.Ref    `json:"record"`
	Clock  string     `json:"clock" enum:"first_response,next_update,resolution,approval,agreement"`
	Label  string     `json:"label" doc:"what people call the clock"`
	Party  string     `json:"party,omitempty" doc:"of an agreement: the team or supplier"`
	Step   string     `json:"step,omitempty" doc:"such as 75% or 30 minutes before; left out where the promise is broken"`
	At     time.Time  `json:"at" doc:"when it came to that"`
	Due    *time.Time `json:"due,omitempty"`
}

// ClockNotices are those that somebody is to take notice of.
type ClockNotices struct {
	Notices []ClockNotice `json:"notices"`
}

// noticedMax bounds how many tickets are looked at: those that are due first.
const noticedMax = 100

func (s routes) registerSLANotices(router huma.API) {
	api.Handle(router, http.MethodGet, "/clock-notices", "list-clock-notices",
		"Whose time is running out or over, of your tickets and of those that nobody in your teams has taken", s.clockNotices)
}

func (s routes) clockNotices(_ context.Context, _ *struct{}) (*api.Body[ClockNotices], error) {
	v, err := s.Services("api.clockNotices")
	if err != nil {
		return nil, err
	}
	all := ClockNotices{Notices: []ClockNotice{}}
	for _, row := range minded(v) {
		state, err := v.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		if state != nil {
			all.Notices = append(all.Notices, noticesOf(v, state)...)
		}
	}
	slices.SortStableFunc(all.Notices, func(a, b ClockNotice) int { return cmp.Or(api.CompareDeadlines(a.Due, b.Due), a.At.Compare(b.At)) })
	return api.Respond(all, nil)
}

// minded gives the open tickets that whoever works here is to look after, by when they are due.
func minded(v *api.Services) []query.Row {
	table := v.Tables.For(ticket.Incident)
	open := []string{string(workflow.Open)}
	ids := table.Having(map[string][]string{query.FacetPhase: open, trait.FieldAssignee: {v.Actor.Person.String()}})
	ids = append(slices.Clip(ids), table.Having(map[string][]string{
		query.FacetPhase: open, trait.FieldAssignee: {query.None}, trait.FieldTeam: v.MyTeams(),
	})...)
	var rows []query.Row
	for _, id := range ids {
		if row, listed := table.Row(id); listed && row.Due != 0 {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b query.Row) int { return cmp.Compare(a.Due, b.Due) })
	return rows[:min(len(rows), noticedMax)]
}

// noticesOf gives the newest that was noted of each running clock of a ticket.
func noticesOf(v *api.Services, state *record.State) []ClockNotice {
	reminders, breaches := state.Fields[ticket.FieldReminders].Items, state.Fields[ticket.FieldBreaches].Items
	if len(reminders)+len(breaches) == 0 {
		return nil
	}
	var notices []ClockNotice
	for _, c := range ticketservice.Clocks(v.Desk, state, v.Now()) {
		if c.Condition != sla.Running {
			continue
		}
		var newest *ClockNotice
		note := func(item *record.Item, step string) {
			if at := item.When().Time(); newest == nil || !at.Before(newest.At) {
				newest = &ClockNotice{ID: item.ID.String(), Clock: string(c.Metric), Label: ClockLabels[string(c.Metric)], Party: c.PartyName, Step: step, At: at}
			}
		}
		for i := range reminders {
			if r, ok := ticket.ReminderIn(reminders[i].Value); ok && r.Metric == string(c.Metric) && r.Party == c.Party && same(r.Start, c.Start) {
				note(&reminders[i], r.Step)
			}
		}
		for i := range breaches {
			b, untrue, ok := ticket.BreachIn(breaches[i].Value)
			if ok && !untrue && len(c.Breaches) > 0 && b.Metric == string(c.Metric) && b.Party == c.Party && same(b.Start, c.Start) {
				note(&breaches[i], "")
			}
		}
		if newest != nil {
			due := c.Deadline.Due
			newest.Record, newest.Due = *v.Ref(state.ID), &due
			notices = append(notices, *newest)
		}
	}
	return notices
}

// same compares two instants as records keep them.
func same(a, b time.Time) bool { return a.UnixMilli() == b.UnixMilli() }

// describeSLAEntry returns the display text of an SLA reminder or breach.
func describeSLAEntry(_ *api.Services, _ string, value record.Value) (string, bool) {
	if reminder, ok := ticket.ReminderIn(value); ok {
		return cmp.Or(reminder.Party, ClockLabels[reminder.Metric], reminder.Metric) + ": " + reminder.Step, true
	}
	if breach, untrue, ok := ticket.BreachIn(value); ok {
		words := cmp.Or(breach.Party, ClockLabels[breach.Metric], breach.Metric) + ": " + breach.Target
		if untrue {
			words = "✓ " + words
		}
		return words, true
	}
	return "", false
}
