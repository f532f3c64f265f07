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

// Decider is the service desk's part in a leader's decision: who may do what, which steps a life cycle allows, and what follows. It reads
// committed state and the published configuration only.
type Decider struct{ desk *Desk }

// Decider gives the rules that a leader evaluates with.
func (d *Desk) Decider() *Decider { return &Decider{desk: d} }

// Decide gives the outcome of one edit against committed state, and the records as they are then.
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
		if idle, err := d.idle(committed, edit, received); err != nil || idle {
			return record.PassOver(edit, received), nil, err
		}
	}
	return record.Evaluate(committed, receiving{d, received}, d.desk.Kinds(), edit, received)
}

// Understands reports whether this program knows what kinds of records an edit makes.
func (d *Decider) Understands(e *record.Edit) bool { return d.desk.Kinds().Understands(e) }

// MayGiveUp reports whether by, which gives up an edit that waits for a record, may do so: it is of the same person, or of somebody who may shut devices out.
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

// Ready reports whether an edit can be decided: everything that it builds on is here, and the cluster knows its device.
func (d *Decider) Ready(committed record.Reader, e *record.Edit) bool {
	if !record.Ready(committed, e) {
		return false
	}
	if isArrival(e) {
		if early, err := d.early(committed, e); err != nil || early {
			return false
		}
	}
	device, err := committed.Committed(identity.DeviceRecord(e.ID.Device))
	return err == nil && (device != nil || founding(committed, e) || d.desk.system(e.ID.Device))
}

