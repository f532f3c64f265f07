package exchange

import (
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/tabular"
	"holdfast/backend/service/sla"
)

// recordUpdate updates an existing record from its row. Imported values follow the source, while local edits are kept and reported.
type recordUpdate struct {
	*Table
	existing    *record.State
	importTimes []clock.Stamp     // the times that identify values as imported
	on          clock.Stamp       // the time of this update's mutations
	previous    map[string]string // see previousChecksums
}

// factUpdates is the source fact that lists the source's modification times of the updates imported so far.
const factUpdates = "updates"

// newUpdate prepares the update of an existing record from a row whose timestamps are m. It collects the times of earlier imports, which
// tell imported values from manual edits, and chooses the time to which the update is dated.
func (t *Table) newUpdate(existing *record.State, m *rowTimes) *recordUpdate {
	r := &recordUpdate{Table: t, existing: existing, importTimes: []clock.Stamp{existing.Created.When()}, on: stampOrZero(m.changed)}
	for at := range strings.FieldsSeq(existing.Shown(trait.FieldSource).AsNamed()[factUpdates].AsText()) {
		if then, err := parseTime(at); err == nil {
			r.importTimes = append(r.importTimes, stamp(then))
		}
	}
	if r.on == 0 {
		r.on = existing.Created.When()
	}
	if t.hasSeveralSources() {
		r.previous = t.previousChecksums(existing)
		r.on = max(stampOrZero(t.options.Now), existing.Changed.At+1) // the tool's own date may be earlier than an update from another tool
	}
	return r
}

// apply reduces the row's mutations to those that change the record, including the clearing of emptied cells, and reports the local edits
// that it keeps. It then calls complete to add the mutations that follow from them, and marks the item as skipped if none remain. The
// source data is updated along with any change and, for a record with several sources, even if the item is skipped.
func (r *recordUpdate) apply(item *Item, cells []string, complete func()) {
	all := slices.Concat(item.Mutations, r.clearEmptyCells(cells), r.clearPlaceholders(cells))
	item.Mutations, item.IsNew = nil, false
	var facts record.Mutation
	for _, m := range all {
		if m.Field == trait.FieldSource {
			facts = m
			continue
		}
		if m.Field == trait.FieldSourceNumber && r.contradictsRowNumber(m.Value, cells) {
			continue
		}
		if changes, kept := r.prepareMutation(&m); changes {
			if r.hasSeveralSources() && m.Op != record.OpAppend {
				m.On = r.on
			}
			item.Mutations = append(item.Mutations, m)
		} else if kept {
			r.keepLocalValue(item, m.Field, m.Value)
		}
	}
	complete()
	switch {
	case len(item.Mutations) > 0 && len(facts.Value) > 0:
		item.Mutations = append(item.Mutations, r.withUpdateTime(facts))
	case len(item.Mutations) == 0:
		item.Skip = item.unchangedReason()
	}
	if !item.Skip.IsZero() && r.hasSeveralSources() && !facts.Value.Equal(r.existing.Shown(trait.FieldSource)) {
		item.Mutations, item.FactsOnly = []record.Mutation{r.withUpdateTime(facts)}, true
	}
}

// contradictsRowNumber reports whether value, from an imported row's legacy number column, must be ignored because the record's legacy
// number comes from the row's own number instead. That is so for another site's export, as in its first import. The column does apply to
// this site's own export, and to records with several sources.
func (r *recordUpdate) contradictsRowNumber(value record.Value, cells []string) bool {
	number := r.sourceNumber(cells)
	if number == "" || number == value.AsText() || r.hasSeveralSources() {
		return false
	}
	return number != r.existing.Shown(record.FieldNumber).AsText() || number == r.existing.Shown(trait.FieldSourceNumber).AsText()
}

// labelOf returns a field's label in lower case, for use within a sentence.
func (t *Table) labelOf(name string) string {
	field, _ := t.kind.Field(name)
	return strings.ToLower(field.Label)
}

// addKept notes, once for each label, a field whose local edit the import does not overwrite.
func (i *Item) addKept(label string) {
	if !slices.Contains(i.Kept, label) {
		i.Kept = append(i.Kept, label)
	}
}

