package record

import (
	"bytes"
	"maps"
	"slices"
	"strconv"

	"holdfast/backend/core/clock"
)

// Actions of the edits that carry out a restriction. DESIGN.md describes their order.
const (
	// ActionReserve creates the placeholder of a new restricted record, which takes the record's number from the site's sequence.
	ActionReserve = "reserve_number"
	// ActionTransfer copies a record and its history to the space that its restriction calls for.
	ActionTransfer = "transfer"
)

// Hidden fields of a record that has changed its space.
const (
	// FieldPlacement counts a record's transfers. Of several copies, the one with the highest count is current.
	FieldPlacement = "placement"
	// fieldTransferred counts the history rows that a copy has received while its transfer is incomplete.
	fieldTransferred = "transferred"
	// fieldAwaitedFiles holds the hashes of the files that are to leave a copy's space as soon as the leader has them.
	fieldAwaitedFiles = "awaited_files"
	// fieldSealedDestination names, encrypted to the nodes, the team to which a placeholder's record has gone; see WithdrawnErasure.
	fieldSealedDestination = "sealed_destination"
)

// transferBytesMax bounds the history rows, and separately the list entries, that one edit transfers.
const transferBytesMax = 400 << 10

// IsPlacementField reports whether only the engine writes a field, to keep track of a record's copies in several spaces.
func IsPlacementField(field string) bool {
	return field == FieldPlaceholder || field == FieldPlacement || field == fieldTransferred || field == fieldAwaitedFiles ||
		field == fieldEnvelope || field == fieldSealedDestination
}

// Destination returns the space in which the record belongs according to FieldRestrictedTo. A record whose field was never set stays where
// it is.
func (s *State) Destination() Space {
	if len(s.Fields[FieldRestrictedTo].Values) == 0 {
		return s.Space
	}
	return RestrictedSpace(s.Space.Site(), s.Ref(FieldRestrictedTo))
}

// IsInTransit reports whether the record's restriction has changed and the leader has yet to transfer it.
func (s *State) IsInTransit() bool { return s.Destination() != s.Space && !s.IsPlaceholder() }

// MayHaveCopies reports whether other spaces may hold a state with the same id. It is false for a record that was never restricted.
func (s *State) MayHaveCopies() bool {
	return s.Space.IsRestricted() || s.IsPlaceholder() || s.IsInTransit() || s.WasTransferred()
}

// WasTransferred reports whether the record came from another space.
func (s *State) WasTransferred() bool { return len(s.Fields[FieldPlacement].Values) > 0 }

// IsNewerCopyThan reports whether s is more current than another copy of the record, which may be nil.
func (s *State) IsNewerCopyThan(other *State) bool {
	if other == nil {
		return true
	}
	if mine, theirs := s.Integer(FieldPlacement), other.Integer(FieldPlacement); mine != theirs {
		return mine > theirs
	}
	return other.IsPlaceholder() && !s.IsPlaceholder()
}

// IsStaged reports whether the state is the destination of a transfer that takes several edits and is incomplete.
func (s *State) IsStaged() bool { return len(s.Fields[fieldTransferred].Values) > 0 }

// ReservationDraft returns the edit that creates the placeholder for a new record of a restricted space.
func ReservationDraft(restricted Space, author, id ID, kind string) Draft {
	return Draft{Space: restricted.Unrestricted(), Author: author, Action: ActionReserve, Mutations: []Mutation{
		{Op: OpCreate, Record: id, Kind: kind},
		{Op: OpSet, Record: id, Field: FieldPlaceholder, Value: Flag(true)},
		{Op: OpArchive, Record: id},
	}}
}

// IsReservation reports whether an edit has exactly the form of a ReservationDraft.
func (e *Edit) IsReservation() bool {
	if e.Action != ActionReserve || e.Space.IsRestricted() || len(e.Mutations) == 0 {
		return false
	}
	wanted := ReservationDraft(e.Space, e.Author, e.Mutations[0].Record, e.Mutations[0].Kind).Mutations
	return slices.EqualFunc(e.Mutations, wanted, func(m, w Mutation) bool {
		return m.Op == w.Op && m.Record == w.Record && m.Field == w.Field && m.Value.Equal(w.Value) && len(m.With) == 0
	})
}

// ReservesFor reports whether s is the placeholder that was reserved for a new record of the kind in the space.
func (s *State) ReservesFor(kind string, space Space) bool {
	return s != nil && s.IsPlaceholder() && !s.WasTransferred() && s.Kind == kind && space.IsRestricted() && s.Space == space.Unrestricted()
}

