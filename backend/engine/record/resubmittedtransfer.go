package record

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
)

// Keys in the Base of a transfer. They matter only if a cluster recovery abandons the transfer's commit and a device resubmits it.
const (
	transferGeneration = "generation"
	transferCopy       = "copy"
	transferIsComplete = "complete"
)

// transferOverheadBytes is a generous bound for what a transfer holds besides its rows, its copy and the hashes of its files.
const transferOverheadBytes = 4 << 10

// ResubmittedTransfer is a transfer from before the latest cluster recovery. The edits that built its record were erased from the space
// that the record left, so no device can resubmit them. The transfer's own copy stands in for them, signed by the node.
type ResubmittedTransfer struct {
	Edit *Edit
	// Copy is the record as it left its space. Unless IsComplete, it has only FieldRestrictedTo and FieldPlacement.
	Copy       *State
	IsComplete bool
}

// addCopy adds to the Base of a transfer what ResubmittedTransferIn reads. The copy is complete if that fits into room bytes.
func addCopy(base map[string]Value, source *State, generation uint64, room int) {
	raw := EncodeState(source)
	isComplete := len(raw) <= room
	if !isComplete {
		partial := source.copy(source.ID)
		maps.DeleteFunc(partial.Fields, func(name string, _ Field) bool { return name != FieldRestrictedTo && name != FieldPlacement })
		raw = EncodeState(partial)
	}
	base[transferGeneration], base[transferCopy], base[transferIsComplete] = Integer(int64(generation)), Bytes(raw), Flag(isComplete)
}

// roomForCopy returns how many bytes are left for the copy in a transfer with the encoded history rows and the files.
func roomForCopy(rows []byte, files []Hash) int {
	return limit.EditBytesMax - transferOverheadBytes - len(rows) - len(files)*(len(Hash{})+2)
}

// copyIn returns the copy in a transfer's mutation, or nil if it has none.
func copyIn(m *Mutation) *State {
	s, err := DecodeState(m.Base.AsNamed()[transferCopy].AsBytes())
	if err != nil || s.ID != m.Record {
		return nil
	}
	return s
}

// ResubmittedTransferIn returns the edit as a transfer that was made before the given generation, or nil if it is not one.
func ResubmittedTransferIn(e *Edit, generation uint64) *ResubmittedTransfer {
	if !e.IsTransfer() {
		return nil
	}
	base := e.Mutations[0].Base.AsNamed()
	if uint64(base[transferGeneration].AsInteger()) >= generation {
		return nil
	}
	carried := copyIn(&e.Mutations[0])
	if carried == nil || carried.Destination() != e.Space {
		return nil
	}
	return &ResubmittedTransfer{Edit: e, Copy: carried, IsComplete: base[transferIsComplete].AsFlag()}
}

// IsFirst reports whether the edit is the first of its transfer. The others only bring more history rows.
func (t *ResubmittedTransfer) IsFirst() bool { return t.Edit.Mutations[0].Delta == 0 }

// Restriction returns the origin of the edit that changed the record's restriction and so caused the transfer.
func (t *ResubmittedTransfer) Restriction() Origin { return t.Copy.Origin(FieldRestrictedTo) }

// History returns the history rows that the edit carries.
func (t *ResubmittedTransfer) History() []Change {
	rows, _ := DecodeChanges(t.Edit.Mutations[0].Value.AsBytes()) // the leader that committed it has decoded them
	return rows
}

// KnowsRestriction reports whether an edit that changed the record's restriction has been applied to this copy.
func (s *State) KnowsRestriction(edit EditID) bool {
	field := s.Fields[FieldRestrictedTo]
	return field.HasArrived(edit)
}

// IsSettledIn reports whether s, which may be nil, is the record's current copy, is in the space and is not about to leave it.
func (s *State) IsSettledIn(space Space) bool {
	return s != nil && s.Space == space && !s.IsPlaceholder() && !s.IsInTransit()
}

