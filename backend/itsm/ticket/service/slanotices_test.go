package service

import "testing"

func TestSLANoticeSummary(t *testing.T) {
	for step, want := range map[string]string{
		"75%":               "Resolution: 75% of the time used",
		"30 minutes before": "Resolution: due within 30 minutes",
		"5 minutes after":   "Resolution: overdue by 5 minutes",
		"100%":              "Resolution: overdue",
		"":                  "Resolution: overdue",
	} {
		notice := SLANotice{Clock: "resolution", Label: ClockLabels["resolution"], Step: step}
		if got := notice.summary().String(); got != want {
			t.Errorf("step %q: got %q, want %q", step, got, want)
		}
	}
}
