package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Transition returns the reason why the record's workflow does not allow a transition, or nil, checking the current state, the required
// fields, the author's roles, and that the subject of an approval is unchanged. Imports, arrivals from another site and system actions that
// skip the workflow are exempt. It also accepts the undo of one's own transition, and an assignment or intermediate transition to the state
// that the record is already in.
func (d *Desk) Transition(r record.Reader, s *record.State, e *record.Edit, m *record.Mutation) *record.Reason {
	if e.Action == ActionImport || IsArrival(e) || e.Author == (record.ID{}) && d.hooks.actions[e.Action].SkipsWorkflow {
		return nil
	}
	machine, ok := d.WorkflowOf(s)
	if !ok {
		return nil
	}
	current, to := s.Shown(m.Field).AsText(), m.Value.AsText()
	if current == "" {
		if to == machine.Initial() || e.Author == (record.ID{}) && e.Action == ActionFulfil {
			return nil
		}
		return notInitialRefusal(machine)
	}
	if current == to && to == assignedState(machine) {
		return nil // an assignment that the author had not seen has already moved it there
	}
	rules := d.StatusRules(s)
	if current != to && machine.Allowed(current, to) != nil && e.Author != (record.ID{}) &&
		machine.Allowed(m.From, to) == nil && rules.LeadsTo(m.From, current, rules.IsStart) {
		current = m.From // a start that the author had not seen does not prevent their decision
	}
	if current == to && isIntermediateTransition(e, m) {
		return nil // somebody has already taken this intermediate transition
	}
	isUndo := undoesOwnTransition(machine, s, e, m)
	if err := machine.Allowed(current, to); err != nil && !isUndo {
		isChosen := e.Author != (record.ID{}) && e.Action != ActionUndo
		if !isChosen || current == to || !rules.LeadsTo(m.From, current, rules.IsStart) ||
			!d.outlastsRemoval(s, m.From, to) {
			return StaleTransitionRefusal(machine.Label(current), machine.Label(to))
		}
		current = m.From
	}
	if missing := d.MissingFields(machine, s, m, current, isUndo); len(missing) > 0 &&
		!d.wasCompleteEarlier(s, m, current) {
		return record.NewReason(
			"field_missing",
			i18n.T(
				"desk.statusRequires", "The status “{{.status}}” requires: {{.fields}}.", "status", i18n.Term(machine.Label(to)), "fields",
				d.fieldLabels(s.Kind, missing),
			),
			nil,
		)
	}
	if reason := d.CheckTransitionRoles(r, machine, e, current, to); reason != nil {
		return reason
	}
	if e.Author != (record.ID{}) && d.IsFinal(s) {
		if reason := d.refuseReopening(r, s, e.Author, e.Action, e.Mutations, e.Time); reason != nil {
			return reason
		}
	}
	return d.checkSubjectUnchanged(machine, s, e.ID, m)
}

// undoesOwnTransition reports whether a person undoes their own transition, and nobody has taken another one since. Closed records stay
// closed.
func undoesOwnTransition(machine *workflow.Machine, s *record.State, e *record.Edit, m *record.Mutation) bool {
	values := s.Fields[m.Field].Values
	if e.Action != ActionUndo || len(values) == 0 || values[0].Author != e.Author {
		return false
	}
	current := values[0].Value.AsText()
	reachable := machine.Allowed(m.Value.AsText(), current) == nil || machine.ShortestPath(m.Value.AsText(), current, nil) != nil
	return machine.Phase(current) != workflow.Closed && reachable
}

// mayHaveLackedFields reports whether a record may have been in a state without its required fields, which imports and the system can
// cause. An undo back to that state then requires none either. Calling a transition an undo is still no way to resolve a record without
// a resolution.
func (d *Desk) mayHaveLackedFields(machine *workflow.Machine, s *record.State, state string) bool {
	imported := WasImported(s)
	if phase := machine.Phase(state); phase == workflow.Open || phase == workflow.Paused {
		return imported || d.RulesOf(s.Kind).IsTicket || state == machine.Initial()
	}
	return imported && (s.Fields[trait.FieldReopenCount].Sum > 0 || IsFilled(s, trait.FieldResolvedAt))
}

// StaleTransitionRefusal returns the refusal of a transition that no longer applies, because others have changed the state. current and
// wanted are the labels of the record's state and of the transition's target.
func StaleTransitionRefusal(current, wanted string) *record.Reason {
	message := i18n.T(
		"desk.staleTransition", "The status is now “{{.current}}”, so it cannot be changed to “{{.wanted}}”.", "current",
		i18n.Term(current), "wanted", i18n.Term(wanted),
	)
	if current == wanted {
		message = i18n.T("desk.statusAlready", "The status is already “{{.status}}”.", "status", i18n.Term(current))
	}
	return record.NewReason("transition_refused", message, nil)
}

// ParkedMessage returns the message that tells people why edit e was parked. The leader names the first transition that it refuses, which
// may be an intermediate one that the author never saw, so this names the status that the author chose instead. label returns the label
// of a transition's target.
func ParkedMessage(e *record.Edit, reason *record.Reason, label func(transition *record.Mutation) string) i18n.Text {
	message := reason.Message()
	if message.ID() != "desk.staleTransition" {
		return message
	}
	var refused, chosen *record.Mutation
	for i := range e.Mutations {
		switch m := &e.Mutations[i]; {
		case m.Op != record.OpTransition:
		case refused == nil && label(m) == message.Argument("wanted").String():
			refused = m
		case refused != nil && m.Record == refused.Record && m.Field == refused.Field:
			chosen = m
		}
	}
	if chosen == nil {
		return message
	}
	return StaleTransitionRefusal(message.Argument("current").String(), label(chosen)).Message()
}

