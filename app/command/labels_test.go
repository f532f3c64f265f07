package command

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

func TestTheImportResultNamesRecordTypesByLabel(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	kinds := kindLabels{"incident": {Label: "Incident", Plural: "Incidents"}}
	printPlan(printer{&out, i18n.For("de")}, &imports.ImportPlan{Create: map[string]int{"incident": 132}}, kinds, false)
	if want := "Störungen erstellt: 132\n"; !strings.HasPrefix(out.String(), want) {
		t.Errorf("got %q, want it to start with %q", out.String(), want)
	}
}

func TestAmountsHaveTheReadersDecimalSeparator(t *testing.T) {
	t.Parallel()
	for tag, want := range map[string]string{"en": "1450.00", "de": "1450,00"} {
		if got := formatAmount("1450.00", i18n.For(tag)); got != want {
			t.Errorf("%s: got %q, want %q", tag, got, want)
		}
	}
}
