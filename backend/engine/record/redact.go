package record

import (
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
)

// Keys in a list entry: EntryBlob holds the SHA-256 of its file and EntryText its text.
const (
	EntryBlob = "blob"
	EntryText = "text"
)

// Removed is the placeholder for erased text. It is the same in every language; the history says who erased it, when and why.
const Removed = "[removed]"

// ReasonNothing means that the target of a redaction is empty or cannot be erased.
const ReasonNothing = "nothing_to_remove"

// Redaction describes what an outcome permanently erases: every value that a field has had, or one list entry. Replicas remove it from
// their records, histories and logs.
type Redaction struct {
	Record ID
	Field  string
	Item   ID     // of a list: this entry only
	Edit   EditID // with Item: the edit that added the entry
	Blobs  []Hash // files that are erased too
	// Commits lists, in ascending order, the commits that contained the data. The leader fills it in when planning the entry, so that
	// the chain can be verified across erased commits.
	Commits []RedactedCommit
	// WholeRecord makes the leader also list the record's commits that do not name Field, such as dismissed edits. It is never encoded.
	WholeRecord bool
}

// RedactedCommit is an erased commit with the chain hashes before and after it. Both are zero if the leader no longer has the earlier
// commits.
type RedactedCommit struct {
	Number        uint64
	Before, After Hash
}

// redact erases a field's values or one list entry, and notes the redaction for the outcome. OpRedactSparing keeps a field's current
// value and an entry's file. It returns a Reason if there is nothing erasable, or unless m is the only mutation of an edit with
// ActionRedact, because replicas look for a redaction in one place.
func (e *evaluation) redact(s *State, m *Mutation) *Reason {
	f := s.FieldToErase(e.kinds, m.Field)
	if len(e.edit.Mutations) != 1 || e.edit.Action != ActionRedact || m.Field == FieldArchived || !f.Redactable(m) {
		return NewReason(
			ReasonNothing,
			i18n.T(
				"record.nothingToErase",
				"There is nothing here that can be erased permanently. Texts, values and list entries can be erased; statuses, numbers and totals cannot.",
			),
			nil,
		)
	}
	e.redaction = &Redaction{Record: s.ID, Field: m.Field, Item: m.Item}
	switch {
	case f.Rule == RuleList:
		entry := f.Items[slices.IndexFunc(f.Items, func(i Item) bool { return i.ID == m.Item })]
		e.redaction.Edit = entry.Edit
		if m.Op == OpRedact {
			e.redaction.Blobs = blobsOf(entry.Value)
		}
		f.Items = withItemErased(f.Items, m.Item)
		e.storeField(s, m.Field, &f)
	case m.Op == OpRedact:
		f.eraseValues(e.origin(m))
		e.storeField(s, m.Field, &f)
		e.markModified(s.ID, m.Field)
	default: // do not rewrite a spared value, because a later redaction would not look for it in this outcome
	}
	return nil
}

// FieldToErase returns a field for Redactable. One that was never set gets its definition's rule, because a parked edit may hold a value.
func (s *State) FieldToErase(kinds Catalogue, name string) Field {
	f := s.Fields[name]
	if kind, known := kinds.Kind(s.Kind); known && f.Rule == "" {
		definition, _ := kind.Field(name)
		f.Rule = definition.Rule
	}
	return f
}

// Redactable reports whether a mutation can erase something in the field: an existing list entry, or the values of a register, text, unique
// field or set. Such a field must not be empty, except for OpRedactSparing, which erases earlier values. States, numbers and counters
// cannot be erased.
func (f *Field) Redactable(m *Mutation) bool {
	if f.Rule == RuleList {
		return m.Item != ID{} && slices.ContainsFunc(f.Items, func(i Item) bool { return i.ID == m.Item })
	}
	hasPast := slices.Contains([]Rule{RuleRegister, RuleText, RuleUnique, RuleSet}, f.Rule)
	return hasPast && m.Item == ID{} && (m.Op == OpRedactSparing || len(f.Values)+len(f.Elements) > 0)
}

// eraseValues removes all values and elements and marks their edits as replaced. Except in a set, a placeholder value remains, which is
// attributed to by, the origin of the erasing edit.
func (f *Field) eraseValues(by Origin) {
	if f.Rule == RuleSet {
		members := f.Elements
		f.Elements, f.Withdrawn = nil, nil
		for _, member := range members {
			for _, add := range member.Adds {
				f.markReplaced(add)
			}
		}
		return
	}
	placeholder := Held{Origin: by}
	if f.Rule != RuleUnique { // placeholders in a unique field would be duplicates of each other
		placeholder.Value = placeholderFor(f.Values[0].Value)
	}
	f.dropValues(func(*Held) bool { return true })
	f.Values = []Held{placeholder}
}

// placeholderFor returns what replaces a permanently erased value: the marker text Removed for a non-empty text, and nil for anything else.
func placeholderFor(value Value) Value {
	if value.AsText() != "" {
		return Text(Removed)
	}
	return nil
}

// withItemErased returns a copy of items in which the content of item id is erased.
func withItemErased(items []Item, id ID) []Item {
	items = slices.Clone(items)
	for i := range items {
		if items[i].ID == id {
			items[i].Value = erasedEntry(items[i].Value)
		}
	}
	return items
}

