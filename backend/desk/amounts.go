package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// Amounts holds a record's amounts and its stored currency by field. Wherever two currencies meet, they are one value.
type Amounts map[string]record.Value

// AmountFields returns the names of a kind's amounts and then that of their currency, or none if it has no amounts.
func (d *Desk) AmountFields(kindName string) (names []string) {
	kind, known := d.Kinds().Kind(kindName)
	for i := 0; known && i < len(kind.Fields); i++ {
		if kind.Fields[i].Type == record.TypeMoney {
			names = append(names, kind.Fields[i].Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return append(names, record.FieldCurrency)
}

func (d *Desk) AmountsOf(state *record.State) Amounts {
	all := Amounts{}
	for _, name := range d.AmountFields(state.Kind) {
		all[name] = state.Shown(name)
	}
	return all
}

// IsEmpty reports whether there is no amount, whatever the currency.
func (a Amounts) IsEmpty() bool {
	for name, value := range a {
		if name != record.FieldCurrency && len(value) > 0 {
			return false
		}
	}
	return true
}

func (d *Desk) CurrencyOf(a Amounts) string {
	return d.Rulebook().Currencies.Resolve(a[record.FieldCurrency].AsText())
}

// CurrencyFor returns the currency of a record's amounts, or else the one that its first amount would get.
func (d *Desk) CurrencyFor(state *record.State) string {
	stored := state.Text(record.FieldCurrency)
	if kind, known := d.Kinds().Kind(state.Kind); known && stored == "" && !kind.IsDenominated(state) {
		return d.Rulebook().Currencies.Base
	}
	return d.Rulebook().Currencies.Resolve(stored)
}

// ReplaceAmounts returns the mutations after which a record has exactly the wanted amounts and currency, without conflicting values.
func (d *Desk) ReplaceAmounts(state *record.State, wanted Amounts) (mutations []record.Mutation) {
	for _, name := range d.AmountFields(state.Kind) {
		value := wanted[name]
		isOther := func(held record.Held) bool { return !held.Value.Equal(value) }
		differs := !state.Shown(name).Equal(value) || slices.ContainsFunc(state.Fields[name].Values, isOther)
		if name == record.FieldCurrency {
			code := d.CurrencyOf(wanted)
			if differs = code != d.CurrencyFor(state); code != "" {
				value = record.Text(code)
			}
		}
		if differs {
			mutations = append(mutations, state.SetMutation(name, value))
		}
	}
	return mutations
}

// HasAmountsBesides reports whether a record has an amount in any but the named fields, which a new currency would relabel.
func HasAmountsBesides(d *Desk, state *record.State, fields ...string) bool {
	others := d.AmountsOf(state)
	for _, name := range fields {
		delete(others, name)
	}
	return !others.IsEmpty()
}
