package record

import (
	"slices"

	"holdfast/backend/core/clock"
)

// Changes returns the history rows that an edit adds, by record: one for each mutation and each field set by a transition, then one for
// each field that the leader changed as a consequence. before returns a record's previous state, or nil. o is nil for a tentative edit.
// A parked or poison edit yields one row without a field, plus rows for the kept comments. A system edit or client action without effect
// yields none.
func Changes(e *Edit, o *Outcome, before func(ID) *State) map[ID][]Change {
	if o != nil && o.leavesNoHistory(e) {
		return nil
	}
	switch delivery, delivered := DeliveryIn(e.Mutations); {
	case e.IsTransfer() && o != nil && (o.Result == Applied || o.Result == Merged):
		return transferredRows(e, o)
	case e.IsTransfer(), e.IsEnvelope(), e.IsReservation() && (o == nil || o.Result == Applied):
		return nil
	case delivered:
		e = delivery.AsOriginal(e)
	}
	h := historyBuilder{edit: e, outcome: o, before: before, rows: map[ID][]Change{}, values: map[fieldKey]Value{}}
	if o != nil && (o.Result == Parked || o.Result == Poison) {
		h.addRejectedRows()
	} else if !h.withdrawsParked() {
		for i := range e.Mutations {
			h.addMutationRows(&e.Mutations[i])
		}
	}
	h.addConsequenceRows()
	return h.rows
}

// historyBuilder collects the history rows of one edit.
type historyBuilder struct {
	edit    *Edit
	outcome *Outcome
	before  func(ID) *State
	rows    map[ID][]Change
	values  map[fieldKey]Value // the current value of each field modified so far
}

// withdrawsParked reports whether the edit undoes a parked one, so that it had no values to restore.
func (h *historyBuilder) withdrawsParked() bool {
	return h.edit.Action == ActionUndo && h.outcome != nil && len(h.outcome.Settles) > 0 &&
		!slices.ContainsFunc(h.edit.Mutations, func(m Mutation) bool {
			return resolvesParkedEdit(&m) || m.Op != OpAppend && h.writtenField(m.Record, m.Field) != nil
		})
}

// newRow returns a mutation's history row without its values. It uses the original author and time of an imported mutation, and marks
// the row as applied if the edit has an outcome.
func (h *historyBuilder) newRow(m *Mutation) Change {
	c := Change{Edit: h.edit.ID, Author: h.edit.By(m), At: h.edit.Time, Action: h.edit.Action, Field: m.Field}
	if m.On != 0 {
		c.At = m.On
	}
	if h.outcome != nil {
		c.Commit, c.Result = h.outcome.Commit, Applied
	}
	return c
}

// add appends a row to a record's history rows.
func (h *historyBuilder) add(id ID, c Change) {
	rows, ok := h.rows[id]
	if !ok {
		rows = make([]Change, 0, min(len(h.edit.Mutations)+1, 64))
	}
	h.rows[id] = append(rows, c)
}

// addRejectedRows adds one row to every record of a rejected edit, saying that the edit was not applied, and rows for the comments that
// were kept.
func (h *historyBuilder) addRejectedRows() {
	for i := range h.edit.Mutations {
		m := &h.edit.Mutations[i]
		if m.Op == OpAppend && h.writtenField(m.Record, m.Field) != nil {
			h.addMutationRows(m)
			continue
		}
		hasResult := func(c Change) bool { return c.Result == h.outcome.Result }
		if resolvesParkedEdit(m) || slices.ContainsFunc(h.rows[m.Record], hasResult) {
			continue
		}
		c := h.newRow(&Mutation{By: m.By, On: m.On})
		c.Result = h.outcome.Result
		h.add(m.Record, c)
	}
}

// addMutationRows adds a history row with the old and new value for a mutation and for each field in its With, and remembers the new values
// for later rows. Unknown operations and mutations that resolve parked edits get no row, and nor do those that were passed on.
func (h *historyBuilder) addMutationRows(m *Mutation) {
	if !isKnownOp(m.Op) || resolvesParkedEdit(m) || h.wasPassedOn(m) {
		return
	}
	c := h.newRow(m)
	at := fieldKey{record: m.Record, field: m.Field}
	switch m.Op {
	case OpCreate:
		c.To = Text(m.Kind)
	case OpArchive, OpRestore:
		c.Field, at.field = FieldArchived, FieldArchived
		c.From, c.To = h.currentValue(at), Flag(m.Op == OpArchive)
	case OpAdd, OpAppend:
		c.To = m.Value
	case OpRemove:
		c.From = m.Value
	case OpCount:
		before := h.currentValue(at).AsInteger()
		c.From, c.To = Integer(before), Integer(before+m.Delta)
	case OpSettle:
		c.From, c.To = h.currentValue(at), h.currentValue(at)
	case OpRedact, OpRedactSparing:
		c.To = m.Value
	default:
		c.From, c.To = h.currentValue(at), m.Value
	}
	h.setFieldResult(m, &c)
	h.markIfIneffective(m, &c)
	if m.Op != OpCreate && m.Op != OpAppend && m.Op != OpAdd && m.Op != OpRemove && !m.Op.Redacts() {
		h.values[at] = c.To
	}
	h.add(m.Record, c)
	for _, pair := range m.With {
		with := Mutation{Op: OpSet, Record: m.Record, Field: pair.Field, Value: pair.Value, By: m.By, On: m.On}
		h.addMutationRows(&with)
	}
}

