package exchange

import (
	"strings"
	"testing"
)

func FuzzCommentsKeepEveryWord(f *testing.F) {
	f.Add("2024-03-03 12:00:00 - Eva (Work notes)\nHum\n\n03/02/2024 1:05 PM - Bo (b) (Comments (public))\r\nJam")
	f.Add("03/Apr/26 2:05 PM;bo;Jam")
	f.Fuzz(func(t *testing.T, cell string) {
		var words []string
		for _, c := range parseComments(cell) {
			if words = append(words, strings.Fields(c.written)...); !strings.Contains(c.written, c.text) {
				t.Errorf("%q has the text %q", c.written, c.text)
			}
		}
		if got := strings.Join(words, " "); got != strings.Join(strings.Fields(cell), " ") {
			t.Errorf("%q became %q", cell, got)
		}
	})
}
