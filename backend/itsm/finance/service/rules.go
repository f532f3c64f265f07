package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// invalidRateMessage explains the format of an exchange rate.
var invalidRateMessage = i18n.T(
	"finance.invalidExchangeRate", "Enter the exchange rate as a number without thousands separators, such as 0.92.",
)

// guardExchangeRate refuses an edit that sets an exchange rate which is not a valid number.
func guardExchangeRate(c *desk.GuardContext) (*record.Reason, error) {
	if rate := c.Edited[finance.FieldRate].AsText(); rate != "" && !finance.IsRate(rate) {
		return desk.Invalid(invalidRateMessage), nil
	}
	return nil, nil
}

// validateRate refuses an entered exchange rate that would convert nothing. It is no guard, because only the author's device knows which
// base currency a new rate is meant for.
func validateRate(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	const op = "finance.validateRate"
	if rate := edit.Added.Text(finance.FieldRate); finance.IsRate(rate) && !finance.IsPositiveRate(rate) {
		return fault.New(fault.Invalid, op, i18n.T("finance.rateIsZero", "Enter an exchange rate above zero, such as 0.92."))
	}
	implied := r.Currencies().Original
	if r.Cache.Get(edit.Result.ID) == nil {
		implied = r.Currencies().Base
	}
	base := cmp.Or(money.Code(edit.Result.Text(finance.FieldBaseCurrency)), implied)
	if len(edit.Added.Fields) > 0 && base != "" && money.Code(edit.Result.Text(finance.FieldCurrency)) == base {
		return fault.New(fault.Invalid, op, i18n.T(
			"finance.rateOfBase", "{{.currency}} is the base currency of this exchange rate. Enter another currency.", "currency", base,
		))
	}
	return refuseSecondRate(r, edit, func(other *record.State) bool {
		return money.Code(other.Text(finance.FieldCurrency)) == money.Code(edit.Result.Text(finance.FieldCurrency)) &&
			r.Currencies().Resolve(other.Text(finance.FieldBaseCurrency)) == base
	})
}

func validateLabourRate(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	return refuseSecondRate(r, edit, func(*record.State) bool { return true })
}

// refuseSecondRate refuses a rate that begins on the same day as another one for the same thing, because only one of them could apply.
func refuseSecondRate(r *site.ReadContext, edit site.EnteredValues, isRival func(*record.State) bool) error {
	if !slices.ContainsFunc([]string{finance.FieldFrom, finance.FieldCurrency, finance.FieldBaseCurrency}, func(field string) bool {
		return len(edit.Added.Shown(field)) > 0
	}) {
		return nil
	}
	day := sla.FieldDate(edit.Result, finance.FieldFrom, r.Zone())
	if slices.ContainsFunc(r.Cache.Find(edit.Result.Kind, nil), func(other *record.State) bool {
		return other.ID != edit.Result.ID && sla.FieldDate(other, finance.FieldFrom, r.Zone()) == day && isRival(other)
	}) {
		return fault.New(fault.Invalid, "finance.validateRate", i18n.T(
			"finance.secondRate", "There is already such a rate from {{.day}}. Correct that one, or choose another day.", "day", day.String(),
		))
	}
	return r.Cache.Err()
}

// archivalFacts returns, for each kind with billing inputs, the function that records when such a record was archived, because it still
// counts in the months before.
func archivalFacts() map[string]func(*desk.FactContext, *metrics.Fact) error {
	facts := map[string]func(*desk.FactContext, *metrics.Fact) error{asset.Asset: movedAssetFact}
	for _, kind := range finance.KindsWithInputs() {
		facts[kind] = func(c *desk.FactContext, f *metrics.Fact) error {
			if c.State.Archived {
				*f = metrics.Fact{ID: c.State.ID}
				f.AddValue(metrics.InputArchived, c.State.Changed.At.Time(), 0)
			}
			return nil
		}
	}
	return facts
}
