package store

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
)

// largeConfig returns the configuration of a store that puts its purges off like a large one.
func largeConfig(dir string) Config {
	cfg := configIn(dir, newSigner("A"))
	cfg.purgeDelay = func(int64) time.Duration { return PurgeDelayMax }
	return cfg
}

// duringCopy returns a context that calls do when a purge first checks it, which is while it copies the database.
func duringCopy(t *testing.T, do func()) context.Context {
	called := false
	t.Cleanup(func() {
		if !called {
			t.Error("the purge copied too few rows to be interrupted")
		}
	})
	return interruptingContext{context.Background(), sync.OnceFunc(func() { called = true; do() })}
}

type interruptingContext struct {
	context.Context
	interrupt func()
}

func (c interruptingContext) Err() error {
	c.interrupt()
	return c.Context.Err()
}

// storeAwaitingPurge returns a store with an erased password that is still on its disk, and enough rows for duringCopy.
func storeAwaitingPurge(t *testing.T) *Store {
	s := openStore(t, largeConfig(t.TempDir()))
	commitRecords(t, s, pacerStepRows)
	erasePassword(t, s)
	must(t, s.Settle(t.Context()))
	if len(filesWithPassword(t, s)) == 0 || !s.Health().PurgeWaiting {
		t.Fatal("the password is not waiting for its purge")
	}
	return s
}

func rowsWithoutPurgeCounts(t *testing.T, s *Store) map[string]string {
	r, err := s.reader()
	must(t, err)
	defer r.close()
	rows := map[string]string{}
	must(t, scan(r.txn, nil, func(key, value []byte) error {
		rows[string(key)] = string(value)
		return nil
	}))
	delete(rows, string(metaKey(purgedName)))
	delete(rows, string(metaKey(copiesPurgedName)))
	return rows
}

func TestThePurgeDelayGrowsWithTheDatabase(t *testing.T) {
	for size, want := range map[int64]time.Duration{
		0: 0, 7 << 20: 0, 12 << 20: time.Minute, 120 << 20: 10 * time.Minute, 1 << 40: 15 * time.Minute,
	} {
		if got := purgeDelay(size); got != want {
			t.Errorf("%d bytes wait for %v, want %v", size, got, want)
		}
	}
}

func TestAPurgeKeepsWhatIsWrittenWhileItCopies(t *testing.T) {
	s, tentative := storeAwaitingPurge(t), newID()
	must(t, s.SetMeta(t.Context(), "deleted", []byte("soon")))
	changes := s.Subscribe(0)
	defer changes.Close()
	var want map[string]string
	must(t, s.Purge(duringCopy(t, func() {
		commitRecords(t, s, finalRowsMax)
		must(t, s.TrimLog(t.Context(), lyon, 10))
		must(t, s.SetMeta(t.Context(), "deleted", nil))
		_, err := s.Append(t.Context(), draftOf(tentative, true, "Saved meanwhile"))
		must(t, err)
		want = rowsWithoutPurgeCounts(t, s)
	})))
	if got := rowsWithoutPurgeCounts(t, s); !maps.Equal(got, want) {
		t.Errorf("the copy has %d rows, which differ from the %d of the original", len(got), len(want))
	}
	for purged := false; !purged; {
		set := <-changes.C()
		if purged = set.Purged; set.Everything {
			t.Error("subscribers must read everything again")
		}
	}
	if s.Health().PurgeWaiting || s.LastPurge() != (PurgeResult{Redactions: 1}) {
		t.Errorf("the purge is not reported as done: %+v", s.LastPurge())
	}
	must(t, s.Close())
	if found := filesWithPassword(t, s); len(found) > 0 {
		t.Errorf("the password is in %v", found)
	}
	s = openStore(t, s.cfg)
	if wantNoFindings(t, s); titleOf(t, s, tentative) != "Saved meanwhile" {
		t.Error("an edit was lost")
	}
}

func TestAPurgeKeepsWhatIsWrittenJustBeforeItSwitches(t *testing.T) {
	s := storeAwaitingPurge(t)
	w, folder, err := s.beginRewrite(purgePlan(1))
	must(t, err)
	defer w.end()
	fresh, err := openDatabase(&s.cfg, folder)
	must(t, err)
	w.copier = rowCopier{fresh: fresh, diskGuard: s.diskGuard}
	must(t, w.copyAll(t.Context()))
	must(t, w.catchUp())
	commitRecords(t, s, 1)
	want := rowsWithoutPurgeCounts(t, s)
	must(t, w.switchUnnoticed())
	if s.db != fresh || !maps.Equal(rowsWithoutPurgeCounts(t, s), want) {
		t.Error("the copy is not current, or differs from the original")
	}
}

func TestAnErasureDuringAPurgeGetsAPurgeOfItsOwn(t *testing.T) {
	s := storeAwaitingPurge(t)
	must(t, s.Purge(duringCopy(t, func() { erasePassword(t, s) })))
	if !s.Health().PurgeWaiting || s.LastPurge().Redactions != 1 {
		t.Errorf("the second erasure passes for purged: %+v", s.LastPurge())
	}
	waitForPurge(t, s)
	if found := filesWithPassword(t, s); len(found) > 0 {
		t.Errorf("the password is in %v", found)
	}
}

