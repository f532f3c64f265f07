package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// SLANotice reports that a ticket's running SLA clock reached a warning threshold or was breached.
type SLANotice struct {
	ID      string     `json:"id" doc:"a stable id, so that clients do not notify twice"`
	Record  site.Ref   `json:"record"`
	Clock   string     `json:"clock" enum:"first_response,next_update,resolution,approval,agreement"`
	Label   i18n.Text  `json:"label" doc:"the label of the SLA clock"`
	Party   string     `json:"party,omitempty" doc:"for an agreement: the team or supplier"`
	Step    string     `json:"step,omitempty" doc:"the threshold, such as 75% or 30 minutes before; absent for a breach"`
	Summary i18n.Text  `json:"summary" doc:"the SLA target and the threshold, as display text"`
	At      time.Time  `json:"at" doc:"when the threshold was reached"`
	Due     *time.Time `json:"due,omitempty"`
}

// maxNoticeTickets limits the tickets examined, separately for those that are long overdue and for the others, so that a backlog hides
// no new warning. Those due first are kept.
const maxNoticeTickets = 100

// longOverdue is how long after its deadline a ticket belongs to the backlog.
const longOverdue = time.Hour

// ActorsOpenTickets returns the open tickets with a due date that are assigned to the actor or unassigned in the actor's teams, earliest
// due first. It returns at most maxNoticeTickets that are overdue by more than longOverdue, and at most as many others.
func ActorsOpenTickets(v *site.Services) []query.Row {
	table := v.Tables.For(ticket.Incident)
	open := []string{string(workflow.Open)}
	ids := table.Matching(map[string][]string{query.FacetPhase: open, trait.FieldAssignee: {v.Actor.Person.String()}})
	ids = append(slices.Clip(ids), table.Matching(map[string][]string{
		query.FacetPhase: open, trait.FieldAssignee: {query.None}, trait.FieldTeam: v.MyTeams(),
	})...)
	var rows []query.Row
	for _, id := range ids {
		if row, listed := table.Row(id); listed && row.Due != 0 {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b query.Row) int { return cmp.Compare(a.Due, b.Due) })
	backlog, _ := slices.BinarySearchFunc(rows, v.Now().Add(-longOverdue), func(row query.Row, limit time.Time) int {
		return row.Due.Time().Compare(limit)
	})
	return slices.Concat(rows[:min(backlog, maxNoticeTickets)], rows[backlog:min(len(rows), backlog+maxNoticeTickets)])
}

// LatestSLANotices returns the newest reminder or breach of each running SLA clock of a ticket.
func LatestSLANotices(v *site.Services, state *record.State) []SLANotice {
	reminders, breaches := state.Fields[trait.FieldReminders].Items, state.Fields[trait.FieldBreaches].Items
	if len(reminders)+len(breaches) == 0 {
		return nil
	}
	var notices []SLANotice
	for _, c := range Clocks(v.Desk, state, v.Now()) {
		if c.Status != sla.Running {
			continue
		}
		var newest *SLANotice
		note := func(item *record.Item, step string) {
			if at := item.When().Time(); newest == nil || !at.Before(newest.At) {
				newest = &SLANotice{
					ID: item.ID.String(), Clock: string(c.Metric), Label: ClockLabels[string(c.Metric)],
					Party: c.PartyName, Step: step,
					At: at,
				}
			}
		}
		for i := range reminders {
			if r, ok := ticket.ParseReminder(reminders[i].Value); ok && r.Metric == string(c.Metric) && r.Party == c.Party &&
				sameMillisecond(r.Start, c.Start) {
				note(&reminders[i], r.Step)
			}
		}
		for i := range breaches {
			b, retracted, ok := ticket.ParseBreach(breaches[i].Value)
			if ok && !retracted && len(c.Breaches) > 0 && b.Metric == string(c.Metric) && b.Party == c.Party &&
				sameMillisecond(b.Start, c.Start) {
				note(&breaches[i], "")
			}
		}
		if newest != nil {
			due := c.Deadline.Due
			newest.Record, newest.Due = *v.Ref(state.ID), &due
			newest.Summary = newest.summary()
			notices = append(notices, *newest)
		}
	}
	return notices
}

