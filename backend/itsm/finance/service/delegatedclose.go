package service

import (
	"cmp"
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/scheduler"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// DelegatedCloseJob returns the leader's job that books the restricted costs which the person who closed a month could not read.
func DelegatedCloseJob() scheduler.Job {
	return scheduler.Job{
		Name: "delegated-close", Label: i18n.T("jobs.delegatedClose", "Booking restricted costs"),
		Interval: 10 * time.Second, Run: bookDelegatedCosts,
	}
}

// bookDelegatedCosts saves the missing statements of all committed closes, the oldest first.
func bookDelegatedCosts(ctx context.Context, env *scheduler.Env) error {
	services := scheduler.State[site.Services](env)
	if services.Desk == nil { // the leader's jobs start before the site is fully open
		return nil
	}
	committed, records := env.Desk.CommittedRecords(), env.Desk.Records()
	for _, event := range finance.ReadJournal(committed.Get).Closes {
		for _, team := range event.Delegated {
			if records.Get(finance.StatementID(event.Batch, finance.Book{Team: team}, 0)) != nil {
				continue
			}
			env.CatchUp(ctx)
			if err := bookTeamCosts(ctx, services.NewReadContext(), event, team); err != nil {
				return err
			}
		}
	}
	return cmp.Or(committed.Err(), records.Err())
}

// bookTeamCosts saves a team's statements of a close, unless those of an earlier month are still missing.
func bookTeamCosts(ctx context.Context, r *site.ReadContext, event finance.Event, team record.ID) error {
	var statements map[string]*finance.Statement
	err := withBooks(ctx, r, r.Zone(), func(b *Books, _ *metrics.Facts) {
		if b.Closed.Awaited[team] == event.Month {
			statements = finance.Statements(b.ToBook(event.Month), team)
		}
	})
	if err = cmp.Or(err, r.Cache.Err()); err != nil || statements == nil {
		return err
	}
	drafts, err := StatementDrafts(r.Desk, desk.Actor{}, event, team, statements)
	if err != nil {
		return err
	}
	for i := range drafts {
		drafts[i].Action = desk.ActionUpsert // obsolete if another leader has created the record
	}
	_, err = r.Desk.Store().Append(ctx, drafts...)
	return err
}
