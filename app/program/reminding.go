package program

import (
	"context"
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

// reminding remembers when the clocks of open tickets come to their next step, so that only those are read whose time has come.
type reminding struct {
	mu     sync.Mutex // held while somebody looks
	looked map[record.ID]looked
	rules  *desk.Rulebook // by which they were looked at
}

// remindedMax is how many tickets one look reads: after a start or a new configuration the rest follow with the next ones.
const remindedMax = 5000

// noteReminders proposes to note the steps to which clocks have come since it was called last. Where no service level has steps, it costs nothing.
func (sh *sharing) noteReminders(ctx context.Context) error {
	rules := sh.site.config.rulebook()
	if !rules.Reminds || sh.node == nil || !sh.node.Deciding() {
		return nil
	}
	r := &sh.site.reminding
	r.mu.Lock()
	defer r.mu.Unlock()
	if rules != r.rules {
		r.looked, r.rules = nil, rules
	}
	now := sh.site.program.config.Wall()
	tickets := sh.site.tables.For(ticket.Incident)
	seen := make(map[record.ID]looked, len(r.looked))
	owed, read := proposals{sharing: sh}, 0
	for _, id := range tickets.Having(map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
		row, listed := tickets.Row(id)
		if !listed || row.Due == 0 {
			continue
		}
		if before, known := r.looked[id]; known && before.stands(&row, now) {
			seen[id] = before
			continue
		}
		if read++; read > remindedMax {
			continue
		}
		state, err := sh.site.store.Committed(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		draft, next := sh.site.desk.Reminders(sh.site.store, state, now)
		if draft == nil {
			if state.Changed.When() == row.Changed {
				seen[id] = looked{changed: row.Changed, due: row.Due, next: stampOf(next)}
			}
			continue
		}
		if err := owed.add(ctx, *draft); err != nil {
			return err
		}
	}
	r.looked = seen
	return owed.send(ctx)
}
