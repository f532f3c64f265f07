package site

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// Currencies returns the organisation's currencies under the configuration in force.
func (se *Services) Currencies() money.Currencies { return se.Desk.Rulebook().Currencies }

// AmountOf returns the value of a record's money field with its currency.
func (se *Services) AmountOf(state *record.State, field string) money.Amount {
	return se.Currencies().Amount(state.Integer(field), state.Text(record.FieldCurrency))
}

func IsAmount(kind *record.Kind, name string) bool {
	field, _ := kind.Field(name)
	return field.Type == record.TypeMoney
}

// WithCurrencyColumn appends the column of the currency to columns that have amounts without it.
func WithCurrencyColumn(kind *record.Kind, columns []TableColumn) []TableColumn {
	hasAmounts := slices.ContainsFunc(columns, func(c TableColumn) bool { return IsAmount(kind, c.Name) })
	field := record.CurrencyDefinition()
	if !hasAmounts || slices.ContainsFunc(columns, func(c TableColumn) bool { return c.Name == field.Name }) {
		return columns
	}
	return append(slices.Clip(columns), TableColumn{field.Name, i18n.Term(field.Label)})
}

// HasForeignAmounts reports whether the amounts of any of the listed records are not in the base currency.
func HasForeignAmounts(v *Services, kind *record.Kind, ids []record.ID) bool {
	table, currencies := v.Tables.For(kind.Name), v.Currencies()
	return kind.CurrencyField() == record.FieldCurrency && slices.ContainsFunc(ids, func(id record.ID) bool {
		row, listed := table.Row(id)
		return listed && RowCurrency(table, &row, currencies) != currencies.Base
	})
}

// RowCurrency returns the currency of a row's amounts.
func RowCurrency(table *query.Table, row *query.Row, currencies money.Currencies) string {
	return currencyOfKey(currencies, cmp.Or(table.Values(row, record.FieldCurrency)...))
}

// currencyOfKey returns the currency that a key of a list's currency filter stands for.
func currencyOfKey(currencies money.Currencies, key string) string {
	if key == query.None {
		return currencies.Original
	}
	return currencies.Resolve(key)
}

// currencyKeys returns the keys under which a list holds the records in a currency, however they store it.
func currencyKeys(v *Services, kind, facet, code string) []string {
	keys := append([]string{code, query.None}, v.Tables.For(kind).Keys(facet)...)
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool { return currencyOfKey(v.Currencies(), key) != code })
}

// showCurrency adds its currency to the view of an amount. It fills in an empty currency field, unless the record's amounts are simply in
// the base currency.
func showCurrency(v *Services, kind *record.Kind, state *record.State, field *record.Definition, view *FieldView) {
	switch {
	case field.Type == record.TypeMoney && (view.Value != nil || len(view.Conflicts) > 0):
		view.Currency = v.AmountOf(state, field.Name).Currency
		Denominate(view.Conflicts, view.Currency)
	case field.Denominates && view.Value == nil && kind.NeedsCurrency(state.Shown):
		if code := v.Currencies().Original; code != "" && (code != v.Currencies().Base || field.Name != record.FieldCurrency) {
			view.Value, view.Display = code, code
		}
	}
}

// Denominate names the currency of conflicting amounts.
func Denominate(values []ConcurrentValue, currency string) {
	for i := range values {
		values[i].Currency = currency
	}
}

// listConversion returns how a list compares amounts in the base currency. It returns nil if they all have that, or if the filters
// choose one currency, in which they are compared then.
func listConversion(v *Services, kind string, filters map[string][]string) *query.Conversion {
	table, currencies := v.Tables.For(kind), v.Currencies()
	chosen := map[string]bool{}
	for _, key := range filters[record.FieldCurrency] {
		chosen[currencyOfKey(currencies, key)] = true
	}
	if !slices.Contains(table.Facets(), record.FieldCurrency) || len(chosen) == 1 {
		return nil
	}
	stored := slices.DeleteFunc(append([]string{""}, table.Keys(record.FieldCurrency)...), func(k string) bool { return k == query.None })
	at := slices.IndexFunc(v.Extensions.All, func(e Extension) bool { return e.CurrencyWorth != nil })
	if at < 0 || !slices.ContainsFunc(stored, func(key string) bool { return currencies.Resolve(key) != currencies.Base }) {
		return nil
	}
	conversion := &query.Conversion{Worth: v.Extensions.All[at].CurrencyWorth(v, stored)}
	for i := range v.Kinds {
		if table.Holds(v.Kinds[i].Name) {
			for _, field := range v.Kinds[i].Fields {
				if field.Type == record.TypeMoney {
					conversion.Fields = append(conversion.Fields, field.Name)
				}
			}
		}
	}
	return conversion
}
