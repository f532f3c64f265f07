package service

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// Actions of the system's edits that note what became of a ticket's promises.
const (
	ActionBreach  = "breach"  // a target ran out
	ActionRetract = "retract" // it turned out not to have: what somebody did in time came late
)

// BreachEdits gives the system's edits that note which of a ticket's promises were broken by an instant, and which were not although that is noted: one edit for
// all of either. next is the next instant at which a running clock runs out; zero: none does. state is the committed one.
func BreachEdits(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (drafts []record.Draft, next time.Time) {
	broken, kept, next := breachEntries(d, r, state, now)
	if len(broken) > 0 {
		drafts = append(drafts, desk.SystemDraft(state.Space, ActionBreach, broken))
	}
	if len(kept) > 0 {
		drafts = append(drafts, desk.SystemDraft(state.Space, ActionRetract, kept))
	}
	return drafts, next
}

// breachEntries gives the entries that a ticket lacks: of promises that were broken, and of those that were kept after all.
func breachEntries(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (broken, kept []record.Mutation, next time.Time) {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil, nil, time.Time{}
	}
	clocks, err := sla.Deadlines(events, now)
	if err != nil {
		return nil, nil, time.Time{} // a target beyond a hundred years is not broken
	}
	noted := ticket.NotedOn(state)
	var real []ticket.Breach
	for i := range clocks {
		c := &clocks[i]
		if due := c.Deadline.Due; c.Condition == sla.Running && due.After(now) && (next.IsZero() || due.Before(next)) {
			next = due
		}
		for _, b := range c.Breaches {
			breach := ticket.Breach{Metric: string(c.Metric), Party: c.Party, Start: c.Start, Target: b.Target.String(), Policy: b.Policy, When: b.At}
			real = append(real, breach)
			if !noted.Stands(breach) {
				turn := noted.Turn(breach)
				turn.On = clock.At(b.At) // entries of one edit stand in the order in which the targets ran out
				broken = append(broken, turn)
			}
		}
	}
	for _, b := range noted.Standing() {
		if !slices.ContainsFunc(real, b.Same) && wasUnderTarget(events, b) { // one under an earlier, harder target stays
			kept = append(kept, noted.Turn(b))
		}
	}
	return broken, kept, next
}

// wasUnderTarget reports whether a noted breach is of a target that the ticket is or was under, so that its clocks tell whether it is true.
func wasUnderTarget(events []sla.Event, b ticket.Breach) bool {
	return slices.ContainsFunc(events, func(e sla.Event) bool {
		if e.Promise == nil {
			return false
		}
		target, _ := e.Promise.For(sla.Metric(b.Metric), b.Party)
		return target.String() == b.Target
	})
}

// MayNeedBreachEntries reports whether a ticket that was just touched may have something to note that its next clock does not tell of: one that is done, perhaps too
// late, or one of which something is noted already. What an import brings finished is its source's business, and what it brings late is noted as it comes.
func MayNeedBreachEntries(d *desk.Desk, state *record.State) bool {
	if !d.Kinds().Has(state.Kind, trait.Promised) {
		return false
	}
	if len(state.Fields[ticket.FieldBreaches].Items) > 0 {
		return state.Changed.Edit != state.Created.Edit
	}
	phase := d.PhaseOf(state)
	return state.Created.On == 0 && (phase == string(workflow.Resolved) || phase == string(workflow.Closed))
}

// isBreachEditObsolete reports whether an edit that would note something of promises is not right any more in all that it says. What is left of it is proposed anew.
func isBreachEditObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	broken, kept, _ := breachEntries(d, r, state, min(e.Time, received).Time())
	owed := broken
	if e.Action == ActionRetract {
		owed = kept
	}
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(owed, func(o record.Mutation) bool { return o.Record == m.Record && o.Item == m.Item })
	})
}

// withDerivedPriority gives a ticket as it is with the priority that is derived for it: that decides what is promised.
func withDerivedPriority(state *record.State, derived []record.Mutation) *record.State {
	for i := range derived {
		if m := &derived[i]; m.Record == state.ID && m.Field == trait.FieldPriority {
			next := *state
			next.Fields = maps.Clone(state.Fields)
			next.Fields[m.Field] = record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: m.Value}}}
			return &next
		}
	}
	return state
}

// recordImportedBreaches records the SLA targets that an imported ticket has already missed. An import may bring thousands of tickets, and
// none of them should need an edit of its own for that.
func recordImportedBreaches(c *desk.EffectContext) []record.Mutation {
	breached, _, _ := breachEntries(c.Desk, c.Reader, withDerivedPriority(c.State, c.Derived), min(c.Edit.Time, c.Received).Time())
	return breached
}
