package program

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
)

// closeInterval is how often a leader looks for what goes on by itself: it waits for hours or days, so a minute is soon enough.
const closeInterval = time.Minute

// keepClosing closes what was resolved long enough ago and resumes what was on hold until now, for as long as this device leads.
func (sh *sharing) keepClosing(life context.Context) {
	ticker := time.NewTicker(closeInterval)
	defer ticker.Stop()
	for {
		if err := sh.closeResolved(life); err != nil && life.Err() == nil {
			sh.site.program.config.Log.Error("what is due by now could not be closed or resumed", "error", err)
		}
		select {
		case <-life.Done():
			return
		case <-ticker.C:
		}
	}
}

// resolved remembers when records go on by themselves, so that a look at them costs next to nothing where nothing changed.
type resolved struct {
	closing map[record.ID]closing
	rules   *desk.Rulebook // by which they do
}

// closing is when a record closes or is resumed unless it changes.
type closing struct {
	changed clock.Stamp
	at      clock.Stamp // zero: never
}

// closeResolved proposes what time has brought about on every record that waits for it, unless something is still undecided on it.
func (sh *sharing) closeResolved(ctx context.Context) error {
	sh.closing.Lock()
	defer sh.closing.Unlock()
	if sh.node == nil || !sh.node.Deciding() {
		return nil
	}
	if rules := sh.site.config.rulebook(); rules != sh.resolved.rules {
		sh.resolved = resolved{rules: rules}
	}
	now := sh.site.program.config.Wall()
	seen := make(map[record.ID]closing, len(sh.resolved.closing))
	due := proposals{sharing: sh}
	for _, table := range sh.site.tables.All() {
		if slices.Contains(table.Facets(), query.FacetPhase) {
			if err := sh.moveOn(ctx, table, now, seen, &due); err != nil {
				return err
			}
		}
	}
	sh.resolved.closing = seen
	return due.send(ctx)
}

// moveOn proposes what is due by now among the records of a table that wait, and notes in seen when the others will be.
func (sh *sharing) moveOn(ctx context.Context, table *query.Table, now time.Time, seen map[record.ID]closing, due *proposals) error {
	phases := []string{string(workflow.Resolved), string(workflow.Paused)}
	if sh.resolved.rules.WaitsForQuiet() || slices.ContainsFunc(table.Kinds(), sh.site.desk.GoesByDays) {
		phases = append(phases, string(workflow.Open))
	}
	ids := table.Having(map[string][]string{query.FacetPhase: phases})
	// A blackout may have been published over a scheduled change.
	if slices.Contains(table.Kinds(), change.Change) && !slices.Contains(phases, string(workflow.Open)) {
		ids = append(ids, table.Having(map[string][]string{trait.FieldStatus: {change.Scheduled}})...)
	}
	for _, id := range ids {
		row, listed := table.Row(id)
		if before, known := sh.resolved.closing[id]; known && before.stands(&row, now) {
			seen[id] = before
			continue
		}
		if !listed || len(sh.site.store.PendingOf(id)) > 0 { // looked at first: what is decided in between is seen in what is agreed
			continue
		}
		state, err := sh.site.store.Committed(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		draft, isDue, next := sh.site.desk.Timed(sh.site.store, state, now)
		if isDue {
			if err := due.add(ctx, draft); err != nil {
				return err
			}
			continue
		}
		if state.Changed.At == row.Edited { // otherwise the lists have not caught up yet
			seen[id] = closing{row.Edited, next}
		}
	}
	return nil
}

// stands reports whether a ticket need not be looked at again yet.
func (c closing) stands(row *query.Row, now time.Time) bool {
	return c.changed == row.Edited && (c.at == 0 || now.Before(c.at.Time()))
}
