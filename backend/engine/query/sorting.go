package query

import "slices"

// digitBits is how much of a number one pass sorts by.
const digitBits = 11

// sortPlaced puts rows in their order; they come ascending by their numbers. Many that are ordered by dates or amounts alone are sorted digit by digit, which
// takes a pass for each digit, where comparing takes twenty for a million.
func sortPlaced(rows []placed) []placed {
	if len(rows) <= sparseRows || slices.ContainsFunc(rows, func(p placed) bool { return p.key.Text != "" }) {
		slices.SortFunc(rows, func(a, b placed) int { return a.compare(&b) })
		return rows
	}
	from, to := make([]numbered, len(rows)), make([]numbered, len(rows))
	for i := range rows {
		from[i] = numbered{uint64(rows[i].key.Number) ^ signBit, rows[i].at}
	}
	for shift := 0; shift < 64; shift += digitBits {
		spread(from, to, shift)
		from, to = to, from
	}
	for i, row := range from {
		rows[i] = placed{Key{Number: int64(row.number ^ signBit)}, row.at}
	}
	return rows
}

// signBit is turned over so that negative numbers come first.
const signBit = 1 << 63

type numbered struct {
	number uint64
	at     uint32
}

// spread copies rows in the order of one digit; those with the same one keep their order.
func spread(from, to []numbered, shift int) {
	const mask = 1<<digitBits - 1
	var next [mask + 2]int
	for _, row := range from {
		next[row.number>>shift&mask+1]++
	}
	for digit := range mask {
		next[digit+1] += next[digit]
	}
	for _, row := range from {
		digit := row.number >> shift & mask
		to[next[digit]] = row
		next[digit]++
	}
}
