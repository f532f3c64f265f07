package offline

import (
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// shownAmountPrefix begins the names in a mutation's Base under which it notes the amounts and the currency that its author saw. By
// itself, it names the flag that they are noted.
const shownAmountPrefix = "amount:"

// noteShownAmounts adds a record's amounts to the Base of a mutation that writes one of them or their currency. An amount builds on a
// tentative currency and the reverse, so that edits which enter them one after the other wait together.
func noteShownAmounts(d *desk.Desk, state *record.State, m *record.Mutation) {
	if m.Op != record.OpSet && m.Op != record.OpTransition {
		return
	}
	fields := d.AmountFields(state.Kind)
	if !m.Writes(fields...) {
		return
	}
	base := map[string]record.Value{shownAmountPrefix: record.Flag(true)}
	maps.Copy(base, m.Base.AsNamed())
	for _, name := range fields {
		base[shownAmountPrefix+name] = state.Shown(name)
		by, isCounterpart := state.Origin(name).Edit, (name == record.FieldCurrency) != (m.Field == record.FieldCurrency)
		if m.Op == record.OpSet && isCounterpart && state.Fields[name].Pending && !by.IsZero() && !slices.Contains(m.Seen, by) {
			m.Seen = append(slices.Clip(m.Seen), by)
		}
	}
	base[shownAmountPrefix+record.FieldCurrency] = record.Text(d.CurrencyFor(state))
	maps.DeleteFunc(base, func(_ string, value record.Value) bool { return len(value) == 0 })
	m.Base = record.Named(base)
}

// notedAmounts returns a record's amounts as the author of some mutations saw them before and after those, or nil if they note none.
func notedAmounts(d *desk.Desk, state *record.State, mutations []record.Mutation) (shown, wanted desk.Amounts) {
	at := slices.IndexFunc(mutations, func(m record.Mutation) bool {
		return m.Record == state.ID && len(m.Base) > 0 && m.Base.AsNamed()[shownAmountPrefix].AsFlag()
	})
	if at < 0 {
		return nil, nil
	}
	base, set := mutations[at].Base.AsNamed(), desk.ValuesSetBy(mutations)[state.ID]
	shown, wanted = desk.Amounts{}, desk.Amounts{}
	for _, name := range d.AmountFields(state.Kind) {
		shown[name], wanted[name] = base[shownAmountPrefix+name], base[shownAmountPrefix+name]
		if value, isSet := set[name]; isSet {
			wanted[name] = value
		}
	}
	return shown, wanted
}

// refuseMixedAmounts returns the reason to park an edit that would combine one person's amount with another person's currency.
func refuseMixedAmounts(d *desk.Desk, state *record.State, mutations []record.Mutation) *record.Reason {
	shown, wanted := notedAmounts(d, state, mutations)
	if shown == nil || d.CurrencyOf(wanted) == d.CurrencyFor(state) {
		return nil
	}
	missed := d.ReplaceAmounts(state, shown)
	if len(missed) == 0 || len(state.Shown(record.FieldCurrency)) == 0 && d.AmountsOf(state).IsEmpty() {
		return nil
	}
	other := missed[len(missed)-1].Field
	if len(state.Fields[other].Values) == 0 { // nobody wrote it: only the configuration has changed
		if other = missed[0].Field; len(missed) == 1 {
			return nil
		}
	}
	for _, name := range d.AmountFields(state.Kind) {
		if value, isSet := desk.ValuesSetBy(mutations)[state.ID][name]; len(value) > 0 || isSet && name == record.FieldCurrency {
			return record.NewReason(fault.Conflict, concurrentValues, map[string]string{argOwnEnd: name, argOtherEnd: other})
		}
	}
	return nil
}

// WithShownAmounts completes parked mutations that have met another currency with the amounts and the currency that their author saw,
// so that applying them gives what that person entered. It returns any other mutations unchanged.
func WithShownAmounts(d *desk.Desk, state *record.State, mutations []record.Mutation) []record.Mutation {
	if refuseMixedAmounts(d, state, mutations) == nil {
		return mutations
	}
	_, wanted := notedAmounts(d, state, mutations)
	set := desk.ValuesSetBy(mutations)[state.ID]
	return slices.Concat(mutations, slices.DeleteFunc(d.ReplaceAmounts(state, wanted), func(m record.Mutation) bool {
		_, isSet := set[m.Field]
		return isSet || state.Shown(m.Field).IsErased()
	}))
}