// CheckTransitionRoles refuses a transition that is restricted to roles which the author does not have. The system may take every
// transition.
func (d *Desk) CheckTransitionRoles(r record.Reader, machine *workflow.Machine, e *record.Edit, from, to string) *record.Reason {
	if e.Author == (record.ID{}) {
		return nil
	}
	roles, err := RolesOf(r, e.Author)
	if err != nil {
		return record.NewReason(
			"unreadable", i18n.T("desk.permissionsUnreadable", "The permissions could not be read. Try the edit again."), nil,
		)
	}
	if err := machine.CheckRoles(from, to, roles, d.Rulebook().Policy.RoleLabel); err != nil {
		return record.NewReason(fault.CodeOf(err), fault.MessageOf(err), nil)
	}
	return nil
}

// RequiredByTransitions returns the fields that a record needs on its way through the statuses that an edit gives it.
func (d *Desk) RequiredByTransitions(state *record.State, edit *record.Edit, valueOf FieldValues) (names []string) {
	machine, hasWorkflow := d.WorkflowOf(state)
	from := ""
	for _, m := range edit.Mutations {
		if !hasWorkflow || m.Op != record.OpTransition || m.Record != state.ID {
			continue
		}
		to := m.Value.AsText()
		from = cmp.Or(from, state.Text(m.Field))
		names = slices.Concat(names, machine.Required("", to), machine.Required(from, to))
		for _, step := range machine.ShortestPath(from, to, nil) {
			names = append(names, machine.Required(step.From, step.To)...)
		}
		if more := d.RulesOf(state.Kind).Required; more != nil {
			names = append(names, more(to, valueOf)...)
		}
		from = to
	}
	return names
}

// FieldsLacking returns the names of the fields that a record must still fill to go from one status to another.
func (d *Desk) FieldsLacking(machine *workflow.Machine, s *record.State, from, to string) []string {
	return d.MissingFields(machine, s, &record.Mutation{Value: record.Text(to)}, from, false)
}

// MissingFields returns the names of the fields that transition m from the state current requires, and that neither m nor
// the record s fills. With isUndo, fields that explain a status, such as a hold reason, count as filled, and nothing is required if the
// record may have been in the target state without its fields, as after an import.
func (d *Desk) MissingFields(machine *workflow.Machine, s *record.State, m *record.Mutation, current string, isUndo bool) []string {
	if isUndo && d.mayHaveLackedFields(machine, s, m.Value.AsText()) {
		return nil
	}
	provided := map[string]bool{}
	for _, reason := range d.hooks.fields.StateReasons {
		provided[reason] = isUndo
	}
	for _, pair := range m.With {
		provided[pair.Field] = len(pair.Value) > 0
	}
	missing := machine.Missing(current, m.Value.AsText(), func(field string) bool {
		return provided[field] || IsFilled(s, field)
	})
	if rules := d.RulesOf(s.Kind); rules.Required != nil {
		for _, field := range rules.Required(m.Value.AsText(), ValuesAfter(s, m.With)) {
			if !slices.Contains(missing, field) {
				missing = append(missing, field)
			}
		}
	}
	return missing
}

// TransitionProblem returns an error about missing fields or objections for the transitions of an edit, if any, so that its author is
// told at once. isUndo skips the objections and relaxes the required fields (see MissingFields). Transitions that do not fit the current
// state are left to the leader, because others may have changed the state.
func (d *Desk) TransitionProblem(state *record.State, mutations []record.Mutation, isUndo bool) error {
	machine, ok := d.WorkflowOf(state)
	if !ok {
		return nil
	}
	var before []record.Pair // values that the same edit sets before the transition
	now := map[string]string{}
	for i := range mutations {
		m := mutations[i]
		if m.Op != record.OpTransition {
			before = append(before, record.Pair{Field: m.Field, Value: m.Value})
			continue
		}
		current, to := cmp.Or(now[m.Field], state.Shown(m.Field).AsText()), m.Value.AsText()
		if current == to || machine.Allowed(current, to) != nil {
			continue
		}
		now[m.Field] = to
		m.With = slices.Concat(before, m.With)
		before = m.With
		if missing := d.MissingFields(machine, state, &m, current, isUndo); len(missing) > 0 &&
			(!d.IsClientAction() || !d.wasCompleteEarlier(state, &m, current)) {
			return missingFieldsFault(machine.Label(to), missing, d.fieldLabels(state.Kind, missing))
		}
		if isUndo {
			continue
		}
		missingFields, why := d.objection(state, to, ValuesAfter(state, m.With))
		if !why.IsZero() {
			return fault.New(workflow.FieldMissing, "desk.Change", why)
		}
		if len(missingFields) > 0 {
			return missingFieldsFault(machine.Label(to), []string{missingFields[0].Name}, i18n.Term(missingFields[0].Label))
		}
	}
	return nil
}