// Restore is the leader's decision on a resubmitted transfer. It merges the transfer's copy into the one in the edit's space, so that what
// was written since the recovery is kept. If the cluster has nothing but a placeholder, which current must then be, the record takes that
// placeholder's number.
func (t *ResubmittedTransfer) Restore(r Reader, kinds Catalogue, current *State, received clock.Stamp) (*Outcome, map[ID]*State, error) {
	v, id := newEvaluation(r, nil, kinds, t.Edit, received), t.Copy.ID
	before, err := r.Committed(id)
	if err != nil {
		return nil, nil, err
	}
	if before != nil && before.Space != t.Edit.Space {
		before = nil
	}
	s, result := v.addWorkingCopy(before, before.copy(id)), Merged
	v.isTransfer = true
	placement := max(s.Integer(FieldPlacement), t.Copy.Integer(FieldPlacement)+1)
	if before == nil || before.IsPlaceholder() {
		s.Kind, s.Space, s.Created, s.Archived, result = t.Copy.Kind, t.Edit.Space, t.Copy.Created, false, Applied
		v.clearPlaceholder(s)
		if number, isNumbered := current.Fields[FieldNumber]; isNumbered && !s.ownsNumber() {
			v.replaceField(s, FieldNumber, number)
		}
		placement = max(placement, current.Integer(FieldPlacement)+1)
	}
	v.mergeCopy(t.Copy, s)
	v.replaceField(s, FieldPlacement, v.register(Integer(placement)))
	if err := v.enforceUniqueness(); err != nil {
		return nil, nil, err
	}
	return v.buildOutcome(result, nil), v.states, nil
}

// mergeCopy merges the fields of another copy of the record into s.
func (e *evaluation) mergeCopy(other, s *State) {
	for _, name := range slices.Sorted(maps.Keys(other.Fields)) {
		ours, theirs := s.Fields[name], other.Fields[name]
		switch {
		case name == FieldNumber, IsPlacementField(name), theirs.partFlags() == 0:
			continue
		case name == FieldRestrictedTo && !s.KnowsRestriction(other.Origin(name).Edit):
			// What s has only served to bring it to this space.
			theirs.Replaced = addAllNewest(theirs.Replaced, append(ours.Seen(), ours.Replaced...))
			e.replaceField(s, name, theirs)
		case ours.Rule != theirs.Rule, ours.partFlags() == 0:
			e.replaceField(s, name, theirs)
		case name == FieldArchived: // its Awaited has another meaning
			seen := addAllNewest(ours.Awaited, theirs.Awaited)
			ours.Awaited, theirs.Awaited = nil, nil
			merged := mergeFields(ours, theirs)
			merged.Awaited = seen
			e.replaceField(s, name, merged)
		default:
			e.replaceField(s, name, mergeFields(ours, theirs))
		}
	}
	if len(s.Fields[FieldArchived].Values) > 0 {
		s.deriveArchived()
	}
}

