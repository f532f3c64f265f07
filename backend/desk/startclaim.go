package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// WithClaimOnStart adds the edit that assigns an unassigned ticket to the first candidate who can have it, if the first draft starts work
// on it or resolves it. The claim is a separate edit, so that losing it to a colleague cannot cause the transition to be parked.
func (d *Desk) WithClaimOnStart(state *record.State, drafts []record.Draft, candidates ...record.ID) []record.Draft {
	cause := &drafts[0]
	if rulesOutClaim(state, cause) || HasAssignee(state) || !d.startsOrResolves(state, cause) {
		return drafts
	}
	for _, person := range candidates {
		claim := record.Draft{Space: state.Space, Author: cause.Author, Action: ActionStartWork, Mutations: []record.Mutation{{
			Op: record.OpClaim, Record: state.ID, Field: trait.FieldAssignee, Value: record.Ref(person),
			Seen: state.SeenIn(trait.FieldAssignee),
		}}}
		if d.IsAgent(person) && d.checkAssignee(state, claim.Mutations) == nil && d.CheckLocally("desk.StartWork", claim) == nil {
			claim.IsEffect = len(drafts) > 1       // the cascade behind it must still belong to the first draft
			return slices.Insert(drafts, 1, claim) // undo looks for it directly after its cause
		}
	}
	return drafts // the transition is saved all the same
}

// rulesOutClaim reports whether a draft chooses a ticket's assignee or its restriction.
func rulesOutClaim(state *record.State, cause *record.Draft) bool {
	edited := ValuesSetBy(cause.Mutations)[state.ID]
	_, assigns := edited[trait.FieldAssignee]
	_, restricts := edited[record.FieldRestrictedTo] // its author may lose access
	return assigns || restricts
}

// startsOrResolves reports whether a draft starts work on a ticket, or moves it to a working or resolved status. Reopening, approving and
// undoing do not count, because they do not say who does the work.
func (d *Desk) startsOrResolves(state *record.State, draft *record.Draft) bool {
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || !d.RulesOf(state.Kind).IsTicket || draft.Action == ActionUndo {
		return false
	}
	from := state.Text(trait.FieldStatus)
	if phase := machine.Phase(from); phase == workflow.Resolved || phase == workflow.Closed || d.AwaitsApproval(state) {
		return false
	}
	for _, m := range slices.Backward(draft.Mutations) {
		if m.Op == record.OpTransition {
			to := m.Value.AsText()
			return to != from && (draft.Action == ActionStartWork || IsWorkingStatus(machine, to) || machine.Phase(to) == workflow.Resolved)
		}
	}
	return false
}

// IsWorkingStatus reports whether a status, such as In progress, is open, is not the initial one and can be resolved next.
func IsWorkingStatus(machine *workflow.Machine, status string) bool {
	resolves := func(next workflow.Transition) bool { return machine.Phase(next.To) == workflow.Resolved }
	return status != machine.Initial() && machine.Phase(status) == workflow.Open && slices.ContainsFunc(machine.Next(status), resolves)
}

// HasAssignee reports whether a record has an assignee, even if only on one side of a sync conflict.
func HasAssignee(state *record.State) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldAssignee].Values, func(held record.Held) bool { return len(held.Value) > 0 })
}

// IsClaimOnStart reports whether an edit is one that WithClaimOnStart adds.
func IsClaimOnStart(action string, mutations []record.Mutation) bool {
	return action == ActionStartWork && len(mutations) == 1 && mutations[0].Op == record.OpClaim
}
