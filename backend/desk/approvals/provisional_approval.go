package approvals

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// ActionAdvance is the action of the transition that shows an approval before the leader has counted the votes. The leader commits it
// without effect, because it takes the transition itself if the votes stand.
const ActionAdvance = "advance"

// IsCommittedAdvance reports whether a history row is that of a provisional approval (ActionAdvance) that the leader has since committed.
// It is not shown to people, because it had no effect: the rows of the deciding vote have the real transition, if there was one.
func IsCommittedAdvance(row *record.Change) bool {
	return row.Action == ActionAdvance && row.Result == record.Applied
}

// withSubmission returns the draft that creates the record id, extended by the transition that submits it for approval if it is a complete
// request and there is no leader to submit it. The leader starts the same round for either draft. The draft stays as it is if it is
// an import, if nobody would be asked, or if its author may not take the transition.
func withSubmission(d *desk.Desk, draft record.Draft, id record.ID) record.Draft {
	mayAsk := slices.ContainsFunc(draft.Mutations, func(m record.Mutation) bool {
		return m.Record == id && (m.Field == trait.FieldForm || m.Field == trait.FieldService)
	})
	if !mayAsk || draft.Action == desk.ActionImport || !d.IsLeaderless() {
		return draft
	}
	creation := &record.Edit{
		Header:  record.Header{Space: draft.Space, Author: draft.Author, Action: draft.Action},
		Payload: record.Payload{Mutations: draft.Mutations},
	}
	state := record.Fold(id, nil, []*record.Edit{creation})
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || !d.HasApprovals(state) {
		return draft
	}
	to := automaticSubmission(d, machine, state)
	if to == "" {
		return draft
	}
	approve, _, _ := machine.Decision(to)
	submission := record.Mutation{
		Op: record.OpTransition, Record: id, Field: trait.FieldStatus, From: machine.Initial(), Value: record.Text(to),
	}
	submitted := draft
	submitted.Mutations = append(slices.Clip(draft.Mutations), submission)
	if len(newRound(d, d.Views(), creation, state, nil, approve).Groups) == 0 ||
		d.Transition(d.Views(), state, creation, &submission) != nil ||
		d.CheckLocally("desk.Create", submitted) != nil {
		return draft
	}
	return submitted
}

// isUrgent reports whether a record's area marks its approval as urgent, as for an emergency change. It then advances without waiting
// for the leader, even before this device has noticed an outage.
func isUrgent(d *desk.Desk, state *record.State) bool {
	is := d.RulesOf(state.Kind).Approval.IsUrgent
	return is != nil && is(state.Shown)
}

// advanceIfApproved saves the approving transition of a record that has enough votes, if it is urgent or there is no leader to count them.
// It returns the updated record, or state if the transition is not due, lacks required fields, or the actor may not edit the record.
func advanceIfApproved(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State) (*record.State, error) {
	if !isUrgent(d, state) && !d.IsLeaderless() {
		return state, nil
	}
	status := Of(d, state, actor.Person)
	if status == nil || !status.Open || status.Result.Outcome != approval.Approved {
		return state, nil
	}
	machine, _ := d.WorkflowOf(state)
	approve, _, _ := machine.Decision(state.Shown(trait.FieldStatus).AsText())
	step := desk.TransitionTo(state, approve.To)
	step.Base = SubjectVersion(d, state) // if the edit is parked, its retry must not approve a record that has changed
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: ActionAdvance, Mutations: []record.Mutation{step}}
	missing := machine.Missing(approve.From, approve.To, func(name string) bool { return desk.IsFilled(state, name) })
	if len(missing) > 0 || d.CheckLocally("desk.Vote", draft) != nil {
		return state, nil // the vote is saved, and the leader or somebody else takes the transition
	}
	if _, err := d.Store().Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.Store().View(state.ID)
}

