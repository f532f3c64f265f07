package itsm_test

import (
	"testing"

	"holdfast/backend/engine/link"
	"holdfast/backend/itsm"
)

// What records of two kinds mostly are to each other says one of them, for both sides.
func TestWhatRecordsMostlyAreToEachOther(t *testing.T) {
	kinds := itsm.Kinds()
	for _, kind := range kinds {
		for other, as := range kind.LinkedAs {
			to, known := kinds.Kind(other)
			meaning, meant := link.Of(as)
			if !known || !meant {
				t.Errorf("%s: %s %s", kind.Name, as, other)
				continue
			}
			if link.DefaultType(&kind, to) != as || link.DefaultType(to, &kind) != meaning.Inverse {
				t.Errorf("%s and %s: %s, %s", kind.Name, other, link.DefaultType(&kind, to), link.DefaultType(to, &kind))
			}
		}
	}
	for _, c := range [][3]string{
		{"problem", "incident", "causes"}, {"incident", "problem", "caused_by"}, {"incident", "article", "explained_in"},
		{"problem", "article", "explained_in"}, {"incident", "asset", "relates_to"}, {"incident", "incident", "relates_to"},
	} {
		one, _ := kinds.Kind(c[0])
		other, _ := kinds.Kind(c[1])
		if got := link.DefaultType(one, other); got != c[2] {
			t.Errorf("%s to %s: %s, want %s", c[0], c[1], got, c[2])
		}
	}
}
