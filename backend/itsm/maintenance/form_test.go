package maintenance

import (
	"math"
	"strconv"
	"testing"
)

func FuzzParseDecimal(f *testing.F) {
	for _, text := range []string{"12,5", "-0.25", "1,000", "NaN", "Inf", "1e400", "0x10", ""} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		number, isValid := ParseDecimal(text)
		if !isValid {
			return
		}
		again, isValid := ParseDecimal(strconv.FormatFloat(number, 'f', -1, 64))
		if math.IsNaN(number) || math.IsInf(number, 0) || !isValid || again != number {
			t.Errorf("%q is read as %v, and that as %v", text, number, again)
		}
	})
}
