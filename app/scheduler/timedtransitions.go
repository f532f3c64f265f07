package scheduler

import (
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// closeInterval is how often a leader looks for what goes on by itself: it waits for hours or days, so a minute is soon enough.
const closeInterval = time.Minute

// TimedTransitions returns the job that closes records that were resolved long enough ago, and resumes those whose hold has ended.
func TimedTransitions() Job {
	return Job{
		Name: "timed-transitions", Interval: closeInterval, Failure: "what is due by now could not be closed or resumed",
		Run: func(ctx context.Context, env *Env) error { return State[resolved](env).closeResolved(ctx, env) },
	}
}

// resolved remembers when records go on by themselves, so that a look at them costs next to nothing where nothing changed.
type resolved struct {
	mu      sync.Mutex
	closing map[record.ID]closing
	rules   *desk.Rulebook // by which they do
}

// closing is when a record closes or is resumed unless it changes.
type closing struct {
	changed clock.Stamp
	at      clock.Stamp // zero: never
}

// closeResolved proposes what time has brought about on every record that waits for it, unless something is still undecided on it.
func (r *resolved) closeResolved(ctx context.Context, env *Env) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if rules := env.Rulebook(); rules != r.rules {
		r.closing, r.rules = nil, rules
	}
	now := env.Now()
	seen := make(map[record.ID]closing, len(r.closing))
	due := env.Proposals()
	for _, table := range env.Tables.All() {
		if slices.Contains(table.Facets(), query.FacetPhase) {
			if err := r.moveOn(ctx, env, table, now, seen, due); err != nil {
				return err
			}
		}
	}
	r.closing = seen
	return due.Send(ctx)
}

// moveOn proposes what is due by now among the records of a table that wait, and notes in seen when the others will be.
func (r *resolved) moveOn(ctx context.Context, env *Env, table *query.Table, now time.Time, seen map[record.ID]closing, due *Proposals) error {
	phases := []string{string(workflow.Resolved), string(workflow.Paused)}
	if r.rules.WaitsForQuiet() || slices.ContainsFunc(table.Kinds(), env.Desk.Timers().GoesByDays) {
		phases = append(phases, string(workflow.Open))
	}
	ids := table.Having(map[string][]string{query.FacetPhase: phases})
	for _, kind := range table.Kinds() {
		if timer := env.Desk.RulesOf(kind).Timer; timer != nil && !slices.Contains(phases, string(workflow.Open)) {
			ids = append(ids, table.Having(map[string][]string{trait.FieldStatus: timer.States})...)
		}
	}
	for _, id := range ids {
		row, listed := table.Row(id)
		if before, known := r.closing[id]; known && before.stands(&row, now) {
			seen[id] = before
			continue
		}
		if !listed || len(env.Store.PendingOf(id)) > 0 { // looked at first: what is decided in between is seen in what is agreed
			continue
		}
		state, err := env.Store.Committed(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		draft, isDue, next := env.Desk.Timers().Timed(env.Store, state, now)
		if isDue {
			if err := due.Add(ctx, draft); err != nil {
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
