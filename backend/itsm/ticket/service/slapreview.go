package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/site/configsync"
	"holdfast/backend/site/metriccache"
)

// SLAImpact previews how edits to calendars and SLAs would affect open tickets.
type SLAImpact struct {
	Tickets  int               `json:"tickets" doc:"the number of open tickets examined"`
	Left     int               `json:"left" doc:"the number of open tickets not examined; see the parameter all"`
	Earlier  int               `json:"earlier" doc:"tickets in which a target would be due earlier, or be new"`
	Later    int               `json:"later" doc:"other tickets, in which a target would be due later, or be gone"`
	Overdue  int               `json:"overdue" doc:"tickets among the earlier ones that would be overdue at once"`
	Past     PastSLACompliance `json:"past"`
	Examples []DueDateShift    `json:"examples" doc:"the first targets that would move, by new due date"`
}

// DueDateShift is a target of a ticket whose due date would change.
type DueDateShift struct {
	ID     string     `json:"id"`
	Number string     `json:"number"`
	Title  string     `json:"title"`
	Target i18n.Text  `json:"target"`
	Before *time.Time `json:"before"`
	After  *time.Time `json:"after"`
}

// PastSLACompliance compares the actual SLA compliance of finished tickets, in percent, with the compliance under the draft.
type PastSLACompliance struct {
	Tickets int      `json:"tickets" doc:"the number of recent tickets examined"`
	Left    int      `json:"left"`
	Kept    *float64 `json:"kept,omitempty"`
	Would   *float64 `json:"would,omitempty"`
}

const (
	maxPreviewExamples = 20
	// maxPastTickets limits the finished tickets that a preview reads while somebody types.
	maxPastTickets = 1000
)

// DraftDesks builds desks that work by the configuration's draft; see configedit.Repository.
type DraftDesks interface {
	DraftDesks(ctx context.Context, path, text string) (draft, retroactive *desk.Desk, err error)
}

// PreviewSLAs reports what publishing the draft, with the file at path replaced by text, would change for due times and SLA compliance.
// Without all, it reads only the newest tickets.
func PreviewSLAs(ctx context.Context, v *site.Services, config DraftDesks, path, text string, all bool) (SLAImpact, error) {
	draft, retroactive, err := config.DraftDesks(ctx, path, text)
	if err != nil {
		return SLAImpact{}, err
	}
	draft, retroactive = v.ForSameReader(draft), v.ForSameReader(retroactive)
	effects, err := compareDueTimes(ctx, v, draft, all)
	if err != nil || retroactive == nil {
		return effects, err
	}
	effects.Past, err = compareCompliance(ctx, v, retroactive, all)
	return effects, err
}

// compareDueTimes counts the open tickets that would fall due earlier or later under a draft configuration, or become overdue at once, and
// lists up to maxPreviewExamples of them. Unless all is true, it may check only some of the tickets. It returns a partial result without an
// error if ctx ends, and Left counts the unchecked tickets.
func compareDueTimes(ctx context.Context, v *site.Services, draft *desk.Desk, all bool) (SLAImpact, error) {
	tickets, now := v.Tables.For(ticket.Incident), v.Now()
	open := tickets.Matching(map[string][]string{query.FacetPhase: {string(workflow.Open)}})
	rows := make([]query.Row, 0, len(open))
	for _, id := range open {
		if row, listed := tickets.Row(id); listed {
			rows = append(rows, row)
		}
	}
	effects := SLAImpact{Examples: []DueDateShift{}}
	for _, row := range configsync.PreviewRows(rows, all) {
		if ctx.Err() != nil {
			break
		}
		effects.Tickets++
		state, err := v.Store.View(row.ID)
		if err != nil {
			return effects, err
		}
		if state == nil {
			continue
		}
		shifts := shiftsOf(&row, Clocks(v.Desk, state, now), Clocks(draft, state, now))
		effects.Examples = append(effects.Examples, shifts...)
		if slices.ContainsFunc(shifts, func(s DueDateShift) bool { return s.isOverdueAt(now) }) {
			effects.Overdue++
		}
		if slices.ContainsFunc(shifts, func(s DueDateShift) bool { return site.CompareDeadlines(s.After, s.Before) < 0 }) {
			effects.Earlier++
		} else if len(shifts) > 0 {
			effects.Later++
		}
	}
	effects.Left = len(rows) - effects.Tickets
	slices.SortStableFunc(effects.Examples, func(a, b DueDateShift) int {
		return cmp.Or(site.CompareDeadlines(a.After, b.After), cmp.Compare(a.Number, b.Number))
	})
	effects.Examples = effects.Examples[:min(len(effects.Examples), maxPreviewExamples)]
	return effects, nil
}

