package moneytest

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/format/tabular"
)

func (w *world) assertPrices(t *testing.T, want string) {
	t.Helper()
	w.Settle(t)
	if _, rows := w.ExportTable(t, "kind=asset&sort=title&columns=name&columns=price&columns=currency"); fmt.Sprint(rows[1:]) != want {
		t.Errorf("the prices are %v, want %s", rows[1:], want)
	}
}

func TestAnAmbiguousSymbolIsAskedAboutOnce(t *testing.T) {
	w, table := newWorld(t, dollar), "Asset tag,Name,Price\nM-1,A,\"¥158,000\"\nM-2,B,¥5\nM-3,C,$1.50\nM-4,D,$2 CAD\nM-5,E,12 all in\n"
	var asked []string
	for _, question := range w.PlanImport(t, table).Table.Questions {
		if question.About == "yen" || question.About == "dollar" {
			asked = append(asked, fmt.Sprintf("%s=%s(%s)", question.About, question.Answer, question.Suggested))
		}
	}
	if fmt.Sprint(asked) != "[yen=(JPY) dollar=USD()]" {
		t.Errorf("the questions are %v", asked)
	}
	w.ImportTable(t, "asset", table, imports.ImportCorrections{Answers: map[string]string{"yen": "CNY"}})
	w.assertPrices(t, "[[A 158000.00 CNY] [B 5.00 CNY] [C 1.50 USD] [D 2.00 CAD] [E 12.00 USD]]")
}

func TestASymbolIsAQuestionAndOtherDoubtsAboutAnAmountAreWarnings(t *testing.T) {
	w := newWorld(t, euro)
	table := "Asset tag,Name,Price,Currency\nM-1,A,KWD 1.234,\nM-2,B,€5,USD\nM-3,C,$7,\nM-4,D,¥8,\nM-5,E,KWD 1.995,\n"
	planned := w.PlanImport(t, table)
	var asked, warnings []string
	for _, question := range planned.Table.Questions {
		if question.Answer == "" {
			asked = append(asked, question.About)
		}
	}
	if fmt.Sprint(asked) != "[dollar yen]" {
		t.Errorf("the open questions are %v", asked)
	}
	planned = w.ConfirmImport(t, planned)
	for _, warning := range planned.Plan.Warnings {
		warnings = append(warnings, warning.Cause+":"+warning.Currency)
	}
	if fmt.Sprint(warnings) != "[third_decimal: mixed_currencies:USD]" {
		t.Errorf("the warnings are %v", warnings)
	}
	w.RunImport(t, planned.ID)
	w.assertPrices(t, "[[A 1.23 KWD] [B 5.00 USD] [C 7.00 USD] [D 8.00 JPY] [E 2.00 KWD]]")

	differences := w.PlanImport(t, "Asset tag,Name,Price\nM-3,C,£6\n").Plan.Differences
	apptest.AssertContains(t, fmt.Sprintf("%+v", differences), "Here:7.00 There:6.00 Kept:false HereCurrency:USD ThereCurrency:GBP")
}

func TestAForeignAmountMovesNoColumnOfAnExport(t *testing.T) {
	w := newWorld(t, euro)
	id := w.asset(t, "A", 100, nil, nil)
	for _, query := range []string{"kind=asset", "kind=asset&columns=price&columns=name"} {
		var headings []string
		for _, currency := range []string{"EUR", "JPY"} {
			w.Set(t, id, "currency", currency)
			w.Settle(t)
			_, rows := w.ExportTable(t, query)
			headings = append(headings, strings.Join(rows[0], ","))
		}
		if !strings.HasPrefix(headings[1], headings[0]) {
			t.Errorf("the headings change: %q", headings)
		}
	}
}

func TestAnUpdateChangesTheCurrencyOnlyWithAllAmounts(t *testing.T) {
	w := newWorld(t, euro)
	w.ImportDetected(t, "Asset tag,Name,Price,Residual value\nM-1,A,€100,\nM-2,B,€100,€10\nM-3,C,£100,\n")
	w.ImportDetected(t, "Asset tag,Name,Price\nM-1,A,£80\nM-2,B,£80\nM-3,C,€100\n")
	w.assertPrices(t, "[[A 80.00 GBP] [B 100.00 EUR] [C 100.00 EUR]]")
	file, _ := w.ExportTable(t, "kind=asset")
	if plan := w.PlanImport(t, file).Plan; plan.Change+plan.Failed+len(plan.Create) > 0 {
		t.Errorf("the site's own export would change it: %+v", plan)
	}
}

func TestAWorkbookNamesCurrenciesInItsNumberFormats(t *testing.T) {
	row := append(tabular.TextCells("M-1", "A"), tabular.NumberCell(new(1249.5), 2, "£"))
	sheet := tabular.Sheet{Name: "Assets", Headings: []string{"Asset tag", "Name", "Price"}, Rows: [][]tabular.Cell{row}}
	var file strings.Builder
	if err := tabular.WriteSheets(&file, []tabular.Sheet{sheet}); err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, euro)
	w.ImportDetected(t, file.String())
	w.assertPrices(t, "[[A 1249.50 GBP]]")
}
