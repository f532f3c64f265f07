package approvals

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

var implementerAsProxyMessage = i18n.T(
	"desk.implementerAsProxy", "As the implementer, you cannot vote on behalf of an approver. Ask the approver to vote.",
)

// implementerField returns the field for a record's implementer, or "" if separation of duties is off or does not apply to its kind.
func implementerField(d *desk.Desk, state *record.State) string {
	if !d.Rulebook().Duties.ChangeApproval {
		return ""
	}
	return d.RulesOf(state.Kind).Approval.ImplementerField
}

// wouldApproveAlone reports whether a person is a record's implementer, before or after an edit, and nobody else has approved it.
func wouldApproveAlone(d *desk.Desk, state *record.State, edit []record.Mutation, person record.ID) bool {
	field := implementerField(d, state)
	names := func(m record.Mutation) bool {
		return desk.ValuesSetBy([]record.Mutation{m})[m.Record][field].AsRef() == person &&
			(m.Record == state.ID || m.Record == record.ID{})
	}
	if field == "" || state.Ref(field) != person && !slices.ContainsFunc(edit, names) {
		return false
	}
	round := approval.CurrentRound(state)
	return round == nil || !round.HasApprovalBesides(person, approval.VotesOn(state))
}

// selfApprovalRefusal returns the reason why the implementer of a record may not take its approving transition m, or nil.
func selfApprovalRefusal(d *desk.Desk, state *record.State, m *record.Mutation, edit []record.Mutation, person record.ID) *record.Reason {
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || !wouldApproveAlone(d, state, edit, person) {
		return nil
	}
	if approve, _, asks := machine.Decision(state.Text(m.Field)); !asks || m.Value.AsText() != approve.To {
		return nil
	}
	return record.NewReason(
		desk.DutiesNotSeparated,
		i18n.T(
			"desk.implementerApproves",
			"As the implementer, you cannot be the only approver. Ask another approver to decide. If there is none, an administrator can assign one, or turn off separation of duties under Configuration → Roles.",
		),
		nil,
	)
}

// guardImplementer refuses to make the only approver of an approved record its implementer, or to leave it without one.
func guardImplementer(c *desk.GuardContext) (*record.Reason, error) {
	if !c.Desk.Rulebook().Duties.ChangeApproval {
		return nil, nil
	}
	records, d := c.Records, c.Desk
	for id, values := range c.Values() {
		state := records.Get(id)
		if state == nil {
			continue
		}
		field := implementerField(d, state)
		value, isSet := values[field]
		person := value.AsRef()
		if isSet && person == (record.ID{}) && state.Ref(field) != person && hasPassedApproval(d, state) {
			return record.NewReason(
				desk.DutiesNotSeparated,
				i18n.T("desk.implementerRemoved", "An approved change must keep an implementer. Choose another person instead."),
				nil,
			), nil
		}
		if person != (record.ID{}) && person != state.Ref(field) && isOnlyApprover(d, state, person) {
			return record.NewReason(
				desk.DutiesNotSeparated,
				i18n.T(
					"desk.approverImplements",
					"This person was the only approver and cannot also be the implementer. Choose another implementer, or request approval again.",
				),
				nil,
			), nil
		}
	}
	return nil, records.Err()
}

// hasPassedApproval reports whether a record needs approval and has a status that follows it.
func hasPassedApproval(d *desk.Desk, state *record.State) bool {
	machine, hasWorkflow := d.WorkflowOf(state)
	return hasWorkflow && machine.IsPastApproval(state.Text(trait.FieldStatus)) && !needsNoApproval(d, state)
}

// isOnlyApprover reports whether a record is approved, and nobody but a person or their deputy approved it. An approval that was given by
// a transition has no vote until the leader has committed it, so the author of the status counts too.
func isOnlyApprover(d *desk.Desk, state *record.State, person record.ID) bool {
	machine, hasWorkflow := d.WorkflowOf(state)
	round, votes, status := approval.CurrentRound(withPredictedRound(d, state)), approval.VotesOn(state), state.Text(trait.FieldStatus)
	if !hasWorkflow || round == nil || !hasPassedApproval(d, state) || round.HasApprovalBesides(person, votes) {
		return false
	}
	_, justApproved := machine.ApprovalStateBefore(status)
	return justApproved && state.Origin(trait.FieldStatus).Author == person || slices.ContainsFunc(votes, func(v approval.Vote) bool {
		return v.Yes && round.CountsVotesOf(v.Round) && (v.By == person || v.Seat == person)
	})
}
