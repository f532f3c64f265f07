package service

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/scheduler"
)

// correlationDelay lets simultaneous alerts arrive together, so that the most severe one names their incident.
const correlationDelay = 300 * time.Millisecond

// maxPause is the longest time between two runs of the job that counts as uninterrupted.
const maxPause = 3 * time.Minute

// correlator turns alerts into incidents, one batch of proposals at a time.
type correlator struct {
	mu       sync.Mutex
	proposed []record.EditID // by the last run
	sweepDue bool            // a sweep was asked for and has not run yet
	// The job runs every minute on the leader, so a longer pause means that this node was off or did not lead.
	leadingSince, lastRun time.Time
}

// run appends the edits that turn alerts into incidents, unless those of the last run are not decided yet. With sweep, it also handles
// stale alerts and ended change windows; a skipped sweep is made up for in the next run.
func (c *correlator) run(ctx context.Context, env *scheduler.Env, sweep bool) (err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := env.Now().Round(0) // the monotonic clock stops while a laptop sleeps
	if now.Sub(c.lastRun) > maxPause {
		c.leadingSince = now
	}
	c.lastRun = now
	c.sweepDue = c.sweepDue || sweep
	for _, id := range c.proposed {
		if _, undecided := env.Store.PendingEdit(id); undecided {
			return nil
		}
	}
	c.proposed, err = proposeCorrelation(ctx, env, Correlation{Sweep: c.sweepDue, Leading: now.Sub(c.leadingSince)})
	c.sweepDue = false
	return err
}

// proposeCorrelation saves the system edits that create, update or resolve incidents for the current alerts, and returns their ids. With
// pass.Sweep, it also handles stale alerts and alerts whose change window has ended.
func proposeCorrelation(ctx context.Context, env *scheduler.Env, pass Correlation) (proposed []record.EditID, err error) {
	before := env.Store.Revision()
	drafts, err := correlationDrafts(ctx, env, pass)
	if len(drafts) > 0 && env.Store.Revision() != before { // it may have seen only part of a batch of signals
		drafts, err = correlationDrafts(ctx, env, pass)
	}
	if err != nil {
		return nil, err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		ids, err := env.Paced.Append(ctx, batch...)
		if proposed = append(proposed, ids...); err != nil {
			return proposed, err
		}
	}
	return proposed, nil
}

// correlationDrafts returns, without saving them, the system edits that create, update or resolve incidents for the current alerts. With
// pass.Sweep, it also handles stale alerts and alerts whose change window has ended.
func correlationDrafts(ctx context.Context, env *scheduler.Env, pass Correlation) ([]record.Draft, error) {
	env.CatchUp(ctx)
	if env.Tables.For(alert.Kind).Len() == 0 || ctx.Err() != nil {
		return nil, nil
	}
	now, records := env.Now(), env.Desk.CommittedRecords()
	silences := sync.OnceValue(func() map[record.ID]record.ID { return silencedRecords(env, records, now) })
	pass.Now, pass.Silence = now, func(id record.ID) record.ID { return silences()[id] }
	drafts, err := correlateAlerts(env.Desk, pass)
	return drafts, cmp.Or(err, records.Err())
}

// silencedRecords maps each asset and service that a change affects right now, directly or through dependencies, to that change. A change
// counts between its planned start and end, if it is scheduled or being implemented and is not on hold.
func silencedRecords(env *scheduler.Env, records *desk.RecordCache, now time.Time) map[record.ID]record.ID {
	silenced := map[record.ID]record.ID{}
	for _, planned := range records.Find(change.Change, map[string][]string{trait.FieldStatus: {change.Scheduled, change.Implement}}) {
		if now.Before(planned.Time(trait.FieldStart)) || !now.Before(planned.Time(trait.FieldEnd)) ||
			planned.Shown(change.FieldOnHold).AsFlag() {
			continue
		}
		for _, id := range impact.Reach(planned.Refs(change.FieldAssets, change.FieldServices), impact.Breaks, env.Tables.Relations) {
			silenced[id] = planned.ID
		}
	}
	return silenced
}
