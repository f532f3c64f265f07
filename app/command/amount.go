package command

import (
	"math"
	"regexp"
	"strconv"
)

// amountMax keeps an amount's hundredths exact.
const amountMax = 1e13

var germanThousands = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}\.\d{3}$`)

// parseAmount reads an amount with a decimal point as hundredths. The form is the same in every language, so that scripts are portable;
// on a German computer "1.800" is refused, because whoever typed it there means 1800.
func parseAmount(word, language string) (cents int64, ok bool) {
	amount, err := strconv.ParseFloat(word, 64)
	if err != nil || !(math.Abs(amount) < amountMax) || language == "de" && germanThousands.MatchString(word) {
		return 0, false
	}
	return int64(math.Round(amount * 100)), true
}
