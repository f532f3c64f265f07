package record

import (
	"crypto/ed25519"
	"slices"

	"holdfast/backend/core/clock"
)

// WithdrawnErasure is an erasure or a restriction that a device received in a history which a cluster recovery has abandoned. The recovered
// cluster may hold the content again, so the device hides it, and reports it to the leader.
type WithdrawnErasure struct {
	Record ID          `cbor:"1,keyasint"`
	Space  Space       `cbor:"2,keyasint"`
	At     clock.Stamp `cbor:"3,keyasint"`

	// Placement and SealedDestination are those of the placeholder that a restriction left in Space.
	Placement         int64  `cbor:"4,keyasint,omitempty"`
	SealedDestination []byte `cbor:"5,keyasint,omitempty"`

	// Field is empty for a restriction, which takes the whole record out of Space.
	Field string `cbor:"6,keyasint,omitempty"`
	Item  ID     `cbor:"7,keyasint,omitzero"`
	// Edits wrote the values, or the list entry, that were erased.
	Edits []EditID `cbor:"8,keyasint,omitempty"`
	Blobs []Hash   `cbor:"9,keyasint,omitempty"`
	// Spared is the current value that the erasure kept. Its edit was erased with the others, so no device can resubmit it.
	Spared Value `cbor:"10,keyasint,omitempty"`
	// Proof is the erasing edit, followed by the headers of its batch up to the signature. It is empty if the log no longer had them.
	Proof []Sealed `cbor:"11,keyasint,omitempty"`
}

// WithdrawnErasuresOf returns what a device must remember of history[at], a row of the copy s, when that row's commit is abandoned. erasing
// is the row's edit, or nil if the log no longer has it.
func WithdrawnErasuresOf(s *State, history []Change, at int, erasing *Edit) []WithdrawnErasure {
	row := &history[at]
	w := WithdrawnErasure{Record: s.ID, Space: s.Space, At: row.At}
	switch {
	case s.IsPlaceholder() && row.isVacating():
		w.Placement, w.SealedDestination = s.Integer(FieldPlacement), s.SealedDestination()
		return []WithdrawnErasure{w}
	case s.IsPlaceholder() || !row.IsErasure():
		return nil
	}
	w.Field = row.Field
	field := s.Fields[row.Field]
	if field.Rule == RuleList {
		var all []WithdrawnErasure
		for _, item := range field.Items {
			if item.Value.IsErased() && (erasing == nil || erasing.Mutations[0].Item == item.ID) {
				w.Item, w.Edits = item.ID, []EditID{item.Edit}
				all = append(all, w)
			}
		}
		return all
	}
	for _, earlier := range history[:at] {
		if earlier.Field == row.Field && earlier.Action != ActionRedact && !slices.Contains(w.Edits, earlier.Edit) {
			w.Edits = append(w.Edits, earlier.Edit)
		}
	}
	if n := len(w.Edits); n > 0 && erasing != nil && erasing.Mutations[0].Op == OpRedactSparing && field.Rule != RuleSet {
		if len(field.Values) > 0 && slices.Contains(w.Edits, field.Values[0].Edit) {
			w.Spared = field.Values[0].Value
		}
		w.Edits = w.Edits[:n-1]
	}
	w.Edits = slices.DeleteFunc(w.Edits, field.holdsValueOf)
	return []WithdrawnErasure{w}
}

// IsErasure reports whether a history row is that of a permanent erasure, other than those that follow a transfer.
func (c *Change) IsErasure() bool {
	return c.Action == ActionRedact && c.Field != "" && !c.isVacating()
}

// isVacating reports whether a history row is that of an edit from VacateDraft.
func (c *Change) isVacating() bool {
	return c.Action == ActionRedact && c.Author == (ID{}) && c.To.AsText() == vacateReason
}

// holdsValueOf reports whether the field has a value or a set member that an edit wrote.
func (f *Field) holdsValueOf(edit EditID) bool {
	return slices.ContainsFunc(f.Values, func(h Held) bool { return h.Edit == edit }) ||
		slices.ContainsFunc(f.Elements, func(e Element) bool { return slices.Contains(e.Adds, edit) })
}

