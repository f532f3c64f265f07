//holdfast:serial

package module_test

import (
	"encoding/json"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// A typical office spreadsheet of contracts is imported with its new suppliers, and importing it again changes nothing.
func TestContractListIsImported(t *testing.T) {
	p := apptest.New(t)
	list := strings.Join([]string{
		"Vertrag;Lieferant;Beginn;Ende;Kündigungsfrist;Ohne Kündigung;Preis;Zahlweise;Status",
		"Reinigung;Northwave;01.02.2026;31.01.2028;3;er endet;1.200,00 €;monatlich;Läuft",
		"Feuerlöscher;Brightline;01.02.2026;31.05.2027;3;;300,00;jährlich;Entwurf",
	}, "\n")
	if imported := p.ImportTable(t, "contract", list, imports.ImportCorrections{}); imported.Result == nil ||
		imported.Result.Create["contract"] != 2 || imported.Result.Create["supplier"] != 2 {
		t.Fatalf("it did %+v %+v", imported.Plan, imported.Result)
	}
	var found site.RecordList
	waittest.For(t, "the two imported contracts", func() (any, bool) {
		_, body := p.Fetch(t, "/records?kind=contract&view=all&sort=title")
		return string(body), json.Unmarshal(body, &found) == nil && found.Total == 2
	})
	for i, want := range []map[string]string{
		{"title": "Feuerlöscher", "supplier": "Brightline", "status": "Draft", "yearly_cost": "300.00"},
		{"title": "Reinigung", "supplier": "Northwave", "status": "Active", "renewal": "No renewal", "yearly_cost": "14400.00"},
	} {
		for field, value := range want {
			if got := found.Records[i].Display[field]; got != value {
				t.Errorf("%s: %s is %q, want %q", want["title"], field, got, value)
			}
		}
	}
	if plan := p.ImportTable(t, "contract", list, imports.ImportCorrections{}).Plan; plan.Skip != 2 || len(plan.Kept) > 0 {
		t.Errorf("the same list would do %+v, kept %v", plan, plan.Kept)
	}
}
