package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Retry saves a parked edit again, based on the record's current state, and marks the parked one as settled. Entries that the record
// already has are skipped. It returns the record's id. It fails with the refusal's code if the edit would be refused again, with
// fault.Conflict if it touches several records, and with fault.NotFound.
func (d Review) Retry(ctx context.Context, actor Actor, parked *record.Edit) (record.ID, error) {
	const op = "desk.Retry"
	if len(parked.Mutations) == 0 {
		return record.ID{}, fault.New(
			fault.Conflict, op, i18n.T("desk.retryUnreadable", "This edit cannot be read on this device, so it cannot be retried."),
		)
	}
	id, parked := parked.Mutations[0].Record, withoutTeamMirror(parked)
	if slices.ContainsFunc(parked.Mutations, func(m record.Mutation) bool { return m.Record != id }) {
		return id, fault.New(
			fault.Conflict, op, i18n.T("desk.retrySeveral", "This edit affects several records. Repeat it on each record separately."),
		)
	}
	settle := record.Mutation{Op: record.OpSettle, Record: id, Seen: []record.EditID{parked.ID}}
	if parked.Creates(id) {
		draft := record.Draft{
			Space:     parked.Space,
			Author:    actor.Person,
			Action:    parked.Action,
			Mutations: append(slices.Clone(parked.Mutations), settle),
			Blobs:     parked.Blobs,
		}
		if err := d.CheckLocally(op, draft); err != nil {
			return id, err
		}
		_, err := d.store.Append(ctx, draft)
		return id, err
	}
	state, err := d.Find(op, id)
	if err != nil {
		return id, err
	}
	retried := []record.Mutation{}
	for _, m := range withoutIntermediateTransitions(parked) { // the path led from a state that the record may have left
		if m.Op == record.OpSettle || HasAllEntries(state, []record.Mutation{m}) {
			continue
		}
		if err := rebaseMutation(d.Desk, actor, parked, state, &m); err != nil {
			return id, err
		}
		retried = append(retried, m)
	}
	_, err = d.Edit(ctx, actor, Intent{Record: id, Action: parked.Action, Mutations: append(retried, settle), Blobs: parked.Blobs})
	return id, err
}

// rebaseMutation prepares mutation m of a parked edit for a retry: a workflow transition, or a claim (such as assigning a ticket to
// oneself), is changed in place to start from the record's current value. It fails if the mutation would be refused again.
func rebaseMutation(d *Desk, actor Actor, parked *record.Edit, state *record.State, m *record.Mutation) error {
	const op = "desk.Retry"
	switch m.Op {
	case record.OpTransition:
		m.From, m.Seen, m.Base = state.Shown(m.Field).AsText(), nil, nil
		probe := &record.Edit{Header: record.Header{Author: actor.Person, Action: parked.Action, Space: parked.Space, Time: parked.Time}}
		if reason := d.Decider().Transition(d.Views(), state, probe, m); reason != nil {
			return fault.New(fault.Code(reason.Code), op, reason.Message())
		}
	case record.OpClaim:
		if now := state.Shown(m.Field); len(now) > 0 && !now.Equal(m.Value) {
			return fault.New(
				record.ReasonClaimed, op,
				i18n.T(
					"desk.retryClaimed",
					"The record has been assigned to someone in the meantime. Contact the assignee, or reassign the record.",
				),
			)
		}
		m.Base, m.Seen = state.Shown(m.Field), nil
	}
	return nil
}