// Permit refuses edits of devices that are shut out or speak for somebody else, what the author's roles do not allow, and what comes without that
// which the desk asks for.
func (d *Decider) Permit(r record.Reader, e *record.Edit) *record.Reason {
	if reason := d.permitDevice(r, e); reason != nil {
		return reason
	}
	reason, err := d.desk.Permissions().refusal(r, e.Author, e.Action, e.Mutations)
	if err == nil && reason == nil {
		reason, err = d.desk.moved(r, e.Author, e.Mutations)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.Approvals().outrun(r, e)
	}
	if err == nil && reason == nil {
		reason, err = unsent(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.permitOwn(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.validator().shortcoming(r, e.Author, e.Action, e.Mutations)
	}
	if err != nil {
		return &record.Reason{Code: "unreadable", Sentence: "The permissions could not be read. Try the change again."}
	}
	return reason
}

// permitDevice holds the author of an edit against the person that its device is enrolled for. A node may write as the system, and for those
// who sign in to it, within their roles.
func (d *Decider) permitDevice(r record.Reader, e *record.Edit) *record.Reason {
	device, err := r.Committed(identity.DeviceRecord(e.ID.Device))
	if err != nil || device == nil {
		if founding(r, e) || err == nil && e.Author == (record.ID{}) && d.desk.system(e.ID.Device) {
			return nil
		}
		return &record.Reason{Code: "unknown_device", Sentence: "The device that made this change is not enrolled here."}
	}
	if reason := shutOut(device); reason != nil {
		return reason
	}
	if e.Author == (record.ID{}) {
		if device.Shown(identity.FieldRole).AsText() == identity.RoleNode || d.desk.system(e.ID.Device) {
			return nil
		}
		return &record.Reason{Code: "not_system", Sentence: "Only a sync node may make changes in the system's name."}
	}
	if device.Shown(identity.FieldPerson).AsRef() == e.Author || device.Text(identity.FieldRole) == identity.RoleNode {
		return nil
	}
	return &record.Reason{Code: "not_author", Sentence: "The change names somebody who does not work on this device."}
}

// The codes of edits of devices that are shut out.
const (
	DeviceRevoked     = "device_revoked"
	DeviceCompromised = "device_compromised"
)

// shutOut parks what a device wrote before the cluster learned that it is shut out: for review, or apart from everything else.
func shutOut(device *record.State) *record.Reason {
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

// founding tells the one edit that may come from an unknown device: the first of a new cluster, which makes that device known and
// the branch table exist.
func founding(r record.Reader, e *record.Edit) bool {
	if e.Action != ActionFound || e.Author != (record.ID{}) {
		return false
	}
	founded, err := r.Committed(RepositoryID)
	return err == nil && founded == nil
}

// Transition asks the life cycle of the record's kind.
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
		return notInitial(machine)
	}
	if current == to && to == assignedState(machine) {
		return nil // it came there by being assigned, which its author had not heard of
	}
	if current == to && passesOn(e, m) {
		return nil // somebody has taken this part of the way already
	}
	if held := s.Fields[m.Field].Values; current == to && e.Action == ActionFulfil && len(held) > 0 && held[0].Author == (record.ID{}) {
		return nil // the leader has opened it meanwhile
	}
	back := takesBack(machine, s, e, m)
	if err := machine.Allowed(current, to); err != nil && !back {
		return tooLate(machine.Label(current), machine.Label(to))
	}
	if missing := d.desk.Transitions().MissingFields(machine, s, m, current, back); missing != "" {
		return &record.Reason{Code: "field_missing", Sentence: machine.Label(to) + " needs " + missing + "."}
	}
	if reason := d.mayTake(r, machine, e, current, to); reason != nil {
		return reason
	}
	return d.judgedUnseen(machine, s, e.ID, m)
}

// takesBack reports whether a person goes back the step that they took themselves, and that nobody followed with another. What is closed stays closed.
func takesBack(machine *workflow.Machine, s *record.State, e *record.Edit, m *record.Mutation) bool {
	held := s.Fields[m.Field].Values
	if e.Action != ActionUndo || len(held) == 0 || held[0].Author != e.Author {
		return false
	}
	current := held[0].Value.AsText()
	came := machine.Allowed(m.Value.AsText(), current) == nil || machine.Way(m.Value.AsText(), current, nil) != nil
	return machine.Phase(current) != workflow.Closed && came
}

// mayHaveLacked reports whether a record may have been in a state without what that asks for: imports and the system are not asked. Going back there asks for
// nothing either. Calling a step an undo is still no way to end work without saying how.
func (d Transitions) mayHaveLacked(machine *workflow.Machine, s *record.State, state string) bool {
	imported := wasImported(s)
	if phase := machine.Phase(state); phase == workflow.Open || phase == workflow.Paused {
		return imported || d.RulesOf(s.Kind).IsTicket || state == machine.Initial()
	}
	return imported && (s.Fields[trait.FieldReopenCount].Sum > 0 || IsFilled(s, trait.FieldResolvedAt))
}

// tooLate says that others have moved a record on meanwhile.
func tooLate(now, wanted string) *record.Reason {
	sentence := "It is " + now + " by now, so it cannot become " + wanted + "."
	if now == wanted {
		sentence = "It is " + now + " already."
	}
	return &record.Reason{Code: "transition_refused", Sentence: sentence}
}

// isArrival tells the edit that makes a ticket at the site that it was moved to.
func isArrival(e *record.Edit) bool { return e.Action == ActionArrive && e.Author == (record.ID{}) }

// mayTake holds the author's roles against those that a step is for. The system may take every step.
func (d *Decider) mayTake(r record.Reader, machine *workflow.Machine, e *record.Edit, from, to string) *record.Reason {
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

// MissingFields names, as people know them, the fields that a step still needs. One that is taken back leads to a state that may have had no reason: a hold that
// came with an import.
func (d Transitions) MissingFields(machine *workflow.Machine, s *record.State, m *record.Mutation, current string, back bool) string {
	if back && d.mayHaveLacked(machine, s, m.Value.AsText()) {
		return ""
	}
	given := map[string]bool{}
	for _, reason := range d.hooks.fields.StateReasons {
		given[reason] = back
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

// MissingFor says what a step lacks that is to be taken now, so that its author hears of it at once. A step that does not fit the present state is the leader's
// to judge: others may have moved the record on.
func (d Transitions) MissingFor(state *record.State, mutations []record.Mutation, back bool) string {
	machine, ok := d.MachineOf(state)
	if !ok {
		return ""
	}
	var before []record.Pair // what the same edit fills in ahead of the step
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
		if missing := d.MissingFields(machine, state, &m, current, back); missing != "" {
			return machine.Label(to) + " needs " + missing + ". Fill that in and try again."
		}
		if back {
			continue
		}
		lacking, why := d.objection(state, to, ValuesAfter(state, m.With))
		if why != "" {
			return why
		}
		if len(lacking) > 0 {
			return machine.Label(to) + " needs " + lower(lacking[0].Label) + ". Fill that in and try again."
		}
	}
	return ""
}

// Consequences derives what follows from an edit: the priority from impact and urgency, and the marks that a life cycle leaves.
func (d *Decider) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	if isArrival(e) {
		return nil // it is what it was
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
			derived = append(derived, d.prioritised(r, e, state, m, fields)...)
			effect := EffectContext{Reader: r, Edit: e, Touched: touched, State: state, Given: fields}
			derived = d.desk.applyEffects(BeforeDerivedFields, effect, derived)
			derived = append(derived, d.implied(r, state, fields)...)
			derived = d.desk.applyEffects(BeforeApproval, effect, derived)
			derived = append(derived, d.askedAgain(r, e, state)...)
			derived = append(derived, d.approving(r, e, state, derived)...)
			derived = d.desk.applyEffects(AfterApproval, effect, derived)
			derived = append(derived, d.assigned(r, e, state)...)
		}
		if m.Op != record.OpTransition || e.Action == ActionImport || passesOn(e, m) {
			continue
		}
		if d.desk.Kinds().Has(state.Kind, trait.Staged) {
			derived = append(derived, d.desk.Transitions().PhaseMarks(r, e, state, m)...)
		}
		derived = append(derived, d.outlived(r, state, m)...)
	}
	return append(derived, d.fired(r, e, touched, derived)...)
}

// PhaseMarks notes which phase a ticket entered, when it was resolved and closed, and counts how often it was reopened.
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
		if e.Action != ActionUndo { // it was resolved by mistake
			derived = append(derived, record.Mutation{Op: record.OpCount, Record: state.ID, Field: trait.FieldReopenCount, Delta: 1})
		}
	}
	return derived
}

