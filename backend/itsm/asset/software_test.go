package asset_test

import (
	"testing"

	"holdfast/backend/itsm/asset"
)

func TestProgramTextRoundTrip(t *testing.T) {
	for text, program := range map[string]asset.Program{
		"Fenwick Office|2024|Pro|Fenwick": {Name: "Fenwick Office", Version: "2024", Edition: "Pro", Publisher: "Fenwick"},
		"Fenwick Office|||Fenwick":        {Name: "Fenwick Office", Publisher: "Fenwick"},
		"Fenwick Office":                  {Name: "Fenwick Office"},
	} {
		if got := program.Text(); got != text {
			t.Errorf("%+v is written as %q, want %q", program, got, text)
		}
		if got := asset.ParseProgram(text); got != program {
			t.Errorf("%q reads as %+v, want %+v", text, got, program)
		}
	}
	if got := (asset.Program{Name: " Fenwick\t|Office ", Version: "\n2024"}).Text(); got != "Fenwick Office|2024" {
		t.Errorf("a part is not one line of words: %q", got)
	}
	if got := asset.ParseProgram("Fenwick Office|2024|Pro|Fenwick|newer"); got.Publisher != "Fenwick" {
		t.Errorf("a part of a newer version disturbs: %+v", got)
	}
}
