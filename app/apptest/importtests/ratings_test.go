package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestAnUnchangedRowKeepsItsRatings(t *testing.T) {
	const headings, row, others = "Risk ID,Risk,Likelihood,Impact\n", "R-3,Leaver,3,3\n", "R-1,Fire,10,10\nR-2,Flood,1,5\n"
	const part, whole = headings + row, headings + row + others
	for want, files := range map[string][2]string{"22": {whole, part}, "33": {part, whole}} {
		ana, ben, _ := apptest.NewOffice(t)
		makeAdministrator(t, ana, ben)
		importSettled(t, ana, "risk", files[0])
		ben.CatchUpWith(t, ana)
		for _, p := range []*apptest.App{ben, ana, ben, ana} { // Only Ana's device has saved the first mapping.
			p.CatchUpWith(t, ana)
			plan := importSettled(t, p, "risk", files[1]).Plan
			if risk := activeTitled(t, p, "Leaver"); plan.Change > 0 || risk.Text("likelihood")+risk.Text("risk_impact") != want {
				t.Fatalf("want the ratings %s, got the changes %+v", want, plan.Differences)
			}
		}
	}
}

func TestAChangedRowKeepsItsScaleUntilAnAnswerCorrectsIt(t *testing.T) {
	p, _, _ := apptest.NewOffice(t)
	const headings = "Risk ID,Risk,Likelihood,Impact\n"
	importSettled(t, p, "risk", headings+"R-1,Fire,10,10\nR-2,Flood,1,5\n")
	for _, c := range [][3]string{{"4", "", "2"}, {"1", "", "1"}, {"4", "", "2"}, {"1", "", "1"}, {"1", "6-to-1", "5"}} {
		p.ImportTable(t, "risk", headings+"R-2,Flood,"+c[0]+",5\n", imports.ImportCorrections{Answers: map[string]string{"ratings": c[1]}})
		p.Settle(t)
		if got := activeTitled(t, p, "Flood").Text("likelihood"); got != c[2] {
			t.Errorf("%s on the scale %q became %s, want %s", c[0], c[1], got, c[2])
		}
	}
}