// closingReasons say how the work on a record ended. They hold until it is taken up again, which comes to an end of its own.
var closingReasons = []string{trait.FieldResolutionCode, trait.FieldResolutionText, trait.FieldCancelReason}

// IsFinalPhase tells the phases in which the work on a record has ended.
func IsFinalPhase(phase workflow.Phase) bool {
	return phase == workflow.Resolved || phase == workflow.Closed
}

// outlived empties the reasons of the state that a record leaves, so that the next hold or rejection asks for its own, and of work that goes on, how it ended.
func (d *Decider) outlived(r record.Reader, state *record.State, m *record.Mutation) []record.Mutation {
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
	goesOn := IsFinalPhase(machine.Phase(before.Shown(m.Field).AsText())) && !IsFinalPhase(machine.Phase(m.Value.AsText()))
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
		if goesOn {
			empty(field)
		}
	}
	return derived
}

// withReasons has a step that is taken back bring the reasons that the state asks for and the record still shows. The step that left the state may not be decided
// yet, and empties them once it is.
func (d Transitions) withReasons(state *record.State, mutations []record.Mutation) []record.Mutation {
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
	return d.withRefilled(state, back)
}

// Machine gives the life cycle of a kind: the configuration's, or the built-in one of services and articles.
func (d *Desk) Machine(kind string) (*workflow.Machine, bool) {
	if machine, ok := d.Rulebook().Workflows[kind]; ok {
		return machine, true
	}
	machine, ok := d.lifecycles[kind]
	return machine, ok
}

// MachineOf gives the life cycle of a record, without the steps that are for others of its kind.
func (d *Desk) MachineOf(state *record.State) (*workflow.Machine, bool) {
	machine, ok := d.Machine(state.Kind)
	if !ok {
		return nil, false
	}
	return machine.For(func(field string) string { return state.Shown(field).AsText() }), true
}

// Phase tells the phase of a state in a kind's life cycle, or "".
func (d *Desk) Phase(kind, state string) string {
	machine, ok := d.Machine(kind)
	if !ok {
		return ""
	}
	return string(machine.Phase(state))
}

// PhaseMoved is what a ticket is in that was moved to another site.
const PhaseMoved = "moved"

// PhaseOf tells the phase of a record in its kind's life cycle, PhaseMoved or PhaseMerged of a ticket that goes on elsewhere, or "".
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
	return d.Phase(state.Kind, state.Shown(lifeCycleField(kind)).AsText())
}

// Initial gives the state that a new record of a kind starts in, or "".
func (d *Desk) Initial(kind string) string {
	machine, ok := d.Machine(kind)
	if !ok {
		return ""
	}
	return machine.Initial()
}

// Asked names the fields that a person who makes a record of a kind is asked for.
func (d *Desk) Asked(kind string) []string {
	machine, ok := d.Machine(kind)
	if !ok {
		return nil
	}
	return machine.Required("", machine.Initial())
}