// mergeFields returns what a field holds after the edits of two copies. A value survives unless the other copy has replaced it, so
// concurrent values become a conflict as usual. A counter does not know its edits, and takes the larger sum.
func mergeFields(ours, theirs Field) Field {
	merged := Field{Rule: ours.Rule, Items: ours.Items, Sum: max(ours.Sum, theirs.Sum), Withdrawn: ours.Withdrawn}
	for _, item := range theirs.Items {
		if !slices.ContainsFunc(ours.Items, func(known Item) bool { return known.ID == item.ID }) {
			merged.Items = insertItem(merged.Items, item)
		}
	}
	for _, held := range ours.Values {
		isShared := slices.ContainsFunc(theirs.Values, func(h Held) bool { return slices.Equal(h.Seen(), held.Seen()) })
		if isShared || !theirs.knowsAll(held.Seen()) {
			merged.Values = insertHeld(merged.Values, held)
		}
	}
	for _, held := range theirs.Values {
		if !ours.knowsAll(held.Seen()) {
			merged.Values = insertHeld(merged.Values, held)
		}
	}
	for _, element := range ours.Elements {
		isRemoved := func(add EditID) bool { return theirs.hasRemoved(element.Value, add) }
		merged.Elements = withAdds(merged.Elements, element.Value, filterOut(element.Adds, isRemoved))
	}
	for _, element := range theirs.Elements {
		isRemoved := func(add EditID) bool { return ours.hasRemoved(element.Value, add) }
		merged.Elements = withAdds(merged.Elements, element.Value, filterOut(element.Adds, isRemoved))
	}
	for _, element := range theirs.Withdrawn {
		merged.Withdrawn = withAdds(merged.Withdrawn, element.Value, element.Adds)
	}
	for _, side := range []Field{ours, theirs} {
		arrived := slices.Concat(side.Replaced, side.Seen())
		for _, element := range side.Elements {
			arrived = append(arrived, element.Adds...)
		}
		for _, id := range arrived {
			merged.markReplaced(id)
		}
	}
	awaited := slices.SortedFunc(slices.Values(slices.Concat(ours.Awaited, theirs.Awaited)), EditID.Compare)
	merged.Awaited = filterOut(slices.Compact(awaited), merged.HasArrived)
	return merged
}

// knowsAll reports whether each of the edits has been applied to the field, or was replaced before it arrived.
func (f *Field) knowsAll(edits []EditID) bool {
	return !slices.ContainsFunc(edits, func(id EditID) bool { return !f.HasArrived(id) && !slices.Contains(f.Awaited, id) })
}

// hasRemoved reports whether the set has undone an edit's add of the value, before or after it arrived.
func (f *Field) hasRemoved(value Value, add EditID) bool {
	has := func(elements []Element) bool {
		at, found := findElement(elements, value)
		return found && slices.Contains(elements[at].Adds, add)
	}
	return has(f.Withdrawn) || f.HasArrived(add) && !has(f.Elements)
}

// isInCopy reports whether the copy in a transfer's mutation holds data that the redaction erases.
func (r *Redaction) isInCopy(m *Mutation) bool {
	carried := copyIn(m)
	if carried == nil {
		return false
	}
	field, present := carried.Fields[r.Field]
	return present && (r.Item == ID{} || slices.ContainsFunc(field.Items, func(item Item) bool { return item.ID == r.Item }))
}

// isMergeMark reports whether a history row follows the rows that Restore has merged into a record's history.
func isMergeMark(row Change) bool {
	return row.Action == ActionTransfer && row.Field == "" && row.Result == Merged
}

// withoutMergeMarks returns a history in which the rows up to the last merge mark are in the order of their times, each only once.
func withoutMergeMarks(rows []Change) []Change {
	end := len(rows)
	for end > 0 && !isMergeMark(rows[end-1]) {
		end--
	}
	if end == 0 {
		return rows
	}
	type rowKey struct {
		edit            EditID
		field, from, to string
	}
	known := map[rowKey]bool{}
	var merged []Change
	for _, row := range rows[:end] {
		if key := (rowKey{row.Edit, row.Field, string(row.From), string(row.To)}); !known[key] && !isMergeMark(row) {
			known[key], merged = true, append(merged, row)
		}
	}
	slices.SortStableFunc(merged, func(a, b Change) int { return cmp.Compare(a.At, b.At) })
	return append(merged, rows[end:]...)
}

// IsNumberReached reports whether the next number of a kind in a space is the given one or a later one.
func IsNumberReached(r Reader, kind *Kind, space Space, number string) (bool, error) {
	sequence, err := r.Committed(internalID(kindSequence, string(space), kind.Name))
	next := FormatNumber(kind, space, sequence.copy(ID{}).Fields[fieldNext].Sum+1)
	return cmp.Or(cmp.Compare(len(next), len(number)), cmp.Compare(next, number)) >= 0, err
}
