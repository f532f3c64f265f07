package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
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

// archivalFacts returns, for each kind with billing inputs, the function that records when such a record was archived, because it still
// counts in the months before.
func archivalFacts() map[string]func(*desk.FactContext, *metrics.Fact) error {
	facts := map[string]func(*desk.FactContext, *metrics.Fact) error{}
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
