package exchange

import (
	"regexp"
	"strconv"
	"strings"
)

// groupedDigits matches a whole number with or without thousands separators. No program writes "0.500" for five hundred.
const groupedDigits = `([1-9]\d{0,2}(?:[.,'’\p{Zs}]\d{3})+|\d+)`

var (
	integerPattern = regexp.MustCompile(`^(-?)` + groupedDigits + `(?:[.,]0+)?$`)
	amountPattern  = regexp.MustCompile(`^(\D*)` + groupedDigits + `(?:[.,](\d{1,2})0*)?(\D*)$`)
	// multiplier matches what would make an amount a thousand or a million times larger.
	multiplier = regexp.MustCompile(`(?i)^\p{Zs}*(k|m|t|tsd|mio|mrd|bn|keur|teur|kusd|thousand|millions?|millionen)\b`)
	nonDigit   = regexp.MustCompile(`\D`)
)

// parseInteger parses a number without a fraction, such as 1200, 1,200 or 1200.0.
func parseInteger(text string) (int64, bool) {
	m := integerPattern.FindStringSubmatch(text)
	if m == nil {
		return 0, false
	}
	n, err := strconv.ParseInt(m[1]+nonDigit.ReplaceAllString(m[2], ""), 10, 64)
	return n, err == nil
}

// parseCents parses an amount such as 1,299.00 or 1.299,00 € into cents. A minus on either side, or accounting brackets, make it
// negative.
func parseCents(text string) (int64, bool) {
	m := amountPattern.FindStringSubmatch(text)
	if m == nil || multiplier.MatchString(m[4]) {
		return 0, false
	}
	before, units, fraction, after := m[1], nonDigit.ReplaceAllString(m[2], ""), m[3], m[4]
	if strings.Trim(before, "-$€£ ") == "." && fraction == "" && len(units) <= 2 { // such as $.50
		units, fraction = "0", units
	}
	cents, err := strconv.ParseInt(units+(fraction + "00")[:2], 10, 64)
	bracketed := strings.Contains(before, "(") && strings.Contains(after, ")")
	if strings.ContainsAny(before, "-−") || strings.HasPrefix(after, "-") || bracketed {
		cents = -cents
	}
	return cents, err == nil
}
