package record

import (
	"maps"
	"slices"
)

// Fold returns a record as users see it: the committed state with the tentative edits applied in the given time order. committed is nil
// for an uncommitted record, and the result is nil if no edit creates it either. Fold does not anticipate the leader's decisions: it
// assigns no numbers, and if a transition or claim no longer matches, only the comments of that edit are applied. It never fails and
// does not modify its arguments.
func Fold(id ID, committed *State, tentative []*Edit) *State {
	s := committed.copy(id)
	for _, e := range tentative {
		a := editMerger{edit: e, at: e.Time, tentative: true}
		if a.fold(s) {
			s.Pending++
		}
	}
	if s.Kind == "" {
		return nil
	}
	return s
}

// copy returns a shallow copy with its own field map, or an empty state with the given id if s is nil.
func (s *State) copy(id ID) *State {
	if s == nil {
		return &State{ID: id, Fields: map[string]Field{}}
	}
	c := *s
	c.Fields = maps.Clone(s.Fields)
	if c.Fields == nil {
		c.Fields = map[string]Field{}
	}
	return &c
}

// fold applies the tentative edit to the record in place. It returns false if the edit does not refer to the record or is not shown on this
// copy of it. If a transition or claim no longer matches, only the edit's comments are applied.
func (e *editMerger) fold(s *State) bool {
	mutationCount := 0
	guarded := false
	for i := range e.edit.Mutations {
		m := &e.edit.Mutations[i]
		if m.Record == s.ID && !resolvesParkedEdit(m) {
			mutationCount++
			guarded = guarded || m.Op == OpTransition || m.Op == OpClaim
		}
	}
	if mutationCount == 0 || !e.edit.isShownOn(s) {
		return false
	}
	if s.IsPlaceholder() { // the edit creates the record for which s reserves a number
		number, numbered := s.Fields[FieldNumber]
		if *s = (State{ID: s.ID, Fields: map[string]Field{}}); numbered {
			s.Fields[FieldNumber] = number
		}
	}
	before := *s
	if guarded {
		before.Fields = maps.Clone(s.Fields)
	}
	if !e.foldMutations(s, mutationCount) {
		*s = before
		e.foldComments(s)
	}
	return true
}

// isShownOn reports whether a tentative edit is folded into the state s of one of its records. Besides edits of the record's own space,
// that is true of those that wait in a restricted space for the record to arrive. A placeholder takes only the creation that it stands for.
func (e *Edit) isShownOn(s *State) bool {
	switch {
	case e.IsTransfer() || e.IsEnvelope():
		return false
	case s.Kind == "":
		return true
	case s.IsPlaceholder():
		return slices.ContainsFunc(e.Mutations, func(m Mutation) bool {
			return m.Op == OpCreate && m.Record == s.ID && s.ReservesFor(m.Kind, e.Space)
		})
	}
	return s.Space == e.Space || e.Space.IsRestricted() && s.Destination() == e.Space
}

// ChangesOn returns the history rows that a tentative edit adds to a record whose state is s, or nil if it does not exist yet.
func (e *Edit) ChangesOn(id ID, s *State) []Change {
	if s != nil && !e.isShownOn(s) {
		return nil
	}
	return Changes(e, nil, func(other ID) *State {
		if other == id {
			return s
		}
		return nil
	})[id]
}

// foldMutations applies to s the tentative edit's mutations of that record. It returns false at the first transition or claim that does not
// start from the record's current value. count is only a capacity hint for a new record's field map.
func (e *editMerger) foldMutations(s *State, count int) bool {
	if len(s.Fields) == 0 {
		s.Fields = make(map[string]Field, count)
	}
	var seen []EditID
	touched := false
	for i := range e.edit.Mutations {
		m := &e.edit.Mutations[i]
		if m.Record != s.ID || resolvesParkedEdit(m) {
			continue
		}
		if !e.foldMutation(s, m) {
			return false
		}
		if modifiesContent(m) {
			touched, seen = true, append(seen, m.Seen...)
		}
	}
	if touched {
		e.reactivateIfUnaware(s, seen)
	}
	e.updateChanged(s)
	return true
}

