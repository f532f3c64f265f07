package program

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
)

// gatherTime lets the alerts of one moment arrive together, so that the gravest names their incident.
const gatherTime = 300 * time.Millisecond

// keepCorrelating makes incidents of alerts, for as long as this device leads.
func (sh *sharing) keepCorrelating(life context.Context) {
	changes := sh.site.store.Subscribe(1)
	defer changes.Close()
	ticker := time.NewTicker(tendInterval)
	defer ticker.Stop()
	var proposed []record.EditID
	for sweep := false; ; {
		select {
		case <-life.Done():
			return
		case <-changes.C():
		case <-ticker.C:
			sweep = true
		}
		select {
		case <-life.Done():
			return
		case <-time.After(gatherTime):
		}
		if !sh.node.Deciding() || slices.ContainsFunc(proposed, sh.undecided) {
			continue
		}
		var err error
		if proposed, err = sh.correlate(life, sweep); err != nil && life.Err() == nil {
			sh.site.program.config.Log.Error("alerts could not be made into incidents; it is tried again", "error", err)
		}
		sweep = false
	}
}

func (sh *sharing) undecided(id record.EditID) bool {
	_, waits := sh.site.store.PendingEdit(id)
	return waits
}

func (sh *sharing) correlate(ctx context.Context, sweep bool) (proposed []record.EditID, err error) {
	before := sh.site.store.Revision()
	drafts, err := sh.site.owedToAlerts(ctx, sweep)
	if len(drafts) > 0 && sh.site.store.Revision() != before { // it may have seen half of a call
		drafts, err = sh.site.owedToAlerts(ctx, sweep)
	}
	if err != nil {
		return nil, err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		ids, err := sh.masses.Append(ctx, batch...)
		if proposed = append(proposed, ids...); err != nil {
			return proposed, err
		}
	}
	return proposed, nil
}

func (s *site) owedToAlerts(ctx context.Context, sweep bool) ([]record.Draft, error) {
	s.feed.catchUp(ctx)
	if s.tables.For(alert.Kind).Len() == 0 || ctx.Err() != nil {
		return nil, nil
	}
	now, shelf := s.program.config.Wall(), s.desk.AgreedShelf()
	silences := sync.OnceValue(func() map[record.ID]record.ID { return s.silences(shelf, now) })
	drafts, err := s.desk.Correlate(desk.Correlation{Now: now, Sweep: sweep, Silence: func(id record.ID) record.ID { return silences()[id] }})
	return drafts, cmp.Or(err, shelf.Err())
}

// silences gives the approved change whose time it is, for what it touches and for all that breaks with that.
func (s *site) silences(shelf *desk.Shelf, now time.Time) map[record.ID]record.ID {
	silenced := map[record.ID]record.ID{}
	for _, one := range shelf.All(change.Change, map[string][]string{trait.FieldStatus: {change.Scheduled, change.Implement}}) {
		if now.Before(one.Time(trait.FieldStart)) || !now.Before(one.Time(trait.FieldEnd)) || one.Shown(change.FieldOnHold).AsFlag() {
			continue
		}
		for _, id := range impact.Reach(one.Refs(change.FieldAssets, change.FieldServices), impact.Breaks, s.tables.Relations) {
			silenced[id] = one.ID
		}
	}
	return silenced
}