// withUpdateTime prepares the mutation of a record's source field for an update. It dates the mutation, and adds this update's time to
// the list (factUpdates) by which later imports tell imported values from local edits.
func (r *recordUpdate) withUpdateTime(facts record.Mutation) record.Mutation {
	named := facts.Value.AsNamed()
	if !r.hasSeveralSources() && sourceOf(r.existing) != fromTable { // the log or the API recognises its ticket by these facts
		maps.Copy(named, r.existing.Shown(trait.FieldSource).AsNamed())
	}
	times := strings.Fields(r.existing.Shown(trait.FieldSource).AsNamed()[factUpdates].AsText())
	if at := r.on.Time().Format(timeLayout); !r.hasSeveralSources() && !slices.Contains(times, at) && r.on != r.existing.Created.When() {
		times = append(times, at)
	}
	if len(times) > 0 {
		named[factUpdates] = record.Text(strings.Join(times, " "))
	}
	facts.Value, facts.On, facts.Seen = record.Named(named), r.on, r.existing.SeenIn(facts.Field)
	return facts
}

// prepareMutation reports whether a mutation changes the record, and otherwise whether a differing local edit is kept; it fills in the
// merge metadata of one that applies. Equivalent values, existing members and comments, and values that this source has not changed since
// its last import normally count as no change. Nothing is added to a set from which someone has removed members.
func (r *recordUpdate) prepareMutation(m *record.Mutation) (changes, kept bool) {
	field := r.existing.Fields[m.Field]
	switch m.Op {
	case record.OpSet, record.OpText, record.OpTransition:
		shown := r.existing.Shown(m.Field)
		if sameText(shown, m.Value) || r.isSameMinute(m, shown) || isLossyCopy(m.Value.AsText(), shown.AsText()) ||
			r.snipe != nil && snipeit.IsSpreadsheetCopy(m.Value.AsText(), shown.AsText()) ||
			m.Field == trait.FieldOtherDetails && sameDetails(shown, m.Value) ||
			m.Field == trait.FieldPriority && r.derivesPriority() {
			return false, false
		}
		if !r.mayReplace(m.Field) {
			return false, true
		}
		definition, _ := r.kind.Field(m.Field)
		overrides := r.replacesEdits() || len(m.Value) == 0 && r.isPlaceholder(definition, shown.AsText())
		if r.previous != nil && !overrides && r.previous[m.Field] == checksum(m.Value) {
			return false, false // this source has not changed the value, and another source has since
		}
		m.Seen = field.Seen()
		switch m.Op {
		case record.OpTransition:
			m.From = shown.AsText()
		case record.OpText:
			m.Base = shown
		}
		if m.On == 0 || !isTransitionField(m.Field) {
			m.On = r.on
		}
		return true, false
	case record.OpAdd:
		is := func(e record.Element) bool { return e.Value.Equal(m.Value) }
		if slices.ContainsFunc(field.Elements, is) {
			return false, false
		}
		m.On = r.on
		isEdited := len(field.Replaced) > 0 && len(r.onlyImported(r.existing, m.Field)) == 0 // someone removed members
		return !isEdited, isEdited
	case record.OpAppend:
		isSameItem := func(i record.Item) bool {
			return i.ID == m.Item || m.Field != trait.FieldPhases &&
				sameComment(i.Value.AsNamed()[trait.ItemText], m.Value.AsNamed()[trait.ItemText])
		}
		if m.Field != trait.FieldPhases &&
			(m.On.Time().Equal(r.existing.Created.When().Time()) || r.hasSeveralSources() && m.On < r.existing.Created.When()) {
			m.On = r.on // the source does not date the comment
		}
		if slices.Contains(commentFields, m.Field) { // An earlier import may have stored the comment for other readers.
			field.Items = slices.Concat(r.existing.Fields[trait.FieldReplies].Items, r.existing.Fields[trait.FieldNotes].Items)
		}
		return !slices.ContainsFunc(field.Items, isSameItem), false
	}
	return false, false
}

// isSameMinute reports whether the imported time in m equals the stored time shown apart from seconds, which tables omit. A date-only field
// is compared by date. It is false for a field of another type and if either value is empty.
func (r *recordUpdate) isSameMinute(m *record.Mutation, shown record.Value) bool {
	field, _ := r.kind.Field(m.Field)
	stored, imported := shown.AsInstant().Time(), m.Value.AsInstant().Time()
	if field.Day { // the same date may have been written in another zone
		stored, imported = sla.DateFromStored(stored, time.UTC).Midnight(time.UTC),
			sla.DateFromStored(imported, time.UTC).Midnight(time.UTC)
	}
	return field.Type == record.TypeInstant && len(shown) > 0 && len(m.Value) > 0 &&
		stored.Truncate(time.Minute).Equal(imported.Truncate(time.Minute))
}

