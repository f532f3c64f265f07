package finance

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/sla"
)

// Payment is an amount paid on a particular day.
type Payment struct {
	Record   *record.State
	Source   string
	Services []record.ID // the services that share it equally; may be empty
	Cents    int64
	Currency string
	On       sla.Date
	Months   int // the months that it covers, starting with that of On; 0 books it on its day
	// From and Until limit its lines to the days [From, Until) on which its price applies. Zero means no limit.
	From, Until sla.Date
	Instalment  int // how many payments of a recurring price precede it
}

// Purchases is the Source of the costs of contracts, licences and expenses.
type Purchases struct {
	Priced   []Priced
	Expenses []Payment
	Zone     *time.Location
	// AssetServices has the contracts and licences that follow their assets, each with the sorted services of those, which may be none.
	AssetServices map[record.ID][]record.ID

	currency string
	rates    Rates
	years    map[int]*purchaseYear
}

// purchaseYear holds the results of one calendar year, because listing all instalments for each month would take too long.
type purchaseYear struct {
	months            map[Month][]Entry
	unrated, unpriced []Payment
}

// In implements Source.
func (s *Purchases) In(currency string, rates Rates) Source {
	converted := *s
	converted.currency, converted.rates, converted.years = currency, rates, nil
	return &converted
}

// Costs implements Source.
func (s *Purchases) Costs(month Month, booked []Entry) (entries []Entry) {
	u := unitOf(s.currency)
	for _, e := range s.year(month.First().Year).months[month] {
		services := s.inheritedServices(e.Item, booked)
		if len(services) == 0 {
			entries = append(entries, e)
		}
		for k, service := range services {
			share, shares := e, len(services)
			share.Item = &Item{Record: e.Record, Service: service, Category: e.Category, Book: e.Book}
			turn := (k + int(month)) % shares
			share.Cost, share.Paid = u.evenShare(e.Cost, shares, turn), u.evenShare(e.Paid, shares, turn)
			entries = append(entries, share)
		}
	}
	return entries
}

// inheritedServices returns the services that an item without one gets from its assets. As with depreciation, a closed month keeps those
// that were booked, because the links of assets have no dates.
func (s *Purchases) inheritedServices(item *Item, booked []Entry) (services []record.ID) {
	current, follows := s.AssetServices[item.Record]
	if !follows || item.Service != (record.ID{}) {
		return nil
	}
	sums := map[record.ID]int64{}
	for _, e := range booked {
		if e.Record == item.Record && e.Service != (record.ID{}) {
			sums[e.Service] += e.Cost
		}
	}
	maps.DeleteFunc(sums, func(_ record.ID, cents int64) bool { return cents == 0 })
	if len(sums) == 0 {
		return current
	}
	return slices.SortedFunc(maps.Keys(sums), compareIDs)
}

// Gaps implements Source. It returns the payments without an exchange rate, and the contracts and licences without a price.
func (s *Purchases) Gaps(period Period) (gaps []Gap) {
	first, last := period.Months()
	for year := first.First().Year; year <= last.First().Year; year++ {
		_, unrated := s.spread(s.year(year).unrated, period.From, period.To)
		for _, p := range unrated {
			gaps = append(gaps, Gap{
				Reason: NoExchangeRate, Book: BookOf(p.Record), Record: p.Record.ID, Name: s.rates.Resolve(p.Currency), Day: p.On,
			})
		}
		for _, p := range s.year(year).unpriced {
			if start := MonthOf(p.On); start <= last && first < start+Month(max(p.Months, 1)) {
				gaps = append(gaps, Gap{Reason: NoPrice, Book: BookOf(p.Record), Record: p.Record.ID})
			}
		}
	}
	return gaps
}

// year computes a calendar year on first use.
func (s *Purchases) year(year int) *purchaseYear {
	if known := s.years[year]; known != nil {
		return known
	}
	from, to := Month(12*year).First(), Month(12*year+12).First()
	result, payments := &purchaseYear{months: map[Month][]Entry{}}, slices.Clone(s.Expenses)
	for _, priced := range s.Priced {
		own := priced.Payments(to, s.Zone)
		payments = append(payments, own...)
		if len(priced.Record.Shown(contract.FieldPrice)) == 0 && !priced.Record.Archived {
			result.unpriced = append(result.unpriced, own...)
		}
	}
	var entries []Entry
	entries, result.unrated = s.spread(payments, from, to)
	for _, e := range entries {
		result.months[e.Month] = append(result.months[e.Month], e)
	}
	if s.years == nil {
		s.years = map[int]*purchaseYear{}
	}
	s.years[year] = result
	return result
}

// spread returns the ledger entries for the days [from, to), splitting each payment evenly over the months that it covers and then among
// its services, within its own period of validity. A payment in a foreign currency is converted at the rate of its day. Payments without a
// rate are left out and returned as unrated.
func (s *Purchases) spread(payments []Payment, from, to sla.Date) (entries []Entry, unrated []Payment) {
	u := unitOf(s.currency)
	for i := range payments {
		p := &payments[i]
		first, cents, from, to := p.On, p.Cents, from, to
		if from.Before(p.From) {
			from = p.From
		}
		if !p.Until.IsZero() && p.Until.Before(to) {
			to = p.Until
		}
		if p.Months > 0 {
			first = FirstOfMonth(first)
		}
		if cents == 0 || !from.Before(to) || !first.Before(to) || first.AddMonths(max(p.Months-1, 0)).Before(from) {
			continue
		}
		cents, converted := s.rates.Convert(s.rates.Amount(cents, p.Currency), s.currency, p.On)
		if !converted {
			unrated = append(unrated, *p)
			continue
		}
		cents = money.Round(cents, int64(u))
		monthly, shares := u.allocateEvenly(cents, p.Months), max(len(p.Services), 1)
		for k := range shares {
			earlier := int64(p.Instalment%shares) * cents
			paid := u.nextShare(earlier, cents, shares, k)
			item := &Item{Record: p.Record.ID, Service: cmp.Or(p.Services[k:]...), Category: p.Source, Book: BookOf(p.Record)}
			for month, cost := range monthly {
				if day := first.AddMonths(month); !day.Before(from) && day.Before(to) {
					entries = append(entries, Entry{
						Item: item, Month: MonthOf(day), Day: uint8(day.Day), PaidDay: uint8(p.On.Day),
						Cost: u.nextShare(earlier, cost, shares, k), Paid: paid,
					})
				}
				earlier, paid = earlier+cost, 0
			}
		}
	}
	return entries, unrated
}
