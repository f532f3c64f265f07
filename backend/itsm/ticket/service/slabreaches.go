package service

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// Actions of the system edits that record SLA breaches.
const (
	ActionBreach  = "breach"  // a target was breached
	ActionRetract = "retract" // it was met after all, by an edit that synced late
)

// BreachEdits returns the system edits for a committed ticket at an instant: one that records all new SLA breaches, and one that
// retracts all that were recorded wrongly. next is when the next running clock expires, or zero.
func BreachEdits(d *desk.Desk, r record.Reader, state *record.State, now time.Time) (drafts []record.Draft, next time.Time) {
	breached, retracted, next := breachEntries(d, r, state, now)
	if len(breached) > 0 {
		drafts = append(drafts, desk.SystemDraft(state.Space, ActionBreach, breached))
	}
	if len(retracted) > 0 {
		drafts = append(drafts, desk.SystemDraft(state.Space, ActionRetract, retracted))
	}
	return drafts, next
}

// breachEntries returns the entries that record a ticket's new SLA breaches, and those that retract recorded breaches that did not happen.
// A breach of an earlier, stricter target is not retracted. next is the earliest future deadline of a running clock, or zero.
func breachEntries(
	d *desk.Desk, r record.Reader, state *record.State, now time.Time,
) (breached, retracted []record.Mutation, next time.Time) {
	events := slaEvents(d, r, state)
	if events == nil {
		return nil, nil, time.Time{}
	}
	clocks, err := sla.Deadlines(events, now)
	if err != nil {
		return nil, nil, time.Time{} // a target more than a hundred years away is never breached
	}
	recorded := ticket.ReadBreachLog(state)
	var actual []ticket.Breach
	for i := range clocks {
		c := &clocks[i]
		if due := c.Deadline.Due; c.Status == sla.Running && due.After(now) && (next.IsZero() || due.Before(next)) {
			next = due
		}
		for _, b := range c.Breaches {
			breach := ticket.Breach{
				Metric: string(c.Metric), Party: c.Party, Start: c.Start, Target: b.Target.String(), Policy: b.Policy, When: b.At,
			}
			actual = append(actual, breach)
			if !recorded.IsActive(breach) {
				entry := recorded.Toggle(breach)
				entry.On = clock.At(b.At) // the entries of one edit are ordered by the time of the breach
				breached = append(breached, entry)
			}
		}
	}
	for _, b := range recorded.Active() {
		if !slices.ContainsFunc(actual, b.Same) && wasUnderTarget(events, b) { // a breach of an earlier, stricter target stays
			retracted = append(retracted, recorded.Toggle(b))
		}
	}
	return breached, retracted, next
}

// wasUnderTarget reports whether a recorded breach is of a target that applies or applied to the ticket, so that its clocks can confirm
// or refute it.
func wasUnderTarget(events []sla.Event, b ticket.Breach) bool {
	return slices.ContainsFunc(events, func(e sla.Event) bool {
		if e.Targets == nil {
			return false
		}
		target, _ := e.Targets.TargetFor(sla.Metric(b.Metric), b.Party)
		return target.String() == b.Target
	})
}

// MayNeedBreachEntries reports whether a ticket that was just edited must be checked for SLA breaches to record or retract, regardless
// of its next due time. That is so if it is resolved or closed and was not imported, or if it has breach entries and was edited after
// its creation.
func MayNeedBreachEntries(d *desk.Desk, state *record.State) bool {
	if !d.Kinds().Has(state.Kind, trait.HasSLA) {
		return false
	}
	if len(state.Fields[trait.FieldBreaches].Items) > 0 {
		return state.Changed.Edit != state.Created.Edit
	}
	return state.Created.On == 0 && d.IsFinished(state)
}

// isBreachEditObsolete reports whether any entry of a proposed breach edit is no longer correct. The remaining ones are proposed again.
// The SLA clocks are evaluated at the edit's own time, or at received, when the leader received it, if that is earlier.
func isBreachEditObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	breached, retracted, _ := breachEntries(d, r, state, min(e.Time, received).Time())
	pending := breached
	if e.Action == ActionRetract {
		pending = retracted
	}
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(pending, func(o record.Mutation) bool { return o.Record == m.Record && o.Item == m.Item })
	})
}

// withDerivedPriority returns a copy of a ticket with the priority that one of the derived mutations sets, or else the ticket itself. The
// priority determines its SLA targets.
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

// recordImportedBreaches returns the mutations that record the SLA targets which an imported ticket has already missed. They join the
// import's own edit, so that thousands of imported tickets do not each need another one.
func recordImportedBreaches(c *desk.EffectContext) []record.Mutation {
	breached, _, _ := breachEntries(c.Desk, c.Reader, withDerivedPriority(c.State, c.Derived), min(c.Edit.Time, c.Received).Time())
	return breached
}
