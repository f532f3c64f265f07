package record

import (
	"slices"

	"holdfast/backend/core/clock"
)

// Reconciler is implemented by Rules that judge an edit by what its author had seen.
//
// For that, a status remembers its lineage in Held.Merged: the last decision, and the edits that have only repeated it or begun work since.
// An author who saw any of them has missed no decision.
type Reconciler interface {
	// Reconcile adapts a permitted edit to what has happened to its records meanwhile, or returns the reason to park it.
	Reconcile(r Reader, e *Edit) (Reconciliation, *Reason, error)
	// AdaptParked returns the mutations whose entries and texts a parked edit keeps, given the edit as it was saved and its reconciled
	// mutations.
	AdaptParked(r Reader, saved *Edit, reconciled []Mutation, reason *Reason) ([]Mutation, error)
	// ContinuesLineage reports whether a record's change between two statuses is no decision.
	ContinuesLineage(s *State, from, to string) bool
}

// Reconciliation is what the leader applies in place of an edit's own mutations. Of a parked edit, it keeps their list entries.
type Reconciliation struct {
	Mutations []Mutation
	// Joins are the transitions that leave a status as it is, and add the edit to its lineage.
	Joins []Mutation
	// NotBefore is the earliest time at which the edit takes effect.
	NotBefore clock.Stamp
}

// lineageMax limits a status's lineage. An author who saw only an edit that was dropped from it gets a sync conflict.
const lineageMax = 16

// reconcile replaces the evaluation's edit with the reconciled one, if its rules are a Reconciler.
func (e *evaluation) reconcile() (*Reason, error) {
	reconciler, ok := e.rules.(Reconciler)
	if !ok {
		return nil, nil
	}
	reconciled, reason, err := reconciler.Reconcile(e.reader, e.edit)
	adapted := *e.edit
	adapted.Mutations, e.edit = reconciled.Mutations, &adapted
	if reason != nil || err != nil {
		return reason, err
	}
	e.at = max(e.at, reconciled.NotBefore)
	for i := range reconciled.Joins {
		if reason, err := e.join(&reconciled.Joins[i]); reason != nil || err != nil {
			return reason, err
		}
	}
	return nil, nil
}

// join adds the edit to the lineage of the status that a transition names. That status must have a value.
func (e *evaluation) join(m *Mutation) (*Reason, error) {
	s, err := e.workingCopy(m.Record)
	if err != nil {
		return nil, err
	}
	if reason := e.checkAccessible(s); reason != nil {
		return reason, nil
	}
	s.extendLineage(m.Field, e.edit.ID)
	e.markModified(s.ID, m.Field)
	return nil, nil
}

// JoinOutcome returns the outcome of an edit whose only mutation is a transition that has already happened. The edit joins the lineage of
// that status, so that its author's later edits build on it.
func JoinOutcome(r Reader, e *Edit, received clock.Stamp) (*Outcome, map[ID]*State, error) {
	v := newEvaluation(r, nil, nil, e, received)
	if reason, err := v.join(&e.Mutations[0]); reason != nil || err != nil {
		return NoOpOutcome(e, received), nil, err
	}
	return v.buildOutcome(Applied, nil), v.states, nil
}

// continueLineages hands the earlier lineage on to each status that the edit changed without a decision.
func (e *evaluation) continueLineages() {
	reconciler, ok := e.rules.(Reconciler)
	for _, id := range e.order {
		s, before := e.states[id], e.before[id]
		if !ok || before == nil {
			continue
		}
		for _, name := range e.modifiedFields[id] {
			earlier := before.Fields[name]
			if earlier.Rule == RuleState && len(earlier.Values) > 0 && s.Origin(name).Edit == e.edit.ID &&
				reconciler.ContinuesLineage(s, before.Text(name), s.Text(name)) {
				s.extendLineage(name, append(slices.Clip(earlier.Values[0].Merged), earlier.Values[0].Edit)...)
			}
		}
	}
}

func (s *State) extendLineage(field string, edits ...EditID) {
	f := s.Fields[field]
	f.Values = slices.Clone(f.Values)
	lineage := slices.Concat(f.Values[0].Merged, edits)
	f.Values[0].Merged = lineage[max(0, len(lineage)-lineageMax):]
	s.Fields[field] = f
}

// ActionUndo is the action of an edit that undoes an earlier one of the same person.
const ActionUndo = "undo"
