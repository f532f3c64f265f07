package store

import (
	"context"
	"slices"
	"testing"

	"holdfast/backend/engine/record"
)

// TestChainsOfTheNewestCommits checks the hashes that reveal a replica with different commits, however far both have advanced since.
func TestChainsOfTheNewestCommits(t *testing.T) {
	ctx := context.Background()
	s := newStoreOf(t, newSigner("A"))
	var stood []record.Hash
	for range 5 {
		_, err := s.Append(ctx, draftOf(newID(), true, "A ticket"))
		must(t, err)
		commitAll(t, s)
		stood = append(stood, s.Frontier(lyon).Chain)
	}
	for most, want := range map[int][]record.Hash{0: nil, 1: stood[4:], 3: stood[2:], 5: stood, 9: stood} {
		got, err := s.Chains(ctx, lyon, most)
		must(t, err)
		if !slices.Equal(got, want) {
			t.Errorf("of %d there are %d", most, len(got))
		}
	}
	must(t, s.TrimLog(ctx, lyon, 3))
	if got, err := s.Chains(ctx, lyon, 5); err != nil || got != nil {
		t.Errorf("a log that does not begin with the space proves %d, %v", len(got), err)
	}
}
