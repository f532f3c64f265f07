package record

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
)

// editMerger merges one edit into record states. It modifies the states, which the caller owns, but never the slices inside them, which
// are shared with other states.
type editMerger struct {
	edit *Edit
	at   clock.Stamp // effective time
	// tentative marks the modified fields as Pending.
	tentative bool
	// heldPool is preallocated storage for the first value of each field.
	heldPool []Held
	// ownSet is the start of the set that the latest addition allocated. No other state shares it yet, so it may grow in place.
	ownSet *Element
	// superseded lists the fields in which the edit was replaced before it arrived.
	superseded []fieldKey
	// merged lists the fields in which the edit's text was merged with another.
	merged            []fieldKey
	resolvedConflicts []EditID
}

// fieldKey identifies a field of a record, and for a set also the element.
type fieldKey struct {
	record  ID
	field   string
	element string
}

// origin returns the origin of the values that m writes: this edit, its author and its effective time.
func (e *editMerger) origin(m *Mutation) Origin {
	o := Origin{Edit: e.edit.ID, Author: e.edit.By(m), At: e.at, On: m.On}
	return o
}

// compareOrigins orders origins by effective time, then device, then edit.
func compareOrigins(a, b *Origin) int {
	if c := cmp.Compare(a.At, b.At); c != 0 {
		return c
	}
	return a.Edit.Compare(b.Edit)
}

// mergeMutation applies a mutation that has passed its guards to a field with the given merge rule. It returns false if the op does not
// suit the rule.
func (e *editMerger) mergeMutation(s *State, rule Rule, m *Mutation) bool {
	if !opSuitsRule(m.Op, rule) {
		return false
	}
	f := s.Fields[m.Field]
	f.Rule = rule
	at := fieldKey{record: s.ID, field: m.Field}
	switch m.Op {
	case OpSet, OpText:
		e.assign(&f, at, Held{Origin: e.origin(m), Value: m.Value}, m.Base, m.Seen)
	case OpAdd:
		e.addElement(&f, at, m.Value)
	case OpRemove:
		e.removeElement(&f, m.Value, m.Seen)
	case OpAppend:
		f.Items = insertItem(f.Items, Item{Origin: e.origin(m), ID: m.Item, Value: m.Value})
	case OpCount:
		f.Sum += m.Delta
		f.markReplaced(e.edit.ID)
	case OpTransition, OpClaim:
		f.overwrite(Held{Origin: e.origin(m), Value: m.Value})
	case OpSettle:
		e.resolveConflict(&f, m.Seen)
	}
	e.storeField(s, m.Field, &f)
	return true
}

// storeField writes a modified field back to the state, after pruning its obsolete causality data. A tentative edit marks it as
// pending.
func (e *editMerger) storeField(s *State, name string, f *Field) {
	f.pruneCausality(e.edit.ID)
	f.Pending = f.Pending || e.tentative
	s.Fields[name] = *f
}

// insertValue adds a value to the field's surviving values.
func (e *editMerger) insertValue(f *Field, held Held) {
	if len(f.Values) > 0 {
		f.Values = insertHeld(f.Values, held)
		return
	}
	if len(e.heldPool) == 0 {
		e.heldPool = make([]Held, min(len(e.edit.Mutations), heldPoolMax))
	}
	e.heldPool[0] = held
	f.Values, e.heldPool = e.heldPool[:1:1], e.heldPool[1:]
}

// heldPoolMax limits how many values share one allocation.
const heldPoolMax = 16

// opSuitsRule reports whether the op can be applied to a field with the merge rule.
func opSuitsRule(op Op, rule Rule) bool {
	switch op {
	case OpSet:
		return rule == RuleRegister || rule == RuleUnique || rule == RuleText
	case OpText:
		return rule == RuleText
	case OpAdd, OpRemove:
		return rule == RuleSet
	case OpAppend:
		return rule == RuleList
	case OpCount:
		return rule == RuleCounter
	case OpTransition:
		return rule == RuleState
	case OpClaim:
		return rule == RuleRegister
	case OpSettle:
		return rule == RuleRegister || rule == RuleUnique || rule == RuleText
	}
	return false
}

