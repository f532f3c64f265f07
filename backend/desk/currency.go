package desk

import (
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// Denominated returns the drafts, or a copy in which those that give a record its first amount without a currency name the base currency.
func (d *Desk) Denominated(drafts []record.Draft) ([]record.Draft, error) {
	currency := d.Rulebook().Currencies.Base
	if d.Rulebook().Currencies.IsImplied(currency) {
		return drafts, nil
	}
	drafts = slices.Clone(drafts)
	records, created, named := d.Records(), map[record.ID]*record.State{}, map[record.ID]bool{}
	for i := range drafts {
		draft := &drafts[i]
		if draft.NamesItsSpace() {
			continue
		}
		values := ValuesSetBy(draft.Mutations)
		for _, m := range draft.Mutations {
			if m.Op == record.OpCreate {
				created[m.Record] = &record.State{ID: m.Record, Kind: m.Kind}
			}
			state := created[m.Record]
			if state == nil {
				state = records.Get(m.Record)
			}
			if state == nil || named[m.Record] {
				continue
			}
			kind, known := d.Kinds().Kind(state.Kind)
			if !known || !kind.NeedsCurrency(func(field string) record.Value { return values[m.Record][field] }) {
				continue
			}
			field := kind.CurrencyField()
			named[m.Record] = true
			hasCurrency := len(values[m.Record][field]) > 0 || len(state.Shown(field)) > 0 ||
				created[m.Record] == nil && kind.IsDenominated(state)
			// A moved or restored record keeps its authors and times, and its amounts keep their meaning.
			isCopy := m.By != record.ID{} || m.On != 0 && draft.Action != ActionImport
			if !hasCurrency && !isCopy {
				set := state.SetMutation(field, record.Text(currency))
				set.On = m.On
				clears := func(other record.Mutation) bool { return other.Record == m.Record && other.Field == field }
				draft.Mutations = append(slices.DeleteFunc(slices.Clone(draft.Mutations), clears), set)
			}
		}
	}
	return drafts, records.Err()
}

// CurrencyOfCopy returns the value of record.FieldCurrency for a record that takes over the amounts of another. It may be nil.
func CurrencyOfCopy(d *Desk, original *record.State) record.Value {
	currencies := d.Rulebook().Currencies
	if code := currencies.Resolve(original.Text(record.FieldCurrency)); !currencies.IsImplied(code) {
		return record.Text(code)
	}
	return original.Shown(record.FieldCurrency)
}

// refuseRelabelling refuses a publication that gives the existing amounts, and with them the closed months, another currency. Only an
// administrator may do that, and only on purpose. after is nil if it has errors.
func refuseRelabelling(before, after *config.Configuration, isAdministrator bool) *record.Reason {
	was := before.Currencies.Original
	if after == nil || was == "" || after.Currencies.Original == was || isAdministrator && after.NamesOriginalCurrency {
		return nil
	}
	return Forbidden(i18n.T(
		"desk.relabelsAmounts",
		"The draft would change the currency of existing amounts from {{.currency}}. Only an administrator can do that, in the file "+
			"{{.file}}. Your draft is kept.",
		"currency", was, "file", config.FileOriginalCurrency,
	))
}

// DenominateAction returns the action of a rule, macro or canned response such that its amounts do not follow a new base currency. It
// fails with fault.Invalid if the record has other amounts in that one.
func DenominateAction(d *Desk, kind *record.Kind, state *record.State, do *automation.Action) (*automation.Action, error) {
	currencies, own := d.Rulebook().Currencies, *do
	own.Fields = automation.WithCurrency(kind, do.Fields, currencies)
	if len(own.Fields) == len(do.Fields) || d.CurrencyFor(state) != currencies.Base {
		return do, nil
	}
	if HasAmountsBesides(d, state, slices.Collect(maps.Keys(do.Fields))...) {
		return nil, fault.New(fault.Invalid, "desk.automate", i18n.T(
			"desk.actionInOtherCurrency",
			"The amount in {{.file}} is in {{.original}}, but this record’s amounts are in {{.base}}. Enter the amount by hand.",
			"file", do.File, "original", currencies.Original, "base", currencies.Base,
		))
	}
	return &own, nil
}
