package query

import "slices"

// digitBits is the number of bits that one radix pass sorts by.
const digitBits = 11

// sortKeyedRows sorts rows by key, in place, and returns them. They must be passed in ascending order of row number. Large sets with
// purely numeric keys are radix sorted, which is faster.
func sortKeyedRows(rows []keyedRow) []keyedRow {
	if len(rows) <= maxSparseRows || slices.ContainsFunc(rows, func(p keyedRow) bool { return p.key.Text != "" }) {
		slices.SortFunc(rows, func(a, b keyedRow) int { return a.compare(&b) })
		return rows
	}
	from, to := make([]radixRow, len(rows)), make([]radixRow, len(rows))
	for i := range rows {
		from[i] = radixRow{uint64(rows[i].key.Number) ^ signBit, rows[i].at}
	}
	for shift := 0; shift < 64; shift += digitBits {
		radixPass(from, to, shift)
		from, to = to, from
	}
	for i, row := range from {
		rows[i] = keyedRow{Key{Number: int64(row.number ^ signBit)}, row.at}
	}
	return rows
}

// signBit is flipped so that negative numbers sort first.
const signBit = 1 << 63

type radixRow struct {
	number uint64
	at     uint32
}

// radixPass copies the rows from one slice into the other, stably sorted by the digit of their number that starts at bit shift.
func radixPass(from, to []radixRow, shift int) {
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
