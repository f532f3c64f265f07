package i18n_test

import (
	"testing"

	"holdfast/backend/core/i18n"
)

// An open approval is matched to its rule by the label that it was stored with.
func TestAStoredLabelStillNamesItsRewordedTerm(t *testing.T) {
	for _, c := range []struct {
		stored, label string
		want          bool
	}{
		{"A colleague", "Peer approval", true},
		{"Whoever can be reached", "Available change managers", true},
		{"Our board", "Our board", true},
		{"A colleague", "Change management", false},
		{"Our board", "Their board", false},
	} {
		if got := i18n.IsLabelOf(c.stored, c.label); got != c.want {
			t.Errorf("IsLabelOf(%q, %q) = %v", c.stored, c.label, got)
		}
	}
}
