package finance

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/sla"
)

// Effort is the time and the parts of one time entry or field visit.
type Effort struct {
	Job      record.ID // the ticket or other record that was worked on
	Services []record.ID
	Book
	Day     sla.Date
	Minutes int64
	Parts   []string
}

// LabourRate is the standard hourly rate from a day on.
type LabourRate struct {
	Record record.ID
	From   sla.Date
	Amount money.Amount
}

// StockPrice is the price of a consumable over time.
type StockPrice struct {
	Record record.ID
	Book
	Prices Timeline
}

// WorkCosts is the Source of the costs of work and parts.
type WorkCosts struct {
	Efforts map[Month][]Effort
	Budgets []Budget
	Rates   []LabourRate
	Stock   map[string][]StockPrice // by lower-case name

	currency string
	exchange Rates
	months   map[Month]*workMonth
}

// workMonth holds the results of one month, and the prices that were needed for them.
type workMonth struct {
	entries []Entry
	gaps    []Gap
	rates   map[rateKey]hourlyRates
	amounts map[[2]int64]int64 // by hourly rate and minutes
}

type rateKey struct {
	service record.ID
	book    Book
	day     int
}

// hourlyRates holds the rate that all readers of an effort know, and the one that a restricted budget sets for the members of team.
type hourlyRates struct {
	common, restricted int64
	team               record.ID
	isMissing          bool // neither a budget nor a standard rate applies
}

// In implements Source.
func (s *WorkCosts) In(currency string, rates Rates) Source {
	converted := *s
	converted.currency, converted.exchange, converted.months = currency, rates, nil
	return &converted
}

// convert returns the price in the record id at the exchange rate of an effort's day. Without one, it adds a gap and returns 0.
func (s *WorkCosts) convert(m *workMonth, e *Effort, id record.ID, price money.Amount) int64 {
	cents, converted := s.exchange.Convert(price, s.currency, e.Day)
	if !converted {
		m.gaps = append(m.gaps, Gap{Reason: NoExchangeRate, Book: e.Book, Record: id, Name: price.Currency, Day: e.Day})
	}
	return cents
}

// Costs implements Source.
func (s *WorkCosts) Costs(month Month, _ []Entry) []Entry { return s.month(month).entries }

// Gaps implements Source. It returns the work without an hourly rate and the parts without a price.
func (s *WorkCosts) Gaps(period Period) (gaps []Gap) {
	for month, last := period.Months(); month <= last; month++ {
		for _, gap := range s.month(month).gaps {
			if period.Contains(gap.Day) {
				gaps = append(gaps, gap)
			}
		}
	}
	return gaps
}

// month computes a month on first use.
func (s *WorkCosts) month(month Month) *workMonth {
	if known := s.months[month]; known != nil {
		return known
	}
	m := &workMonth{rates: map[rateKey]hourlyRates{}, amounts: map[[2]int64]int64{}}
	for i := range s.Efforts[month] {
		s.price(m, &s.Efforts[month][i])
	}
	if s.months == nil {
		s.months = map[Month]*workMonth{}
	}
	s.months[month] = m
	return m
}