// Files returns the sorted, distinct hashes of the files that are attached in one of the record's lists, or in all of them if list is "".
func (s *State) Files(list string) []Hash {
	var files []Hash
	for name := range s.Fields {
		for _, item := range s.Fields[name].Items {
			if (list == "" || name == list) && bytes.Contains(item.Value, []byte(EntryBlob)) {
				files = append(files, blobsOf(item.Value)...)
			}
		}
	}
	slices.SortFunc(files, func(a, b Hash) int { return bytes.Compare(a[:], b[:]) })
	return slices.Compact(files)
}

// TransferDraft returns the next system edit that transfers source to its destination. history is the source's committed history, and
// staged the copy that the destination has so far, or nil. generation is the cluster's; see ResubmittedTransfer.
func TransferDraft(source, staged *State, history []Change, generation uint64) Draft {
	done := 0
	if staged != nil {
		done = min(int(staged.Integer(fieldTransferred)), len(history))
	}
	var rows []Change
	for size := 0; done+len(rows) < len(history) && size < transferBytesMax; {
		row := withinTransferLimit(history[done+len(rows)])
		rows, size = append(rows, row), size+len(row.From)+len(row.To)+len(row.Field)+128
	}
	encoded, files, room := EncodeChanges(rows), source.Files(""), 0
	if done == 0 {
		room = roomForCopy(encoded, files)
	}
	base := map[string]Value{FieldPlacement: Integer(source.Integer(FieldPlacement)), fieldTransferred: Integer(int64(len(history)))}
	addCopy(base, source, generation, room)
	return Draft{Space: source.Destination(), Action: ActionTransfer, Blobs: files, Mutations: []Mutation{{
		Op: OpTransfer, Record: source.ID, Value: Bytes(encoded), Delta: int64(done), Base: Named(base),
		// The scheduler would otherwise take the draft for a duplicate of a transfer from before a recovery, which waits for this one.
		Item: internalID(ActionTransfer, strconv.FormatUint(generation, 10)),
	}}}
}

// withinTransferLimit returns a history row that fits into an edit. A longer one loses its old value, which the previous row of the field
// also has, and if necessary its new one.
func withinTransferLimit(row Change) Change {
	if len(row.From)+len(row.To) > transferBytesMax {
		row.From = nil
	}
	if len(row.To) > transferBytesMax {
		row.To = nil
	}
	return row
}

// Transfer decides, on the leader, an edit from TransferDraft, and returns its outcome and the resulting states. source is the record's
// current copy, and r must return the copy in the edit's space if there is one. Fields are copied with their origins, so that edits made
// before the transfer still merge. The new copy remains a placeholder until it has all history rows and list entries. An obsolete edit has
// no effect.
func Transfer(r Reader, kinds Catalogue, source *State, e *Edit, received clock.Stamp) (*Outcome, map[ID]*State, error) {
	v, m := newEvaluation(r, nil, kinds, e, received), &e.Mutations[0]
	before, err := r.Committed(m.Record)
	if err != nil {
		return nil, nil, err
	}
	if before != nil && before.Space != e.Space {
		before = nil
	}
	s, expected := before.copy(m.Record), m.Base.AsNamed()
	rows, err := DecodeChanges(m.Value.AsBytes())
	if err != nil || source == nil || !source.IsInTransit() || source.Destination() != e.Space ||
		source.Integer(FieldPlacement) != expected[FieldPlacement].AsInteger() || s.Integer(fieldTransferred) != m.Delta ||
		before != nil && (!before.IsPlaceholder() || !before.IsStaged() && len(before.FieldsToVacate()) > 0) {
		return NoOpOutcome(e, received), nil, nil
	}
	s.Kind, s.Space, s.Created = source.Kind, e.Space, source.Created
	v.addWorkingCopy(before, s)
	v.isTransfer = true
	done := m.Delta + int64(len(rows))
	if v.copyItems(source, s) && done >= expected[fieldTransferred].AsInteger() {
		v.copyFields(source, s)
	} else {
		v.makePlaceholder(s)
		v.replaceField(s, fieldTransferred, v.register(Integer(done)))
	}
	if err := v.enforceUniqueness(); err != nil {
		return nil, nil, err
	}
	return v.buildOutcome(Applied, nil), v.states, nil
}

