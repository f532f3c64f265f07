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

// urgent reports whether the approval of a record cannot wait until a node is reached.
func (d Approvals) urgent(state *record.State) bool {
	is := d.RulesOf(state.Kind).Approval.IsUrgent
	return is != nil && is(state.Shown)
}

// withForeseenRound gives an urgent record with the round that the leader will begin once it has the tentative edits, so that people at a cut-off site can vote
// in it. Should the leader begin another one, their votes are parked.
func (d Approvals) withForeseenRound(state *record.State) *record.State {
	if state.Pending == 0 || !d.urgent(state) {
		return state
	}
	asking, yes := d.askingEdit(state)
	if asking == nil {
		return state
	}
	round := d.Decider().roundAfter(d.Views(), asking, state, approval.RoundOn(state), yes)
	if len(round.Groups) == 0 || approval.RoundCalled(state, round.ID) != nil {
		return state
	}
	foreseen := *state
	foreseen.Fields = maps.Clone(state.Fields)
	rounds := state.Fields[trait.FieldApprovals]
	rounds.Items = append(slices.Clip(rounds.Items), record.Item{ID: round.ID, Value: round.Entry()})
	foreseen.Fields[trait.FieldApprovals] = rounds
	return &foreseen
}

// askingEdit gives the last tentative edit that asks for a decision on a record, or changes what is asked, with the step that is asked for; nil: there is none.
func (d Approvals) askingEdit(state *record.State) (asking *record.Edit, yes workflow.Transition) {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, alive := d.MachineOf(state)
	agreed, err := d.store.Committed(state.ID)
	if !known || !alive || err != nil {
		return nil, yes
	}
	status := ""
	if agreed != nil {
		status = agreed.Shown(trait.FieldStatus).AsText()
	}
	for _, edit := range d.tentative(state.ID) {
		matters := false
		for _, m := range edit.Mutations {
			if m.Record != state.ID {
				continue
			}
			field, _ := kind.Field(m.Field)
			matters = matters || field.Judged || m.Op == record.OpTransition
			if m.Op == record.OpTransition {
				status = m.Value.AsText()
			}
		}
		if step, _, asks := machine.Decision(status); asks && matters {
			asking, yes = edit, step
		}
	}
	return asking, yes
}

// goOnAtOnce takes the step that the votes on an urgent record have approved, without waiting for the leader to count them.
func (d Approvals) goOnAtOnce(ctx context.Context, actor Actor, state *record.State) (*record.State, error) {
	stands := d.ApprovalOf(state, actor.Person)
	if !d.urgent(state) || stands == nil || !stands.Open || stands.Result.Outcome != approval.Approved {
		return state, nil
	}
	machine, _ := d.MachineOf(state)
	yes, _, _ := machine.Decision(state.Shown(trait.FieldStatus).AsText())
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: "transition", Mutations: []record.Mutation{TransitionTo(state, yes.To)}}
	if d.PermitLocally("desk.Vote", draft) != nil {
		return state, nil // the vote stands, and the step is left to others
	}
	if _, err := d.store.Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.store.View(state.ID)
}

// concluded reports whether a step is the one that the leader has just taken itself by counting the votes.
func (d Approvals) concluded(state *record.State, m *record.Mutation) bool {
	if !d.urgent(state) || !state.Shown(m.Field).Equal(m.Value) || len(m.With) > 0 {
		return false
	}
	machine, alive := d.MachineOf(state)
	round := approval.RoundOn(state)
	if !alive || round == nil {
		return false
	}
	yes, _, asks := machine.Decision(m.From)
	return asks && yes.To == m.Value.AsText() && approval.Tally(round, approval.VotesOn(state)).Outcome == approval.Approved
}
