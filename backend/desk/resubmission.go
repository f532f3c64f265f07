package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ResubmissionPath returns the transitions that put a rejected request to its approvers again. It returns none for any other record, or
// if the way needs a role.
func (d Approvals) ResubmissionPath(machine *workflow.Machine, state *record.State) []workflow.Transition {
	from := state.Text(trait.FieldStatus)
	if !d.isRequest(state) || from == machine.Initial() {
		return nil
	}
	for _, status := range machine.States() {
		if _, reject, asks := machine.Decision(status.Key); asks && reject.To == from {
			return machine.ShortestPath(from, status.Key, nil)
		}
	}
	return nil
}

// nextPaths returns a path for each transition from a status. The one that reopens a rejected request leads on to its approvers.
func (d Approvals) nextPaths(machine *workflow.Machine, state *record.State, from string) [][]workflow.Transition {
	paths, whole := singleStepPaths(machine.Next(from)), d.ResubmissionPath(machine, state)
	for i, path := range paths {
		if len(whole) == 2 && path[0].To == whole[0].To && path[0].To == machine.Initial() {
			submission := whole[1]
			submission.Label = path[0].Label
			paths[i] = append(path, submission)
		}
	}
	return paths
}

// Resubmitted reports whether a request awaits approval after a rejection. The explanation is the Markdown of the reply that was saved
// with the resubmission, if any, which is the only reply meant for the approvers.
func (d Approvals) Resubmitted(state *record.State) (explanation string, isResubmitted bool) {
	if !wasRejected(state) || !d.isRequest(state) || !d.awaitsApproval(state) {
		return "", false
	}
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	for _, reply := range replies {
		_, isRetracted := retracted[reply.ID]
		if !isRetracted && reply.On == 0 && reply.Edit == state.Origin(trait.FieldStatus).Edit {
			explanation, _ = trait.SplitComment(reply.Value)
		}
	}
	return explanation, true
}
