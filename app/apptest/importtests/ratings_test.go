package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestAChangedRowKeepsItsScaleUntilAnAnswerCorrectsIt(t *testing.T) {
	p, _, _ := apptest.NewOffice(t)
	const headings = "Risk ID,Risk,Likelihood,Impact\n"
	importSettled(t, p, "risk", headings+"R-1,Fire,10,10\nR-2,Flood,1,5\n")
	for _, c := range [][3]string{{"4", "", "2"}, {"1", "", "1"}, {"4", "", "2"}, {"1", "", "1"}, {"1", "6-to-1", "5"}} {
		var corrections imports.ImportCorrections
		if c[1] != "" {
			corrections.Answers = map[string]string{"ratings": c[1]}
		}
		p.ImportTable(t, "risk", headings+"R-2,Flood,"+c[0]+",5\n", corrections)
		p.Settle(t)
		if got := activeTitled(t, p, "Flood").Text("likelihood"); got != c[2] {
			t.Errorf("%s on the scale %q became %s, want %s", c[0], c[1], got, c[2])
		}
	}
}
