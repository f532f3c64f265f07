package finance

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Bill identifies the cost that one service incurred in one month. The field names are stored.
type Bill struct {
	Service record.ID
	Month   Month
}

func compareBills(a, b Bill) int {
	return cmp.Or(cmp.Compare(a.Month, b.Month), compareIDs(a.Service, b.Service))
}

// Split says how a bill is divided among customers. The field names are stored.
type Split struct {
	Bill
	Shares []Share // remaining cents go to the first
	// FixedMethod is the allocation method if a restricted budget set it. It stays, because not every reader could tell that it changed.
	FixedMethod string
}

// Share is a customer's weight in a split.
type Share struct {
	Customer record.ID
	Weight   int64
}

// divide returns each customer's part of an amount. If nobody has any weight, it all goes to the zero id.
func (s Split) divide(u unit, cents int64) map[record.ID]int64 {
	weights := make([]int64, len(s.Shares))
	for i, share := range s.Shares {
		weights[i] = share.Weight
	}
	parts := map[record.ID]int64{}
	for i, part := range u.allocate(cents, weights) {
		parts[s.Shares[i].Customer] = part
	}
	if len(parts) == 0 {
		parts[record.ID{}] = cents
	}
	return parts
}

// hasSharesOf reports whether two splits have the same shares in any order, so that renaming a customer moves no cent.
func (s Split) hasSharesOf(other Split) bool {
	isNew := func(share Share) bool { return !slices.Contains(other.Shares, share) }
	return len(s.Shares) == len(other.Shares) && !slices.ContainsFunc(s.Shares, isNew)
}

// Allocator computes splits from the records as they are now.
type Allocator interface {
	// Services returns the services that had customers in a month.
	Services(month Month) []record.ID
	// Split returns a bill's split, by fixedMethod unless that is empty. It is not certain if this device lacks records that it depends on.
	Split(bill Bill, fixedMethod string) (split Split, certain bool)
}

// Charge is the part of a service's cost that one customer pays.
type Charge struct {
	Service, Customer record.ID // Customer is zero for the cost that is not charged
	Record            record.ID // what a report names: the service, the source of a cost without one, or the customer of a reallocation
	Day               sla.Date
	Cents             int64
	Corrects          Month
	// IsReallocation marks an adjustment that moves cost between customers because the split of a closed month has changed.
	IsReallocation bool
}

// Chargeback divides a ledger's costs among customers. It is meant for one request.
type Chargeback struct {
	ledger    *Ledger
	allocator Allocator
	unit      unit
	splits    map[Month]map[Bill]Split
	bills     map[Period]map[Bill]Entry
}

// NewChargeback returns the chargeback of a ledger.
func NewChargeback(ledger *Ledger, allocator Allocator) *Chargeback {
	return &Chargeback{ledger, allocator, unitOf(ledger.Currency), map[Month]map[Bill]Split{}, map[Period]map[Bill]Entry{}}
}

// Charges returns the charges of a period. In each month they add up to the cost of each service.
func (c *Chargeback) Charges(period Period) (charges []Charge) {
	for month, last := period.Months(); month <= last; month++ {
		days := month.Period()
		if days.From.Before(period.From) {
			days.From = period.From
		}
		if period.To.Before(days.To) {
			days.To = period.To
		}
		charges = append(charges, c.chargeCosts(month, days)...)
		if days.Contains(month.First()) {
			charges = append(charges, c.reallocate(month)...)
		}
	}
	return charges
}

// chargeCosts divides the costs of some days of a month. An adjustment goes to the customers of the month that it corrects, so that they
// end up paying what they would have paid had the cost been known in time.
func (c *Chargeback) chargeCosts(month Month, days Period) (charges []Charge) {
	bills := c.billsIn(days)
	for _, bill := range slices.SortedFunc(maps.Keys(bills), compareBills) {
		sum, split := bills[bill], c.splitAsOf(bill, max(bill.Month, month-1))
		earlier := c.totalAsOf(bill, month-1)
		like := Charge{Service: bill.Service, Record: cmp.Or(bill.Service, sum.Record), Day: sum.Date(), Corrects: sum.Corrects}
		charges = append(charges, chargeDifference(like, split.divide(c.unit, earlier), split.divide(c.unit, earlier+sum.Cost))...)
	}
	return charges
}

