package finance

import (
	"cmp"
	"math/big"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// Budget is what a service may cost in some months.
type Budget struct {
	ID, Service   record.ID
	Cents, Hourly int64
	From          sla.Date // the first of a month
	Months        int
	Split         string
	Models        Timeline // Hourly and Split over time
}

// BudgetOf reads one; it is for a year unless it says otherwise.
func BudgetOf(state *record.State, zone *time.Location) Budget {
	return Budget{
		ID: state.ID, Service: state.Ref(trait.FieldService), Cents: state.Integer(FieldAmount),
		From: FirstOfMonth(sla.DateMeant(state.Time(FieldFrom), zone)), Months: int(min(cmp.Or(max(state.Integer(FieldMonths), 0), 12), MonthsMax)),
	}
}

// End gives the day after its last.
func (b Budget) End() sla.Date { return b.From.AddMonths(b.Months) }

// ModelOn gives the last budget of a service that had begun on a day, with the rate and the split of that day.
func ModelOn(budgets []Budget, service record.ID, day sla.Date) (model Budget) {
	for _, b := range budgets {
		if v, applies := b.Models.On(day); applies && b.Service == service && !day.Before(b.From) && !b.From.Before(model.From) {
			model = b
			model.Hourly, model.Split = v.Integer(FieldHourly), v.Text(FieldSplit)
		}
	}
	return model
}

// Spending is a budget against what was spent, in cents.
type Spending struct {
	Amount   int64 `json:"amount"`
	Due      int64 `json:"due" doc:"its share for the months that have begun"`
	Actual   int64 `json:"actual"`
	Paid     int64 `json:"paid"`
	Forecast int64 `json:"forecast" doc:"the actual, what is agreed for the other months, and work and parts at their monthly mean"`
}

// On holds it against the ledger at the end of a day.
func (b Budget) On(day sla.Date, ledger []Entry) Spending {
	begun := int64(min(MonthsBetween(b.From, day), b.Months))
	s := Spending{Amount: b.Cents, Due: Times(b.Cents, big.NewRat(begun, int64(b.Months)))}
	var running int64
	for _, e := range ledger {
		varies := e.Source == Work || e.Source == Parts
		if e.Service != b.Service || e.Day.Before(b.From) || !e.Day.Before(b.End()) || varies && day.Before(e.Day) {
			continue
		}
		s.Forecast += e.Cost
		if !day.Before(e.Day) {
			s.Actual += e.Cost
		}
		if !day.Before(e.On) {
			s.Paid += e.Paid
		}
		if varies {
			running += e.Cost
		}
	}
	s.Forecast += Times(running, big.NewRat(int64(b.Months)-begun, max(begun, 1)))
	return s
}
