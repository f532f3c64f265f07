package link_test

import (
	"testing"

	"holdfast/backend/engine/link"
)

func TestEveryLinkTypeHasAnInverse(t *testing.T) {
	for _, meaning := range link.Types() {
		inverse, known := link.Of(meaning.Inverse)
		if !known || inverse.Inverse != meaning.Key || meaning.Label == "" {
			t.Errorf("%+v, seen from the other side: %+v", meaning, inverse)
		}
	}
	if newer, known := link.Of("of_a_newer_version"); known || newer.Inverse != "of_a_newer_version" {
		t.Errorf("%+v", newer)
	}
}
