package service

import (
	"context"

	"holdfast/backend/core/i18n"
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
	return env.Overdue.Scan(env.Rulebook(), func(previous slaChecks) (slaChecks, error) {
		now, tickets := env.Now(), env.Tables.For(ticket.Incident)
		checks, proposals := make(slaChecks, len(previous)), env.Proposals()
		for _, id := range tickets.Matching(map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
			row, listed := tickets.Row(id)
			if !listed || row.Due == 0 || row.Due.Time().After(now) {
				continue
			}
			if check, known := previous[id]; known && check.IsCurrent(&row, now) {
				checks[id] = check
				continue
			}
			state, err := env.Store.Committed(id)
			if err != nil {
				return nil, err
			}
			if state == nil {
				continue
			}
			drafts, next := BreachEdits(env.Desk, env.Store, state, now)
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
	return scheduler.State[reminderChecks](env).Scan(rules, func(previous slaChecks) (slaChecks, error) {
		now, tickets := env.Now(), env.Tables.For(ticket.Incident)
		checks, proposals, read := make(slaChecks, len(previous)), env.Proposals(), 0
		for _, id := range tickets.Matching(map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
			row, listed := tickets.Row(id)
			if !listed || row.Due == 0 {
				continue
			}
			if check, known := previous[id]; known && check.IsCurrent(&row, now) {
				checks[id] = check
				continue
			}
			if read++; read > maxReminderReads {
				continue
			}
			state, err := env.Store.Committed(id)
			if err != nil {
				return nil, err
			}
			if state == nil {
				continue
			}
			draft, next := ReminderEdit(env.Desk, env.Store, state, now)
			if draft == nil {
				if state.Changed.At == row.Edited {
					checks[id] = scheduler.NewCheck(row.Edited, row.Due, next)
				}
				continue
			}
			if err := proposals.Add(ctx, *draft); err != nil {
				return nil, err
			}
		}
		return checks, proposals.Send(ctx)
	})
}
