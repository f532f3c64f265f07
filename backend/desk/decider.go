package desk

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Decider holds the rules by which the leader decides an edit: permissions, workflow transitions and consequences. It reads only
// committed state and the published configuration.
type Decider struct{ desk *Desk }

// Decider returns the rules with which the leader evaluates edits.
func (d *Desk) Decider() *Decider { return &Decider{desk: d} }

// Decide returns the outcome of one edit against committed state, and the resulting records.
func (d *Decider) Decide(
	_ context.Context,
	committed record.Reader,
	edit *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if redundant, err := d.desk.hooks.isRedundant(committed, edit); err != nil || redundant && d.permitDevice(committed, edit) == nil {
		return record.PassOver(edit, received), nil, err
	}
	if edit.Author == (record.ID{}) && d.permitDevice(committed, edit) == nil {
		if obsolete, err := d.isObsolete(committed, edit, received); err != nil || obsolete {
			return record.PassOver(edit, received), nil, err
		}
	}
	return record.Evaluate(committed, timedDecider{d, received}, d.desk.Kinds(), edit, received)
}

// Understands reports whether this release knows the kinds of the records that an edit creates.
func (d *Decider) Understands(e *record.Edit) bool { return d.desk.Kinds().Understands(e) }

// MayGiveUp reports whether the edit by may abandon the edit waiting. Its author must be the same person, or be allowed to revoke
// devices.
func (d *Decider) MayGiveUp(r record.Reader, by, waiting *record.Edit) bool {
	if d.Permit(r, by) != nil {
		return false
	}
	if by.Author == waiting.Author {
		return true
	}
	held, err := RolesOf(r, by.Author)
	return err == nil && d.desk.Rulebook().Policy.May(held, policy.DeviceRevoke).Allowed
}

// Ready reports whether an edit can be decided: everything that it depends on is committed, and the cluster knows its device.
func (d *Decider) Ready(committed record.Reader, e *record.Edit) bool {
	if !record.Ready(committed, e) {
		return false
	}
	if isArrival(e) {
		if early, err := d.arrivesBeforeMove(committed, e); err != nil || early {
			return false
		}
	}
	device, err := committed.Committed(identity.DeviceRecord(e.ID.Device))
	return err == nil && (device != nil || isFoundingEdit(committed, e) || d.desk.isSystemDevice(e.ID.Device))
}

