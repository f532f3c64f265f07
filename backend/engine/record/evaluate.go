package record

import (
	"fmt"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
)

// Reader returns committed records.
type Reader interface {
	// Committed returns a record, or nil when there is none. The caller changes nothing in it.
	Committed(ID) (*State, error)
}

// Reservations is implemented by the Reader for an edit of a restricted space, where records are not numbered from a sequence.
type Reservations interface {
	// ReservedNumber returns the number of the placeholder of a record that the edit creates, or nil.
	ReservedNumber(ID) Value
}

// Rules are the business rules that an evaluation consults. They must be deterministic and must not modify their arguments. A nil
// Reason means allowed.
type Rules interface {
	// Permit checks whether the author may make this edit on that device.
	Permit(r Reader, e *Edit) *Reason
	// Transition checks whether the workflow allows m from the state s and whether its required fields are set.
	Transition(r Reader, s *State, e *Edit, m *Mutation) *Reason
	// Consequences returns the mutations that follow from the edit. touched holds the modified records with the edit applied.
	Consequences(r Reader, e *Edit, touched map[ID]*State) []Mutation
}

// Codes of the reasons that this package returns.
const (
	ReasonClaimed     = "claimed"
	ReasonExists      = "exists"
	ReasonMisfit      = "misfit"
	ReasonNewer       = "newer"
	ReasonPoison      = "poison"
	ReasonUnknownKind = "unknown_kind"
	ReasonUnknown     = "unknown_record"
	ReasonWrongSpace  = "wrong_space"
)

// Evaluate is the leader's decision on an edit that is Ready. It returns the outcome, whose Commit the caller must set, and the new
// committed states of the modified records. received is the leader's time when the edit arrived. Only errors from the Reader are
// returned; every other failure becomes an outcome. A panic yields a Poison outcome with deterministic bytes.
func Evaluate(r Reader, rules Rules, kinds Catalogue, e *Edit, received clock.Stamp) (outcome *Outcome, touched map[ID]*State, err error) {
	v := newEvaluation(r, rules, kinds, e, received)
	defer func() {
		if panicValue := recover(); panicValue != nil {
			outcome, touched, err = v.poisonOutcome(), nil, nil
			outcome.PanicMessage = fmt.Sprint(panicValue)
		}
	}()
	if e.Unreadable != "" {
		return v.poisonOutcome(), nil, nil
	}
	if reason := rules.Permit(r, e); reason != nil {
		if reason.KeepComments {
			return v.park(e, reason, false)
		}
		return v.buildOutcome(Parked, reason), nil, nil
	}
	reason, err := v.reconcile()
	overtaken := reason != nil
	if reason == nil && err == nil {
		reason, err = v.run()
	}
	if err != nil {
		return nil, nil, err
	}
	if reason != nil {
		return v.park(e, reason, overtaken)
	}
	return v.buildOutcome(v.appliedResult(), nil), v.states, nil
}

// NoOpOutcome returns the outcome for an obsolete edit that needs no review: it counts as applied but writes nothing. received, the
// leader's time when the edit arrived, only caps the outcome's effective time.
func NoOpOutcome(e *Edit, received clock.Stamp) *Outcome {
	v := newEvaluation(nil, nil, nil, e, received)
	return v.buildOutcome(Applied, nil)
}

// leavesNoHistory reports whether e is a system edit or an undo, or comes from a client action, and its outcome has no effect.
func (o *Outcome) leavesNoHistory(e *Edit) bool {
	return o.Result == Applied && len(o.Writes) == 0 && o.Redacts == nil &&
		(e.Action == ActionUndo || len(o.Settles) == 0 && (e.Author == (ID{}) || e.ID.HoldsClientActions()))
}

// ExistsMessage goes with ReasonExists.
var ExistsMessage = i18n.T("record.exists", "This record has already been created. Enter any missing values there.")

// evaluation holds the state for deciding one edit.
type evaluation struct {
	editMerger
	reader         Reader
	rules          Rules
	kinds          Catalogue
	received       clock.Stamp
	states         map[ID]*State   // working copies of the records loaded so far
	before         map[ID]*State   // the committed states of the same records
	order          []ID            // their ids in order of first use
	modifiedFields map[ID][]string // the modified fields of each record, in order
	resolvedParked []EditID
	// isTransfer makes the outcome write a record's creation, and the list entries that it gains although other edits added them.
	isTransfer bool

	redaction *Redaction
}

// newEvaluation prepares the evaluation of an edit. Its effective time is the author's stamp, capped at limit.ClockTolerance after
// received.
func newEvaluation(r Reader, rules Rules, kinds Catalogue, e *Edit, received clock.Stamp) *evaluation {
	at := min(e.Time, received.Add(limit.ClockTolerance))
	return &evaluation{
		editMerger: editMerger{edit: e, at: at}, reader: r, rules: rules, kinds: kinds, received: received,
		states: make(map[ID]*State, 2), before: make(map[ID]*State, 2), modifiedFields: make(map[ID][]string, 2),
	}
}

