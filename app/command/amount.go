package command

import (
	"math"
	"regexp"
	"strconv"
)

// amountMax keeps an amount's hundredths exact.
const amountMax = 1e13

var germanThousands = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}\.\d{3}$`)

// parseAmount parses an amount of money with a decimal point, such as 12.50, and returns it in cents. The form is the same in every
// language, so that scripts are portable; for the language "de", "1.800" is refused, because whoever typed it means 1800.
func parseAmount(word, language string) (cents int64, ok bool) {
	amount, err := strconv.ParseFloat(word, 64)
	if err != nil || !(math.Abs(amount) < amountMax) || language == "de" && germanThousands.MatchString(word) {
		return 0, false
	}
	return int64(math.Round(amount * 100)), true
}
