package exchange

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/core/money"
)

// groupedDigits matches a whole number with or without thousands separators. No program writes "0.500" for five hundred.
const groupedDigits = `([1-9]\d{0,2}(?:[.,'’\p{Zs}]\d{3})+|\d+)`

var (
	integerPattern = regexp.MustCompile(`^(-?)` + groupedDigits + `(?:[.,]0+)?$`)
	amountPattern  = regexp.MustCompile(`^(\D*)` + groupedDigits + `(?:[.,](\d{1,2})0*)?(\D*)$`)
	// multiplier matches what would make an amount a thousand or a million times larger.
	multiplier = regexp.MustCompile(`(?i)^\p{Zs}*(k|m|t|tsd|mio|mrd|bn|[kt](eur|usd|gbp|chf|dm|sek|nok|dkk)|thousand|millions?|millionen)\b`)
	// formerCurrency matches the currencies that the euro replaced. No record can have one, and their amounts are not in the base currency.
	formerCurrency = regexp.MustCompile(`(?:^|\PL)(?:DM|DEM|ATS|[öÖ]S|FF|FRF|ITL|ESP|[Pp]tas|NLG|[Hh]fl|BEF|FIM|IEP|PTE|GRD|SKK)(?:\PL|$)`)
	// thousandths splits an amount before its last separator, its first two decimals and its further ones.
	thousandths = regexp.MustCompile(`^(.*\d)([.,])(\d\d)(\d+)(\D*)$`)
	// floatNoise matches the further decimals of an amount that is exact apart from binary arithmetic.
	floatNoise = regexp.MustCompile(`^(0+$|0{8}|9{8})`)
	nonDigit   = regexp.MustCompile(`\D`)
)

// parseInteger parses a number without a fraction, such as 1200, 1,200 or 1200.0.
func parseInteger(text string) (int64, bool) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && isDigits(text) {
		return n, true
	}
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
	if m == nil || multiplier.MatchString(m[4]) || formerCurrency.MatchString(m[1]+" "+m[4]) {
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

// parseAmount is like parseCents, but reads three last digits as decimals in a workbook's number (isNumber), after another separator of
// thousands, and in a currency with three decimals, where only Tunisia writes a comma. More digits are always decimals.
// isExact is false if it has rounded them.
func parseAmount(text, currency string, isNumber bool) (cents int64, ok, isExact bool) {
	if m := thousandths.FindStringSubmatch(text); m != nil {
		units, separator := m[1][strings.IndexAny(m[1], "0123456789"):], m[2]
		isCustomary := money.Decimals(currency) == 3 && (separator == "." || currency == "TND" || units == "0")
		if !strings.Contains(units, separator) && (isNumber || isCustomary || len(m[4]) > 1 || nonDigit.MatchString(units)) {
			cents, ok = parseCents(m[1] + separator + m[3] + m[5])
			if m[4] >= "5" {
				signed, _ := parseCents(m[1] + separator + "01" + m[5]) // cents has no sign if it is 0
				cents += max(-1, min(signed, 1))
			}
			return cents, ok, floatNoise.MatchString(m[4])
		}
	}
	cents, ok = parseCents(text)
	return cents, ok, true
}

// parseScaledAmount is parseAmount for a number of cents, thousands or millions, all of whose decimals count. unit is in cents.
func parseScaledAmount(text string, unit float64, hasDecimals bool) (cents int64, ok, isExact bool) {
	fraction := "0"
	if mark, digits, isRepeated := lastGroup(text); digits != "" && !isRepeated && (hasDecimals || !loneMark.MatchString(text)) {
		at := strings.LastIndexByte(text, mark)
		text, fraction = text[:at]+string(mark)+"01"+text[at+1+len(digits):], digits // The one cent keeps the sign of -0.5.
	}
	whole, ok := parseCents(text)
	part, _ := strconv.ParseFloat("0."+fraction, 64)
	value := math.Copysign(math.Abs(float64(whole/100))+part, float64(whole)) * unit
	return int64(math.Round(value)), ok && math.Abs(value) < 1e15, math.Abs(value-math.Round(value)) < 1e-3
}