func TestAPurgeDoesNotBringBackASpaceThatIsLeftMeanwhile(t *testing.T) {
	s := storeAwaitingPurge(t)
	must(t, s.Purge(duringCopy(t, func() { must(t, s.Leave(t.Context(), lyon)) })))
	must(t, s.Close())
	if folders, err := os.ReadDir(filepath.Join(s.cfg.Dir, databasesName)); err != nil || len(folders) != 1 {
		t.Errorf("the databases are %v, %v", folders, err)
	}
	if at := openStore(t, s.cfg).Frontier(lyon); at.Commit != 0 {
		t.Errorf("the space is back at %+v", at)
	}
}

func TestAPurgeThatWasPutOffOrInterruptedRunsAtTheNextStart(t *testing.T) {
	s, waiting, copying := storeAwaitingPurge(t), t.TempDir(), t.TempDir()
	must(t, copyOpenStore(waiting, s.cfg.Dir))
	must(t, s.Purge(duringCopy(t, func() { must(t, copyOpenStore(copying, s.cfg.Dir)) })))
	for _, dir := range []string{waiting, copying} {
		killed := openStore(t, largeConfig(dir))
		waittest.Len(t, "files with the password", 0, func() []string { return filesWithPassword(t, killed) })
		if killed.Frontier(lyon) != s.Frontier(lyon) {
			t.Errorf("the store is at %+v, want %+v", killed.Frontier(lyon), s.Frontier(lyon))
		}
	}
}

func TestAnErasedFileDoesNotWaitForThePurge(t *testing.T) {
	s, id, item := openStore(t, largeConfig(t.TempDir())), newID(), newID()
	blob := uploadInChunks(t, s.Blobs(), []byte("a picture"), 1000)
	_, err := s.Append(t.Context(), draftOf(id, true, "A ticket"),
		record.Draft{Space: lyon, Action: "comment", Blobs: []record.Hash{blob}, Mutations: []record.Mutation{{
			Op: record.OpAppend, Record: id, Field: "comments", Item: item,
			Value: record.Named(map[string]record.Value{"text": record.Text("See the file"), "blob": record.Bytes(blob[:])}),
		}}},
		record.Draft{Space: lyon, Action: record.ActionRedact, Mutations: []record.Mutation{{
			Op: record.OpRedact, Record: id, Field: "comments", Item: item, Value: record.Text("It shows a password."),
		}}},
	)
	must(t, err)
	evaluateAndApply(t, s)
	waittest.True(t, "the blob is deleted", func() bool { return !s.Blobs().Has(blob) })
	if !s.Health().PurgeWaiting {
		t.Error("the database was purged at once")
	}
}

func TestAFailedPurgeIsReportedUntilOneSucceeds(t *testing.T) {
	s := storeAwaitingPurge(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Purge(ctx); !fault.Is(err, fault.Unavailable) || s.LastPurge().Err == nil {
		t.Errorf("the purge returned %v, and its result is %+v", err, s.LastPurge())
	}
	must(t, s.Purge(t.Context()))
	if last := s.LastPurge(); last != (PurgeResult{Redactions: 1}) {
		t.Errorf("the result is %+v", last)
	}
}

func TestChangedAfterNamesAnErasedRecordAndGivesUpWhenEverythingChanges(t *testing.T) {
	s := storeAwaitingPurge(t)
	before := s.Revision()
	erasePassword(t, s)
	must(t, s.Purge(t.Context()))
	ids, ok := s.ChangedAfter(before)
	if !ok || len(ids) != 1 || titleOf(t, s, ids[0]) != record.Removed {
		t.Errorf("%v changed (%v), want the erased record", ids, ok)
	}
	must(t, s.Leave(t.Context(), lyon))
	for range 2 {
		if ids, ok := s.ChangedAfter(before); ok {
			t.Errorf("only %v changed, although a space was left", ids)
		}
		must(t, s.SetMeta(t.Context(), "a", []byte("b")))
	}
}

func TestTheChangeLogForgetsItsOldestRevisions(t *testing.T) {
	s := &Store{revision: 3}
	for revision := range s.revision {
		s.changes.add(revision+1, slices.Repeat([]record.ID{{byte(revision + 1)}}, changeLogSizeMax*2/5))
	}
	if ids, ok := s.ChangedAfter(1); !ok || !slices.Equal(ids, []record.ID{{2}, {3}}) {
		t.Errorf("%v changed after revision 1 (%v)", ids, ok)
	}
	if _, ok := s.ChangedAfter(0); ok {
		t.Error("the first revision is still known")
	}
}

// The log's start is trimmed, so the hashes can only come from a checkpoint that was stored.
func TestAnErasureFindsItsChainHashesWithoutReadingTheWholeLog(t *testing.T) {
	s, id := newStoreOf(t, newSigner("A")), newID()
	commitRecords(t, s, checkpointInterval+1)
	before := s.Frontier(lyon).Chain
	_, err := s.Append(t.Context(), draftOf(id, true, pastedPassword))
	must(t, err)
	evaluateAndApply(t, s)
	must(t, s.TrimLog(t.Context(), lyon, checkpointInterval))
	erasure := record.Redaction{Record: id, Field: "title"}
	must(t, s.PlanRedaction(t.Context(), lyon, &erasure))
	want := record.RedactedCommit{Number: checkpointInterval + 2, Before: before, After: s.Frontier(lyon).Chain}
	if !slices.Equal(erasure.Commits, []record.RedactedCommit{want}) {
		t.Errorf("the erasure lists %+v, want %+v", erasure.Commits, want)
	}
}
