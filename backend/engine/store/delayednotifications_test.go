package store

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

// countNotifications reads change sets until count distinct records were published, and returns how often each was.
func countNotifications(t *testing.T, from *Subscription, count int) map[record.ID]int {
	t.Helper()
	told, patience := map[record.ID]int{}, time.After(time.Minute)
	for len(told) < count {
		select {
		case set := <-from.C():
			for _, id := range set.Records {
				told[id]++
			}
		case <-patience:
			t.Fatalf("%d of %d records were told", len(told), count)
		}
	}
	return told
}

func newRecordDrafts(count int) (drafts []record.Draft, ids []record.ID) {
	for range count {
		ids = append(ids, newID())
		drafts = append(drafts, draftOf(ids[len(ids)-1], true, "Imported"))
	}
	return drafts, ids
}

// An import's records are published once, when they are committed. An interactive save in between is published immediately.
func TestABulkSaveIsPublishedWhenCommitted(t *testing.T) {
	s := openStore(t, configIn(t.TempDir(), newSigner("A")))
	changes := s.Subscribe(16)
	defer changes.Close()
	drafts, ids := newRecordDrafts(3 * bulkSaveEdits)
	_, err := s.Append(t.Context(), drafts...)
	must(t, err)
	if set := <-changes.C(); len(set.Records) > 0 || set.Pending != len(ids) {
		t.Errorf("%d records are told at once, and %d edits are said to wait", len(set.Records), set.Pending)
	}
	own := newID()
	_, err = s.Append(t.Context(), draftOf(own, true, "Made by hand"))
	must(t, err)
	if set := <-changes.C(); !slices.Equal(set.Records, []record.ID{own}) {
		t.Errorf("told are %v, want what was made by hand", set.Records)
	}
	commitAll(t, s)
	told := countNotifications(t, changes, len(ids)+1)
	for _, id := range ids {
		if told[id] != 1 {
			t.Fatalf("a record is told %d times", told[id])
		}
	}
}

func TestAnUncommittedBulkSaveIsPublishedEventually(t *testing.T) {
	s := openStore(t, configIn(t.TempDir(), newSigner("A")))
	changes := s.Subscribe(16)
	defer changes.Close()
	drafts, ids := newRecordDrafts(2 * bulkSaveEdits)
	_, err := s.Append(t.Context(), drafts...)
	must(t, err)
	told := countNotifications(t, changes, len(ids))
	for _, id := range ids {
		if told[id] != 1 {
			t.Fatalf("a record is told %d times", told[id])
		}
	}
}
