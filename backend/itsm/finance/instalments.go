package finance

import (
	"cmp"
	"math/big"
	"time"

	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/sla"
)

// periodMonths returns the length of a billing period, or 0 for a one-off price.
func periodMonths(period contract.Period) int {
	return map[contract.Period]int{contract.PerMonth: 1, contract.PerQuarter: 3, contract.PerHalfYear: 6, contract.PerYear: 12}[period]
}

// Instalments repeats a contract's price for each billing period until the contract ends, but not beyond until. Automatic renewals count,
// and a final partial period is prorated by month. A one-off price is returned unchanged as a single payment. replaced is as for
// contract.Renews.
func Instalments(whole Payment, period contract.Period, replaced bool, until sla.Date, zone *time.Location) (payments []Payment) {
	state, months := whole.Record, whole.Months
	each := periodMonths(period)
	if each == 0 {
		return []Payment{whole}
	}
	ended := MonthsBetween(whole.On, sla.DateOf(state.Origin(trait.FieldStatus).When().Time().In(zone)))
	switch status := state.Text(trait.FieldStatus); {
	case status == contract.Terminated, status == contract.Expired && months == 0:
		months = min(cmp.Or(months, ended), ended)
	case months == 0, status != contract.Expired && contract.Renews(state.Shown, zone, replaced):
		months = MaxMonths
	}
	for passed := 0; passed < months && FirstOfMonth(whole.On).AddMonths(passed).Before(until); passed += each {
		p := whole
		p.On, p.Months, p.Instalment = whole.On.AddMonths(passed), min(each, months-passed), passed/each
		if p.Months < each {
			p.Cents = unit(1).multiply(p.Cents, big.NewRat(int64(p.Months), int64(each)))
		}
		payments = append(payments, p)
	}
	return payments
}
