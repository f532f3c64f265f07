//go:build specimen

package loan_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

// A kind that consists only of its definition can be imported and exported as a table.
func TestATableOfLoansNeedsNoLineOfCode(t *testing.T) {
	p := apptest.New(t)
	table := strings.Join([]string{
		"Loan no;Title;Borrower;Return date;Deposit;State;Tags;Notes;Created;Closed",
		"L-1;Projector;Low, Ben;24.12.2026;50,00 €;On loan;lens, heavy;Handle with care;01.12.2026;",
		"L-2;Camera;Ana Petrović;05.12.2026;;Returned;;;02.12.2026 09:30;05.12.2026 16:00",
	}, "\n")
	corrections := imports.ImportCorrections{Key: new(string)}
	*corrections.Key = "Loan no"
	if imported := p.ImportTable(t, "loan", table, corrections); imported.Result == nil || imported.Result.Create["loan"] != 2 ||
		imported.Result.Failed > 0 {
		t.Fatalf("it did %+v", imported.Plan)
	}
	want := [][]string{
		{"Number", "Title", "Borrower", "Return date", "Deposit", "Status", "Tags", "Former numbers", "Closed at", "Created"},
		{"LOA-LYO-00001", "Projector", "Ben Low", "2026-12-24", "50.00", "On loan", "lens; heavy", "L-1", "", "2026-12-01"},
		{"LOA-LYO-00002", "Camera", "Ana Petrović", "2026-12-05", "", "Returned", "", "L-2", "2026-12-05 16:00", "2026-12-02 09:30"},
	}
	columns := "&columns=number&columns=title&columns=borrower&columns=back_on&columns=deposit&columns=status&columns=tags&columns=former_numbers&columns=closed_at&columns=createdAt"
	written, got := p.ExportTable(t, "kind=loan&sort=number"+columns)
	if !apptest.EqualRows(got, want) {
		t.Errorf("it went out as\n%q\nwant\n%q", got, want)
	}
	if plan := p.ImportTable(t, "loan", table, corrections).Plan; plan.Skip != 2 || len(plan.Kept) > 0 {
		t.Errorf("the same list would do %+v, kept %v", plan, plan.Kept)
	}
	if plan := p.ImportDetected(t, written).Plan; plan.Skip != 2 || len(plan.Kept) > 0 {
		t.Errorf("its own list would do %+v, kept %v", plan, plan.Kept)
	}
	changed := strings.Replace(written, "Projector", "Projector with lamp", 1)
	if done := p.ImportDetected(t, changed); done.Result == nil || done.Result.Change != 1 {
		t.Errorf("a changed list did %+v", done.Plan)
	}
}
