package scheduler

import (
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// transitionInterval is how often the leader looks for timed transitions. They wait for hours or days, so a minute is soon enough.
const transitionInterval = time.Minute

// TimedTransitions returns the job that applies the edits that fall due with time: it closes records that were resolved long enough ago,
// resumes those whose hold has ended, and applies inactivity and date rules.
func TimedTransitions() Job {
	return Job{
		Name: "timed-transitions", Label: i18n.T("jobs.timedTransitions", "Timed status changes"),
		Interval: transitionInterval,
		Run:      func(ctx context.Context, env *Env) error { return State[transitionCache](env).proposeDue(ctx, env) },
	}
}

// transitionCache remembers when each record's timed transition is due, so that unchanged records need not be read.
type transitionCache struct {
	mu    sync.Mutex
	next  map[record.ID]nextTransition
	rules *desk.Rulebook // under which the times were computed
}

// nextTransition is when a record moves on by itself, unless it changes first.
type nextTransition struct {
	changed clock.Stamp
	at      clock.Stamp // zero: never
}

// proposeDue proposes every timed transition that is due, except on records with undecided edits. It also refreshes the cache of each
// record's next timed transition.
func (c *transitionCache) proposeDue(ctx context.Context, env *Env) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if rules := env.Rulebook(); rules != c.rules {
		c.next, c.rules = nil, rules
	}
	now := env.Now()
	seen := make(map[record.ID]nextTransition, len(c.next))
	due := env.Proposals()
	for _, table := range env.Tables.All() {
		if slices.Contains(table.Facets(), query.FacetPhase) {
			if err := c.scanTable(ctx, env, table, now, seen, due); err != nil {
				return err
			}
		}
	}
	c.next = seen
	return due.Send(ctx)
}

// scanTable proposes the timed edits that are due on one table's records, and notes in seen when those of the others are due. It skips
// records with tentative edits, and does not reread a record whose cached due time is still valid.
func (c *transitionCache) scanTable(
	ctx context.Context, env *Env, table *query.Table, now time.Time, seen map[record.ID]nextTransition, due *Proposals,
) error {
	phases := []string{string(workflow.Resolved), string(workflow.Paused)}
	if c.rules.HasInactivityRules() || slices.ContainsFunc(table.Kinds(), env.Desk.HasDateRules) {
		phases = append(phases, string(workflow.Open))
	}
	ids := table.Matching(map[string][]string{query.FacetPhase: phases})
	for _, kind := range table.Kinds() {
		if timer := env.Desk.RulesOf(kind).Timer; timer != nil && !slices.Contains(phases, string(workflow.Open)) {
			ids = append(ids, table.Matching(map[string][]string{trait.FieldStatus: timer.States})...)
		}
	}
	for _, id := range ids {
		row, listed := table.Row(id)
		if before, known := c.next[id]; known && before.isCurrent(&row, now) {
			seen[id] = before
			continue
		}
		// checked first, so that an edit that is decided in between shows in the committed state
		if !listed || len(env.Store.PendingOf(id)) > 0 {
			continue
		}
		state, err := env.Store.Committed(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		draft, isDue, next := env.Desk.TimedEdit(env.Store, state, now)
		if isDue {
			if err := due.Add(ctx, draft); err != nil {
				return err
			}
			continue
		}
		if state.Changed.At == row.Edited { // otherwise the lists have not caught up yet
			seen[id] = nextTransition{row.Edited, next}
		}
	}
	return nil
}

// isCurrent reports whether the search for due automatic transitions can skip a record: it has not been edited since t was cached, and
// the time of its next transition, if any, has not come.
func (t nextTransition) isCurrent(row *query.Row, now time.Time) bool {
	return t.changed == row.Edited && (t.at == 0 || now.Before(t.at.Time()))
}
