package record

import (
	"strings"
	"time"

	"holdfast/backend/core/clock"
)

// Rule is the way in which concurrent edits of a field merge. DESIGN.md describes the rules.
type Rule string

// The merge rules.
const (
	RuleRegister Rule = "register"
	RuleText     Rule = "text"
	RuleSet      Rule = "set"
	RuleList     Rule = "list"
	RuleCounter  Rule = "counter"
	RuleState    Rule = "state"
	RuleNumber   Rule = "number"
	RuleUnique   Rule = "unique"
)

// State is a record, either as committed or with tentative edits folded in. States are immutable: this package returns new ones and
// never modifies its arguments.
type State struct {
	ID       ID
	Kind     string
	Space    Space
	Created  Origin
	Changed  Origin // the newest effective edit
	Archived bool
	Fields   map[string]Field
	// Pending counts the tentative edits folded in; zero in a committed state.
	Pending int
}

// Origin identifies the edit that produced a value, with its author and time.
type Origin struct {
	Edit   EditID      `cbor:"1,keyasint"`
	Author ID          `cbor:"2,keyasint"`
	At     clock.Stamp `cbor:"3,keyasint"` // effective time
	On     clock.Stamp `cbor:"4,keyasint,omitempty"`
}

// Field is the merged state of one field. Rule determines which parts are used.
type Field struct {
	Rule Rule
	// Values holds the values that no other edit has seen and replaced: the shown one first, then by effective time, newest first. It
	// is used by the register, text, state, number and unique rules. More than one distinct value is a conflict.
	Values []Held
	// Elements are the members of a set, ordered by value.
	Elements []Element
	// Items are the entries of a list, by the time at which they happened, then edit, then id.
	Items []Item
	// Sum is a counter's value.
	Sum int64
	// Awaited lists edits that were seen and replaced before they arrived. They have no effect on this field when they do.
	Awaited []EditID
	// Replaced lists, per incarnation, the newest edit that arrived and has no surviving value. Edits of an incarnation arrive in
	// order, so every edit up to one listed here or in a surviving value has arrived.
	Replaced []EditID
	// Withdrawn are the adds of a set that were removed before they arrived.
	Withdrawn []Element
	// Pending says that a tentative edit touched the field.
	Pending bool
}

// When returns the source's time for imported data, and otherwise the effective time.
func (o Origin) When() clock.Stamp {
	if o.On != 0 {
		return o.On
	}
	return o.At
}

// Held is one surviving value of a field.
type Held struct {
	Origin
	Value Value
	// Merged lists the edits other than Origin.Edit whose text was merged into Value. For a status, see Reconciler.
	Merged []EditID
	// Duplicate is the record that already holds this unique value, or zero.
	Duplicate ID
}

// Element is one member of a set with the edits that added it.
type Element struct {
	Value Value
	Adds  []EditID
}

// Item is one entry of a list.
type Item struct {
	Origin
	ID    ID
	Value Value
}

// Shown returns a field's current value, which is the winning one if there are conflicting values. It returns nil for an empty field
// and for sets, lists and counters.
func (s *State) Shown(field string) Value {
	f := s.Fields[field]
	if len(f.Values) == 0 {
		return nil
	}
	return f.Values[0].Value
}

// Text returns a field's text without leading and trailing white space.
func (s *State) Text(field string) string { return strings.TrimSpace(s.Shown(field).AsText()) }

// Ref returns the record that a field refers to, or zero if it is empty.
func (s *State) Ref(field string) ID { return s.Shown(field).AsRef() }

// Integer returns a field's number or amount, or 0 if it is empty.
func (s *State) Integer(field string) int64 { return s.Shown(field).AsInteger() }

// Texts returns the members of a set of texts or choices.
func (s *State) Texts(field string) []string {
	var texts []string
	for _, element := range s.Fields[field].Elements {
		texts = append(texts, element.Value.AsText())
	}
	return texts
}

// Origin returns who wrote a field's shown value and when, or zero if it has none.
func (s *State) Origin(field string) Origin {
	if values := s.Fields[field].Values; len(values) > 0 {
		return values[0].Origin
	}
	return Origin{}
}

// Refs returns the records referenced by the given set fields.
func (s *State) Refs(fields ...string) []ID {
	var ids []ID
	for _, field := range fields {
		for _, element := range s.Fields[field].Elements {
			ids = append(ids, element.Value.AsRef())
		}
	}
	return ids
}

// Time returns a field's time, or the zero time if it is empty.
func (s *State) Time(field string) time.Time {
	if at := s.Shown(field).AsInstant(); at != 0 {
		return at.Time()
	}
	return time.Time{}
}

// Seen returns the edits behind all of the field's values. A mutation that replaces them lists these as seen.
func (f *Field) Seen() []EditID {
	var seen []EditID
	for i := range f.Values {
		seen = append(append(seen, f.Values[i].Edit), f.Values[i].Merged...)
	}
	return seen
}

// Seen returns the edits behind this one value. A mutation that lists only these replaces the value and leaves a conflict open.
func (h *Held) Seen() []EditID { return append([]EditID{h.Edit}, h.Merged...) }

// Conflicts returns the surviving values that are not shown and differ from the shown one.
func (f *Field) Conflicts() []Held {
	var others []Held
	for i, held := range f.Values {
		if i > 0 && !held.Value.Equal(f.Values[0].Value) {
			others = append(others, held)
		}
	}
	return others
}
