package command

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
)

// amountMax keeps an amount's hundredths exact.
const amountMax = 1e13

var pointGroupedThousands = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}\.\d{3}$`)

// parseAmount parses an amount of money with a decimal point, such as 12.50, and returns it in cents. The form is the same in every
// language, so that scripts are portable; for a user whose language groups thousands with a point, "1.800" is refused,
// because it means 1800.
func parseAmount(word string, language i18n.Locale) (cents int64, ok bool) {
	amount, err := strconv.ParseFloat(word, 64)
	if err != nil || !(math.Abs(amount) < amountMax) || language.Integer(1000) == "1.000" && pointGroupedThousands.MatchString(word) {
		return 0, false
	}
	return int64(math.Round(amount * 100)), true
}

// formatAmount gives an amount from the API, such as 450.00, the reader's decimal separator.
func formatAmount(amount string, language i18n.Locale) string {
	return strings.Replace(amount, ".", strings.Trim(language.Decimal(0, 1), "0"), 1)
}
