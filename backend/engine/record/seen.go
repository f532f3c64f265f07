package record

import "slices"

// FillSeen fills in m.Seen from s, the record as shown to the author, where the caller left it out: the values that a transition
// replaces, the adds that a removal undoes, the whole record for archiving and restoring, and the archiving edits of an archived
// record. For OpSet and OpText the form must supply the seen values, because the record may have changed since the form was opened.
func (s *State) FillSeen(m *Mutation) {
	switch m.Op {
	case OpArchive, OpRestore:
		if len(m.Seen) == 0 {
			m.Seen = s.SeenAll()
		}
		return
	case OpTransition:
		if len(m.Seen) == 0 {
			m.Seen = s.seenForTransition(m)
		}
	case OpRemove:
		f := s.Fields[m.Field]
		if i, found := findElement(f.Elements, m.Value); found && len(m.Seen) == 0 {
			m.Seen = slices.Clone(f.Elements[i].Adds)
		}
	case OpCreate:
		return
	}
	if archived, ok := s.Fields[FieldArchived]; ok && !resolvesParkedEdit(m) {
		for _, id := range archived.Seen() {
			if !slices.Contains(m.Seen, id) {
				m.Seen = append(slices.Clip(m.Seen), id)
			}
		}
	}
}

// seenForTransition returns the edits behind the current values of a transition's field and of the fields in With.
func (s *State) seenForTransition(m *Mutation) []EditID {
	f := s.Fields[m.Field]
	seen := f.Seen()
	for _, pair := range m.With {
		f := s.Fields[pair.Field]
		for _, id := range f.Seen() {
			if !slices.Contains(seen, id) {
				seen = append(seen, id)
			}
		}
	}
	return seen
}

// SetMutation returns the mutation that replaces all current values of a register with value.
func (s *State) SetMutation(field string, value Value) Mutation {
	return Mutation{Op: OpSet, Record: s.ID, Field: field, Value: value, Seen: s.SeenIn(field)}
}
