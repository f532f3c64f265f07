package site

import "testing"

func TestARunbookIsPrintedWithItsTitleOnce(t *testing.T) {
	for text, want := range map[string]string{
		"# Reset \\*all\\* R&D routers\nCall Ben.": "Call Ben.",
		"# Before you start\nCall Ben.":            "# Before you start\nCall Ben.",
		"# routers\nCall Ben.":                     "Call Ben.",
		"Call Ben.":                                "Call Ben.",
	} {
		if got := (Runbook{Title: "Reset *all* R&D routers", Text: text}).TextBelowTitle(); got != want {
			t.Errorf("%q is printed as %q, want %q", text, got, want)
		}
	}
}
