package desk

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
)

// uncopiedFields describe one record rather than work on it.
var uncopiedFields = []string{
	"", record.FieldArchived, record.FieldNumber, record.FieldFormerNumbers, record.FieldRestrictedTo, trait.FieldSource,
	succession.Field, automation.Field,
}

// isWork reports whether a history row comes from a person, a rule or a message, and not from an import or the system's upkeep.
func isWork(row record.Change) bool {
	isEntry := row.Field == trait.FieldNotes || row.Field == trait.FieldReplies
	return row.Action != ActionImport && row.Action != record.ActionRewrite &&
		(row.Author != record.ID{} || isEntry || slices.Contains([]string{ActionAutomate, ActionMail, ActionPortal}, row.Action))
}

// lateRows returns the committed work on an undone record that its replacement has not received. wasRefused says that the leader has
// parked the last attempt, which must then not be repeated.
func (c *RecordCache) lateRows(undone *record.State) (late []record.Change, wasRefused bool) {
	rows, isRead := c.desk.History(undone.ID)
	var last record.EditID
	for _, row := range rows {
		switch {
		case row.Result == record.Parked || row.Result == record.Poison:
			wasRefused = wasRefused || row.Action == actionReplace
		case row.Result == "", row.Edit == last:
		case row.Action == actionReplace && row.Field == succession.Field:
			late, last = nil, row.Edit
		case isWork(row):
			late, wasRefused = append(late, row), false
		}
	}
	return late, wasRefused || !isRead
}

// lateWork returns the mutations that repeat late rows on a replacement, in their authors' names. It reports false if a field does not
// exist there, if statuses, currencies or a draft and its text contradict each other, or if an author may not change a protected fact.
func (c *RecordCache) lateWork(undone, to *record.State, late []record.Change) (work []record.Mutation, isComplete bool) {
	kind, known := c.desk.Kinds().Kind(to.Kind)
	if !known {
		return nil, false
	}
	byField, currency := map[string][]record.Change{}, kind.CurrencyField()
	for _, row := range late {
		if _, isStored := undone.Fields[row.Field]; isStored && !slices.Contains(uncopiedFields, row.Field) {
			byField[row.Field] = append(byField[row.Field], row)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byField)) {
		field, fits := kind.Field(name)
		var mutations []record.Mutation
		switch {
		case !fits:
		case field.Type == record.TypeMoney && !undone.Shown(currency).Equal(to.Shown(currency)) && len(to.Shown(currency)) > 0 &&
			byField[currency] == nil:
			fits = false
		case field.Rule == record.RuleList:
			mutations = lateEntries(undone, to, name, byField[name])
		case field.Rule == record.RuleSet, field.Rule == record.RuleCounter:
			mutations = c.lateDifferences(undone, to, &field, byField[name])
		default:
			mutations, fits = c.lateValue(undone, to, &field, byField)
		}
		if !fits || !field.Hidden && slices.ContainsFunc(mutations, c.isBeyondItsAuthor) {
			return nil, false
		}
		work = append(work, mutations...)
	}
	return work, true
}

func (c *RecordCache) isBeyondItsAuthor(m record.Mutation) bool {
	refusal, err := c.desk.ProtectFacts(c.from, record.Draft{OnBehalfOf: m.By, Action: actionReplace, Mutations: []record.Mutation{m}})
	c.Fail(err)
	return refusal != nil
}

func lateEntries(undone, to *record.State, list string, rows []record.Change) (mutations []record.Mutation) {
	for _, item := range undone.Fields[list].Items {
		m := record.Mutation{
			Op: record.OpAppend, Record: to.ID, Field: list, Item: item.ID, Value: item.Value, By: item.Author, On: item.When(),
		}
		isLate := slices.ContainsFunc(rows, func(row record.Change) bool { return row.Edit == item.Edit })
		if to.FillSeen(&m); isLate && !HasAllEntries(to, []record.Mutation{m}) {
			mutations = append(mutations, m)
		}
	}
	return mutations
}

// lateDifferences repeats the changes of a counter, or the net changes of a set.
func (c *RecordCache) lateDifferences(undone, to *record.State, field *record.Definition, rows []record.Change) []record.Mutation {
	var mutations []record.Mutation
	for i, row := range rows {
		var m record.Mutation
		isSameMember := func(earlier record.Change) bool {
			return len(row.To) > 0 && row.To.Equal(earlier.From) || len(row.From) > 0 && row.From.Equal(earlier.To)
		}
		switch name, removed := field.Name, c.counterpartIn(to, field, row.From); {
		case field.Rule == record.RuleCounter:
			m = record.Mutation{Op: record.OpCount, Record: to.ID, Field: name, Delta: row.To.AsInteger() - row.From.AsInteger()}
		case slices.ContainsFunc(rows[:i], isSameMember): // it takes back an earlier change
			continue
		case HasElement(undone, name, row.To) && !HasElement(to, name, row.To) && TargetOf(field, row.To) != to.ID:
			m = Addition(to, name, row.To)
		case HasElement(to, name, removed) && !HasElement(undone, name, row.From):
			m = Removal(to, name, removed)
		default:
			continue
		}
		m.By = row.Author
		mutations = append(mutations, m)
	}
	return mutations
}

