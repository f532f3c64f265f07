package store

import (
	"testing"

	"holdfast/backend/engine/record"
)

// commitDraft saves a draft and commits it in its own space.
func commitDraft(t *testing.T, s *Store, draft record.Draft) {
	t.Helper()
	_, err := s.Append(t.Context(), draft)
	must(t, err)
	entry, err := entryOf(s.Frontier(draft.Space), s.Pending(draft.Space))
	must(t, err)
	entry.Space = draft.Space
	applied, err := s.Apply(t.Context(), entry, RaftPosition{})
	must(t, err)
	if !applied {
		t.Fatal("the entry was refused")
	}
}

func TestACachedRestrictedRecordFollowsCommitsAndIsForgottenOnLeaving(t *testing.T) {
	s, id, team := newStoreOf(t, newSigner("A")), newID(), record.RestrictedSpace("LYO", newID())
	wantPlaceholder := func(when string) {
		t.Helper()
		state, err := s.View(id)
		must(t, err)
		if state == nil || !state.IsPlaceholder() {
			t.Fatalf("%s, the record is %+v instead of its placeholder", when, state)
		}
	}
	commitDraft(t, s, record.ReservationDraft(team, record.ID{}, id, "incident"))
	wantPlaceholder("before the team's copy arrives")

	for i, title := range []string{"Dismissal", "Dismissal withdrawn"} {
		draft := draftOf(id, i == 0, title)
		draft.Space = team
		commitDraft(t, s, draft)
		first, err := s.View(id)
		must(t, err)
		second, err := s.View(id)
		must(t, err)
		if got := second.Shown("title").AsText(); got != title || first != second {
			t.Fatalf("the title is %q, want %q; served from the cache: %t", got, title, first == second)
		}
	}

	must(t, s.Leave(t.Context(), team))
	wantPlaceholder("after leaving the team")
}