// isProvisional reports whether the status of a record's approval rests on tentative edits: its round is only predicted, a counted vote
// is tentative, or a tentative transition has decided it.
func isProvisional(d *desk.Desk, state *record.State, a *Approval) bool {
	if state.Pending == 0 {
		return false
	}
	for _, edit := range d.TentativeEdits(state.ID) {
		if slices.ContainsFunc(a.Result.Counted, func(vote approval.Vote) bool { return vote.Tie == edit.ID.String() }) {
			return true
		}
	}
	committed, err := d.Store().Committed(state.ID)
	return a.Predicted || err == nil && committed != nil && d.AwaitsApproval(committed) && !d.AwaitsApproval(state)
}

// OnlyRepeatsLeader reports whether an edit consists of a single submission for approval, or a single approving transition, that the leader
// derives by itself. Committing such an edit without effect keeps it from notifying people or triggering rules a second time.
func OnlyRepeatsLeader(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if len(e.Mutations) != 1 || e.Mutations[0].Op != record.OpTransition {
		return false, nil
	}
	if e.Action == ActionAdvance {
		return true, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	return err == nil && state != nil && RepeatsLeader(d, r, state, e, &e.Mutations[0]), err
}

// RepeatsLeader reports whether a person's transition m is one that the leader has already derived from earlier edits: the submission
// of a form request, or the approval that the votes result in. Imports, undos and transitions that also set fields never count.
func RepeatsLeader(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, m *record.Mutation) bool {
	if e.Author == (record.ID{}) || e.Action == desk.ActionImport || e.Action == desk.ActionUndo || len(m.With) > 0 {
		return false
	}
	round := approval.CurrentRound(state)
	machine, hasWorkflow := d.WorkflowOf(state)
	if round == nil || !hasWorkflow || state.Shown(m.Field).AsText() == m.From {
		return false
	}
	return repeatsSubmission(machine, state, m) || repeatsApproval(r, machine, state, round, e.Author, m)
}

// repeatsSubmission reports whether a transition submits a request that was submitted when its creation was committed, and its author had
// seen no status but the initial one.
func repeatsSubmission(machine *workflow.Machine, state *record.State, m *record.Mutation) bool {
	return m.From == machine.Initial() && m.Value.AsText() == firstApprovalState(machine) &&
		slices.Equal(m.Seen, []record.EditID{state.Created.Edit}) && approval.RoundByID(state, roundID(state.ID, state.Created.Edit)) != nil
}

// repeatsApproval reports whether a transition approves a record that the votes of its round have already approved. Its author must have
// voted in favour, or have a role that may take it.
func repeatsApproval(
	r record.Reader, machine *workflow.Machine, state *record.State, round *approval.Round, author record.ID, m *record.Mutation,
) bool {
	approve, _, asks := machine.Decision(m.From)
	current := state.Shown(m.Field).AsText()
	if !asks || approve.To != m.Value.AsText() || current != approve.To && !machine.IsPastApproval(current) {
		return false
	}
	result := approval.Tally(round, approval.VotesOn(state))
	if len(round.Groups) == 0 || result.Outcome != approval.Approved {
		return false
	}
	if slices.ContainsFunc(slices.Concat(result.Counted, result.Late), func(v approval.Vote) bool { return v.Yes && v.By == author }) {
		return true
	}
	roles, err := desk.RolesOf(r, author)
	return err == nil && machine.MayTake(approve.From, approve.To, roles)
}

// DecideRepeatedStep commits an edit whose only mutation is a transition that the leader takes itself. A provisional approval that
// has come true joins the status's lineage, because the work that followed it names no other edit.
func DecideRepeatedStep(
	d *desk.Desk, committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	m := &edit.Mutations[0]
	state, err := committed.Committed(m.Record)
	if edit.Action == ActionAdvance && state != nil && state.Fields[m.Field].Rule == record.RuleState {
		rules := d.StatusRules(state)
		if rules.Machine != nil && rules.LeadsTo(m.Value.AsText(), state.Text(m.Field), rules.IsStart) {
			return record.JoinOutcome(committed, edit, received)
		}
	}
	return record.NoOpOutcome(edit, received), nil, err
}
