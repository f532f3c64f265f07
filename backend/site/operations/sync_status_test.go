package operations

import (
	"testing"

	"holdfast/backend/core/i18n"
)

func TestSyncMessageIncludesDecisionCount(t *testing.T) {
	for _, c := range []struct {
		state, sentence string
		decisions       int
		want            string
	}{
		{"up_to_date", "Up to date.", 0, "Up to date."},
		{"up_to_date", "Up to date.", 1, "Everything is synced. 1 sync conflict needs a decision."},
		{"waiting", "3 changes waiting.", 2, "3 changes waiting. 2 sync conflicts need a decision."},
	} {
		if got := appendDecisionCount(c.state, i18n.Verbatim(c.sentence), c.decisions).String(); got != c.want {
			t.Errorf("%s with %d: %q, want %q", c.state, c.decisions, got, c.want)
		}
	}
}
