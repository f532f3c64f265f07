package offline

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The reasons for parking a decision that met a merge, and a merge that met a decision. Nobody looks at a merged ticket's own status or
// visit, so applying both would hide the decision.
var (
	mergedMeanwhile  = i18n.T("desk.mergedMeanwhile", "Somebody merged this ticket in the meantime, so this edit was not applied.")
	decidedMeanwhile = i18n.T("desk.decidedMeanwhile", "Somebody changed the status or visit in the meantime, so the ticket was not merged.")
)

// MetMerge reports whether a decision was parked only because its ticket had been merged or converted.
func MetMerge(reason *record.Reason) bool {
	return reason != nil && (reason.Message().ID() == mergedMeanwhile.ID() || reason.Message().ID() == convertedMeanwhile.ID())
}

// refuseHiddenDecision returns the reason to park the second of a merge and a decision whose authors did not know of each other.
// mutations holds what remains of e, so that a repeated decision is no conflict.
func refuseHiddenDecision(d *desk.Desk, state *record.State, e *record.Edit, mutations []record.Mutation) *record.Reason {
	field := d.RulesOf(state.Kind).MergeField
	switch {
	case field == "" || e.IsEffect() ||
		slices.Contains([]string{desk.ActionStartWork, approvals.ActionAdvance, desk.ActionFulfil}, e.Action):
	case len(state.Shown(field)) == 0:
		if len(DecisionMissedByMerge(d, state, e)) > 0 {
			if _, converts := conversion.In(mutations); converts {
				return record.NewReason(fault.Conflict, notConverted, nil)
			}
			return record.NewReason(fault.Conflict, decidedMeanwhile, nil)
		}
	case conversion.IsFormer(state) && decidesAnew(d, state, mutations):
		return record.NewReason(fault.Conflict, convertedMeanwhile, nil)
	case hasMissed(state, field, e) && decidesAnew(d, state, mutations):
		return record.NewReason(fault.Conflict, mergedMeanwhile, nil)
	}
	return nil
}

// refuseVoteOnMerged returns the reason to park a vote that would count towards the approval of a merged ticket, or nil.
func refuseVoteOnMerged(c *desk.GuardContext) (*record.Reason, error) {
	d, r, e := c.Desk, c.Reader, c.Edit
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Field == trait.FieldVotes && m.Op == record.OpAppend })
	if at < 0 || !desk.IsPersonsAction(e.Author, e.Action) {
		return nil, nil
	}
	state, err := r.Committed(e.Mutations[at].Record)
	if state == nil || d.MergedIntoBy(r, state) == (record.ID{}) || !d.AwaitsApproval(state) {
		return nil, err
	}
	return record.NewReason(approvals.RoundClosed, mergedMeanwhile, nil), nil
}

// DecisionMissedByMerge returns the fields of a person's decision that the author of a merge had not seen, or nil for any other edit.
func DecisionMissedByMerge(d *desk.Desk, state *record.State, e *record.Edit) []string {
	rules := d.RulesOf(state.Kind)
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool {
		return m.Record == state.ID && m.Op == record.OpSet && m.Field == rules.MergeField && len(m.Value) > 0
	})
	if at < 0 {
		return nil
	}
	namesSeen := slices.Contains(e.Mutations[at].Seen, state.Created.Edit) // otherwise only the times tell
	isKnown := func(name string) bool {
		field, by := state.Fields[name], state.Origin(name)
		return by.Author == record.ID{} || slices.Contains(field.Seen(), state.Created.Edit) || !hasMissed(state, name, e) ||
			!namesSeen && by.At < e.Time
	}
	if !isKnown(trait.FieldStatus) && !wasOnlyStarted(d, state, e.Mutations[at].From) {
		return []string{trait.FieldStatus}
	}
	if missed := slices.DeleteFunc(slices.Clone(rules.Together), isKnown); len(missed) > 1 {
		return missed
	}
	return nil
}

// hasMissed reports whether a field has a value, and the author of e knew none of the edits behind it.
func hasMissed(state *record.State, name string, e *record.Edit) bool {
	field := state.Fields[name]
	return len(state.Shown(name)) > 0 && !slices.ContainsFunc(field.Seen(), func(id record.EditID) bool {
		return id.Incarnation == e.ID.Incarnation && id.Sequence < e.ID.Sequence && !e.ID.HoldsClientActions() ||
			slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Record == state.ID && slices.Contains(m.Seen, id) })
	})
}

// decidesAnew reports whether mutations change a record's status other than by starting work, or change values that are decided together.
func decidesAnew(d *desk.Desk, state *record.State, mutations []record.Mutation) bool {
	rules, isJoint := d.StatusRules(state), isJointDecision(d, state, mutations)
	return slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Record == state.ID && (m.Op == record.OpTransition && rules.Machine != nil && !rules.IsStart(m.From, m.Value.AsText()) ||
			isJoint && isDecidedTogether(d, state.Kind, m.Field) && !m.Value.Equal(state.Shown(m.Field)))
	})
}

// Reinstatement returns the mutations that undo a merge or an archiving which the author of a parked decision had not seen. They are
// applied with the decision, because nobody would see it otherwise.
func Reinstatement(d *desk.Desk, state *record.State, parked *record.Edit) (mutations []record.Mutation) {
	if parked.IsEffect() || conversion.IsFormer(state) || !decidesAnew(d, state, parked.Mutations) {
		return nil
	}
	if field := d.RulesOf(state.Kind).MergeField; hasMissed(state, field, parked) {
		mutations = append(mutations, state.SetMutation(field, nil))
	}
	if state.Archived && hasMissed(state, record.FieldArchived, parked) {
		mutations = append(mutations, record.Mutation{Op: record.OpRestore, Record: state.ID})
	}
	return mutations
}
