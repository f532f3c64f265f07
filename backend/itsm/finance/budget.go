package finance

import (
	"cmp"
	"math/big"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// Budget is the amount that a service may cost over a number of months, with its cost model.
type Budget struct {
	ID, Service       record.ID
	Team              record.ID // to which it is restricted, or zero
	Cents, HourlyRate int64
	Currency          string   // as stored
	From              sla.Date // the first day of a month
	Months            int
	Allocation        string
	Models            Timeline // the hourly rate and allocation method over time
}

// BudgetOf reads a budget record. The default length is twelve months.
func BudgetOf(state *record.State, zone *time.Location) Budget {
	return Budget{
		ID: state.ID, Service: state.Ref(trait.FieldService), Team: state.RestrictedTo(), Cents: state.Integer(FieldAmount),
		From:   FirstOfMonth(sla.DateFromStored(state.Time(FieldFrom), zone)),
		Months: int(min(cmp.Or(max(state.Integer(FieldMonths), 0), 12), MaxMonths)), Currency: state.Text(FieldCurrency),
	}
}

// End returns the day after the budget's last day.
func (b Budget) End() sla.Date { return b.From.AddMonths(b.Months) }

// CostModelOn returns the latest budget of a service that had begun on day, with the hourly rate and allocation method of that day.
func CostModelOn(budgets []Budget, service record.ID, day sla.Date) (model Budget) {
	for _, b := range budgets {
		if b.Service != service {
			continue
		}
		if v, applies := b.Models.On(day); applies && !day.Before(b.From) && !b.From.Before(model.From) {
			model = b
			model.HourlyRate, model.Currency, model.Allocation = v.Integer(FieldHourlyRate), v.Text(FieldCurrency), v.Text(FieldAllocation)
		}
	}
	return model
}

// Spending compares a budget with actual and forecast cost, in cents.
type Spending struct {
	Amount   int64 `json:"amount"`
	Due      int64 `json:"due" doc:"the pro rata budget for the months that have begun"`
	Actual   int64 `json:"actual"`
	Paid     int64 `json:"paid"`
	Forecast int64 `json:"forecast" doc:"the actual cost, plus committed costs for the remaining months and the monthly mean of work and parts"`
}

// SpendingOn returns the budget's prorated amount and its service's actual, paid and forecast cost as of the end of day. The forecast
// extrapolates work and parts from the months begun, and takes other costs from entries, which are those of the budget's period. An
// adjustment counts in the month in which it is booked, and is not extrapolated if it corrects a month before the budget.
func (b Budget) SpendingOn(day sla.Date, currency string, entries []Entry) Spending {
	u := unitOf(currency)
	begun, elapsed := int64(min(MonthsBetween(b.From, day), b.Months)), Period{b.From, day.Add(1)}
	s := Spending{Amount: b.Cents, Due: u.multiply(b.Cents, big.NewRat(begun, int64(b.Months)))}
	var variableCost int64
	for _, e := range entries {
		if e.Service != b.Service {
			continue
		}
		variable := e.Category == Work || e.Category == Parts
		if elapsed.Contains(e.Date()) {
			s.Actual += e.Cost
		} else if variable {
			continue
		}
		s.Forecast += e.Cost
		if elapsed.Contains(e.Month.Day(int(e.PaidDay))) {
			s.Paid += e.Paid
		}
		if variable && e.Incurred() >= MonthOf(b.From) {
			variableCost += e.Cost
		}
	}
	s.Forecast += u.multiply(variableCost, big.NewRat(int64(b.Months)-begun, max(begun, 1)))
	return s
}