// Permit returns the reason to refuse an edit because of its device, its author's roles or its content, or nil.
func (d *Decider) Permit(r record.Reader, e *record.Edit) *record.Reason {
	if reason := d.permitDevice(r, e); reason != nil {
		return reason
	}
	reason, err := d.desk.Permissions().authorize(r, e.Author, e.Action, e.Mutations)
	if err == nil && reason == nil {
		reason, err = d.desk.refuseEditOfMoved(r, e.Author, e.Mutations)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.Approvals().refuseLateVote(r, e)
	}
	if err == nil && reason == nil {
		reason, err = refuseArrivalWithoutMove(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.protectSystemFields(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.validator().validateEdit(r, e.Author, e.Action, e.Mutations)
	}
	if err != nil {
		return &record.Reason{Code: "unreadable", Sentence: "The permissions could not be read. Try the change again."}
	}
	return reason
}

// permitDevice checks that an edit's device is enrolled, is not revoked, and belongs to the author. A node may write as the system, and
// for the people who sign in to it.
func (d *Decider) permitDevice(r record.Reader, e *record.Edit) *record.Reason {
	device, err := r.Committed(identity.DeviceRecord(e.ID.Device))
	if err != nil || device == nil {
		if isFoundingEdit(r, e) || err == nil && e.Author == (record.ID{}) && d.desk.isSystemDevice(e.ID.Device) {
			return nil
		}
		return &record.Reason{Code: "unknown_device", Sentence: "The device that made this change is not enrolled here."}
	}
	if reason := revocationRefusal(device); reason != nil {
		return reason
	}
	if e.Author == (record.ID{}) {
		if device.Shown(identity.FieldRole).AsText() == identity.RoleNode || d.desk.isSystemDevice(e.ID.Device) {
			return nil
		}
		return &record.Reason{Code: "not_system", Sentence: "Only a sync node may make changes in the system's name."}
	}
	if device.Shown(identity.FieldPerson).AsRef() == e.Author || device.Text(identity.FieldRole) == identity.RoleNode {
		return nil
	}
	return &record.Reason{Code: "not_author", Sentence: "The change names somebody who does not work on this device."}
}

// The codes of edits from revoked devices.
const (
	DeviceRevoked     = "device_revoked"
	DeviceCompromised = "device_compromised"
)

// revocationRefusal returns the reason to park an edit from a revoked device, or nil. Edits are kept for review, or quarantined if the
// device was compromised.
func revocationRefusal(device *record.State) *record.Reason {
	switch {
	case len(device.Shown(identity.FieldRevoked)) == 0:
		return nil
	case device.Shown(identity.FieldShutOut).AsText() == identity.Compromised:
		return &record.Reason{
			Code:     DeviceCompromised,
			Sentence: "The device that made this change was lost or broken into. The change is kept apart; nobody has to believe it.",
		}
	}
	return &record.Reason{
		Code:     DeviceRevoked,
		Sentence: "The device that made this change was shut out. An administrator can look at the change and take over what is right.",
	}
}

// isFoundingEdit reports whether an edit is the first of a new cluster. It may come from an unknown device, because it enrols that
// device.
func isFoundingEdit(r record.Reader, e *record.Edit) bool {
	if e.Action != ActionFound || e.Author != (record.ID{}) {
		return false
	}
	founded, err := r.Committed(RepositoryID)
	return err == nil && founded == nil
}

// Transition returns the reason why the record's workflow does not allow a transition, or nil.
func (d *Decider) Transition(r record.Reader, s *record.State, e *record.Edit, m *record.Mutation) *record.Reason {
	if e.Action == ActionImport || isArrival(e) || e.Author == (record.ID{}) && d.desk.hooks.actions[e.Action].SkipsWorkflow {
		return nil
	}
	machine, ok := d.desk.MachineOf(s)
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
	if current == to && isIntermediateTransition(e, m) {
		return nil // somebody has already taken this intermediate transition
	}
	if held := s.Fields[m.Field].Values; current == to && e.Action == ActionFulfil && len(held) > 0 && held[0].Author == (record.ID{}) {
		return nil // the leader has already opened the task
	}
	isUndo := undoesOwnTransition(machine, s, e, m)
	if err := machine.Allowed(current, to); err != nil && !isUndo {
		return staleTransitionRefusal(machine.Label(current), machine.Label(to))
	}
	if missing := d.desk.Transitions().MissingFields(machine, s, m, current, isUndo); missing != "" {
		return &record.Reason{Code: "field_missing", Sentence: machine.Label(to) + " needs " + missing + "."}
	}
	if reason := d.checkTransitionRoles(r, machine, e, current, to); reason != nil {
		return reason
	}
	return d.checkSubjectUnchanged(machine, s, e.ID, m)
}

// undoesOwnTransition reports whether a person undoes their own transition, and nobody has taken another one since. Closed records stay
// closed.
func undoesOwnTransition(machine *workflow.Machine, s *record.State, e *record.Edit, m *record.Mutation) bool {
	held := s.Fields[m.Field].Values
	if e.Action != ActionUndo || len(held) == 0 || held[0].Author != e.Author {
		return false
	}
	current := held[0].Value.AsText()
	came := machine.Allowed(m.Value.AsText(), current) == nil || machine.Way(m.Value.AsText(), current, nil) != nil
	return machine.Phase(current) != workflow.Closed && came
}

// mayHaveLackedFields reports whether a record may have been in a state without its required fields, which imports and the system can
// cause. An undo back to that state then requires none either. Calling a transition an undo is still no way to resolve a record without
// a resolution.
func (d Transitions) mayHaveLackedFields(machine *workflow.Machine, s *record.State, state string) bool {
	imported := wasImported(s)
	if phase := machine.Phase(state); phase == workflow.Open || phase == workflow.Paused {
		return imported || d.RulesOf(s.Kind).IsTicket || state == machine.Initial()
	}
	return imported && (s.Fields[trait.FieldReopenCount].Sum > 0 || IsFilled(s, trait.FieldResolvedAt))
}

// staleTransitionRefusal is the refusal of a transition that no longer applies, because others have changed the state.
func staleTransitionRefusal(now, wanted string) *record.Reason {
	sentence := "It is " + now + " by now, so it cannot become " + wanted + "."
	if now == wanted {
		sentence = "It is " + now + " already."
	}
	return &record.Reason{Code: "transition_refused", Sentence: sentence}
}

// isArrival reports whether an edit creates a moved ticket at its new site.
func isArrival(e *record.Edit) bool { return e.Action == ActionArrive && e.Author == (record.ID{}) }

// checkTransitionRoles refuses a transition that is restricted to roles which the author does not have. The system may take every
// transition.
func (d *Decider) checkTransitionRoles(r record.Reader, machine *workflow.Machine, e *record.Edit, from, to string) *record.Reason {
	if e.Author == (record.ID{}) {
		return nil
	}
	held, err := RolesOf(r, e.Author)
	if err != nil {
		return &record.Reason{Code: "unreadable", Sentence: "The permissions could not be read. Try the change again."}
	}
	if err := machine.MayTake(from, to, held); err != nil {
		return &record.Reason{Code: string(fault.CodeOf(err)), Sentence: fault.SentenceOf(err)}
	}
	return nil
}

// MissingFields returns the comma-separated labels of the required fields that a transition lacks. isUndo relaxes the check, because
// the earlier state may have had no reason, as with an imported hold.
func (d Transitions) MissingFields(machine *workflow.Machine, s *record.State, m *record.Mutation, current string, isUndo bool) string {
	if isUndo && d.mayHaveLackedFields(machine, s, m.Value.AsText()) {
		return ""
	}
	given := map[string]bool{}
	for _, reason := range d.hooks.fields.StateReasons {
		given[reason] = isUndo
	}
	for _, pair := range m.With {
		given[pair.Field] = len(pair.Value) > 0
	}
	missing := machine.Missing(current, m.Value.AsText(), func(field string) bool {
		return given[field] || IsFilled(s, field)
	})
	if rules := d.RulesOf(s.Kind); rules.Required != nil {
		for _, field := range rules.Required(m.Value.AsText(), ValuesAfter(s, m.With)) {
			if !slices.Contains(missing, field) {
				missing = append(missing, field)
			}
		}
	}
	if kind, ok := d.Kinds().Kind(s.Kind); ok {
		for i, name := range missing {
			if definition, ok := kind.Field(name); ok {
				missing[i] = lower(definition.Label)
			}
		}
	}
	return strings.Join(missing, ", ")
}

// TransitionProblem returns a message about missing fields or objections for the transitions of an edit, or "", so that its author is
// told at once. Transitions that do not fit the current state are left to the leader, because others may have changed the state.
func (d Transitions) MissingFor(state *record.State, mutations []record.Mutation, isUndo bool) string {
	machine, ok := d.MachineOf(state)
	if !ok {
		return ""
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
		if missing := d.MissingFields(machine, state, &m, current, isUndo); missing != "" {
			return machine.Label(to) + " needs " + missing + ". Fill that in and try again."
		}
		if isUndo {
			continue
		}
		missingFields, why := d.objection(state, to, ValuesAfter(state, m.With))
		if why != "" {
			return why
		}
		if len(missingFields) > 0 {
			return machine.Label(to) + " needs " + lower(missingFields[0].Label) + ". Fill that in and try again."
		}
	}
	return ""
}

// Consequences returns the mutations that the leader derives from an edit: priority, derived fields, approvals, phase timestamps and
// the runs of automation rules.
func (d *Decider) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	if isArrival(e) {
		return nil // a moved ticket arrives unchanged
	}
	var derived []record.Mutation
	given := ValuesSetBy(e.Mutations)
	for i := range e.Mutations {
		m := &e.Mutations[i]
		state := touched[m.Record]
		if state == nil {
			continue
		}
		if fields, first := given[m.Record]; first {
			delete(given, m.Record)
			derived = append(derived, d.derivePriority(r, e, state, m, fields)...)
			effect := EffectContext{Reader: r, Edit: e, Touched: touched, State: state, Given: fields}
			derived = d.desk.applyEffects(BeforeDerivedFields, effect, derived)
			derived = append(derived, d.deriveFields(r, state, fields)...)
			derived = d.desk.applyEffects(BeforeApproval, effect, derived)
			derived = append(derived, d.revertApproval(r, e, state)...)
			derived = append(derived, d.advanceApproval(r, e, state, derived)...)
			derived = d.desk.applyEffects(AfterApproval, effect, derived)
			derived = append(derived, d.assignmentTransition(r, e, state)...)
		}
		if m.Op != record.OpTransition || e.Action == ActionImport || isIntermediateTransition(e, m) {
			continue
		}
		if d.desk.Kinds().Has(state.Kind, trait.Staged) {
			derived = append(derived, d.desk.Transitions().PhaseMarks(r, e, state, m)...)
		}
		derived = append(derived, d.clearExpiredReasons(r, state, m)...)
	}
	return append(derived, d.triggerRules(r, e, touched, derived)...)
}

// PhaseMutations records which phase a transition enters and when the record was resolved or closed, and counts reopenings.
func (d Transitions) PhaseMarks(r record.Reader, e *record.Edit, state *record.State, m *record.Mutation) []record.Mutation {
	machine, ok := d.MachineOf(state)
	if !ok {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before == nil {
		return nil
	}
	from, to := machine.Phase(before.Shown(m.Field).AsText()), machine.Phase(m.Value.AsText())
	if from == to {
		return nil
	}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Value: value, Seen: state.SeenIn(field)}
	}
	derived := []record.Mutation{{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldPhases, Item: uuid.NewSHA1(state.ID, []byte(e.ID.String())),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(string(to))}),
	}}
	switch {
	case to == workflow.Resolved:
		derived = append(derived, set(trait.FieldResolvedAt, record.Instant(e.Time)))
	case to == workflow.Closed:
		derived = append(derived, set(trait.FieldClosedAt, record.Instant(e.Time)))
	case from == workflow.Resolved:
		derived = append(derived, set(trait.FieldResolvedAt, nil))
		if e.Action != ActionUndo { // undoing a mistaken resolution is not a reopening
			derived = append(derived, record.Mutation{Op: record.OpCount, Record: state.ID, Field: trait.FieldReopenCount, Delta: 1})
		}
	}
	return derived
}

