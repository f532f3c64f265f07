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
		if err := sh.MaintainStore(life); err != nil && life.Err() == nil {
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

func (sh *Service) MaintainStore(ctx context.Context) error {
	days := sh.config.Prefs.Get().KeepLogDays
	if days == 0 && !sh.IsNode() {
		days = keepLogDays
	}
	s := sh.replica.Store
	if days > 0 {
		since := clock.At(sh.wall().AddDate(0, 0, -days))
		for _, f := range s.Frontiers() {
			first, err := s.LogSince(f.Space, since)
			if err != nil {
				return err
			}
			if err := s.TrimLog(ctx, f.Space, first); err != nil {
				return err
			}
		}
	}
	for _, f := range s.Frontiers() {
		covered, err := sh.replica.Desk.Covered(f.Space)
		if err != nil {
			return err
		}
		// A backup of an earlier generation may hold another history than the one that this device goes on with.
		if covered.Generation == f.Generation {
			if err := s.DropOwn(ctx, f.Space, f.Generation, covered.Commit); err != nil {
				return err
			}
		}
	}
	return s.Tend(ctx)
}
