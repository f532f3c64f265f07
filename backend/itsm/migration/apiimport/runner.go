package apiimport

import (
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
)

// After a failure, a run is tried again by itself. Refused credentials wait longer, so that the account is not locked.
const (
	retryOutageAfter = 5 * time.Minute
	retryOtherAfter  = time.Hour
)

// batchTickets is how many tickets are held in memory with their comments.
const batchTickets = 100

// runner takes one run from its checkpoint to its end.
type runner struct {
	*session
	run      migration.Run
	saved    migration.Run // the last checkpoint; run is ahead of it within a page
	revision string
	readers  string // of the request
	writing  *sync.Mutex

	listed      map[string]bool        // the URLs of the tickets that the last pass listed; nil unless this runner saw all of that pass
	differences []migration.Difference // found since the last checkpoint
}

// execute works through the remaining phases. A failure is saved with the last checkpoint; the error is that of saving it.
func (r *runner) execute(ctx context.Context) error {
	err := r.runPhases(ctx)
	if err == nil || ctx.Err() != nil {
		return nil
	}
	pause := retryOtherAfter
	if fault.Is(err, fault.Unavailable) {
		pause = min(retryOutageAfter, r.settings.Interval())
	}
	r.saved.Error, r.saved.Revision, r.saved.RetryAt = migration.NewMessage(fault.MessageOf(err)), r.revision, r.now().Add(pause)
	r.node.Log.Warn("an API import failed", "import", r.settings.ID, "code", fault.CodeOf(err))
	return r.saveProgress(ctx, migration.RunJob, r.saved)
}

func (r *runner) now() time.Time { return r.node.Now() }

func (r *runner) runPhases(ctx context.Context) error {
	if err := r.checkpoint(ctx); err != nil {
		return err
	}
	if r.run.Phase != migration.PhaseUnlocking {
		if r.readers == migration.ReadersTeam && r.settings.RestrictTo == (record.ID{}) { // The team was removed since.
			return service.ReadersUnknown()
		}
		if err := sleep(ctx, r.run.ThrottledUntil.Sub(r.now())); err != nil {
			return err
		}
		total, err := r.connect(ctx, r.wait)
		if err != nil {
			return err
		}
		if r.run.Phase == migration.PhaseImporting {
			r.run.Progress.Total = total
		}
	}
	err := r.index(ctx)
	for err == nil && r.run.Phase != migration.PhaseDone {
		switch r.run.Phase {
		case migration.PhaseFollowing:
			err = r.followUnlisted(ctx)
		case migration.PhaseUnlocking:
			err = r.unlock(ctx)
		default:
			err = r.readPage(ctx)
		}
		if err == nil {
			err = r.checkpoint(ctx)
		}
	}
	return err
}

// wait pauses. A long pause that the tool has asked for is saved first, so that people see it and a restart does not cut it short.
func (r *runner) wait(ctx context.Context, pause time.Duration, isThrottled bool) error {
	if isThrottled && pause > time.Second {
		r.run.ThrottledUntil = r.now().Add(pause)
		r.saved.ThrottledUntil = r.run.ThrottledUntil
		if err := r.saveProgress(ctx, migration.RunJob, r.saved); err != nil {
			return err
		}
	}
	return sleep(ctx, pause)
}

// checkpoint saves the run. A routine update of a copy is saved only at its end, so that it adds a single edit to the log.
func (r *runner) checkpoint(ctx context.Context) error {
	if err := r.saveDifferences(ctx); err != nil {
		return err
	}
	if r.saved = r.run; !r.run.Reconciles && r.run.Phase != migration.PhaseDone {
		return nil
	}
	return r.saveProgress(ctx, migration.RunJob, r.run)
}

// readPage imports the next page of tickets, and enters the next phase after the last one.
func (r *runner) readPage(ctx context.Context) error {
	run := &r.run
	if run.Cursor == "" {
		r.listed = map[string]bool{}
	}
	tickets, next, err := r.tool.List(ctx, run.Cursor)
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(tickets, batchTickets) {
		if r.listed != nil {
			r.noteListed(batch)
		}
		if err := r.importBatch(ctx, batch); err != nil {
			return err
		}
		clear(batch)
	}
	run.Cursor, run.Progress.Done = next, run.Progress.Done+len(tickets)
	switch {
	case next != "":
	case run.Phase == migration.PhaseImporting && (run.Reconciles || run.Progress.Failed > run.Reconciliation.Differences):
		run.Phase, run.PhaseStarted, run.Reconciles = migration.PhaseReconciling, r.now(), true
		run.Progress.Done, run.Progress.Failed, run.Progress.Total = 0, 0, max(run.Progress.Done, run.Progress.Total)
		run.Reconciliation = migration.ImportReconciliation{}
	default:
		run.Phase = migration.PhaseFollowing
	}
	return nil
}

func (r *runner) noteListed(tickets []*migration.Ticket) {
	for _, t := range tickets {
		r.listed[t.URL] = true
	}
}
