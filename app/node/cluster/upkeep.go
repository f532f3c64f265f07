package cluster

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
)

const (
	maintenanceInterval = 24 * time.Hour
	// defaultKeepLogDays is how long a desktop keeps individual commits unless the user has chosen otherwise. A node keeps them
	// forever, for auditors.
	defaultKeepLogDays = 90
)

// runDailyMaintenance maintains the store, and verifies and repairs the configuration repository, at the start and then once a day.
// Each later run also checks the database's tables. Failures are only logged.
func (s *Service) runDailyMaintenance(ctx context.Context) {
	ticks := s.config.Tick(maintenanceInterval)
	for {
		if err := s.replica.MaintainStore(ctx, s.config.Prefs.Get().KeepLogDays); err != nil && ctx.Err() == nil {
			s.log.Warn("store maintenance failed; it is retried tomorrow", "error", err)
		}
		if err := s.config.Configuration.VerifyAndRepair(ctx); err != nil && ctx.Err() == nil {
			s.log.Warn("the check of the configuration folder failed; it is retried tomorrow", "error", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-ticks: // the start has read the tables already
			if err := s.replica.Store.CheckTables(); err != nil {
				s.log.Warn("the database check failed; it is retried tomorrow", "error", err)
			}
		}
	}
}

// MaintainStore trims commits older than days, drops this device's own edits that a backup of the current generation covers, and frees disk
// space. If days is 0, a desktop keeps defaultKeepLogDays and a node keeps all commits.
func (r *Replica) MaintainStore(ctx context.Context, days int) error {
	if days == 0 && !r.IsNode() {
		days = defaultKeepLogDays
	}
	if days > 0 {
		since := clock.At(r.wall().AddDate(0, 0, -days))
		for _, f := range r.Store.Frontiers() {
			first, err := r.Store.LogSince(f.Space, since)
			if err != nil {
				return err
			}
			if err := r.Store.TrimLog(ctx, f.Space, first); err != nil {
				return err
			}
		}
	}
	for _, f := range r.Store.Frontiers() {
		covered, err := r.Desk.Membership().BackupCoverage(f.Space)
		if err != nil {
			return err
		}
		// A backup of an earlier generation may hold a different history from this device's.
		if covered.Generation == f.Generation {
			if err := r.Store.DropOwn(ctx, f.Space, f.Generation, covered.Commit); err != nil {
				return err
			}
		}
	}
	return r.Store.CollectGarbage(ctx)
}