// wasPassedOn reports whether the leader wrote a mutation's value to a record that the edit does not name, which then has the row.
func (h *historyBuilder) wasPassedOn(m *Mutation) bool {
	return h.outcome != nil && (m.Op == OpSet || m.Op == OpText) && h.writtenField(m.Record, m.Field) == nil &&
		slices.ContainsFunc(h.outcome.Writes, func(w Write) bool {
			return w.Field == m.Field &&
				!slices.ContainsFunc(h.edit.Mutations, func(other Mutation) bool { return other.Record == w.Record })
		})
}

// FieldOvertakenStatus is the field of a history row for a transition that changed nothing, because another edit came first. Whoever
// follows a record's statuses through its history therefore never takes it for one.
const FieldOvertakenStatus = "overtaken_status"

// markIfIneffective corrects the row of a committed transition or text that the outcome did not write. Such a text may be an erased one.
func (h *historyBuilder) markIfIneffective(m *Mutation, c *Change) {
	if h.outcome != nil && m.Op == OpAppend && h.repeatsErasedEntry(m) {
		c.To, c.Result = erasedEntry(c.To), Merged
	}
	isText := m.Op == OpText ||
		m.Op == OpSet && (c.From.IsErased() || m.Base.AsText() != "" && h.writtenField(m.Record, FieldNotes) != nil)
	if h.outcome == nil || m.Op != OpTransition && !isText {
		return
	}
	switch f := h.writtenField(m.Record, m.Field); {
	case m.Op == OpTransition && (f == nil || len(f.Values) > 0 && f.Values[0].Edit != h.edit.ID):
		c.Field, c.From = FieldOvertakenStatus, Text(m.From)
	case isText && f == nil && !c.From.Equal(c.To):
		c.From, c.To, c.Result = Text(Removed), Text(Removed), Merged
	}
}

// repeatsErasedEntry reports whether a mutation that the outcome did not write adds an entry that its list already has, and has erased.
func (h *historyBuilder) repeatsErasedEntry(m *Mutation) bool {
	s := h.before(m.Record)
	return s != nil && h.writtenField(m.Record, m.Field) == nil &&
		slices.ContainsFunc(s.Fields[m.Field].Items, func(item Item) bool { return item.ID == m.Item && item.Value.IsErased() })
}

// setFieldResult refines a row's result to Conflict or Merged for its own field. For a merged text it also sets To to the merged value.
func (h *historyBuilder) setFieldResult(m *Mutation, c *Change) {
	f := h.writtenField(m.Record, c.Field)
	if f == nil {
		return
	}
	switch {
	case f.hasConflict():
		c.Result = Conflict
	case h.outcome.Result == Merged || h.outcome.Result == Conflict:
		for i := range f.Values {
			held := &f.Values[i]
			if f.Rule == RuleText && (slices.Contains(held.Merged, h.edit.ID) || held.Edit == h.edit.ID && len(held.Merged) > 0) {
				c.Result, c.To = Merged, held.Value
			}
		}
	}
}

// writtenField returns the field as the outcome wrote it, or nil.
func (h *historyBuilder) writtenField(id ID, field string) *Field {
	if h.outcome == nil {
		return nil
	}
	for i := range h.outcome.Writes {
		if w := &h.outcome.Writes[i]; w.Record == id && w.Field == field {
			return w.State
		}
	}
	return nil
}

// currentValue returns the old value for a field's next history row: the one that an earlier mutation of the same edit set, or else the one
// from before the edit. A counter's value is its sum.
func (h *historyBuilder) currentValue(at fieldKey) Value {
	if v, ok := h.values[at]; ok {
		return v
	}
	s := h.before(at.record)
	if s == nil {
		return nil
	}
	if f := s.Fields[at.field]; f.Rule == RuleCounter {
		return Integer(f.Sum)
	}
	return s.Shown(at.field)
}

// addConsequenceRows adds rows for the outcome's writes that no mutation of the edit accounts for.
func (h *historyBuilder) addConsequenceRows() {
	if h.outcome == nil {
		return
	}
	internal := map[ID]bool{}
	for i := range h.outcome.Writes {
		w := &h.outcome.Writes[i]
		internal[w.Record] = internal[w.Record] || Internal(w.Kind) || h.isInternal(w.Record)
		if w.State == nil || internal[w.Record] {
			continue
		}
		if erasure := h.outcome.Redacts; erasure != nil && w.Record == erasure.Record &&
			(w.Field == erasure.Field || len(w.State.Items) > 0) {
			h.addRescuedRows(w)
		} else if !h.hasRowFor(w.Record, w.Field) || w.State.Rule == RuleList || h.isOverriddenByConsequence(w) {
			h.addRowsForWrite(w)
		}
	}
}