// summary returns the text of an SLA warning or breach: the target's name with the percentage of time used, the minutes left, or that it
// is overdue. It reads the threshold from n.Step, such as "75%" or "30 minutes before".
func (n *SLANotice) summary() i18n.Text {
	target := n.Label
	if n.Party != "" {
		target = i18n.Verbatim(n.Party)
	}
	threshold, err := sla.ParseReminder(sla.Metric(n.Clock), n.Step)
	minutes := int64(threshold.Offset.Abs() / time.Minute)
	switch {
	case err == nil && threshold.Percent > 0 && threshold.Percent != 100:
		return i18n.T("ticket.slaUsed", "{{.target}}: {{.percent}}% of the time used", "target", target, "percent", threshold.Percent)
	case err == nil && threshold.Offset < 0:
		return i18n.N(
			"ticket.slaDueWithin", minutes, "{{.target}}: due within {{.count}} minute", "{{.target}}: due within {{.count}} minutes",
			"target", target,
		)
	case err == nil && threshold.Offset > 0:
		return i18n.N(
			"ticket.slaOverdueBy", minutes, "{{.target}}: overdue by {{.count}} minute", "{{.target}}: overdue by {{.count}} minutes",
			"target", target,
		)
	}
	return i18n.T("ticket.slaOverdue", "{{.target}}: overdue", "target", target)
}

// sameMillisecond compares two times at the precision with which records store them.
func sameMillisecond(a, b time.Time) bool { return a.UnixMilli() == b.UnixMilli() }

// describeSLAEntry returns the display text of a stored SLA reminder or breach, with a check mark before a retracted breach. It reports
// false for any other value.
func describeSLAEntry(_ *site.Services, _ string, value record.Value) (i18n.Text, bool) {
	if reminder, ok := ticket.ParseReminder(value); ok {
		notice := SLANotice{Clock: reminder.Metric, Label: clockLabel(reminder.Metric, reminder.Party), Step: reminder.Step}
		return notice.summary(), true
	}
	breach, retracted, ok := ticket.ParseBreach(value)
	if !ok {
		return i18n.Text{}, false
	}
	target := i18n.Verbatim(breach.Target)
	if parsed, err := sla.ParseTarget(breach.Target); err == nil {
		target = parsed.Text()
	}
	text := i18n.Join(": ", clockLabel(breach.Metric, breach.Party), target)
	if retracted {
		text = i18n.Join(" ", i18n.Verbatim("✓"), text)
	}
	return text, true
}

// clockLabel returns the name of the party to an OLA or underpinning contract, or else the label of an SLA timer.
func clockLabel(metric, party string) i18n.Text {
	if label, known := ClockLabels[metric]; known && party == "" {
		return label
	}
	return i18n.Verbatim(cmp.Or(party, metric))
}

// SLANotices lists the user's SLA notices.
type SLANotices struct {
	Notices []SLANotice `json:"notices"`
}

// ListSLANotices returns the latest SLA warnings and breaches of the user's open tickets and of their teams' unassigned ones, earliest
// deadline first, whether or not the leader has recorded them. Clients are told to fetch again when the next one falls due.
func ListSLANotices(_ context.Context, r *site.ReadContext) (SLANotices, error) {
	all := SLANotices{Notices: []SLANotice{}}
	for _, row := range ActorsOpenTickets(r.Services) {
		state, err := r.Store.View(row.ID)
		if err != nil {
			return SLANotices{}, err
		}
		if state != nil {
			predicted, next := WithDueSLAEntries(r.Desk, state, r.Now())
			r.Refresh.Set(next)
			all.Notices = append(all.Notices, LatestSLANotices(r.Services, predicted)...)
		}
	}
	slices.SortStableFunc(all.Notices, func(a, b SLANotice) int {
		return cmp.Or(site.CompareDeadlines(a.Due, b.Due), a.At.Compare(b.At))
	})
	return all, nil
}