// copyItems adds the list entries of source that s lacks, up to transferBytesMax, and reports whether s now has all of them.
func (e *evaluation) copyItems(source, s *State) bool {
	size := 0
	for _, name := range slices.Sorted(maps.Keys(source.Fields)) {
		list := source.Fields[name]
		if list.Rule != RuleList {
			continue
		}
		// Entries are copied in order, and the source no longer changes.
		count := min(len(s.Fields[name].Items), len(list.Items))
		for ; count < len(list.Items) && size < transferBytesMax; count++ {
			size += len(list.Items[count].Value) + 64
		}
		complete := count == len(list.Items)
		list.Items = slices.Clone(list.Items[:count])
		e.replaceField(s, name, list)
		if !complete {
			return false
		}
	}
	return true
}

// copyFields completes a transfer: it gives s all fields of source other than lists, and makes it the record's current copy.
func (e *evaluation) copyFields(source, s *State) {
	e.clearPlaceholder(s)
	for _, name := range slices.Sorted(maps.Keys(source.Fields)) {
		if field := source.Fields[name]; field.Rule != RuleList && (name != FieldNumber || !s.ownsNumber()) {
			e.replaceField(s, name, field)
		}
	}
	s.Archived = source.Archived
	e.replaceField(s, FieldPlacement, e.register(Integer(source.Integer(FieldPlacement)+1)))
}

// clearPlaceholder empties the fields that s has only as a placeholder.
func (e *evaluation) clearPlaceholder(s *State) {
	for _, name := range []string{FieldPlaceholder, fieldTransferred, fieldAwaitedFiles, fieldSealedDestination, FieldArchived} {
		if _, present := s.Fields[name]; present {
			e.replaceField(s, name, vacantField)
		}
	}
}

// makePlaceholder marks s as a placeholder, and archives it.
func (e *evaluation) makePlaceholder(s *State) {
	e.replaceField(s, FieldPlaceholder, e.register(Flag(true)))
	e.replaceField(s, FieldArchived, e.register(Flag(true)))
	s.Archived = true
}

// register returns a field that holds one value, written by the edit at hand.
func (e *evaluation) register(value Value) Field {
	return Field{Rule: RuleRegister, Values: []Held{{Origin: Origin{Edit: e.edit.ID, At: e.at}, Value: value}}}
}

// replaceField sets a field of a working copy without merging.
func (e *evaluation) replaceField(s *State, name string, field Field) {
	s.Fields[name] = field
	e.markModified(s.ID, name)
}

// transferredRows returns the history rows that an applied transfer brings. Those of its first edit begin with a row of ActionTransfer; see
// CurrentHistory. Those of a transfer that was merged into an existing copy end with one instead.
func transferredRows(e *Edit, o *Outcome) map[ID][]Change {
	m := &e.Mutations[0]
	rows, _ := DecodeChanges(m.Value.AsBytes()) // the leader has decoded them
	mark := Change{Edit: e.ID, At: o.Effective, Action: ActionTransfer, Result: o.Result}
	if o.Result == Merged {
		rows = append(rows, mark)
	} else if m.Delta == 0 {
		rows = slices.Insert(rows, 0, mark)
	}
	for i := range rows {
		rows[i].Commit = o.Commit
	}
	return map[ID][]Change{m.Record: rows}
}

// CurrentHistory returns the history rows that a space has of a record, without those from before the record last arrived there. Those
// were erased when it left, and have come back with it.
func CurrentHistory(rows []Change) []Change {
	for i, row := range slices.Backward(rows) {
		if row.Action == ActionTransfer && row.Field == "" && !isMergeMark(row) {
			return withoutMergeMarks(rows[i+1:])
		}
	}
	return withoutMergeMarks(rows)
}

// IsRestrictionStep reports whether an edit is a reservation, an envelope, a transfer, the erasure that follows one, or a number claim for
// one copy. These only carry out a restriction, and do not count as changes to the record.
func (e *Edit) IsRestrictionStep() bool {
	return e.IsReservation() || e.IsEnvelope() || e.IsTransfer() || e.IsVacating() || e.Action == ActionReclaim && e.IsNumberClaim()
}

// IsTransfer reports whether a draft comes from TransferDraft.
func (d *Draft) IsTransfer() bool { return d.Action == ActionTransfer && d.Author == (ID{}) }

// IsTransfer reports whether an edit comes from TransferDraft.
func (e *Edit) IsTransfer() bool {
	return e.Action == ActionTransfer && e.Author == (ID{}) && len(e.Mutations) == 1 && e.Mutations[0].Op == OpTransfer
}
