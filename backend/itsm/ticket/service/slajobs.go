package service

import (
	"context"
	"math"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/scheduler"
)

// Jobs returns the leader's jobs that record SLA breaches and reminders.
func Jobs() []scheduler.Job {
	return []scheduler.Job{
		{Name: "sla-breaches", Label: i18n.T("jobs.slaBreaches", "Recording SLA breaches"), Run: proposeBreaches},
		{Name: "sla-reminders", Label: i18n.T("jobs.slaReminders", "SLA reminders"), Run: proposeReminders},
	}
}

type slaChecks = map[record.ID]scheduler.Check

// proposeBreaches proposes the edits that record new SLA breaches of open, overdue tickets and retract wrongly recorded ones. The lists
// know which tickets are overdue, so no other ticket is read, and a ticket is skipped while its last check is still current.
func proposeBreaches(ctx context.Context, env *scheduler.Env) error {
	return slaScan{cache: env.Overdue, onlyOverdue: true, maxReads: math.MaxInt, edits: BreachEdits}.run(ctx, env, env.Rulebook())
}

// reminderChecks remembers when the SLA clocks of open tickets reach their next reminder step.
type reminderChecks struct{ scheduler.CheckCache }

// maxReminderReads limits the tickets that one run reads. After a start or a new configuration, the rest follow in later runs.
const maxReminderReads = 5000

// proposeReminders proposes the edits that record the reminder steps that the SLA clocks of open tickets have reached. It skips tickets
// whose last check is still current, and reads at most maxReminderReads others in one run. It does nothing if no SLA has reminder steps.
func proposeReminders(ctx context.Context, env *scheduler.Env) error {
	rules := env.Rulebook()
	if !rules.HasReminders {
		return nil
	}
	edits := func(d *desk.Desk, r record.Reader, state *record.State, now time.Time) ([]record.Draft, time.Time) {
		draft, next := ReminderEdit(d, r, state, now)
		if draft == nil {
			return nil, next
		}
		return []record.Draft{*draft}, next
	}
	return slaScan{cache: &scheduler.State[reminderChecks](env).CheckCache, maxReads: maxReminderReads, edits: edits}.run(ctx, env, rules)
}

// slaScan proposes the edits that are due on open tickets with a deadline, and remembers when to check each ticket again.
type slaScan struct {
	cache       *scheduler.CheckCache
	onlyOverdue bool
	maxReads    int
	edits       func(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (due []record.Draft, next time.Time)
}

func (s slaScan) run(ctx context.Context, env *scheduler.Env, rules *desk.Rulebook) error {
	return s.cache.Scan(rules, func(previous slaChecks) (slaChecks, error) {
		now, tickets := env.Now(), env.Tables.For(ticket.Incident)
		checks, proposals, read := make(slaChecks, len(previous)), env.Proposals(), 0
		for _, id := range tickets.Matching(map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
			row, listed := tickets.Row(id)
			if !listed || row.Due == 0 || s.onlyOverdue && row.Due.Time().After(now) {
				continue
			}
			if check, known := previous[id]; known && check.IsCurrent(&row, now) {
				checks[id] = check
				continue
			}
			if read++; read > s.maxReads {
				continue
			}
			state, err := env.Store.Committed(id)
			if err != nil {
				return nil, err
			}
			if state == nil {
				continue
			}
			drafts, next := s.edits(env.Desk, env.Store, state, now)
			// A proposal may be refused, and the lists may be ahead of the committed state. Then the ticket is checked again.
			if len(drafts) == 0 && state.Changed.At == row.Edited {
				checks[id] = scheduler.NewCheck(row.Edited, row.Due, next)
			}
			if err := proposals.Add(ctx, drafts...); err != nil {
				return nil, err
			}
		}
		return checks, proposals.Send(ctx)
	})
}
