package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ResubmissionPath returns the transitions that put a rejected request to its approvers again. It returns none for any other record, or
// if the way needs a role.
func (d *Desk) ResubmissionPath(machine *workflow.Machine, state *record.State) []workflow.Transition {
	from := state.Text(trait.FieldStatus)
	if !d.IsRequest(state) || from == machine.Initial() {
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
func (d *Desk) nextPaths(machine *workflow.Machine, state *record.State, from string) [][]workflow.Transition {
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
