package portal

import (
	"slices"
	"strings"
	"testing"
)

func TestAQueryIsCorrectedToKnownWords(t *testing.T) {
	known := []string{"printer", "laptop", "passwort", "passwörter", "form", "from", "rechnung", "x1y2"}
	isKnown := func(word string) bool {
		return slices.ContainsFunc(known, func(one string) bool { return strings.HasPrefix(one, word) })
	}
	for text, want := range map[string]string{
		"my Pritner is broken": "printer broken", "laptpo": "laptop", "Passwörter": "passwort", "Rechnungen": "rechnung",
		"printers": "printer", "printer": "", "form": "", "xy12": "", "unheard": "", "": "",
	} {
		if got := corrected(text, isKnown); got != want {
			t.Errorf("%q is corrected to %q, want %q", text, got, want)
		}
	}
}
