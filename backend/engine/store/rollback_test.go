package store

import (
	"context"
	"os"
	"testing"
	"time"
)

// TestARollbackIsDetectedFromASnapshot covers a trimmed log, where no individual commit reveals what the restored copy lacks.
func TestARollbackIsDetectedFromASnapshot(t *testing.T) {
	for _, c := range []struct {
		name    string
		between []time.Duration // the times of the synced edits that the copy lacks
		taken   func(from, to *Store)
		want    bool
	}{
		{"of one space", []time.Duration{time.Hour, 2 * time.Hour}, func(from, to *Store) { transferSpace(t, from, to, 1<<20) }, true},
		{"of a node", []time.Duration{time.Hour, 2 * time.Hour}, func(from, to *Store) { restoreFrom(t, from, to) }, true},
		{
			"after a power cut took the last save", []time.Duration{time.Hour}, func(from, to *Store) { transferSpace(t, from, to, 1<<20) },
			false,
		},
		{"without work of its own", nil, func(from, to *Store) { transferSpace(t, from, to, 1<<20) }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			ctx := context.Background()
			device, others, dir := newSigner("A"), newStoreOf(t, newSigner("N")), t.TempDir()
			now := time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC)
			cfg := configIn(dir, device)
			cfg.Wall = func() time.Time { return now }
			work := func(s *Store, title string) {
				_, err := s.Append(ctx, draftOf(newID(), true, title))
				must(t, err)
				sendAll(t, s, others, device)
				commitAll(t, others)
				copyCommits(t, others, s)
			}
			s, err := Open(ctx, cfg)
			must(t, err)
			work(s, "Yesterday")
			must(t, s.Close())
			yesterday := t.TempDir()
			must(t, os.CopyFS(yesterday, os.DirFS(dir)))
			s, err = Open(ctx, cfg)
			must(t, err)
			for _, later := range c.between {
				now = now.Add(later)
				work(s, "Today")
			}
			must(t, s.Close())
			commitRecords(t, others, 60)
			must(t, others.TrimLog(ctx, lyon, others.Frontier(lyon).Commit))

			cfg.Dir = yesterday
			copied := openStore(t, cfg)
			stood := copied.Frontier(lyon).Time
			c.taken(others, copied)
			found, err := copied.LastRollback()
			must(t, err)
			if noticed := found.DetectedAt != 0; noticed != c.want || noticed && found.RestoredTo != stood {
				t.Errorf("it is noticed as %+v; the copy stood at %v", found, stood)
			}
			if copied.Frontier(lyon) != others.Frontier(lyon) {
				t.Errorf("it stands at %+v", copied.Frontier(lyon))
			}
		})
	}
}