// reallocate returns the adjustments that a month books for the revised splits of earlier months.
func (c *Chargeback) reallocate(month Month) (charges []Charge) {
	if closed := c.ledger.Closed; month <= closed.First || closed.Open < month {
		return nil
	}
	for _, split := range c.SplitsToBook(month) {
		if split.Month != month {
			total := c.totalAsOf(split.Bill, month)
			like := Charge{Service: split.Service, Day: month.First(), Corrects: split.Month, IsReallocation: true}
			charges = append(
				charges, chargeDifference(like, c.splitAsOf(split.Bill, month-1).divide(c.unit, total), split.divide(c.unit, total))...,
			)
		}
	}
	return charges
}

// chargeDifference returns a charge for each customer, by how much their part has grown. It omits adjustments of zero.
func chargeDifference(like Charge, before, after map[record.ID]int64) (charges []Charge) {
	for customer, cents := range before {
		after[customer] -= cents
	}
	for _, customer := range slices.SortedFunc(maps.Keys(after), compareIDs) {
		charge := like
		charge.Customer, charge.Cents, charge.Record = customer, after[customer], cmp.Or(like.Record, customer, like.Service)
		if charge.Cents != 0 || charge.Corrects == 0 {
			charges = append(charges, charge)
		}
	}
	return charges
}

// billsIn adds up the entries of some days of one month. Each sum is dated like its earliest entry.
func (c *Chargeback) billsIn(days Period) map[Bill]Entry {
	if c.bills[days] == nil {
		bills := map[Bill]Entry{}
		for e := range c.ledger.Entries(days) {
			bill := Bill{e.Service, e.Incurred()}
			if sum, known := bills[bill]; known {
				e.Cost, e.Day = e.Cost+sum.Cost, min(e.Day, sum.Day)
			}
			bills[bill] = e
		}
		c.bills[days] = bills
	}
	return c.bills[days]
}

// totalAsOf returns what was booked for a bill up to the end of a month.
func (c *Chargeback) totalAsOf(bill Bill, last Month) (cents int64) {
	for month := bill.Month; month <= last; month++ {
		cents += c.billsIn(month.Period())[bill].Cost
	}
	return cents
}

// splitAsOf returns the split of a bill with the revisions up to the end of a month.
func (c *Chargeback) splitAsOf(bill Bill, last Month) Split {
	for month := last; month >= bill.Month; month-- {
		if split, found := c.splitsIn(month)[bill]; found {
			return split
		}
	}
	return Split{Bill: bill}
}

// SplitsToBook returns the splits that closing a month books: its own, and the revised ones of earlier months.
func (c *Chargeback) SplitsToBook(month Month) []Split {
	return slices.SortedFunc(maps.Values(c.splitsIn(month)), func(a, b Split) int { return compareBills(a.Bill, b.Bill) })
}

// splitsIn returns the splits that a month has booked, or would book if it were closed now.
func (c *Chargeback) splitsIn(month Month) map[Bill]Split {
	if known := c.splits[month]; known != nil {
		return known
	}
	splits, closed := map[Bill]Split{}, c.ledger.Closed
	c.splits[month] = splits
	if closed.IsBooked(record.ID{}, month) {
		for _, split := range closed.splits[month] {
			splits[split.Bill] = split
		}
		return splits
	}
	for _, service := range c.allocator.Services(month) {
		splits[Bill{service, month}], _ = c.allocator.Split(Bill{service, month}, "")
	}
	if month == closed.OpenFor(record.ID{}) {
		maps.Copy(splits, c.revisedSplits(month))
	}
	return splits
}

// revisedSplits returns the splits of the closed months before open that differ from what was booked for them.
func (c *Chargeback) revisedSplits(open Month) map[Bill]Split {
	booked, revised := map[Bill]Split{}, map[Bill]Split{}
	for month := c.ledger.Closed.First; month < open; month++ {
		for _, service := range c.allocator.Services(month) {
			booked[Bill{service, month}] = Split{}
		}
		maps.Copy(booked, c.splitsIn(month))
	}
	for bill, split := range booked {
		if current, certain := c.allocator.Split(bill, split.FixedMethod); certain && !current.hasSharesOf(split) {
			revised[bill] = current
		}
	}
	return revised
}
