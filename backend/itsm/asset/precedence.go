package asset

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Precedence decides between sources that disagree about an attribute. A manual entry outranks all of them.
type Precedence struct {
	Order      []string            // the most trusted source first
	Attributes map[string][]string // by field: sources that come before Order
	// StaleDays is how far a value may lag behind another source's report before it loses its rank. Zero means that it never does.
	StaleDays int
}

// DefaultPrecedence returns the precedence of a site that has configured none.
func DefaultPrecedence() Precedence {
	return Precedence{Order: []string{SourceAgent, SourceIntune, SourceGoogle, SourceDiscovery, SourceHost}, StaleDays: 30}
}

// rank returns a source's position for a field, and whether it has one. Sources that the site left out follow in their default order.
func (p Precedence) rank(field, source string) (position int, ranked bool) {
	order := slices.Concat(p.Attributes[field], p.Order, DefaultPrecedence().Order)
	if at := slices.Index(order, source); at >= 0 {
		return at, true
	}
	return len(order), false
}

// RanksImports reports whether imported tables have a rank for a field. Without one, the most recent change wins against them.
func (p Precedence) RanksImports(field string) bool {
	_, ranked := p.rank(field, SourceImport)
	return ranked
}

// Compare is negative if source a outranks source b for a field.
func (p Precedence) Compare(field, a, b string) int {
	first, _ := p.rank(field, a)
	second, _ := p.rank(field, b)
	return cmp.Or(cmp.Compare(first, second), cmp.Compare(a, b))
}

// IsStale reports whether an observation has lost its rank to one at the time newest.
func (p Precedence) IsStale(observed, newest time.Time) bool {
	return p.StaleDays > 0 && observed.AddDate(0, 0, p.StaleDays).Before(newest)
}

// Sources returns the sources that have reported a field or section, starting with the one that wins.
func (p Precedence) Sources(reports Reports, name string) []string {
	var newest time.Time
	for _, report := range reports {
		if at := report.ObservedAt(name); at.After(newest) {
			newest = at
		}
	}
	var fresh, stale []string
	for _, source := range slices.SortedFunc(maps.Keys(reports), func(a, b string) int { return p.Compare(name, a, b) }) {
		switch at := reports[source].ObservedAt(name); {
		case at.IsZero():
		case p.IsStale(at, newest):
			stale = append(stale, source)
		default:
			fresh = append(fresh, source)
		}
	}
	return append(fresh, stale...)
}