// shiftsOf compares a ticket's running clocks under two configurations.
func shiftsOf(row *query.Row, before, after []sla.Clock) (shifts []DueDateShift) {
	var seen [][2]string
	for _, target := range slices.Concat(before, after) {
		dueIn := func(clocks []sla.Clock) *time.Time {
			for _, c := range clocks {
				if c.Metric == target.Metric && c.Party == target.Party && c.Status == sla.Running && !c.Deadline.Due.IsZero() {
					return &c.Deadline.Due
				}
			}
			return nil
		}
		key, was, is := [2]string{string(target.Metric), target.Party}, dueIn(before), dueIn(after)
		if !slices.Contains(seen, key) && site.CompareDeadlines(was, is) != 0 {
			label, isLabelled := ClockLabels[string(target.Metric)]
			if !isLabelled {
				label = i18n.Verbatim(cmp.Or(target.PartyName, target.Party))
			}
			shifts = append(shifts, DueDateShift{row.ID.String(), row.Number, row.Title, label, was, is})
		}
		seen = append(seen, key)
	}
	return shifts
}

// isOverdueAt reports whether the shift alone makes a target overdue.
func (s DueDateShift) isOverdueAt(now time.Time) bool {
	return s.After != nil && !s.After.After(now) && (s.Before == nil || s.Before.After(now))
}

// compareCompliance compares the SLA compliance of finished tickets with what it would have been under the draft configuration. Unless all
// is true, it checks only about the newest maxPastTickets.
func compareCompliance(ctx context.Context, v *site.Services, draft *desk.Desk, all bool) (past PastSLACompliance, err error) {
	table, now := v.Tables.For(ticket.Incident), v.Now()
	wanted := query.Request{
		Filters: map[string][]string{query.FacetPhase: {string(workflow.Resolved), string(workflow.Closed)}},
		Order:   query.OrderCreated, Descending: true, Limit: limit.PageRowsMax,
	}
	facts := map[*desk.Desk][]metrics.Fact{v.Desk: nil, draft: nil}
	for more := true; more && ctx.Err() == nil; wanted.Offset += wanted.Limit {
		page, err := table.List(wanted)
		if err != nil {
			return past, err
		}
		for _, row := range page.Rows {
			for at := range facts {
				fact, err := metriccache.ReadFact(ctx, v.Store, at, row.ID, now)
				if err != nil {
					return past, err
				}
				facts[at] = append(facts[at], fact)
			}
		}
		past.Tickets += len(page.Rows)
		past.Left = page.Total - past.Tickets
		more = past.Left > 0 && len(page.Rows) > 0 && (all || past.Tickets < maxPastTickets)
	}
	compliance, err := metrics.Standard().Lookup("sla")
	q := metrics.Query{Metric: compliance, Period: metrics.Period{To: now.Add(time.Second)}, Now: now}
	before := q.Total(metrics.PackFacts(facts[v.Desk]...))
	after := q.Total(metrics.PackFacts(facts[draft]...))
	past.Kept, past.Would = before.Value, after.Value
	return past, err
}
