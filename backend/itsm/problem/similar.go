package problem

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"holdfast/backend/engine/record"
)

// Incidents are alike by the words of their titles: the share of common words in all of both, at least alikeLeast between every two of a group, and all of a
// group within groupSpan.
const (
	alikeLeast = 0.4
	groupSpan  = 24 * time.Hour
)

// fillers are words that say nothing about what is wrong, in English and German.
var fillers = func() map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(`
		a an the and or of to in on at for from with by is are was were be been it its this that these those i my we our you your he she they not no
		when while since every each again after before as if then there here has have had do does did can't cant
		der die das den dem des ein eine einen einem einer und oder von vom zu zum zur im in am an auf für mit bei ist sind war waren wird es ich mein meine meinem wir unser
		nicht kein keine wenn seit jede jeder jedes jeden wieder nach vor als dann hier hat haben`) {
		all[word] = true
	}
	return all
}()

// Words gives the words of a title that tell what it is about: in lower case, once each, without numbers and fill words, in their order.
func Words(title string) []string {
	var words []string
	for word := range strings.FieldsFuncSeq(strings.ToLower(title), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '\'' }) {
		word = strings.Trim(word, "'")
		if word == "" || fillers[word] || strings.IndexFunc(word, unicode.IsLetter) < 0 || slices.Contains(words, word) {
			continue
		}
		words = append(words, word)
	}
	return words
}

// Likeness gives how much two lists of words, or of their numbers, have in common: 0 for nothing, 1 for all.
func Likeness[W comparable](a, b []W) float64 {
	shared := 0
	for _, word := range a {
		if slices.Contains(b, word) {
			shared++
		}
	}
	if all := len(a) + len(b) - shared; all > 0 {
		return float64(shared) / float64(all)
	}
	return 0
}

// Common gives the words that both lists have.
func Common(a, b []string) []string {
	var common []string
	for _, word := range a {
		if slices.Contains(b, word) {
			common = append(common, word)
		}
	}
	return common
}

// WorthShowing is how alike a known error has to be to what somebody types.
const WorthShowing = 0.4

// Covered gives how much of the typed words a longer text has: 0 for nothing, 1 for all.
func Covered(typed, text []string) float64 {
	if len(typed) == 0 {
		return 0
	}
	return float64(len(Common(typed, text))) / float64(len(typed))
}

// Report is an incident as far as it matters to what it resembles.
type Report struct {
	ID      record.ID
	Service record.ID
	Title   string
	At      time.Time
}

// pair is two reports that are alike.
type pair struct {
	a, b     int
	likeness float64
}

// Groups gives the reports that are so alike that one cause is likely, the largest group first. Each is like every other one of its group: joining whoever
// resembles one member would chain strangers together. The best pairs come together first, then the oldest.
func Groups(reports []Report) [][]Report {
	reports = slices.Clone(reports)
	slices.SortStableFunc(reports, func(a, b Report) int { return a.At.Compare(b.At) })
	words := numbered(reports)
	in := make([]*gathering, len(reports)) // the group that each is in
	for i := range reports {
		in[i] = &gathering{members: []int{i}, words: [][]int{words[i]}, from: reports[i].At, to: reports[i].At}
	}
	for _, p := range pairs(reports, words) {
		into, from := in[p.a], in[p.b]
		if into == from || !into.takes(from) {
			continue
		}
		into.join(from)
		for _, member := range from.members {
			in[member] = into
		}
	}
	var groups [][]Report
	for i := range reports {
		members := in[i].members
		if len(members) < 2 || slices.Min(members) != i {
			continue
		}
		slices.Sort(members)
		alike := make([]Report, 0, len(members))
		for _, member := range members {
			alike = append(alike, reports[member])
		}
		groups = append(groups, alike)
	}
	slices.SortStableFunc(groups, func(a, b []Report) int { return cmp.Compare(len(b), len(a)) })
	return groups
}

// numbered gives the words of each report as numbers, which are quicker to compare.
func numbered(reports []Report) [][]int {
	numbers := map[string]int{}
	all := make([][]int, len(reports))
	for i := range reports {
		for _, word := range Words(reports[i].Title) {
			if _, known := numbers[word]; !known {
				numbers[word] = len(numbers)
			}
			all[i] = append(all[i], numbers[word])
		}
	}
	return all
}

// pairs gives every two reports that are alike, best first, then the oldest. Only reports that share a word are compared.
func pairs(reports []Report, words [][]int) []pair {
	having := map[int][]int{}
	compared := make([]int, len(reports)) // with which report each was compared last, counted from 1
	var found []pair
	for i := range reports {
		for _, word := range words[i] {
			others := having[word]
			for k := len(others) - 1; k >= 0; k-- {
				other := others[k]
				if reports[i].At.Sub(reports[other].At) > groupSpan {
					break // all before it are older still
				}
				if compared[other] == i+1 || reports[other].Service != reports[i].Service {
					continue
				}
				compared[other] = i + 1
				if score := Likeness(words[other], words[i]); score >= alikeLeast {
					found = append(found, pair{other, i, score})
				}
			}
			having[word] = append(others, i)
		}
	}
	slices.SortStableFunc(found, func(x, y pair) int {
		return cmp.Or(cmp.Compare(y.likeness, x.likeness), cmp.Compare(x.a, y.a), cmp.Compare(x.b, y.b))
	})
	return found
}

// gathering is a group that grows: who is in it, their different lists of words, and from when to when they came.
type gathering struct {
	members  []int
	words    [][]int
	from, to time.Time
}

// takes reports whether every two of both groups are alike.
func (g *gathering) takes(other *gathering) bool {
	if latest(g.to, other.to).Sub(earliest(g.from, other.from)) > groupSpan {
		return false
	}
	for _, a := range g.words {
		for _, b := range other.words {
			if Likeness(a, b) < alikeLeast {
				return false
			}
		}
	}
	return true
}

func (g *gathering) join(other *gathering) {
	g.members = append(g.members, other.members...)
	for _, words := range other.words {
		if !slices.ContainsFunc(g.words, func(held []int) bool { return slices.Equal(held, words) }) {
			g.words = append(g.words, words)
		}
	}
	g.from, g.to = earliest(g.from, other.from), latest(g.to, other.to)
}

func earliest(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