// erasedEntry returns a list entry with its text replaced by Removed. An entry with text keeps its other attributes, such as
// visibility; one without loses them all.
func erasedEntry(value Value) Value {
	named := value.AsNamed()
	if named[EntryText].AsText() == "" {
		return Named(map[string]Value{EntryText: Text(Removed)})
	}
	kept := map[string]Value{}
	maps.Copy(kept, named)
	kept[EntryText] = Text(Removed)
	return Named(kept)
}

// blobsOf returns the hash of a list entry's file as a slice of one, or nil if the entry has no file.
func blobsOf(value Value) []Hash {
	raw := value.AsNamed()[EntryBlob].AsBytes()
	if len(raw) != len(Hash{}) {
		return nil
	}
	return []Hash{Hash(raw)}
}

// eraseItemIn erases the redacted list entry in s. Other fields need nothing here, because ordinary writes replace them.
func (r *Redaction) eraseItemIn(s *State) {
	if f := s.Fields[r.Field]; r.Item != (ID{}) {
		f.Items = withItemErased(f.Items, r.Item)
		s.Fields[r.Field] = f
	}
}

// HideIn removes from s what the redaction erases, for showing the record until the redaction's outcome arrives.
func (r *Redaction) HideIn(s *State) {
	switch f, found := s.Fields[r.Field]; {
	case !found:
	case r.Item != ID{}:
		r.eraseItemIn(s)
	default:
		f.Elements, f.Values = nil, slices.Clone(f.Values)
		for i, held := range f.Values {
			f.Values[i] = Held{Origin: held.Origin, Value: placeholderFor(held.Value)}
		}
		s.Fields[r.Field] = f
	}
}

// Affects reports whether an edit contains data that is being erased, so that its payload must be erased too.
func (r *Redaction) Affects(e *Edit) bool {
	if r.Item != (ID{}) && e.ID == r.Edit {
		return true
	}
	holders := Continuations(r.Record, e.Mutations)
	if r.WholeRecord && !e.Creates(ConvertedID(r.Record)) { // each record's late edits leave a space with that record
		holders = holders[:1]
	}
	return slices.ContainsFunc(e.Mutations, func(m Mutation) bool {
		if !slices.Contains(holders, m.Record) || m.Op.Redacts() {
			return false
		}
		if m.Op == OpTransfer && r.isInCopy(&m) {
			return true
		}
		if r.Item != (ID{}) {
			return m.Item == r.Item
		}
		return m.Field == r.Field || slices.ContainsFunc(m.With, func(p Pair) bool { return p.Field == r.Field })
	})
}

// ConvertedID returns the id of the record that converting one creates.
func ConvertedID(former ID) ID { return uuid.NewSHA1(former, []byte("converted")) }

// Continuations returns a record and those to which mutations may copy its values: the one that it is converted into, and any that they
// mark with its id, as a merge does.
func Continuations(original ID, mutations []Mutation) []ID {
	ids := []ID{original, ConvertedID(original)}
	for i := range mutations {
		if m := &mutations[i]; m.Op == OpAdd && m.Value.AsText() == original.String() {
			ids = append(ids, m.Record)
		}
	}
	return ids
}

// EraseFromHistory returns a copy of the record's history rows without the erased data, and reports whether any row held it. affected
// identifies the edits that Affects matched. The redaction's own row is kept.
func (r *Redaction) EraseFromHistory(rows []Change, affected func(EditID) bool) ([]Change, bool) {
	touched := false
	rows = slices.Clone(rows)
	for i := range rows {
		c := &rows[i]
		if c.Field != r.Field || c.Action == ActionRedact || r.Item != (ID{}) && !affected(c.Edit) {
			continue
		}
		touched = true
		c.From, c.To = erasedHistoryValue(c.From), erasedHistoryValue(c.To)
	}
	return rows, touched
}

// erasedHistoryValue returns the placeholder for a value in a history row.
func erasedHistoryValue(value Value) Value {
	switch {
	case len(value) == 0:
		return nil
	case value.AsNamed() != nil:
		return erasedEntry(value)
	}
	return Text(Removed)
}

// ActionRedact is the action of an edit that erases data. It identifies such edits in the history.
const ActionRedact = "redact"

// Stub returns a copy of the outcome without its field writes. The store keeps it in place of an outcome whose data was permanently erased.
func (o *Outcome) Stub() *Outcome {
	stub := *o
	stub.Writes = nil
	return &stub
}

// redaction writes a redaction's target, its blobs and its erased commits.
func (p *packer) redaction(r *Redaction) {
	p.raw(r.Record[:])
	p.text(r.Field)
	p.raw(r.Item[:])
	p.edit(r.Edit)
	p.uint(uint64(len(r.Blobs)))
	for _, blob := range r.Blobs {
		p.raw(blob[:])
	}
	p.uint(uint64(len(r.Commits)))
	for _, c := range r.Commits {
		p.uint(c.Number)
		p.raw(c.Before[:])
		p.raw(c.After[:])
	}
}

// redaction reads a redaction's target, its blobs and its erased commits.
func (u *unpacker) redaction() *Redaction {
	r := &Redaction{Record: u.id(), Field: u.text(), Item: u.id(), Edit: u.edit()}
	for range u.count(len(Hash{})) {
		r.Blobs = append(r.Blobs, u.hash())
	}
	for range u.count(1 + 2*len(Hash{})) {
		r.Commits = append(r.Commits, RedactedCommit{Number: u.uint(), Before: u.hash(), After: u.hash()})
	}
	return r
}

// hash reads the next 32 bytes of the input as a hash.
func (u *unpacker) hash() (h Hash) {
	copy(h[:16], u.take(16))
	copy(h[16:], u.take(16))
	return h
}
