package scheduler

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
)

// Poller builds the leader's jobs that look for work at short intervals and wait for their edits to be decided.
type Poller struct {
	*Writer
	Now func() time.Time
	// PollInterval is how often the leader looks for work.
	PollInterval time.Duration
}

// PolledTask does the work that is due.
type PolledTask func(context.Context, *Poller) error

// Task returns a job that looks for work every poll interval, once the lists are current.
func (p *Poller) Task(name string, label i18n.Text, run PolledTask) Job {
	return Job{
		Name: name, Label: label, Pause: p.PollInterval, Retry: time.Minute,
		Run: func(ctx context.Context, _ *Env) error {
			p.CatchUp(ctx)
			return run(ctx, p)
		},
	}
}

// recheckInterval is how soon conditions that depend on the date or on metrics are noticed. In every time zone, days start on a
// quarter of an hour.
const recheckInterval = 15 * time.Minute

// WhenChanged wraps a task so that it only runs when records of the given kinds or the configuration have changed, and otherwise
// once every recheckInterval.
func WhenChanged(task PolledTask, kinds ...string) PolledTask {
	var seen []query.Version
	var lastRun time.Time
	var seenRules *desk.Rulebook
	return func(ctx context.Context, p *Poller) error {
		var versions []query.Version
		for _, kind := range kinds {
			versions = append(versions, p.Desk.Tables().For(kind).Version())
		}
		now := p.Now().Truncate(recheckInterval)
		rules := p.Desk.Rulebook()
		if now.Equal(lastRun) && slices.Equal(versions, seen) && rules == seenRules {
			return nil
		}
		if err := task(ctx, p); err != nil {
			return err
		}
		seen, lastRun, seenRules = versions, now, rules
		return nil
	}
}
