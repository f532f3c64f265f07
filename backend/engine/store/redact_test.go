package store

import (
	"context"
	"os"
	"strings"
	"testing"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
)

const pastedPassword = "hunter2 of the router"

// permissive lets everybody do everything.
type permissive struct{}

func (permissive) Permit(record.Reader, *record.Edit) *record.Reason { return nil }
func (permissive) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}
func (permissive) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return nil
}

var incidents = record.Catalogue{{Name: "incident", Label: "Incident", Title: "title", Fields: []record.Definition{
	{Name: "title", Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
	{Name: "comments", Label: "Comments", Rule: record.RuleList, Type: record.TypeEntry},
}}}

// evaluateAndApply evaluates each tentative edit of s in its own entry and applies it to all replicas.
func evaluateAndApply(t *testing.T, s *Store, others ...*Store) {
	t.Helper()
	ctx := context.Background()
	for len(s.Pending(lyon)) > 0 {
		e := s.Pending(lyon)[0]
		at := s.Frontier(lyon)
		o, _, err := record.Evaluate(s, permissive{}, incidents, e, e.Time)
		must(t, err)
		if o.Result == record.Parked || o.Result == record.Poison {
			t.Fatalf("%s: %+v", o.Result, o.Reason)
		}
		if o.Commit = at.Commit + 1; o.Redacts != nil {
			must(t, s.PlanRedaction(ctx, lyon, o.Redacts))
		}
		raw, err := record.Encode(o)
		must(t, err)
		entry := record.Entry{
			Format: record.FormatVersion, Space: lyon, Generation: max(at.Generation, 1), EvaluatedAt: at.Commit, Time: e.Time,
			Before: at.Chain, Edits: []record.Sealed{e.Sealed}, Outcomes: [][]byte{raw},
		}
		for _, replica := range append([]*Store{s}, others...) {
			applied, err := replica.Apply(ctx, entry, RaftPosition{})
			must(t, err)
			if !applied {
				t.Fatal("an entry was refused")
			}
		}
	}
}

// filesWithPassword lists the files in the stores' folders that contain the password.
func filesWithPassword(t *testing.T, stores ...*Store) (found []string) {
	t.Helper()
	for _, s := range stores {
		found = append(found, diskfiletest.FilesContaining(t, s.cfg.Dir, "hunter2")...)
	}
	return found
}

// waitForPurge waits until the stores are purged. A replaced database is deleted only after its last reader finishes.
func waitForPurge(t *testing.T, stores ...*Store) {
	t.Helper()
	for _, s := range stores {
		must(t, s.Purge(context.Background()))
		if done, err := s.purgedCount(); err != nil || done != s.Redactions() {
			t.Fatalf("%d of %d were followed: %v", done, s.Redactions(), err)
		}
		must(t, s.Close())
	}
}

// TestErasedDataLeavesEveryDisk erases a title with its history, and a comment with its file, from two replicas. A third imports their
// state later.
func TestErasedDataLeavesEveryDisk(t *testing.T) {
	testtier.Slow(t)
	ctx := context.Background()
	cfgA, cfgB := configIn(t.TempDir(), newSigner("A")), configIn(t.TempDir(), newSigner("B"))
	a, err := Open(ctx, cfgA)
	must(t, err)
	b, err := Open(ctx, cfgB)
	must(t, err)
	id, item, other := newID(), newID(), newID()
	blob := uploadInChunks(t, a.Blobs(), []byte("a picture of "+pastedPassword), 1000)
	uploadInChunks(t, b.Blobs(), []byte("a picture of "+pastedPassword), 1000)
	save := func(drafts ...record.Draft) {
		t.Helper()
		_, err := a.Append(ctx, drafts...)
		must(t, err)
		evaluateAndApply(t, a, b)
	}
	comment := record.Draft{Space: lyon, Action: "comment", Blobs: []record.Hash{blob}, Mutations: []record.Mutation{{
		Op: record.OpAppend, Record: id, Field: "comments", Item: item,
		Value: record.Named(map[string]record.Value{"text": record.Text("It is " + pastedPassword), "blob": record.Bytes(blob[:])}),
	}}}
	save(
		draftOf(other, true, "Another ticket"),
		draftOf(id, true, "The password is "+pastedPassword),
		draftOf(id, false, "Still "+pastedPassword),
		comment,
		draftOf(other, false, "Another title"),
	)
	if len(filesWithPassword(t, a, b)) < 4 {
		t.Fatal("the password does not stand on the disks: this test would notice nothing")
	}
	digest := a.Frontier(lyon)
	why := record.Text("A password was pasted.")
	save(
		record.Draft{
			Space: lyon, Action: record.ActionRedact,
			Mutations: []record.Mutation{{Op: record.OpRedact, Record: id, Field: "title", Value: why}},
		},
		record.Draft{
			Space:     lyon,
			Action:    record.ActionRedact,
			Mutations: []record.Mutation{{Op: record.OpRedact, Record: id, Field: "comments", Item: item, Value: why}},
		},
	)
	if a.Frontier(lyon) != b.Frontier(lyon) || a.Frontier(lyon).Digest == digest.Digest || a.Redactions() != 2 {
		t.Fatalf("%+v and %+v, %d redactions", a.Frontier(lyon), b.Frontier(lyon), a.Redactions())
	}
	cfgC := configIn(t.TempDir(), newSigner("C"))
	c, err := Open(ctx, cfgC)
	must(t, err)
	if _, err := a.Commits(lyon, 2, 1<<20); !fault.Is(err, Trimmed) {
		t.Errorf("steps whose content is gone are passed on: %v", err)
	}
	if start, err := a.LogStart(lyon); start != 5 || err != nil {
		t.Errorf("the log starts at %d, %v", start, err)
	}
	transferSpace(t, a, c, 1<<20)
	waitForPurge(t, a, b, c)
	if found := filesWithPassword(t, a, b, c); len(found) > 0 {
		t.Errorf("the password stands in %v", found)
	}
	a, b, c = openStore(t, cfgA), openStore(t, cfgB), openStore(t, cfgC)
	for _, s := range []*Store{a, b, c} {
		assertErased(t, s, id, blob)
	}
	if titleOf(t, a, other) != "Another title" {
		t.Error("another record is gone")
	}
}

// An erasure whose database was already purged when the process crashed must still delete its blobs.
func TestAResumedErasureDeletesItsBlobs(t *testing.T) {
	cfg := configIn(t.TempDir(), newSigner("A"))
	s := openStore(t, cfg)
	id, item, content := newID(), newID(), []byte("a picture of "+pastedPassword)
	blob := uploadInChunks(t, s.Blobs(), content, 1000)
	_, err := s.Append(
		t.Context(),
		draftOf(id, true, "A ticket"),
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
	waitForPurge(t, s)
	must(t, os.WriteFile(s.blobs.path(blob), content, fileMode)) // as if the process had crashed before deleting it

	s = openStore(t, cfg)
	waittest.True(t, "the blob is deleted", func() bool { return !s.Blobs().Has(blob) })
}

// assertErased checks what a replica shows after both redactions, and that its chain and digest are valid.
func assertErased(t *testing.T, s *Store, id record.ID, blob record.Hash) {
	t.Helper()
	ctx := context.Background()
	state, err := s.View(id)
	must(t, err)
	items := state.Fields["comments"].Items
	if titleOf(t, s, id) != record.Removed || len(items) != 1 || items[0].Value.AsNamed()["text"].AsText() != record.Removed ||
		items[0].Value.AsNamed()["blob"].AsText() != "" {
		t.Errorf("%+v", state)
	}
	rows, err := s.History(ctx, id)
	must(t, err)
	reasons := 0
	for _, row := range rows {
		if strings.Contains(row.To.AsText()+row.From.AsText(), "hunter2") {
			t.Errorf("the history says %+v", row)
		}
		if row.Action == record.ActionRedact && row.To.AsText() == "A password was pasted." {
			reasons++
		}
	}
	if reasons != 2 {
		t.Errorf("the history gives %d reasons: %+v", reasons, rows)
	}
	wantNoFindings(t, s)
	if s.Blobs().Has(blob) || len(s.Blobs().Wanted(10)) > 0 {
		t.Error("the file is here, or wanted")
	}
	upload := newID()
	_, err = s.Blobs().AppendUpload(ctx, upload, 0, []byte("a picture of "+pastedPassword))
	must(t, err)
	if _, err := s.Blobs().FinishUpload(ctx, upload, int64(len("a picture of "+pastedPassword)), blob); !fault.Is(err, fault.Forbidden) {
		t.Errorf("the file is attached again: %v", err)
	}
	picture := "a picture of " + pastedPassword
	if _, err := s.Blobs().WriteChunk(ctx, blob, 0, int64(len(picture)), []byte(picture[:5])); !fault.Is(err, fault.Forbidden) {
		t.Errorf("the file is taken from a peer that had begun to send it: %v", err)
	}
	if _, _, err := s.Blobs().Put(ctx, strings.NewReader(picture)); !fault.Is(err, fault.Forbidden) {
		t.Errorf("the file is taken out of another folder: %v", err)
	}
	if found := filesWithPassword(t, s); len(found) > 0 {
		t.Errorf("the file is on the disk again: %v", found)
	}
}

// TestARedactionInOneRunWithItsTarget covers a node that was offline and applies both from the Raft log at once.
func TestARedactionInOneRunWithItsTarget(t *testing.T) {
	ctx := context.Background()
	a, b := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	id := newID()
	var run []record.Entry
	for _, d := range []record.Draft{
		draftOf(id, true, pastedPassword),
		{
			Space: lyon, Action: record.ActionRedact,
			Mutations: []record.Mutation{{Op: record.OpRedact, Record: id, Field: "title", Value: record.Text("why")}},
		},
		draftOf(id, false, "A new title"),
	} {
		_, err := a.Append(ctx, d)
		must(t, err)
		at := a.Frontier(lyon)
		edit := a.Pending(lyon)[0]
		evaluateAndApply(t, a)
		steps, err := a.CommitsWithRedacted(lyon, at.Commit+1, 1<<20)
		must(t, err)
		run = append(
			run,
			record.Entry{
				Format:      record.FormatVersion,
				Space:       lyon,
				Generation:  1,
				EvaluatedAt: at.Commit,
				Time:        edit.Time,
				Edits:       []record.Sealed{edit.Sealed},
				Outcomes:    [][]byte{steps[0].Outcome},
			},
		)
	}
	applied, err := b.ApplyRun(ctx, run, RaftPosition{Index: 9, Term: 1})
	if !applied || err != nil || b.Frontier(lyon) != a.Frontier(lyon) || b.RaftPosition().Index != 9 {
		t.Fatalf("%v, %v: %+v, want %+v", applied, err, b.Frontier(lyon), a.Frontier(lyon))
	}
	if steps, err := b.CommitsWithRedacted(lyon, 1, 1<<20); err != nil || len(steps) != 3 || !steps[0].Redacted || steps[1].Redacted ||
		len(steps[0].Sealed.Payload) > 0 {
		t.Errorf("%+v, %v", steps, err)
	}
	wantNoFindings(t, b)
}

// erasePassword commits a ticket whose title has the password, and then the erasure of that title, on s and the others.
func erasePassword(t *testing.T, s *Store, others ...*Store) {
	t.Helper()
	id := newID()
	_, err := s.Append(t.Context(), draftOf(id, true, pastedPassword), record.Draft{
		Space: lyon, Action: record.ActionRedact,
		Mutations: []record.Mutation{{Op: record.OpRedact, Record: id, Field: "title", Value: record.Text("A password was pasted.")}},
	})
	must(t, err)
	evaluateAndApply(t, s, others...)
}

func TestAnErasureIsPurgedAfterAnEarlierOneLeftWithItsSpace(t *testing.T) {
	cfg := configIn(t.TempDir(), newSigner("A"))
	s := openStore(t, cfg)
	erasePassword(t, s)
	must(t, s.Purge(t.Context()))
	must(t, s.Leave(t.Context(), lyon))
	must(t, s.Close())

	s = openStore(t, cfg)
	erasePassword(t, newStoreOf(t, newSigner("B")), s)
	if s.Redactions() != 2 {
		t.Errorf("the store counts %d redactions, want 2", s.Redactions())
	}
	waitForPurge(t, s)
	if found := filesWithPassword(t, s); len(found) > 0 {
		t.Errorf("the password is still in %v", found)
	}
}

func TestARestoreCountsOnlyTheRedactionsThatAreNew(t *testing.T) {
	s, other := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	erasePassword(t, s)
	commitRecords(t, other, 1)
	erasePassword(t, other)
	for range 2 {
		restoreFrom(t, other, s)
		if s.Redactions() != 2 {
			t.Fatalf("the store counts %d redactions, want its own and the restored one", s.Redactions())
		}
	}
}

func TestAPurgedCountWithoutRedactionsIsReset(t *testing.T) {
	cfg := configIn(t.TempDir(), newSigner("A"))
	s := openStore(t, cfg)
	must(t, s.SetMeta(t.Context(), purgedName, []byte{7: 1}))
	must(t, s.Close())
	s = openStore(t, cfg)
	waittest.True(t, "the purged count is reset", func() bool {
		done, err := s.purgedCount()
		return err == nil && done == 0
	})
}
