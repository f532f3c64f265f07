package finance

import (
	"iter"
	"slices"
	"sync"

	"holdfast/backend/engine/record"
)

// Subledger holds the entries of some categories: the booked ones in closed months, those of its source in other months, and the
// adjustments that make up the difference. It is safe for concurrent use.
type Subledger struct {
	mu          sync.Mutex
	source      Source
	sources     map[string]Source // by currency
	closed      *ClosedMonths
	months      map[Month][]Entry // without adjustments; months that are not closed are computed on first use
	adjustments map[Month][]Entry
	hidden      map[record.ID]bool
}

// NewSubledger compares what was booked in the source's categories with what the source computes now. isHidden reports whether the reader
// may not see a record.
func NewSubledger(source Source, categories []string, closed *ClosedMonths, isHidden func(record.ID) bool) *Subledger {
	s := &Subledger{source: source, months: map[Month][]Entry{}, adjustments: map[Month][]Entry{}, hidden: map[record.ID]bool{}}
	s.sources, s.closed = map[string]Source{}, closed
	for month := closed.First; month < closed.Open; month++ {
		var booked []Entry
		for _, category := range categories {
			booked = append(booked, closed.entries[categoryMonth{category, month}]...)
		}
		s.reconcile(month, booked, closed)
	}
	// A record that was restricted after a close has left its book, so it always has an adjustment there.
	for _, adjustments := range s.adjustments {
		for _, e := range adjustments {
			if isHidden(e.Record) {
				s.hidden[e.Record] = true
			}
		}
	}
	return s
}

// sourceOf returns the source in a month's currency, so that a new base currency makes no difference to a closed month.
func (s *Subledger) sourceOf(month Month) Source { return s.sourceIn(s.closed.CurrencyOf(month)) }

func (s *Subledger) sourceIn(currency string) Source {
	if s.sources[currency] == nil {
		s.sources[currency] = s.source.In(currency, s.closed.Rates)
	}
	return s.sources[currency]
}

// reconcile stores the entries of a closed month, and an adjustment for each item whose amounts differ from all that was booked for it.
func (s *Subledger) reconcile(month Month, booked []Entry, closed *ClosedMonths) {
	differences, positions := make([]Entry, 0, len(booked)), make(map[Item]int, len(booked))
	count := func(e Entry, sign int64) {
		at, known := positions[*e.Item]
		if !known {
			at, positions[*e.Item] = len(differences), len(differences)
			differences = append(differences, Entry{Item: e.Item, Month: closed.OpenFor(e.Team), Corrects: month, Day: 1, PaidDay: 1})
		}
		differences[at].Cost += sign * e.Cost
		differences[at].Paid += sign * e.Paid
	}
	entries := make([]Entry, 0, len(booked))
	for _, e := range booked {
		if count(e, -1); e.Corrects == 0 {
			entries = append(entries, e)
		} else {
			s.adjustments[e.Month] = append(s.adjustments[e.Month], e)
		}
	}
	for _, e := range s.sourceOf(month).Costs(month, booked) {
		if closed.IsBooked(e.Team, month) {
			count(e, 1)
		} else {
			entries = append(entries, e)
		}
	}
	s.months[month] = entries
	for _, e := range differences {
		if e.Cost != 0 || e.Paid != 0 {
			s.adjustments[e.Month] = append(s.adjustments[e.Month], e)
		}
	}
}

// costs returns the entries of a month without its adjustments. The caller must not modify them.
func (s *Subledger) costs(month Month) []Entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.months[month]; !known {
		s.months[month] = s.sourceOf(month).Costs(month, nil)
	}
	return s.months[month]
}

// costsIn computes the entries of a month in any currency, whatever was booked, and what they leave out.
func (s *Subledger) costsIn(currency string, month Month) ([]Entry, []Gap) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var booked []Entry
	if s.closed.IsBooked(record.ID{}, month) {
		booked = s.months[month] // for their services
	}
	return slices.Clone(s.sourceIn(currency).Costs(month, booked)), s.sourceIn(currency).Gaps(month.Period())
}

// gaps returns what the source leaves out in a period.
func (s *Subledger) gaps(period Period) (gaps []Gap) {
	s.mu.Lock()
	defer s.mu.Unlock()
	month, last := period.Months()
	for ; month < last; month++ {
		if next := month + 1; s.closed.CurrencyOf(next) != s.closed.CurrencyOf(month) {
			gaps, period.From = append(gaps, s.sourceOf(month).Gaps(Period{period.From, next.First()})...), next.First()
		}
	}
	return append(gaps, s.sourceOf(last).Gaps(period)...)
}

// Ledger holds all costs that one reader may see.
type Ledger struct {
	Closed     *ClosedMonths
	Subledgers []*Subledger
	Currency   string // of Entries
	// Sites limits Entries and Gaps to the organisation's records and those of these sites, unless it is empty.
	Sites []string
}

func (l *Ledger) covers(site string) bool {
	return len(l.Sites) == 0 || site == "" || slices.Contains(l.Sites, site)
}

// Entries yields the entries that are booked in a period, including adjustments, in the ledger's currency.
func (l *Ledger) Entries(period Period) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		convert := l.converter()
		for booked := range l.bookedEntries(period) {
			if e, converted := convert(booked); converted && !yield(e) {
				return
			}
		}
	}
}

// bookedEntries is like Entries, but leaves each entry in its own currency.
func (l *Ledger) bookedEntries(period Period) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for month, last := period.Months(); month <= last; month++ {
			for _, s := range l.Subledgers {
				for _, entries := range [][]Entry{s.costs(month), s.adjustments[month]} {
					for _, e := range entries {
						if period.Contains(e.Date()) && l.covers(e.Site) && !s.hidden[e.Record] && !yield(e) {
							return
						}
					}
				}
			}
		}
	}
}

// ToBook returns the entries that closing a month books. Unlike Entries, it includes the reversals of records that have been restricted.
func (l *Ledger) ToBook(month Month) (entries []Entry) {
	for _, s := range l.Subledgers {
		entries = slices.Concat(entries, s.costs(month), s.adjustments[month])
	}
	return entries
}

// Gaps returns what could not be priced or allocated in a period.
func (l *Ledger) Gaps(period Period) (gaps []Gap) {
	gaps = l.Unconverted(period)
	for _, s := range l.Subledgers {
		gaps = append(gaps, s.gaps(period)...)
	}
	return slices.DeleteFunc(gaps, func(gap Gap) bool { return !l.covers(gap.Site) })
}