// closingReasons are the fields that say how the work on a record ended. They are cleared when it is reopened.
var closingReasons = []string{trait.FieldResolutionCode, trait.FieldResolutionText, trait.FieldCancelReason}

// IsFinalPhase reports whether a phase is resolved or closed.
func IsFinalPhase(phase workflow.Phase) bool {
	return phase == workflow.Resolved || phase == workflow.Closed
}

// clearExpiredReasons clears the reasons of the state that a record leaves, so that the next hold or rejection needs its own. It also
// clears the end of a hold that is over, and the closing reasons of a reopened record.
func (d *Decider) clearExpiredReasons(r record.Reader, state *record.State, m *record.Mutation) []record.Mutation {
	machine, ok := d.desk.MachineOf(state)
	before, err := r.Committed(state.ID)
	if !ok || err != nil || before == nil {
		return nil
	}
	left, entered := machine.Required("", before.Shown(m.Field).AsText()), machine.Required("", m.Value.AsText())
	var derived []record.Mutation
	if len(state.Shown(trait.FieldHeldUntil)) > 0 && machine.Phase(m.Value.AsText()) != workflow.Paused {
		derived = append(derived, record.Mutation{
			Op: record.OpSet, Record: state.ID, Field: trait.FieldHeldUntil, Seen: state.SeenIn(trait.FieldHeldUntil),
		})
	}
	reopened := IsFinalPhase(machine.Phase(before.Shown(m.Field).AsText())) && !IsFinalPhase(machine.Phase(m.Value.AsText()))
	empty := func(field string) {
		if !slices.Contains(entered, field) && len(state.Shown(field)) > 0 {
			derived = append(derived, record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Seen: state.SeenIn(field)})
		}
	}
	for _, field := range d.desk.hooks.fields.StateReasons {
		if slices.Contains(left, field) {
			empty(field)
		}
	}
	for _, field := range closingReasons {
		if reopened {
			empty(field)
		}
	}
	return derived
}

