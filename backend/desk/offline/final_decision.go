package offline

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// WithoutExpiredReasons returns the mutations of successive edits without the reasons that their own later transitions clear again.
func WithoutExpiredReasons(d *desk.Desk, mutations []record.Mutation) (rest []record.Mutation) {
	statuses := map[record.ID]string{}
	for _, m := range mutations {
		if m.Op == record.OpTransition {
			state, _ := d.Store().View(m.Record) // without it, every value is kept
			if state != nil && statuses[m.Record] != "" {
				if machine, ok := d.WorkflowOf(state); ok {
					rest = omitFields(rest, m.Record, d.ExpiredReasons(machine, statuses[m.Record], m.Value.AsText()))
				}
			}
			statuses[m.Record] = m.Value.AsText()
		}
		rest = append(rest, m)
	}
	return rest
}

func omitFields(mutations []record.Mutation, id record.ID, fields []string) (rest []record.Mutation) {
	for _, m := range mutations {
		isOmitted := func(pair record.Pair) bool { return m.Record == id && slices.Contains(fields, pair.Field) }
		if m.With = slices.DeleteFunc(slices.Clone(m.With), isOmitted); !isOmitted(record.Pair{Field: m.Field}) {
			rest = append(rest, m)
		}
	}
	return rest
}

// namingFinalStatus makes the refusal of an action's first transition name the status at which the action ends, if that is out of reach
// too. Other errors are returned as they are.
func namingFinalStatus(d *desk.Desk, refusal error, parked []*record.Edit) error {
	if refusal == nil || fault.MessageOf(refusal).ID() != "desk.staleTransition" {
		return refusal
	}
	state, _ := d.Store().View(parked[0].Mutations[0].Record) // without it, the refusal stays
	for _, edit := range slices.Backward(parked[1:]) {
		for _, m := range slices.Backward(edit.Mutations) {
			if state == nil || m.Record != state.ID || m.Op != record.OpTransition {
				continue
			}
			machine, ok := d.WorkflowOf(state)
			if !ok || machine.ShortestPath(state.Text(m.Field), m.Value.AsText(), nil) != nil {
				return refusal
			}
			reason := desk.StaleTransitionRefusal(machine.Label(state.Text(m.Field)), machine.Label(m.Value.AsText()))
			return fault.New(fault.CodeOf(refusal), desk.OpRetry, reason.Message())
		}
	}
	return refusal
}
