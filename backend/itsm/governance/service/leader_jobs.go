package connector

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// governanceInterval is how soon conditions that depend on the date or on metrics are noticed. In every time zone, days start on a
// quarter of an hour.
const governanceInterval = 15 * time.Minute

// whenChanged wraps a task so that it only runs when records of the given kinds or the configuration have changed, and otherwise
// once every governanceInterval.
func (c *Connector) whenChanged(task func(context.Context) error, kinds ...string) func(context.Context) error {
	var seen []query.Version
	var lastRun time.Time
	var seenRules *desk.Rulebook
	return func(ctx context.Context) error {
		var versions []query.Version
		for _, kind := range kinds {
			versions = append(versions, c.Services.Tables.For(kind).Version())
		}
		now := c.Services.Now().Truncate(governanceInterval)
		rules := c.desk.Rulebook()
		if now.Equal(lastRun) && slices.Equal(versions, seen) && rules == seenRules {
			return nil
		}
		if err := task(ctx); err != nil {
			return err
		}
		seen, lastRun, seenRules = versions, now, rules
		return nil
	}
}

// applyAccessRules commits the edits that access grants and review campaigns currently require.
func (c *Connector) applyAccessRules(ctx context.Context) error {
	drafts, err := governanceservice.AccessEdits(c.desk, c.SiteFor(c.desk.CommittedRecords(), &record.State{}), c.Services.Now())
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err := c.commit(ctx, batch...); err != nil {
			return err
		}
	}
	return nil
}

// recordControlResults records when a control becomes effective or ineffective, so that reports can show when it last was effective.
func (c *Connector) recordControlResults(ctx context.Context) error {
	updates, err := governanceservice.ControlStatusUpdates(ctx, c.Services)
	if err != nil || len(updates) == 0 {
		return err
	}
	return c.upsert(ctx, updates...)
}