// withReasonsForUndo resends, on undo, the reasons that the earlier state requires and that the record still shows. The transition that
// left that state may still be tentative, and clears them once it is decided.
func (d Transitions) withReasonsForUndo(state *record.State, mutations []record.Mutation) []record.Mutation {
	machine, ok := d.MachineOf(state)
	if !ok {
		return mutations
	}
	back := slices.Clone(mutations)
	for i, m := range back {
		if m.Op != record.OpTransition {
			continue
		}
		for _, field := range machine.Required("", m.Value.AsText()) {
			given := slices.ContainsFunc(m.With, func(pair record.Pair) bool { return pair.Field == field })
			emptied := slices.Contains(d.hooks.fields.StateReasons, field) || slices.Contains(closingReasons, field)
			if shown := state.Shown(field); emptied && !given && len(shown) > 0 {
				back[i].With = append(slices.Clip(back[i].With), record.Pair{Field: field, Value: shown})
			}
		}
	}
	return d.withRestoredFields(state, back)
}

// Workflow returns the workflow of a kind: the configured one, or else its module's default.
func (d *Desk) Machine(kind string) (*workflow.Machine, bool) {
	if machine, ok := d.Rulebook().Workflows[kind]; ok {
		return machine, true
	}
	machine, ok := d.defaultWorkflows[kind]
	return machine, ok
}