// run applies the edit's mutations to the working copies, reactivating archived records where the edit calls for it, followed by its
// consequences, which are the mutations that the rules derive from it. It then numbers new records and marks duplicates of unique values.
// It returns a Reason at the first rejected mutation, or for a redaction edit that redacts nothing.
func (e *evaluation) run() (*Reason, error) {
	if e.edit.Action == ActionRedact && !slices.ContainsFunc(e.edit.Mutations, func(m Mutation) bool { return m.Op.Redacts() }) {
		return NewReason(
			ReasonMisfit, i18n.T("record.emptyErasure", "The edit is marked as a permanent erasure but erases nothing."), nil,
		), nil
	}
	for i := range e.edit.Mutations {
		if reason, err := e.applyMutation(&e.edit.Mutations[i]); reason != nil || err != nil {
			return reason, err
		}
	}
	e.reactivateArchived("")
	derived := e.rules.Consequences(e.reader, e.edit, e.states)
	if len(derived) > limit.MutationsMax {
		panic("an edit has too many consequences")
	}
	for i := range derived {
		if err := e.applyConsequence(&derived[i]); err != nil {
			return nil, err
		}
	}
	e.continueLineages()
	if err := e.assignNumbers(); err != nil {
		return nil, err
	}
	e.keepExportedNumbers()
	return nil, e.enforceUniqueness()
}

// workingCopy returns the working copy of a record, or nil if the record does not exist. On first use it copies the committed state and
// keeps that copy in the evaluation.
func (e *evaluation) workingCopy(id ID) (*State, error) {
	if s, ok := e.states[id]; ok {
		return s, nil
	}
	committed, err := e.reader.Committed(id)
	if err != nil || committed == nil {
		return nil, err
	}
	return e.addWorkingCopy(committed, committed.copy(id)), nil
}

// addWorkingCopy registers s as a record's working copy and returns it. before is the committed state, or nil for a new record.
func (e *evaluation) addWorkingCopy(before, s *State) *State {
	e.before[s.ID] = before
	e.states[s.ID] = s
	e.order = append(e.order, s.ID)
	return s
}

// applyMutation applies one mutation of the edit to its record's working copy, or returns the reason for rejecting it, such as an
// inaccessible record or a failed guard. An unknown operation is skipped if the edit allows that, and otherwise rejected with ReasonNewer.
// A mutation that resolves parked edits is only noted.
func (e *evaluation) applyMutation(m *Mutation) (*Reason, error) {
	switch {
	case !isKnownOp(m.Op):
		if e.edit.MaySkip {
			return nil, nil
		}
		return NewReason(
			ReasonNewer,
			i18n.T("record.newerEdit", "The edit was made by a newer version of Holdfast. Update the sync nodes, then retry it."), nil,
		), nil
	case resolvesParkedEdit(m):
		e.resolvedParked = append(e.resolvedParked, m.Seen...)
		return nil, nil
	case m.Op == OpCreate:
		return e.applyCreate(m)
	}
	s, err := e.workingCopy(m.Record)
	if err != nil {
		return nil, err
	}
	if reason := e.checkAccessible(s); reason != nil {
		return reason, nil
	}
	if m.Op == OpArchive || m.Op == OpRestore {
		e.applyArchive(s, m)
		e.markModified(s.ID, FieldArchived)
		return nil, nil
	}
	if m.Op.Redacts() {
		return e.redact(s, m), nil
	}
	if reason := e.checkGuard(s, m); reason != nil {
		return reason, nil
	}
	return e.applyFieldMutation(s, m), nil
}

// checkAccessible rejects a record that does not exist, belongs to another space or is internal.
func (e *evaluation) checkAccessible(s *State) *Reason {
	switch {
	case s == nil:
		return NewReason(ReasonUnknown, i18n.T("record.unknownRecord", "The edited record does not exist."), nil)
	case s.Space != e.edit.Space, Internal(s.Kind):
		return NewReason(
			ReasonWrongSpace, i18n.T("record.wrongSpace", "The edited record belongs to another part of the organisation."), nil,
		)
	}
	return nil
}

// checkGuard returns the reason for rejecting a transition that the workflow forbids, or a claim on a field whose value has changed. It
// returns nil otherwise, and for all other operations, which can be merged.
func (e *evaluation) checkGuard(s *State, m *Mutation) *Reason {
	switch m.Op {
	case OpTransition:
		return e.rules.Transition(e.reader, s, e.edit, m)
	case OpClaim:
		if !s.Shown(m.Field).Equal(m.Base) {
			return e.claimConflictReason(s, m)
		}
	}
	return nil
}

