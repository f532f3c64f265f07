package merging

import (
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// mergedAmounts returns the fields that a merge must not compare one by one. If the duplicate has amounts in another currency, whole
// stands for them all, under the name of the first.
func mergedAmounts(d *desk.Desk, m Merge, kind *record.Kind) (fields []string, whole MergedField) {
	theirs := d.AmountsOf(m.Duplicate)
	if theirs.IsEmpty() || d.CurrencyOf(theirs) == d.CurrencyFor(m.Survivor) {
		return []string{record.FieldCurrency}, whole
	}
	fields = d.AmountFields(kind.Name)
	whole = MergedField{Outcome: MergeChoice, IsAllAmounts: true, mutations: d.ReplaceAmounts(m.Survivor, theirs)}
	whole.Field, _ = kind.Field(fields[slices.IndexFunc(fields, func(name string) bool { return len(theirs[name]) > 0 })])
	if !mayGive(d, m, whole.mutations) {
		whole.Outcome = MergeLeft
	} else if d.AmountsOf(m.Survivor).IsEmpty() {
		whole.Outcome = MergeAdded
	}
	return fields, whole
}

// DescribeAmounts lists the amounts among a record's values with their labels and their currency.
func DescribeAmounts(d *desk.Desk, kindName string, value func(field string) record.Value, locale i18n.Locale) string {
	var parts []i18n.Text
	kind, known := d.Kinds().Kind(kindName)
	for i := 0; known && i < len(kind.Fields); i++ {
		if field := &kind.Fields[i]; field.Type == record.TypeMoney && len(value(field.Name)) > 0 {
			amount := d.Rulebook().Currencies.Amount(value(field.Name).AsInteger(), value(record.FieldCurrency).AsText())
			parts = append(parts, i18n.Join(": ", i18n.Term(field.Label), i18n.Verbatim(amount.Format(locale))))
		}
	}
	return locale.Text(i18n.Join(" · ", parts...))
}

// lateAmounts returns the fields of a duplicate's late edit that must not be repeated one by one, and the mutations that stand for them.
// Amounts in another currency replace the survivor's if their author saw those, and otherwise become a note.
func lateAmounts(c *desk.RecordCache, duplicate, survivor *record.State, late record.EditID) (fields []string, whole []record.Mutation) {
	d := c.Desk()
	fields = d.AmountFields(survivor.Kind)
	rows, err := d.AppliedHistory(duplicate.ID)
	c.Fail(err)
	before, written := desk.Amounts{}, desk.Amounts{}
	for _, row := range rows {
		switch {
		case !slices.Contains(fields, row.Field):
		case row.Edit == late:
			written[row.Field] = row.To
		case len(written) == 0:
			before[row.Field] = row.To
		}
	}
	after := maps.Clone(before)
	maps.Copy(after, written)
	switch {
	case len(written) == 0, d.CurrencyOf(after) == d.CurrencyFor(survivor):
		return []string{record.FieldCurrency}, nil
	case d.AmountsOf(survivor).IsEmpty(), len(d.ReplaceAmounts(survivor, before)) == 0:
		return fields, d.ReplaceAmounts(survivor, after)
	case after.IsEmpty(), !d.Kinds().Has(survivor.Kind, trait.HasComments):
		return fields, nil
	}
	locale := d.Rulebook().Configuration.Locale()
	text := locale.Text(i18n.T(
		"merge.lateAmounts", "These amounts were entered for the merged duplicate in another currency, and were not applied. {{.amounts}}",
		"amounts", DescribeAmounts(d, survivor.Kind, func(field string) record.Value { return after[field] }, locale),
	))
	return fields, []record.Mutation{{
		Op: record.OpAppend, Record: survivor.ID, Field: trait.FieldNotes, Item: uuid.NewSHA1(survivor.ID, []byte(late.String())),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}), Seen: survivor.SeenIn(record.FieldArchived),
	}}
}

// irreversibleAmounts returns the fields of a record's amounts and currency if taking back some edits could relabel an amount: others
// have written one of those fields since, and the currency has changed.
func irreversibleAmounts(d *desk.Desk, state *record.State, rows []record.Change, edits []record.EditID) []string {
	fields, currencies := d.AmountFields(state.Kind), d.Rulebook().Currencies
	var hasBegun, isEdited, isRelabelled bool
	for _, row := range rows {
		isOwn := slices.Contains(edits, row.Edit)
		if slices.Contains(fields, row.Field) && !row.From.Equal(row.To) && (hasBegun || isOwn) {
			hasBegun, isEdited = true, isEdited || !isOwn
			isRelabelled = isRelabelled ||
				row.Field == record.FieldCurrency && currencies.Resolve(row.From.AsText()) != currencies.Resolve(row.To.AsText())
		}
	}
	if isEdited && isRelabelled {
		return fields
	}
	return nil
}
