//holdfast:serial

package ticket

import "testing"

func TestOnlyAScoreIsARating(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int64{
		"1": 1, "1.": 1, "4\nThanks": 4, "5. Thanks!": 5, "1 - too slow": 1, "2\n1. Slow\n2. Rude": 2, "3/5": 3,
		"1. It jams\n2. Toner is empty": 0, "1. It jams": 0, "2: Yes\n\n3: No": 0, "3. Stock, bitte": 0, "2 - 3 times a day": 0,
	} {
		if got := ParseRating(text); (got == nil) != (want == 0) || got != nil && got.Mark != want {
			t.Errorf("%q is the rating %+v, want %d", text, got, want)
		}
	}
}
