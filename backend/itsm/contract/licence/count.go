package licence

import (
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/service/sla"
)

// VersionRule says which versions of a program a licence is good for.
type VersionRule string

// The rules. Records hold these keys, so they are only ever added.
const (
	AnyVersion VersionRule = "any"
	AndOlder   VersionRule = "older" // the one that was bought, and those before it
	ThisOnly   VersionRule = "same"
)

// Owned are seats that were bought together.
type Owned struct {
	Seats   int
	Edition string // "": every edition
	Version string // "": every version
	Rule    VersionRule
	From    sla.Date // the first day on which they count; zero: they always did
	Until   sla.Date // the last one; zero: they are bought for good
}

// counts reports whether they count on a day.
func (o *Owned) counts(day sla.Date) bool {
	return !day.Before(o.From) && (o.Until.IsZero() || !o.Until.Before(day))
}

// Use is one device, person or server that needs seats.
type Use struct {
	Seats   int
	Edition string // "": nobody knows
	Version string
}

// Position is how what is owned stands against what is used.
type Position struct {
	Owned   int
	Used    int
	Covered int
	Spare   int   // owned, and good for nothing that is used
	Short   int   // used, and covered by nothing
	Lacking []int // for each use: how many of its seats nothing covers
}

// Count sets what is owned on a day against what is used. Each seat covers what it may, so that as much as possible is covered; the uses that come first are
// covered first.
func Count(owned []Owned, uses []Use, day sla.Date) Position {
	match := matching{of: make([]map[Use]int, 0, len(owned))}
	position := Position{Lacking: make([]int, len(uses))}
	for _, one := range owned {
		if one.counts(day) && one.Seats > 0 {
			match.owned = append(match.owned, one)
			match.of = append(match.of, map[Use]int{})
			position.Owned += one.Seats
		}
	}
	full := map[Use]bool{} // what no further seat can be found for
	for i, use := range uses {
		position.Used += use.Seats
		sort := Use{Edition: use.Edition, Version: use.Version}
		for range use.Seats {
			if full[sort] || !match.cover(sort, make([]bool, len(match.owned))) {
				full[sort] = true
				position.Lacking[i]++
			}
		}
		position.Short += position.Lacking[i]
	}
	position.Covered = position.Used - position.Short
	position.Spare = position.Owned - position.Covered
	return position
}

// matching is what has a seat so far.
type matching struct {
	owned []Owned
	of    []map[Use]int // for each: how many of which sort have one of its seats
}

// cover finds a seat for one more of a sort, where need be by giving others a seat elsewhere.
func (m *matching) cover(sort Use, tried []bool) bool {
	for i := range m.owned {
		if tried[i] || !m.owned[i].covers(sort) {
			continue
		}
		tried[i] = true
		taken := 0
		for _, n := range m.of[i] {
			taken += n
		}
		if taken < m.owned[i].Seats {
			m.of[i][sort]++
			return true
		}
		for _, other := range m.sortsIn(i) {
			if other != sort && m.cover(other, tried) {
				m.of[i][other]--
				m.of[i][sort]++
				return true
			}
		}
	}
	return false
}

// sortsIn gives what has seats of one purchase, always in the same order.
func (m *matching) sortsIn(i int) []Use {
	var sorts []Use
	for sort, n := range m.of[i] {
		if n > 0 {
			sorts = append(sorts, sort)
		}
	}
	slices.SortFunc(sorts, func(a, b Use) int { return strings.Compare(a.Version+"|"+a.Edition, b.Version+"|"+b.Edition) })
	return sorts
}

// covers reports whether the seats are good for a version and an edition. What nobody knows is taken to fit.
func (o *Owned) covers(use Use) bool {
	if o.Edition != "" && use.Edition != "" && !strings.EqualFold(o.Edition, use.Edition) {
		return false
	}
	if o.Version == "" || use.Version == "" {
		return true
	}
	switch o.Rule {
	case ThisOnly:
		return compare(use.Version, o.Version) == 0
	case AndOlder:
		return compare(use.Version, o.Version) <= 0
	}
	return true
}

// compare orders an installed version beside one that was bought, as exactly as that one says: 2024.3 is 2024.
func compare(installed, bought string) int {
	parts := numbersIn(installed)
	for i, want := range numbersIn(bought) {
		got := 0
		if i < len(parts) {
			got = parts[i]
		}
		if got != want {
			return got - want
		}
	}
	return 0
}

func numbersIn(version string) []int {
	fields := strings.FieldsFunc(version, func(r rune) bool { return r < '0' || r > '9' })
	numbers := make([]int, 0, len(fields))
	for _, field := range fields {
		number, err := strconv.Atoi(field)
		if err != nil {
			break // more digits than a version has
		}
		numbers = append(numbers, number)
	}
	return numbers
}

// Cores says how a maker counts the cores of a server.
type Cores struct {
	Pack         int // how many cores one seat is for; 0: one
	PerProcessor int // each processor counts for at least so many
	PerServer    int // and each server for so many
}

// Seats gives how many seats a server needs.
func (c Cores) Seats(processors, coresOfEach int) int {
	cores := max(processors*max(coresOfEach, c.PerProcessor), c.PerServer)
	pack := max(c.Pack, 1)
	return (cores + pack - 1) / pack
}

// Fits reports whether a licence for a program is about an installed one. A star at the end stands for anything that follows.
func Fits(program, installed string) bool {
	program, installed = strings.ToLower(strings.TrimSpace(program)), strings.ToLower(strings.TrimSpace(installed))
	if stem, open := strings.CutSuffix(program, "*"); open {
		return stem != "" && strings.HasPrefix(installed, stem)
	}
	return program != "" && program == installed
}

// Newer reports whether a version comes after another one. Any is newer than one that nobody knows.
func Newer(version, than string) bool {
	return version != "" && (than == "" || slices.Compare(numbersIn(version), numbersIn(than)) > 0)
}