// WorkflowOf returns the workflow of a record, without the transitions whose conditions the record does not meet.
func (d *Desk) MachineOf(state *record.State) (*workflow.Machine, bool) {
	machine, ok := d.Machine(state.Kind)
	if !ok {
		return nil, false
	}
	return machine.For(func(field string) string { return state.Shown(field).AsText() }), true
}

// Phase returns the phase of a state in a kind's workflow, or "".
func (d *Desk) Phase(kind, state string) string {
	machine, ok := d.Machine(kind)
	if !ok {
		return ""
	}
	return string(machine.Phase(state))
}

// PhaseMoved is the phase of a ticket that was moved to another site.
const PhaseMoved = "moved"

// PhaseOf returns the workflow phase of a record, PhaseMoved, PhaseMerged, or "" if its kind has no workflow.
func (d *Desk) PhaseOf(state *record.State) string {
	if d.Kinds().Has(state.Kind, trait.Movable) && sitemove.MovedTo(state) != "" {
		return PhaseMoved
	}
	if d.MergedInto(state) != (record.ID{}) {
		return PhaseMerged
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return ""
	}
	return d.Phase(state.Kind, state.Shown(workflowField(kind)).AsText())
}

// InitialState returns the state in which a new record of a kind starts, or "".
func (d *Desk) Initial(kind string) string {
	machine, ok := d.Machine(kind)
	if !ok {
		return ""
	}
	return machine.Initial()
}

// RequiredOnCreation returns the fields that a kind's workflow requires in its initial state.
func (d *Desk) Asked(kind string) []string {
	machine, ok := d.Machine(kind)
	if !ok {
		return nil
	}
	return machine.Required("", machine.Initial())
}