// defaultRule returns the merge rule that an op implies for a field without a definition.
func defaultRule(op Op) Rule {
	switch op {
	case OpText:
		return RuleText
	case OpAdd, OpRemove:
		return RuleSet
	case OpAppend:
		return RuleList
	case OpCount:
		return RuleCounter
	case OpTransition:
		return RuleState
	}
	return RuleRegister
}

// assign writes the new value held to the single-valued field f, which at identifies. It replaces the values of the edits in seen, which
// the author knew of; concurrent values remain as conflicts. A text is instead merged with a concurrent one where possible, using base as
// their common ancestor.
func (e *editMerger) assign(f *Field, at fieldKey, held Held, base Value, seen []EditID) {
	if f.Rule == RuleText {
		held.Value = normaliseText(held.Value)
		e.assignText(f, at, held, base, seen)
		return
	}
	before := f.Values
	e.dropSeenValues(f, seen)
	if !e.checkSuperseded(f, at) {
		e.insertValue(f, held)
	}
	e.noteResolvedConflicts(before, f.Values)
}

// dropSeenValues removes the values that the edit's author saw, and any that the edit itself set earlier. It also notes in f the seen edits
// that have not arrived yet.
func (e *editMerger) dropSeenValues(f *Field, seen []EditID) {
	self := e.edit.ID
	f.awaitMissing(seen, self)
	if len(f.Values) > 0 {
		saw := newSeenSet(seen)
		f.dropValues(func(h *Held) bool { return h.Edit == self || saw.has(h.Edit) })
	}
}

// dropValues removes the values for which gone is true and marks their edits as replaced.
func (f *Field) dropValues(gone func(*Held) bool) {
	var kept, dropped []Held
	for i := range f.Values {
		if gone(&f.Values[i]) {
			dropped = append(dropped, f.Values[i])
		} else {
			kept = append(kept, f.Values[i])
		}
	}
	if len(dropped) == 0 {
		return
	}
	f.Values = kept
	for i := range dropped {
		f.markReplaced(dropped[i].Edit)
		for _, id := range dropped[i].Merged {
			f.markReplaced(id)
		}
	}
}

// checkSuperseded reports whether another edit saw and replaced this one's value in the field f before it arrived. If so, it records the
// arrival in f and remembers at, which names the record and field, so that the edit's further mutations of it get the same answer.
func (e *editMerger) checkSuperseded(f *Field, at fieldKey) bool {
	id := e.edit.ID
	if slices.Contains(e.superseded, at) {
		return true
	}
	if _, awaited := slices.BinarySearchFunc(f.Awaited, id, EditID.Compare); !awaited {
		return false
	}
	f.Awaited = filterOut(f.Awaited, func(other EditID) bool { return other == id })
	f.markReplaced(id)
	e.superseded = append(e.superseded, at)
	return true
}

// overwrite makes held the only value. Transitions and claims use it, because the leader decides them instead of merging them.
func (f *Field) overwrite(held Held) {
	before := f.Values
	f.Values = []Held{held}
	for i := range before {
		f.markReplaced(before[i].Edit)
	}
}

// resolveConflict drops the values that the author saw, except the shown one.
func (e *editMerger) resolveConflict(f *Field, seen []EditID) {
	if len(f.Values) == 0 {
		return
	}
	before, shown := f.Values, f.Values[0].Edit
	saw := newSeenSet(seen)
	f.dropValues(func(h *Held) bool { return h.Edit != shown && saw.has(h.Edit) })
	e.noteResolvedConflicts(before, f.Values)
}

// noteResolvedConflicts records the conflicting values that are in before but no longer in after.
func (e *editMerger) noteResolvedConflicts(before, after []Held) {
	for i := 1; i < len(before); i++ {
		held := &before[i]
		if held.Value.Equal(before[0].Value) ||
			slices.ContainsFunc(after, func(h Held) bool { return h.Edit == held.Edit || slices.Contains(h.Merged, held.Edit) }) {
			continue
		}
		e.resolvedConflicts = append(e.resolvedConflicts, held.Edit)
	}
}

// insertHeld returns values with held inserted, newest first.
func insertHeld(values []Held, held Held) []Held {
	if len(values) == 0 {
		return []Held{held}
	}
	at, _ := slices.BinarySearchFunc(values, held, func(x, y Held) int { return -compareOrigins(&x.Origin, &y.Origin) })
	return slices.Insert(slices.Clip(values), at, held)
}
