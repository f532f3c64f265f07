package finance

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Where cost comes from.
const (
	Contracts = "Contracts"
	Licences  = "Licences"
	Expenses  = "Expenses"
	Work      = "Work"
	Parts     = "Parts"
)

// MonthsMax bounds what a payment or a budget is for.
const MonthsMax = 1200

// Payment is money that goes out on a day.
type Payment struct {
	Of       *record.State
	Source   string
	Services []record.ID // share it equally; none: it belongs to no service
	Cents    int64
	Currency string
	On       sla.Date
	Months   int // that it is for, from that of On; 0: it is for its day
	// From and Until limit its lines to the days [From, Until) on which its price applies. Zero means no limit.
	From, Until sla.Date
}

// Entry is a line of the ledger, in the organisation's currency.
type Entry struct {
	*Payment
	Service record.ID
	Day     sla.Date
	Cost    int64
	Paid    int64 // the whole of it, in its first line
}

// Split divides an amount: cents rounded down, then one each to the largest remainders, ties to the first. It is nil where all weights are zero.
func Split(cents int64, weights []int64) []int64 {
	var whole int64
	for _, weight := range weights {
		whole += weight
	}
	if whole == 0 {
		return nil
	}
	parts, rests, order := make([]int64, len(weights)), make([]int64, len(weights)), make([]int, len(weights))
	left, sign := cents, int64(cmp.Compare(cents, 0))
	for i, weight := range weights {
		parts[i] = cents/whole*weight + cents%whole*weight/whole
		rests[i], order[i] = cents%whole*weight%whole*sign, i
		left -= parts[i]
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(rests[b], rests[a]) })
	for _, i := range order[:left*sign] {
		parts[i] += sign
	}
	return parts
}

func evenly(cents int64, parts int) []int64 {
	return Split(cents, slices.Repeat([]int64{1}, min(max(parts, 1), MonthsMax)))
}

// Times gives an amount times a factor, to the cent, halves away from zero.
func Times(cents int64, factor *big.Rat) int64 {
	product, _ := strconv.ParseInt(new(big.Rat).Mul(big.NewRat(cents, 1), factor).FloatString(0), 10, 64) // beyond the range it is its end
	return product
}

// FirstOfMonth gives that of a day's month.
func FirstOfMonth(day sla.Date) sla.Date { return day.Add(1 - day.Day) }

// MonthsBetween gives how many months begin from one day up to another, that included, counted from the first's day of the month.
func MonthsBetween(first, last sla.Date) int {
	months := 12*(last.Year-first.Year) + int(last.Month-first.Month)
	if !last.Before(first.AddMonths(months)) {
		months++
	}
	return max(months, 0)
}

// Rate is what one of a currency is worth from a day on.
type Rate struct {
	Currency, Worth string
	From            sla.Date
}

var decimal = regexp.MustCompile(`^\d{1,9}([.,]\d{1,12})?$`)

// IsRate reports whether a text is an exchange rate: digits with a decimal point or comma, and no thousands separators.
func IsRate(text string) bool { return decimal.MatchString(text) }

// rateOn gives the newest that holds on a day; nil: none does, or it is no number.
func rateOn(rates []Rate, currency string, day sla.Date) *big.Rat {
	var newest Rate
	for _, rate := range rates {
		if strings.EqualFold(rate.Currency, currency) && !day.Before(rate.From) && !rate.From.Before(newest.From) {
			newest = rate
		}
	}
	if !IsRate(newest.Worth) {
		return nil
	}
	worth, _ := new(big.Rat).SetString(strings.Replace(newest.Worth, ",", ".", 1))
	return worth
}

// Ledger gives the lines of the days [from, to). A payment is changed at the rate of its day; those without one are left out, and named.
func Ledger(payments []Payment, currency string, rates []Rate, from, to sla.Date) (entries []Entry, unrated []*Payment) {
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
		if p.Currency != "" && !strings.EqualFold(p.Currency, currency) {
			rate := rateOn(rates, p.Currency, p.On)
			if rate == nil {
				unrated = append(unrated, p)
				continue
			}
			cents = Times(cents, rate)
		}
		for k, paid := range evenly(cents, len(p.Services)) {
			for month, cost := range evenly(paid, p.Months) {
				if day := first.AddMonths(month); !day.Before(from) && day.Before(to) {
					entries = append(entries, Entry{p, cmp.Or(p.Services[k:]...), day, cost, paid})
				}
				paid = 0
			}
		}
	}
	return entries, unrated
}
