package match

import (
	"cmp"
	"slices"
)

// Share describes one of several rows or records with the same number, such as a site's part of a contract.
type Share struct {
	Title string
	Names map[string]bool // its texts and references, which say what it is
	Terms map[string]bool // its amounts, dates and choices, which a later file is likely to change
}

// comparisonsMax bounds the pairs of rows and records among which corrections are sought.
const comparisonsMax = 250_000

// Shares returns, by row, the index of the record that it describes. Their order does not matter. An unchanged row keeps its record. A
// changed one needs a like title, and either all its names or more names in common with the record than either has with any other. A row
// without such a record, or with several equally good ones, is left out.
func Shares(rows, records []Share, areAlike func(title, other string) bool) map[int]int {
	found, taken := map[int]int{}, map[int]bool{}
	bySize := indexesBySize(records)
	for _, row := range slices.Backward(indexesBySize(rows)) { // A row with empty cells also fits a fuller row's record.
		for _, at := range bySize {
			if !taken[at] && isSubset(rows[row].Names, records[at].Names) && isSubset(rows[row].Terms, records[at].Terms) {
				found[row], taken[at] = at, true
				break
			}
		}
	}
	if len(found) == len(rows) || len(rows)*len(records) > comparisonsMax {
		return found
	}
	for pairs := possiblePairs(rows, records, areAlike); ; {
		pairs = slices.DeleteFunc(pairs, func(p pair) bool {
			_, isFound := found[p.row]
			return isFound || taken[p.record]
		})
		chosen := clearPairs(pairs, func(p pair) int { return p.names<<16 + p.terms + 1 })
		if len(chosen) == 0 {
			return found
		}
		for _, p := range chosen {
			found[p.row], taken[p.record] = p.record, true
		}
	}
}

// pair is a row and a record, with the number of values that they have in common.
type pair struct{ row, record, names, terms int }

// possiblePairs returns the pairs whose names allow the row to be a correction of the record.
func possiblePairs(rows, records []Share, areAlike func(title, other string) bool) (pairs []pair) {
	for i, row := range rows {
		for j, stored := range records {
			if areAlike(row.Title, stored.Title) {
				pairs = append(pairs, pair{i, j, countCommon(row.Names, stored.Names), countCommon(row.Terms, stored.Terms)})
			}
		}
	}
	distinct := clearPairs(pairs, func(p pair) int { return p.names + 1 })
	return slices.DeleteFunc(pairs, func(p pair) bool { return p.names < len(rows[p.row].Names) && !slices.Contains(distinct, p) })
}

// clearPairs returns the pairs that score higher than any other with their row or their record.
func clearPairs(pairs []pair, score func(pair) int) []pair {
	ofRow, ofRecord := map[int]best[pair]{}, map[int]best[pair]{}
	for _, p := range pairs {
		ofRow[p.row], ofRecord[p.record] = ofRow[p.row].with(p, score(p)), ofRecord[p.record].with(p, score(p))
	}
	return slices.DeleteFunc(slices.Clone(pairs), func(p pair) bool {
		row, stored := ofRow[p.row], ofRecord[p.record]
		return row.isTied || stored.isTied || row.id != p || stored.id != p
	})
}

func indexesBySize(shares []Share) []int {
	indexes := make([]int, len(shares))
	for i := range indexes {
		indexes[i] = i
	}
	size := func(i int) int { return len(shares[i].Names) + len(shares[i].Terms) }
	slices.SortStableFunc(indexes, func(a, b int) int { return cmp.Compare(size(a), size(b)) })
	return indexes
}

func isSubset(values, of map[string]bool) bool {
	for value := range values {
		if !of[value] {
			return false
		}
	}
	return true
}

func countCommon(a, b map[string]bool) (count int) {
	for value := range a {
		if b[value] {
			count++
		}
	}
	return count
}