// price adds the entries and gaps of an effort, which its services share equally. What the rate of a restricted budget adds or takes away
// goes into the book of that budget's team, because the amount would reveal the rate.
func (s *WorkCosts) price(m *workMonth, e *Effort) {
	var parts int64
	u := unitOf(s.currency)
	for _, written := range e.Parts {
		part := visit.ParsePart(written)
		price, stock := s.partPrice(part.Name, e)
		price.Hundredths = unitOf(price.Currency).multiply(price.Hundredths, part.Amount)
		if parts += s.convert(m, e, stock, price); stock == (record.ID{}) {
			m.gaps = append(m.gaps, Gap{Reason: NoPartPrice, Book: e.Book, Name: part.Name, Day: e.Day})
		}
	}
	shares, day := max(len(e.Services), 1), uint8(e.Day.Day)
	for k := range shares {
		service := cmp.Or(e.Services[k:]...)
		add := func(category string, book Book, cents int64) {
			if cents != 0 {
				item := &Item{Record: e.Job, Service: service, Category: category, Book: book}
				m.entries = append(m.entries, Entry{Item: item, Month: MonthOf(e.Day), Day: day, PaidDay: day, Cost: cents, Paid: cents})
			}
		}
		rates := s.ratesFor(m, service, e)
		common := u.evenShare(m.amount(u, rates.common, e.Minutes), shares, k)
		add(Work, e.Book, common)
		add(Work, Book{e.Site, rates.team}, u.evenShare(m.amount(u, rates.restricted, e.Minutes), shares, k)-common)
		add(Parts, e.Book, u.evenShare(parts, shares, k))
		if minutes := unit(1).evenShare(e.Minutes, shares, k); rates.isMissing && minutes > 0 {
			m.gaps = append(m.gaps, Gap{Reason: NoHourlyRate, Book: e.Book, Record: service, Day: e.Day, Minutes: minutes})
		}
	}
}

// amount returns the cost of some minutes at an hourly rate.
func (m *workMonth) amount(u unit, rate, minutes int64) int64 {
	key := [2]int64{rate, minutes}
	cents, known := m.amounts[key]
	if !known {
		cents = u.multiply(rate, big.NewRat(minutes, 60))
		m.amounts[key] = cents
	}
	return cents
}

// ratesFor returns the hourly rate of a service's budget on the day of an effort, or else the standard rate. Restricted work never uses the
// budget of another team, because no book is restricted to both.
func (s *WorkCosts) ratesFor(m *workMonth, service record.ID, e *Effort) hourlyRates {
	key := rateKey{service, e.Book, e.Day.Day}
	if known, found := m.rates[key]; found {
		return known
	}
	var standard LabourRate
	for _, rate := range s.Rates {
		if !e.Day.Before(rate.From) && !rate.From.Before(standard.From) {
			standard = rate
		}
	}
	var readable []Budget
	for _, b := range s.Budgets {
		if b.Service == service && e.mayUse(b.Team) {
			readable = append(readable, b)
		}
	}
	rateOf := func(model Budget) (cents int64, isMissing bool) {
		if model.HourlyRate == 0 {
			return s.convert(m, e, standard.Record, standard.Amount), standard.Amount.Hundredths == 0
		}
		return s.convert(m, e, model.ID, s.exchange.Amount(model.HourlyRate, model.Currency)), false
	}
	common, isMissing := rateOf(CostModelOn(readable, service, e.Day))
	rates := hourlyRates{common: common, restricted: common, isMissing: isMissing}
	if model := CostModelOn(s.Budgets, service, e.Day); e.Team == (record.ID{}) && !e.mayUse(model.Team) {
		rates.restricted, rates.isMissing = rateOf(model)
		rates.team = model.Team
	}
	m.rates[key] = rates
	return rates
}

// mayUse reports whether every reader of the effort can read the records that are restricted to a team, which may be zero.
func (e *Effort) mayUse(team record.ID) bool { return team == record.ID{} || team == e.Team }

// partPrice returns what the consumable with a name cost on the day of an effort, preferring the stock of the effort's site. id is
// that consumable, or zero if none has a price.
func (s *WorkCosts) partPrice(name string, e *Effort) (price money.Amount, id record.ID) {
	for _, stock := range slices.Backward(s.Stock[strings.ToLower(name)]) {
		v, applies := stock.Prices.On(e.Day)
		if !applies || len(v.Values[contract.FieldPrice]) == 0 || !e.mayUse(stock.Team) {
			continue
		}
		if price, id = s.exchange.Amount(v.Integer(contract.FieldPrice), v.Text(FieldCurrency)), stock.Record; stock.Site == e.Site {
			break
		}
	}
	return price, id
}
