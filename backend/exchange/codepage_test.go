//holdfast:serial

package exchange

import "testing"

func TestLossyCopyIsRecognised(t *testing.T) {
	for _, c := range []struct {
		text, whole string
		worn        bool
	}{
		{"Wi?Fi weak in café", "Wi‑Fi weak in café", true},
		{"Wi-Fi weak in cafe", "Wi‑Fi weak in café", true},
		{"Lukasz Zak", "Łukasz Żak", true},
		{"It's \"done\"...", "It’s “done”…", true},
		{"Great ??", "Great 👍", true},
		{"Great ?", "Great 👍", true},
		{"Preis 5 ?", "Preis 5 €", true},
		{"Wi‑Fi weak in café", "Wi?Fi weak in café", false}, // the intact text is an update
		{"Is it on?", "Is it on", false},
		{"Is it on", "Is it on?", false},
		{"café", "café", false},
		{"Printer 2", "Printer 3", false},
		{"", "é", false},
	} {
		if got := isLossyCopy(c.text, c.whole); got != c.worn {
			t.Errorf("%q is taken for a worn %q: %v", c.text, c.whole, got)
		}
	}
}
