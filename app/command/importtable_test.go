package command

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

func TestUnknownValuesAreOneQuestionAndOneErrorEach(t *testing.T) {
	var out strings.Builder
	reason := i18n.Verbatim("Unknown.")
	printLineErrors(printer{Writer: &out}, []imports.ImportError{{Line: 2, Reason: reason}, {Line: 5, Reason: reason}})
	printQuestions(printer{Writer: &out}, &imports.ImportTable{
		Questions: []imports.ImportQuestion{{About: "values", Suggested: "suggested"}},
		Words:     []imports.ImportValueMapping{{Field: "status", Word: "Parked", Suggested: "on_hold", Count: 2}},
	})
	if got := out.String(); !strings.HasPrefix(got, "Line 2: Unknown.\nThe same applies to these lines: 5\nQuestion:") ||
		!strings.Contains(got, "--word 'status:Parked=on_hold'") {
		t.Errorf("it prints %s", got)
	}
}

func TestChecksumsOfImportsAreNotShown(t *testing.T) {
	if got := formatValue(map[string]any{"system": "glpi", "said:glpi": "name=1a2b"}, i18n.For("en"), nil); got != "system glpi" {
		t.Errorf("it shows %q", got)
	}
}
