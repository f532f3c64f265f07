package store

import (
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

// saveImport saves an import that is large enough to be overtaken, and returns its records.
func saveImport(t *testing.T, s *Store) []record.ID {
	t.Helper()
	drafts, ids := newRecordDrafts(bulkSaveEdits)
	for i := range drafts {
		drafts[i].Action, drafts[i].Author = record.ActionImport, record.ID{7}
		drafts[i].Mutations[1].Value = record.Text(strings.Repeat("x", 2*importBacklogBytes/bulkSaveEdits))
	}
	_, err := s.Append(t.Context(), drafts...)
	must(t, err)
	return ids
}

func saveAsPerson(t *testing.T, s *Store, draft record.Draft) record.EditID {
	t.Helper()
	draft.Author = record.ID{8}
	ids, err := s.Append(t.Context(), draft)
	must(t, err)
	return ids[0]
}

func TestOnlyIndependentEditsGoAheadOfAnImport(t *testing.T) {
	for name, dependent := range map[string]func(imported record.ID) record.Draft{
		"an edit of an imported record": func(imported record.ID) record.Draft { return draftOf(imported, false, "Edited") },
		"a reference to one": func(imported record.ID) record.Draft {
			draft := draftOf(newID(), true, "Child")
			draft.Mutations[1].Value = record.Ref(imported)
			return draft
		},
	} {
		t.Run(name, func(t *testing.T) {
			later := configIn(t.TempDir(), newSigner("B")) // within one millisecond, the laptop's edits could sort before the leader's
			later.Wall = func() time.Time { return time.Now().Add(time.Second) }
			leader, laptop := newStoreOf(t, newSigner("A")), openStore(t, later)
			imported := saveImport(t, leader)
			want := []record.EditID{saveAsPerson(t, leader, draftOf(newID(), true, "Independent"))}
			saveAsPerson(t, laptop, dependent(imported[0]))
			saveAsPerson(t, laptop, draftOf(newID(), true, "Later"))
			sendAll(t, laptop, leader, newSigner("B"))
			var got []record.EditID
			for _, e := range leader.PendingAheadOfImports(lyon) {
				got = append(got, e.ID)
			}
			if leader.PendingIn(lyon) != len(imported)+3 || !slices.Equal(got, want) {
				t.Errorf("of %d tentative edits, %v go ahead, want %v", leader.PendingIn(lyon), got, want)
			}
		})
	}
}

func TestOnlyTheChangesOfAnImportAreBulk(t *testing.T) {
	s := newStoreOf(t, newSigner("A"))
	changes := s.Subscribe(16)
	defer changes.Close()
	saveImport(t, s)
	if set := <-changes.C(); !set.IsBulk {
		t.Error("the import is not marked as bulk")
	}
	id := newID()
	saveAsPerson(t, s, draftOf(id, true, "Urgent"))
	for set := range changes.C() {
		if slices.Contains(set.Records, id) {
			if set.IsBulk {
				t.Error("a person's save is marked as bulk")
			}
			return
		}
	}
}