// sameText reports whether two values differ at most in line endings and surrounding white space, which table cells do not keep.
// The stored value a may also lack the escapes of b, because earlier releases imported plain text as it was.
func sameText(a, b record.Value) bool {
	written := func(text record.Value) string { return strings.TrimSpace(textmerge.Normalise(text.AsText())) }
	return a.Equal(b) || a.AsText() != "" && (written(a) == written(b) || markdown.Escape(written(a)) == written(b))
}

// sameComment reports whether two texts are the same comment, allowing for characters lost in a code page conversion, and for
// the line breaks that earlier releases dropped or left escaped.
func sameComment(a, b record.Value) bool {
	return sameText(a, b) || sameDetails(a, b) || isLossyCopy(a.AsText(), b.AsText()) || isLossyCopy(b.AsText(), a.AsText()) ||
		strings.Contains(b.AsText(), "\n") && tabular.WithoutSpacing(markdown.Unescape(a.AsText())) ==
			tabular.WithoutSpacing(markdown.Unescape(b.AsText()))
}

// derivesPriority reports whether the existing ticket has both impact and urgency, so that its priority is computed and not imported.
func (r *recordUpdate) derivesPriority() bool {
	return len(r.existing.Shown(trait.FieldImpact)) > 0 && len(r.existing.Shown(trait.FieldUrgency)) > 0
}

// isTransitionField reports whether a field is the status, the resolution time or the closing time, whose mutations keep the time of
// the transition.
func isTransitionField(field string) bool {
	return field == trait.FieldStatus || field == trait.FieldResolvedAt || field == trait.FieldClosedAt
}

// mayReplace reports whether the row may overwrite a field: it has no local edit, or the user chose to replace those.
func (r *recordUpdate) mayReplace(name string) bool {
	return r.replacesEdits() || r.isImportedValue(name)
}

// replacesEdits reports whether the import may overwrite manually entered values. The user must have chosen that, and the table must be
// a list without names that finds its assets by tag or serial number alone.
func (r *recordUpdate) replacesEdits() bool { return r.Mapping.Edited == "replace" && r.isUpdateList() }

// isImportedValue reports whether a field's current value came from an import and has not been edited since. A field that was never set
// counts too.
func (r *recordUpdate) isImportedValue(name string) bool {
	field := r.existing.Fields[name]
	switch len(field.Values) {
	case 0:
		return len(field.Replaced) == 0
	case 1:
		current := &field.Values[0]
		if current.Edit == r.existing.Created.Edit && !isTransitionField(name) && r.wasCreatedManually() { // nobody chose the initial state
			return false
		}
		return slices.Contains(r.importTimes, current.When()) || (isTransitionField(name) || r.hasSeveralSources()) && current.On != 0
	}
	return false // a conflict, which people must resolve
}

// clearEmptyCells returns mutations that empty the single-valued fields whose cells are now empty, or nil for a partial table. It leaves
// out required fields, merged texts such as the description, the status, the priority, lifecycle times and cells that were unreadable.
// It also leaves out the restriction, so that a table from before a record was restricted does not publish it, and the currency.
func (r *recordUpdate) clearEmptyCells(cells []string) []record.Mutation {
	var cleared []record.Mutation
	if r.Mapping.Partial {
		return nil
	}
	for _, name := range r.targets {
		field, ok := r.kind.Field(name)
		if !ok || field.Rule != record.RuleRegister || field.Required || isLifecycleTime(name) || name == trait.FieldPriority ||
			name == record.FieldRestrictedTo || field.Denominates || len(r.existing.Shown(name)) == 0 {
			continue
		}
		cell := r.cellOf(cells, name)
		if name == trait.FieldCaller {
			cell = r.requesterOf(cells).cellText()
		}
		isEmpty := (isBlank(cell) || field.Type == record.TypeRef && vocabulary.IsNobody(cell)) && !r.namesRecord(field.Target, cell)
		if isEmpty && !r.isUnreadable(name) && !slices.ContainsFunc(cleared, func(m record.Mutation) bool { return m.Field == name }) {
			cleared = append(cleared, record.Mutation{Op: record.OpSet, Record: r.existing.ID, Field: name})
		}
	}
	return cleared
}