// IsRestriction reports whether the whole record left its space.
func (w *WithdrawnErasure) IsRestriction() bool { return w.Field == "" }

// IsExposedBy reports whether a state of the record, which may be nil, has the content again.
func (w *WithdrawnErasure) IsExposedBy(s *State) bool {
	if s == nil || s.IsPlaceholder() {
		return false
	}
	if w.IsRestriction() {
		return s.Space == w.Space && !w.isSupersededIn(s)
	}
	field := s.Fields[w.Field]
	if w.Item != (ID{}) {
		return slices.ContainsFunc(field.Items, func(item Item) bool { return item.ID == w.Item && !item.Value.IsErased() })
	}
	return slices.ContainsFunc(w.Edits, field.holdsValueOf)
}

// isSupersededIn reports whether a copy has been transferred since the restriction, or a person has changed its restriction since.
func (w *WithdrawnErasure) isSupersededIn(s *State) bool {
	latest := s.Origin(FieldRestrictedTo)
	return s.Integer(FieldPlacement) > w.Placement || latest.Author != (ID{}) && latest.At > w.At
}

// IsRedone reports whether the recovered cluster has caught up with w. s is the record's committed copy, or nil, and history its history.
func (w *WithdrawnErasure) IsRedone(s *State, history []Change) bool {
	switch {
	case s == nil || w.IsExposedBy(s):
		return false
	case w.IsRestriction():
		return w.isSupersededIn(s) || s.IsPlaceholder() && s.Space == w.Space && s.Integer(FieldPlacement) == w.Placement
	case w.Item != ID{}:
		return slices.ContainsFunc(s.Fields[w.Field].Items, func(item Item) bool { return item.ID == w.Item })
	}
	for _, row := range slices.Backward(history) {
		// A repair names the value that it replaced, so it needs another erasure.
		if row.Field == w.Field && (row.Action == ActionRecover || row.IsErasure() && row.At >= w.At) {
			return row.IsErasure()
		}
	}
	return false
}

// Hide returns a state of the record without the content. It does not modify s.
func (w *WithdrawnErasure) Hide(s *State) *State {
	if !w.IsExposedBy(s) {
		return s
	}
	if w.IsRestriction() {
		return s.Placeholder()
	}
	hidden, field := s.copy(s.ID), s.Fields[w.Field]
	field.Items, field.Values = withItemErased(field.Items, w.Item), slices.Clone(field.Values)
	field.Elements = slices.DeleteFunc(slices.Clone(field.Elements), w.Erases)
	for i, held := range field.Values {
		if slices.Contains(w.Edits, held.Edit) {
			field.Values[i].Value = placeholderFor(held.Value)
		}
	}
	hidden.Fields[w.Field] = field
	return hidden
}

// Erases reports whether only erased edits have added a member of the field's set.
func (w *WithdrawnErasure) Erases(member Element) bool {
	return !slices.ContainsFunc(member.Adds, func(add EditID) bool { return !slices.Contains(w.Edits, add) })
}

// HideInHistory returns the history of the record, whose state is s, without the content.
func (w *WithdrawnErasure) HideInHistory(s *State, history []Change) []Change {
	if !w.IsRestriction() {
		redaction := Redaction{Field: w.Field, Item: w.Item}
		history, _ = redaction.EraseFromHistory(history, func(id EditID) bool { return slices.Contains(w.Edits, id) })
	} else if w.IsExposedBy(s) {
		return nil
	}
	return history
}

// ProvenEdit returns the edit in Proof if it erases w's content and is signed by its device, whose key keyOf returns. Otherwise it returns
// nil.
func (w *WithdrawnErasure) ProvenEdit(keyOf func(DeviceID) ed25519.PublicKey) *Edit {
	if len(w.Proof) == 0 {
		return nil
	}
	e, err := Open(w.Proof[0])
	if err != nil || e.Action != ActionRedact || len(e.Mutations) != 1 || e.IsVacating() ||
		VerifyBatch(keyOf(e.ID.Device), w.Proof) != nil {
		return nil
	}
	if m := &e.Mutations[0]; !m.Op.Redacts() || m.Record != w.Record || m.Field != w.Field || m.Item != w.Item {
		return nil
	}
	return e
}
