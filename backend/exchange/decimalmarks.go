package exchange

import (
	"strings"

	"holdfast/backend/exchange/shape"
)

// markVotes counts for a point as the decimal mark, and against it for a comma.
var markVotes = map[byte]int{'.': 1, ',': -1}

// lastGroup returns the last point or comma of a number, the digits after it, and whether the same mark occurs earlier too.
func lastGroup(number string) (mark byte, digits string, isRepeated bool) {
	at := strings.LastIndexAny(number, ".,")
	if at < 1 || !isDigits(number[at-1:at]) {
		return 0, "", false
	}
	rest := number[at+1:]
	return number[at], rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789"))], strings.IndexByte(number, number[at]) < at
}

// countDecimalMark notes what a number shows about the decimal mark of its column.
func (t *Table) countDecimalMark(column int, number string) {
	switch mark, digits, isRepeated := lastGroup(number); {
	case isRepeated:
		t.decimalMarks[column] -= markVotes[mark]
	case digits != "" && len(digits) != 3:
		t.decimalMarks[column] += markVotes[mark]
	}
}

// hasThreeDecimals reports whether a number such as 24.273 has a fraction, because the others in its column use its mark for decimals.
// Programs do not end a fraction with 0, so 1.200 has thousands. It needs the survey.
func (t *Table) hasThreeDecimals(column int, number string) bool {
	mark, digits, isRepeated := lastGroup(number)
	return len(digits) == 3 && digits[2] != '0' && !isRepeated && t.decimalMarks[column]*markVotes[mark] > 0
}

// withEvidentFraction adds a fourth decimal to a bare number that has three, so that nothing takes them for thousands.
func (t *Table) withEvidentFraction(column int, number string) string {
	if t.hasThreeDecimals(column, number) && shape.IsNumber(number) {
		return number + "0"
	}
	return number
}