// counterpartIn returns a member of an undone record's set as the replacement would hold it, where references name replacements too.
func (c *RecordCache) counterpartIn(to *record.State, field *record.Definition, member record.Value) record.Value {
	target := c.ReplacementOf(c.Get(TargetOf(field, member)))
	if target == nil || HasElement(to, field.Name, member) {
		return member
	}
	if link, isLink := record.LinkIn(member); isLink {
		return record.Link{As: link.As, To: target.ID}.Value()
	}
	return record.Ref(target.ID)
}

// withReplacedLinks returns a Markdown text whose links lead to the replacements of undone records.
func (c *RecordCache) withReplacedLinks(text record.Value) record.Value {
	for _, id := range LinkedIn(text.AsText()) {
		if linked := c.ReplacementOf(c.Get(id)); linked != nil {
			files := id.String() + "/" // the replacement may lack them
			text = record.Text(strings.NewReplacer(files, files, id.String(), linked.ID.String()).Replace(text.AsText()))
		}
	}
	return text
}

// draftedField returns the field whose next version a field holds, or "".
func (d *Desk) draftedField(kind, draft string) string {
	for field, name := range d.RulesOf(kind).Drafts {
		if name == draft {
			return field
		}
	}
	return ""
}

// lateValue repeats the change of a single value. A text merges with the replacement's, or conflicts with it. Any other value replaces an
// imported one, as an import keeps an edited one, and conflicts with somebody else's edit.
func (c *RecordCache) lateValue(
	undone, to *record.State, field *record.Definition, byField map[string][]record.Change,
) (_ []record.Mutation, fits bool) {
	late, drafted := byField[field.Name], c.desk.draftedField(undone.Kind, field.Name)
	held, base := undone.Fields[field.Name].Values, late[0].From
	if len(held) > 1 || field.Rule == record.RuleUnique {
		held = uncopiedValues(held, late)
	}
	if len(held) != 1 {
		return nil, len(held) == 0 // people resolve their conflict first
	}
	value, own := held[0].Value, to.Shown(field.Name)
	if drafted != "" && len(base) == 0 && len(value) > 0 { // a new draft starts from the published version
		if base = undone.Shown(drafted); len(byField[drafted]) > 0 {
			base = byField[drafted][0].From
		}
	}
	if field.Type == record.TypeMarkdown {
		value, base = c.withReplacedLinks(value), c.withReplacedLinks(base)
	}
	m := Replacement(to, field, value)
	m.By = held[0].Author
	rows, err := c.desk.AppliedHistory(to.ID)
	c.Fail(err)
	origin := to.Origin(field.Name)
	isContested := slices.ContainsFunc(rows, func(row record.Change) bool {
		isOwnCopy := row.Action == actionReplace && row.Author == m.By && !IsInConflict(to, field.Name)
		return row.Edit == origin.Edit && row.Field == field.Name && isWork(row) && !isOwnCopy
	})
	switch {
	case value.Equal(own), value.Equal(base):
		return nil, true
	case field.Rule == record.RuleState:
		made, rules := m, c.desk.StatusRules(to)
		if made.From = base.AsText(); isContested && c.desk.IsOvertakenStart(to, &made) {
			return nil, true // a person's decision wins over a start, as it does on one record
		}
		isWanted := func(state workflow.State) bool { return state.Key == value.AsText() }
		return []record.Mutation{m}, rules.Machine != nil && slices.ContainsFunc(rules.Machine.States(), isWanted) &&
			(rules.DifferOnlyByStarts(made.From, m.From) || !isContested && m.From == rules.Machine.Initial())
	case isContested && (field.Hidden || field.Routine):
		return nil, true
	case m.Op == record.OpText && drafted != "" && len(own) == 0: // a draft cannot be in conflict with the published text
		merged := textmerge.Merge(base.AsText(), to.Shown(drafted).AsText(), value.AsText())
		m.Value = record.Text(merged.Text)
		return []record.Mutation{m}, merged.Clean
	case m.Op == record.OpText && !field.Hidden && (!own.Equal(base) || IsInConflict(to, field.Name)):
		m.Seen, m.Base = nil, base // its author saw none of the replacement's texts
	case isContested:
		m.Seen = append(to.SeenIn(record.FieldArchived), to.Created.Edit)
	}
	return []record.Mutation{m}, true
}

// uncopiedValues omits the values of an undone record that are no late work: those already copied, and the release of a unique value.
func uncopiedValues(held []record.Held, late []record.Change) []record.Held {
	return slices.DeleteFunc(slices.Clone(held), func(value record.Held) bool {
		return !slices.ContainsFunc(late, func(row record.Change) bool {
			return row.Edit == value.Edit || slices.Contains(value.Merged, row.Edit)
		})
	})
}
