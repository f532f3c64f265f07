package command

import (
	"strings"
	"testing"

	"holdfast/backend/exchange/imports"
)

func TestTheImportPlanPrintsDatesWithoutATime(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	printPlan(printer{Writer: &out}, &imports.ImportPlan{Change: 1, Differences: []imports.ImportDifference{
		{Label: "Warranty until", Day: true, There: "2028-01-31T00:00:00+01:00"}, {Label: "Start", There: "2028-01-31T10:00:00Z"},
	}}, nil, false)
	for _, want := range []string{`Warranty until: from “” to “2028-01-31”`, `Start: from “” to “2028-01-31T10:00:00Z”`} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing in %s", want, out.String())
		}
	}
}
