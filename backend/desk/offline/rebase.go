package offline

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// withValues returns a copy of mutations that gives their first record these values. A new one joins the transition, if there is any.
func withValues(mutations []record.Mutation, values []record.Pair) []record.Mutation {
	mutations = slices.Clone(mutations)
	for _, value := range values {
		id := mutations[0].Record
		sets := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Record == id && m.Field == value.Field })
		step := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Record == id && m.Op == record.OpTransition })
		switch {
		case sets >= 0:
			mutations[sets].Value = value.Value
		case step >= 0 && mutations[0].Op != record.OpCreate:
			others := slices.DeleteFunc(slices.Clone(mutations[step].With), func(p record.Pair) bool { return p.Field == value.Field })
			mutations[step].With = append(others, value)
		default:
			mutations = slices.Insert(mutations, 1, record.Mutation{Op: record.OpSet, Record: id, Field: value.Field, Value: value.Value})
		}
	}
	return mutations
}

// asWholeDecision makes the values of a retried decision replace the current ones, so that two decisions are never mixed. If the
// record already has that status, the decision is restated.
func asWholeDecision(d *desk.Desk, state *record.State, mutations []record.Mutation) []record.Mutation {
	for _, m := range mutations {
		if m.Op == record.OpTransition && m.From == m.Value.AsText() {
			return restate(d, state, mutations, m)
		}
	}
	for i := range mutations {
		if mutations[i].Op == record.OpSet {
			replaceShown(d, state, &mutations[i])
		}
	}
	return mutations
}

// ReasonsClearedBy returns the mutations that clear the optional reasons which came with the current status and which a decision for the
// same status does not set, such as the end of a hold.
func ReasonsClearedBy(d *desk.Desk, state *record.State, decision []record.Mutation) (cleared []record.Mutation) {
	machine, hasWorkflow := d.WorkflowOf(state)
	wanted := desk.ValuesSetBy(decision)[state.ID]
	if !hasWorkflow || !wanted[trait.FieldStatus].Equal(state.Shown(trait.FieldStatus)) {
		return nil
	}
	for _, field := range d.ReasonFields() {
		_, isSet := wanted[field]
		if !isSet && len(state.Shown(field)) > 0 && state.Origin(field).Edit == state.Origin(trait.FieldStatus).Edit &&
			machine.Phase(state.Text(trait.FieldStatus)) != workflow.Closed &&
			!slices.Contains(machine.Required("", state.Text(trait.FieldStatus)), field) {
			cleared = append(cleared, state.SetMutation(field, nil))
		}
	}
	return cleared
}

// replaceShown changes m in place, so that it replaces or removes what the record shows now.
func replaceShown(d *desk.Desk, state *record.State, m *record.Mutation) {
	kind, known := d.Kinds().Kind(state.Kind)
	if m.Op == record.OpRemove || m.Op == record.OpArchive {
		m.Seen = nil // saving fills it in
	} else if known && (m.Op == record.OpSet || m.Op == record.OpText) {
		m.Seen, m.Base = state.SeenIn(m.Field), nil
		if field, _ := kind.Field(m.Field); field.Rule == record.RuleText {
			m.Op, m.Base = record.OpText, state.Shown(m.Field)
		}
	}
}

// rebaseMutation prepares mutation m of a parked edit for a retry: a workflow transition, or a claim (such as assigning a ticket to
// oneself), is changed in place to start from the record's current value. It fails if the mutation would be refused again.
func rebaseMutation(d *desk.Desk, actor desk.Actor, parked *record.Edit, state *record.State, m *record.Mutation) error {
	switch m.Op {
	case record.OpTransition:
		m.From, m.Seen, m.Base = state.Shown(m.Field).AsText(), nil, nil
		if machine, ok := d.WorkflowOf(state); m.From == m.Value.AsText() ||
			ok && machine.Allowed(m.From, m.Value.AsText()) != nil && machine.ShortestPath(m.From, m.Value.AsText(), nil) != nil {
			return nil // saving the edit adds and checks the intermediate transitions
		}
		probe := &record.Edit{Header: record.Header{Author: actor.Person, Action: parked.Action, Space: parked.Space, Time: parked.Time}}
		complete := *m
		for field, value := range desk.ValuesSetBy(parked.Mutations)[state.ID] { // other mutations may fill the required fields
			complete.With = append(slices.Clip(complete.With), record.Pair{Field: field, Value: value})
		}
		if reason := d.Transition(d.Views(), state, probe, &complete); reason != nil {
			return fault.New(fault.Code(reason.Code), desk.OpRetry, reason.Message())
		}
	case record.OpAppend:
		if isAgentsReply(m) {
			m.Seen = nil // saving binds it to the retry of its decision
		}
	case record.OpClaim:
		if m.Record == desk.RepositoryID && !state.Shown(m.Field).Equal(m.Base) {
			return fault.New(record.ReasonClaimed, desk.OpRetry, i18n.T(
				"desk.retryPublication", "Another version was published first. The draft is kept; publish it again under Configuration.",
			))
		}
		if now := state.Shown(m.Field); len(now) > 0 && !now.Equal(m.Value) {
			return fault.New(
				record.ReasonClaimed, desk.OpRetry,
				i18n.T(
					"desk.retryClaimed",
					"The record has been assigned to someone in the meantime. Contact the assignee, or reassign the record.",
				),
			)
		}
		m.Base, m.Seen = state.Shown(m.Field), nil
	}
	return nil
}
