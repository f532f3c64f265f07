package cluster

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
)

const (
	upkeepTick = 24 * time.Hour
	// keepLogDays is how long a desktop keeps agreed changes one by one when nobody has chosen. A node keeps them for ever: auditors ask for them.
	keepLogDays = 90
)

// keepUp does once a day what the store needs when nobody works: old commits are trimmed into the records, space is given back.
func (sh *Service) keepUp(life context.Context) {
	tick := time.NewTicker(upkeepTick)
	defer tick.Stop()
	for {
		if err := sh.replica.MaintainStore(life, sh.config.Prefs.Get().KeepLogDays); err != nil && life.Err() == nil {
			sh.log.Warn("the store's upkeep is done again tomorrow", "error", err)
		}
		if err := sh.config.Configuration.VerifyAndRepair(life); err != nil && life.Err() == nil {
			sh.log.Warn("the configuration's folder is looked through again tomorrow", "error", err)
		}
		select {
		case <-life.Done():
			return
		case <-tick.C: // the start has read the tables already
			if err := sh.replica.Store.Look(); err != nil {
				sh.log.Warn("the database is looked through again tomorrow", "error", err)
			}
		}
	}
}

func (s *Replica) MaintainStore(ctx context.Context, days int) error {
	if days == 0 && !s.IsNode() {
		days = keepLogDays
	}
	if days > 0 {
		since := clock.At(s.wall().AddDate(0, 0, -days))
		for _, f := range s.Store.Frontiers() {
			first, err := s.Store.LogSince(f.Space, since)
			if err != nil {
				return err
			}
			if err := s.Store.TrimLog(ctx, f.Space, first); err != nil {
				return err
			}
		}
	}
	for _, f := range s.Store.Frontiers() {
		covered, err := s.Desk.Cluster().Covered(f.Space)
		if err != nil {
			return err
		}
		// A backup of an earlier generation may hold another history than the one that this device goes on with.
		if covered.Generation == f.Generation {
			if err := s.Store.DropOwn(ctx, f.Space, f.Generation, covered.Commit); err != nil {
				return err
			}
		}
	}
	return s.Store.Tend(ctx)
}