// addRescuedRows adds the rows of what an erasure has kept of other people's work. They are ordinary ones, so that it can be erased too.
func (h *historyBuilder) addRescuedRows(w *Write) {
	c := Change{Edit: h.edit.ID, At: h.effectiveTime(), Action: "edit", Field: w.Field, Result: Applied, Commit: h.outcome.Commit}
	for _, item := range w.State.Items {
		c.Author, c.To = item.Author, item.Value
		h.add(w.Record, c)
	}
	for _, held := range w.State.Values {
		if c.Author, c.From, c.To = held.Author, Text(Removed), held.Value; len(c.To) > 0 && !c.To.IsErased() {
			h.add(w.Record, c)
		}
	}
}

// isInternal reports whether a record existed before the edit and is of a kind that is hidden from people.
func (h *historyBuilder) isInternal(id ID) bool {
	s := h.before(id)
	return s != nil && Internal(s.Kind)
}

// hasRowFor reports whether a history row for the record's field has already been built.
func (h *historyBuilder) hasRowFor(id ID, field string) bool {
	return slices.ContainsFunc(h.rows[id], func(c Change) bool { return c.Field == field })
}

// isOverriddenByConsequence reports whether the outcome's write w holds another value than the edit set in that field, because the leader's
// rules derived a replacement, such as a recomputed priority.
func (h *historyBuilder) isOverriddenByConsequence(w *Write) bool {
	if w.State.Rule != RuleRegister && w.State.Rule != RuleState && w.State.Rule != RuleUnique || w.Field == FieldArchived {
		return false
	}
	set, ok := h.values[fieldKey{record: w.Record, field: w.Field}]
	if !ok || len(w.State.Values) == 0 {
		return false
	}
	held := &w.State.Values[0]
	return held.Edit == h.edit.ID && !held.Value.Equal(set)
}

// isAppendedByEdit reports whether a list item came from a mutation of the edit and not from a consequence.
func (h *historyBuilder) isAppendedByEdit(id ID, item ID) bool {
	return slices.ContainsFunc(h.edit.Mutations, func(m Mutation) bool {
		return m.Op == OpAppend && m.Record == id && m.Item == item
	})
}

// addRowsForWrite adds the history rows for a field that the leader changed as a consequence: one for each new list item or changed set
// element, and otherwise one with the old and new value if they differ. A unique field gets a row even if its value is unchanged, so that
// redaction can find the outcome.
func (h *historyBuilder) addRowsForWrite(w *Write) {
	c := Change{
		Edit: h.edit.ID, Author: h.edit.Author, At: h.effectiveTime(), Action: h.edit.Action, Field: w.Field,
		Result: Applied, Commit: h.outcome.Commit,
	}
	if h.outcome.Result == Parked {
		c.Result = Parked
	}
	at := fieldKey{record: w.Record, field: w.Field}
	switch w.State.Rule {
	case RuleList:
		for _, item := range w.State.Items {
			if c.To = item.Value; !h.isAppendedByEdit(w.Record, item.ID) {
				h.add(w.Record, c)
			}
		}
		return
	case RuleCounter:
		c.From, c.To = h.currentValue(at), Integer(w.State.Sum)
	case RuleSet:
		h.addSetDiffRows(w, c)
		return
	default:
		c.From = h.currentValue(at)
		if len(w.State.Values) > 0 {
			c.To = w.State.Values[0].Value
		}
	}
	if w.State.Rule == RuleUnique && c.From.Equal(c.To) {
		// The record inherited a unique value, or now waits for another holder. The outcome repeats the value, and redaction finds
		// outcomes through their history rows.
		c.Action = actionInherit
		h.add(w.Record, c)
	}
	if !c.From.Equal(c.To) {
		h.add(w.Record, c)
	} else if (w.State.Rule == RuleText || w.State.Rule == RuleRegister) && c.To.isText() && len(w.State.Values) == 1 &&
		w.State.Values[0].Edit == h.edit.ID {
		c.Action = ActionRewrite
		h.add(w.Record, c)
	}
}

// ActionRewrite is the action in the history row of a text that the leader wrote again unchanged. Only redaction needs that row.
const ActionRewrite = "rewrite"

// actionInherit is the action in the history row of a record whose duplicate value was released by another record.
const actionInherit = "inherit"

// effectiveTime returns the time that the leader assigned to the edit. The edit must have an outcome.
func (h *historyBuilder) effectiveTime() clock.Stamp { return h.outcome.Effective }

// addSetDiffRows adds a history row for each element that a write adds to or removes from a set. Each is a copy of c, with the element in
// To if it was added and in From if it was removed.
func (h *historyBuilder) addSetDiffRows(w *Write, c Change) {
	var before []Element
	if s := h.before(w.Record); s != nil {
		before = s.Fields[w.Field].Elements
	}
	for _, element := range w.State.Elements {
		if _, found := findElement(before, element.Value); !found {
			c.From, c.To = nil, element.Value
			h.add(w.Record, c)
		}
	}
	for _, element := range before {
		if _, found := findElement(w.State.Elements, element.Value); !found {
			c.From, c.To = element.Value, nil
			h.add(w.Record, c)
		}
	}
}
