package desk

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// isUrgent reports whether a record's area marks its approval as urgent, as for an emergency change. People can then vote on it while
// no node is reachable.
func (d Approvals) isUrgent(state *record.State) bool {
	is := d.RulesOf(state.Kind).Approval.IsUrgent
	return is != nil && is(state.Shown)
}

// withPredictedRound returns an urgent record with the approval round that the leader will start once it has the tentative edits, so
// that people at an offline site can vote in it. If the leader starts another round, their votes are parked.
func (d Approvals) withPredictedRound(state *record.State) *record.State {
	if state.Pending == 0 || !d.isUrgent(state) {
		return state
	}
	request, approve := d.editRequestingApproval(state)
	if request == nil {
		return state
	}
	round := d.Decider().newRound(d.Views(), request, state, approval.CurrentRound(state), approve)
	if len(round.Groups) == 0 || approval.RoundByID(state, round.ID) != nil {
		return state
	}
	predicted := *state
	predicted.Fields = maps.Clone(state.Fields)
	rounds := state.Fields[trait.FieldApprovals]
	rounds.Items = append(slices.Clip(rounds.Items), record.Item{ID: round.ID, Value: round.Encode()})
	predicted.Fields[trait.FieldApprovals] = rounds
	return &predicted
}

// editRequestingApproval returns the last tentative edit that moves a record into a state that awaits approval, or that changes a field
// which the approvers judge while it is in such a state. approve is the transition that an approval would take. request is nil if there is
// no such edit.
func (d Approvals) editRequestingApproval(state *record.State) (request *record.Edit, approve workflow.Transition) {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	committed, err := d.store.Committed(state.ID)
	if !known || !hasWorkflow || err != nil {
		return nil, approve
	}
	status := ""
	if committed != nil {
		status = committed.Shown(trait.FieldStatus).AsText()
	}
	for _, edit := range d.tentative(state.ID) {
		affectsApproval := false
		for _, m := range edit.Mutations {
			if m.Record != state.ID {
				continue
			}
			field, _ := kind.Field(m.Field)
			affectsApproval = affectsApproval || field.Judged || m.Op == record.OpTransition
			if m.Op == record.OpTransition {
				status = m.Value.AsText()
			}
		}
		if step, _, asks := machine.Decision(status); asks && affectsApproval {
			request, approve = edit, step
		}
	}
	return request, approve
}

// advanceIfApproved saves the approving transition of an urgent record that has enough votes, without waiting for the leader to count
// them. It returns the updated record, or state unchanged if the transition is not due or the actor may not take it.
func (d Approvals) advanceIfApproved(ctx context.Context, actor Actor, state *record.State) (*record.State, error) {
	status := d.ApprovalOf(state, actor.Person)
	if !d.isUrgent(state) || status == nil || !status.Open || status.Result.Outcome != approval.Approved {
		return state, nil
	}
	machine, _ := d.WorkflowOf(state)
	approve, _, _ := machine.Decision(state.Shown(trait.FieldStatus).AsText())
	draft := record.Draft{
		Space: state.Space, Author: actor.Person, Action: "transition", Mutations: []record.Mutation{TransitionTo(state, approve.To)},
	}
	if d.CheckLocally("desk.Vote", draft) != nil {
		return state, nil // the vote is saved, and somebody else takes the transition
	}
	if _, err := d.store.Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.store.View(state.ID)
}

// repeatsUrgentApproval reports whether a transition is the one that the leader has just taken itself after counting the votes.
func (d Approvals) repeatsUrgentApproval(state *record.State, m *record.Mutation) bool {
	if !d.isUrgent(state) || !state.Shown(m.Field).Equal(m.Value) || len(m.With) > 0 {
		return false
	}
	machine, hasWorkflow := d.WorkflowOf(state)
	round := approval.CurrentRound(state)
	if !hasWorkflow || round == nil {
		return false
	}
	approve, _, asks := machine.Decision(m.From)
	return asks && approve.To == m.Value.AsText() && approval.Tally(round, approval.VotesOn(state)).Outcome == approval.Approved
}