// applyCreate adds the working copy of a new record for an OpCreate mutation. It returns a Reason instead if the record exists or its
// kind is unknown or internal. A restricted record takes the number of its placeholder.
func (e *evaluation) applyCreate(m *Mutation) (*Reason, error) {
	existing, err := e.workingCopy(m.Record)
	if err != nil {
		return nil, err
	}
	if existing != nil {
		return NewReason(ReasonExists, ExistsMessage, nil), nil
	}
	if _, ok := e.kinds.Kind(m.Kind); !ok || Internal(m.Kind) {
		return NewReason(
			ReasonUnknownKind,
			i18n.T("record.unknownKind", "The sync nodes do not know this record type. Update them, then retry the edit."), nil,
		), nil
	}
	s := (*State)(nil).copy(m.Record)
	s.Fields = make(map[string]Field, len(e.edit.Mutations))
	e.create(s, m)
	e.addWorkingCopy(nil, s)
	if reserved, ok := e.reader.(Reservations); ok && len(reserved.ReservedNumber(s.ID)) > 0 {
		e.setNumber(s, reserved.ReservedNumber(s.ID))
	}
	return nil, nil
}

// applyFieldMutation applies a mutation that has passed its guard. It returns a Reason if the mutation does not suit the field's merge
// rule.
func (e *evaluation) applyFieldMutation(s *State, m *Mutation) *Reason {
	misfit := func() *Reason {
		return NewReason(
			ReasonMisfit, i18n.T("record.misfit", "The edit does not match the type of a field. Update the device on which it was made."),
			nil,
		)
	}
	for _, pair := range m.With {
		if !opSuitsRule(OpSet, e.mergeRule(s, pair.Field, OpSet)) {
			return misfit()
		}
	}
	if m.Field == "" || m.Field == FieldArchived || !e.mergeMutation(s, e.mergeRule(s, m.Field, m.Op), m) {
		return misfit()
	}
	e.markModified(s.ID, m.Field)
	if len(m.With) > 0 {
		e.setTransitionFields(s, m, func(field string) Rule { return e.mergeRule(s, field, OpSet) })
		for _, pair := range m.With {
			e.markModified(s.ID, pair.Field)
		}
	}
	return nil
}

// mergeRule returns a field's merge rule: the stored one, else the definition's, else the default for the op.
func (e *evaluation) mergeRule(s *State, field string, op Op) Rule {
	if f, ok := s.Fields[field]; ok && f.Rule != "" {
		return f.Rule
	}
	if kind, ok := e.kinds.Kind(s.Kind); ok {
		if definition, ok := kind.Field(field); ok {
			return definition.Rule
		}
	}
	return defaultRule(op)
}

// applyConsequence applies a mutation derived by the rules, without guards. An invalid one is a bug in the rules and panics.
func (e *evaluation) applyConsequence(m *Mutation) error {
	s, err := e.workingCopy(m.Record)
	if err != nil {
		return err
	}
	switch {
	case s == nil || s.Space != e.edit.Space:
		panic("a consequence names a record that is not there")
	case m.Op == OpArchive || m.Op == OpRestore:
		e.applyArchive(s, m)
		e.markModified(s.ID, FieldArchived)
	case e.applyFieldMutation(s, m) != nil:
		panic("a consequence does not fit its field")
	}
	return nil
}

// markModified records that a field needs a write in the outcome.
func (e *evaluation) markModified(id ID, field string) {
	fields, ok := e.modifiedFields[id]
	if !ok {
		fields = make([]string, 0, min(len(e.edit.Mutations)+1, heldPoolMax))
	}
	if !slices.Contains(fields, field) {
		e.modifiedFields[id] = append(fields, field)
	}
}

// reactivateArchived keeps active the archived records that the author edited without seeing the archiving. If only is not empty, just
// mutations with that op count.
func (e *evaluation) reactivateArchived(only Op) {
	for _, id := range e.order {
		s := e.states[id]
		if _, ok := s.Fields[FieldArchived]; !ok {
			continue
		}
		var seen []EditID
		touched := false
		for i := range e.edit.Mutations {
			m := &e.edit.Mutations[i]
			if m.Record == id && modifiesContent(m) {
				touched = touched || only == "" || m.Op == only
				seen = append(seen, m.Seen...)
			}
		}
		if touched {
			e.reactivateIfUnaware(s, seen)
			e.markModified(id, FieldArchived)
		}
	}
}

// modifiesContent reports whether a mutation edits an existing record's fields, as opposed to creating, archiving, restoring or
// redacting it.
func modifiesContent(m *Mutation) bool {
	return m.Op != OpArchive && m.Op != OpRestore && m.Op != OpCreate && !m.Op.Redacts() && !resolvesParkedEdit(m)
}
