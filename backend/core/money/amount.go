// Package money holds an amount together with its currency. It has no arithmetic: amounts are added only after finance.Rates has
// converted them to one currency at the rate of a day.
package money

import (
	"cmp"
	"fmt"
	"strings"

	"holdfast/backend/core/i18n"
)

// Scale is the number of stored units in one unit of any currency, however many decimals that currency has.
const Scale = 100

// Amount is an amount of money.
type Amount struct {
	Hundredths int64
	Currency   string // as Code returns it; empty only if the organisation has configured none
}

// Number formats the amount without its currency, but with that currency's decimals. It never hides a fraction.
func (a Amount) Number(locale i18n.Locale) string {
	decimals := Decimals(a.Currency)
	if a.Hundredths%Scale != 0 {
		decimals = max(decimals, 2)
	}
	return locale.Decimal(float64(a.Hundredths)/Scale, decimals)
}

// Format formats the amount for people, such as "1,249.00 USD" or "158,000 JPY".
func (a Amount) Format(locale i18n.Locale) string {
	return strings.TrimSpace(a.Number(locale) + " " + a.Currency)
}

// Plain formats hundredths for programs, with a point and two decimals: 1250 becomes 12.50.
func Plain(hundredths int64) string {
	if hundredths < 0 {
		return fmt.Sprintf("-%d.%02d", -(hundredths / Scale), -(hundredths % Scale))
	}
	return fmt.Sprintf("%d.%02d", hundredths/Scale, hundredths%Scale)
}

// Unit returns the smallest amount of a currency that can be stored, in hundredths: 1, or Scale for a currency without decimals.
func Unit(currency string) int64 {
	if Decimals(currency) == 0 {
		return Scale
	}
	return 1
}

// Round rounds hundredths to a multiple of a Unit, halves away from zero. A unit of zero counts as 1.
func Round(hundredths, unit int64) int64 {
	unit = max(unit, 1)
	return (hundredths + unit/2*int64(cmp.Compare(hundredths, 0))) / unit * unit
}
