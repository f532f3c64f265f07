package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// TransitionAfterReply returns the transition that a requester's reply causes: it resumes a ticket that is on hold with a reason, and
// reopens a resolved one. It reports false for any other ticket, and if the workflow has no such transition without a role.
func TransitionAfterReply(d *Desk, state *record.State) (record.Mutation, bool) {
	phase := workflow.Phase(d.PhaseOf(state))
	if phase != workflow.Resolved && (phase != workflow.Paused || state.Text(trait.FieldHoldReason) == "") {
		return record.Mutation{}, false
	}
	step := d.ResumeTransition(state)
	return step, step.Op != ""
}

// ReplyReopens reports whether a ticket is resolved, and a reply of its requester by email or in the portal would reopen it.
func ReplyReopens(d *Desk, state *record.State) bool {
	_, changes := TransitionAfterReply(d, state)
	return changes && d.IsFinished(state)
}

// withResumeOnReply adds TransitionAfterReply to an edit in which an agent replies to their own ticket without choosing a status.
// It reopens nothing, because agents have an action for that.
func (d *Desk) withResumeOnReply(state *record.State, author record.ID, mutations []record.Mutation) []record.Mutation {
	requester := state.Ref(trait.FieldCaller)
	isAnswer := func(m record.Mutation) bool {
		return m.Op == record.OpAppend && m.Field == trait.FieldReplies && requester != (record.ID{}) && cmp.Or(m.By, author) == requester
	}
	isTransition := func(m record.Mutation) bool { return m.Op == record.OpTransition }
	if !slices.ContainsFunc(mutations, isAnswer) || slices.ContainsFunc(mutations, isTransition) || d.IsFinished(state) {
		return mutations
	}
	if d.IsClientAction() && d.clientActedAt.Before(state.Origin(trait.FieldStatus).When().Time()) {
		return mutations // a reply that was written before the hold does not answer it
	}
	if step, resumes := TransitionAfterReply(d, state); resumes {
		return append(slices.Clip(mutations), step)
	}
	return mutations
}