// foldMutation applies one tentative mutation to s. It returns false only for a transition or claim whose precondition fails. A
// redaction merely marks its field as pending.
func (e *editMerger) foldMutation(s *State, m *Mutation) bool {
	switch m.Op {
	case OpCreate:
		e.create(s, m)
		return true
	case OpArchive, OpRestore:
		e.applyArchive(s, m)
		s.markPending(FieldArchived)
		return true
	case OpRedact, OpRedactSparing: // nothing is erased until the edit is committed
		s.markPending(m.Field)
		return true
	case OpTransition, OpClaim:
		if !e.preconditionHolds(s, m) {
			return false
		}
	}
	rule := s.Fields[m.Field].Rule
	if rule == "" {
		rule = defaultRule(m.Op)
	}
	if e.mergeMutation(s, rule, m) && len(m.With) > 0 {
		e.setTransitionFields(s, m, func(string) Rule { return RuleRegister })
	}
	return true
}

// preconditionHolds reports whether a transition or claim starts from the record's current value. Imported transitions are historical
// facts, so their starting state is not checked.
func (e *editMerger) preconditionHolds(s *State, m *Mutation) bool {
	for _, pair := range m.With {
		if rule := s.Fields[pair.Field].Rule; rule != "" && !opSuitsRule(OpSet, rule) {
			return false
		}
	}
	if m.Op == OpClaim {
		return s.Shown(m.Field).Equal(m.Base)
	}
	return m.On != 0 || s.Shown(m.Field).AsText() == m.From
}

// foldComments applies to s only the list appends, such as comments, of an edit that will probably be parked. It marks every field that
// the edit touches as pending.
func (e *editMerger) foldComments(s *State) {
	for i := range e.edit.Mutations {
		m := &e.edit.Mutations[i]
		if m.Record != s.ID || resolvesParkedEdit(m) {
			continue
		}
		if m.Op == OpAppend {
			e.mergeMutation(s, RuleList, m)
		}
		s.markPending(m.Field)
	}
}

// setTransitionFields sets the fields in m.With. define supplies the merge rule of a field that does not exist yet.
func (e *editMerger) setTransitionFields(s *State, m *Mutation, define func(field string) Rule) {
	for _, pair := range m.With {
		f := s.Fields[pair.Field]
		if f.Rule == "" {
			f.Rule = define(pair.Field)
		}
		if !opSuitsRule(OpSet, f.Rule) {
			continue
		}
		e.assign(&f, fieldKey{record: s.ID, field: pair.Field}, Held{Origin: e.origin(m), Value: pair.Value}, nil, m.Seen)
		e.storeField(s, pair.Field, &f)
	}
}

// create initializes a new record. It does nothing if the record already exists.
func (e *editMerger) create(s *State, m *Mutation) {
	if s.Kind != "" {
		return
	}
	s.Kind, s.Space, s.Created = m.Kind, e.edit.Space, e.origin(m)
}

// updateChanged sets s.Changed to this edit if it is the newest.
func (e *editMerger) updateChanged(s *State) {
	o := Origin{Edit: e.edit.ID, Author: e.edit.Author, At: e.at}
	if s.Changed.Edit.IsZero() || compareOrigins(&o, &s.Changed) > 0 {
		s.Changed = o
	}
}

// markPending marks an existing field as touched by a tentative edit.
func (s *State) markPending(field string) {
	if field == "" {
		return
	}
	f, ok := s.Fields[field]
	if ok {
		f.Pending = true
		s.Fields[field] = f
	}
}

// resolvesParkedEdit reports whether m resolves a parked edit. Such a mutation modifies no field.
func resolvesParkedEdit(m *Mutation) bool { return m.Op == OpSettle && m.Field == "" }
