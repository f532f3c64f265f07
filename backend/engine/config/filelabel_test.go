package config_test

import (
	"testing"

	"holdfast/backend/engine/config"
)

func TestLabelOfReadsOnlyTheTopLevelLabel(t *testing.T) {
	for text, want := range map[string]string{
		"label: New laptop\nkind: request\n":               "New laptop",
		"\ufefflabel: \"Printer: toner\" # note\r\n":       "Printer: toner",
		"questions:\n  label: Model\nlabel: Phone\nbad: [": "Phone",
		"roles:\n  - label: Technician\n":                  "",
		"label: [\n":                                       "",
	} {
		if got := config.LabelOf(text); got != want {
			t.Errorf("LabelOf(%q) = %q, want %q", text, got, want)
		}
	}
}
