package service

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/contract"
)

// renewAutomatically returns the system edit that renews a contract for which nobody gave notice in time. If it is not due yet, next is
// when it will be, or zero.
func renewAutomatically(
	d *desk.Desk, r record.Reader, state *record.State, now time.Time,
) (draft record.Draft, due bool, next clock.Stamp) {
	if state.Archived {
		return record.Draft{}, false, 0
	}
	at, changes := contract.AutoRenewal(state.Shown, d.ZoneOf(state.Space), hasSuccessor(d, r, state), now)
	if at.IsZero() || at.After(now) {
		return record.Draft{}, false, desk.StampOf(at)
	}
	var mutations []record.Mutation
	for _, field := range slices.Sorted(maps.Keys(changes)) {
		mutations = append(mutations, record.Mutation{
			Op: record.OpSet, Record: state.ID, Field: field, Value: changes[field], Seen: state.SeenIn(field),
		})
	}
	return record.Draft{Space: state.Space, Action: desk.ActionRenew, Mutations: mutations}, true, 0
}

// hasSuccessor reports whether an approved, open contract is linked as the renewal of this one.
func hasSuccessor(d *desk.Desk, r record.Reader, state *record.State) bool {
	links, err := d.Links(state)
	return err == nil && slices.ContainsFunc(links, func(l desk.Linked) bool {
		if l.As != link.RenewedBy {
			return false
		}
		next, err := r.Committed(l.To)
		if err != nil || next == nil || next.Archived || d.PhaseOf(next) != string(workflow.Open) {
			return false
		}
		machine, hasWorkflow := d.Workflow(next.Kind)
		return hasWorkflow && machine.IsPastApproval(next.Shown(trait.FieldStatus).AsText())
	})
}

// isRenewalObsolete reports whether the edit e, which proposes a contract's automatic renewal, is not due or differs from the renewal that
// is. It judges as of the edit's own time, but no later than received, when the edit reached the leader.
func isRenewalObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, received clock.Stamp) bool {
	pending, due, _ := renewAutomatically(d, r, state, min(e.Time, received).Time())
	return !due || !slices.EqualFunc(pending.Mutations, e.Mutations, func(a, b record.Mutation) bool {
		return a.Field == b.Field && a.Value.Equal(b.Value)
	})
}
