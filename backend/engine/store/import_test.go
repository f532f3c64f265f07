package store

import (
	"bytes"
	"context"
	"testing"
	"testing/synctest"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// TestAnInterruptedFirstSyncResumes closes the receiving store halfway through.
func TestAnInterruptedFirstSyncResumes(t *testing.T) {
	ctx := context.Background()
	from := newStoreOf(t, newSigner("A"))
	commitRecords(t, from, 200)
	dir, device := t.TempDir(), newSigner("B")
	to, err := Open(ctx, configIn(dir, device))
	must(t, err)
	snapshot, err := from.SnapshotSpace(ctx, lyon, 10)
	must(t, err)
	defer snapshot.Close()
	in, err := to.ImportSpace(ctx, snapshot.Frontier())
	must(t, err)
	for range 5 {
		chunk, err := snapshot.Next(in.After(), 5<<10)
		must(t, err)
		must(t, in.Add(ctx, chunk))
	}
	stood := in.After()
	if to.Frontier(lyon).Commit != 0 || len(to.Frontiers()) != 0 {
		t.Error("half of a space is seen")
	}
	must(t, to.EachView(ctx, func(*record.State) error { t.Error("half of a space is seen"); return nil }))
	must(t, to.Close())

	to = openStore(t, configIn(dir, device))
	in, err = to.ImportSpace(ctx, snapshot.Frontier())
	must(t, err)
	if !bytes.Equal(in.After(), stood) {
		t.Fatalf("it stands at %x and stood at %x", in.After(), stood)
	}
	finishImport(t, snapshot, in)
	if to.Frontier(lyon) != from.Frontier(lyon) {
		t.Errorf("%v against %v", to.Frontier(lyon), from.Frontier(lyon))
	}
	wantNoFindings(t, to)
	if _, err := to.ImportSpace(ctx, snapshot.Frontier()); !fault.Is(err, fault.Conflict) {
		t.Errorf("a second first sync: %v", err)
	}
}

// If a cluster is recovered on a device during its first sync, no peer can send the rest. The device must still accept the new
// cluster's commits.
func TestAFirstSyncThatCannotFinishIsAbandoned(t *testing.T) {
	ctx, other := context.Background(), newSigner("A")
	from, to := newStoreOf(t, other), newStoreOf(t, newSigner("B"))
	commitRecords(t, from, 20)
	snapshot, err := from.SnapshotSpace(ctx, lyon, 10)
	must(t, err)
	defer snapshot.Close()
	in, err := to.ImportSpace(ctx, snapshot.Frontier())
	must(t, err)
	chunk, err := snapshot.Next(in.After(), 1)
	must(t, err)
	must(t, in.Add(ctx, chunk))
	must(t, to.AbandonImports(ctx))
	copyCommits(t, from, to)
	if to.Frontier(lyon) != from.Frontier(lyon) {
		t.Errorf("%v against %v", to.Frontier(lyon), from.Frontier(lyon))
	}
	wantNoFindings(t, to)
}

func finishImport(t *testing.T, snapshot *SpaceSnapshot, in *SpaceImport) {
	t.Helper()
	for {
		chunk, err := snapshot.Next(in.After(), 5<<10)
		must(t, err)
		must(t, in.Add(context.Background(), chunk))
		if chunk.Done {
			break
		}
	}
	must(t, in.Finish(context.Background()))
}

func TestAFirstSyncThatArrivesDamagedIsDropped(t *testing.T) {
	ctx := context.Background()
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	commitRecords(t, from, 20)
	snapshot, err := from.SnapshotSpace(ctx, lyon, 10)
	must(t, err)
	defer snapshot.Close()
	in, err := to.ImportSpace(ctx, snapshot.Frontier())
	must(t, err)
	chunk, err := snapshot.Next(nil, 1<<20)
	must(t, err)
	wrong := chunk
	wrong.Rows = append([]Row(nil), chunk.Rows...)
	for i, row := range wrong.Rows {
		if row.Key[0] == famState {
			wrong.Rows[i].Value = append(bytes.Clone(row.Value), 0)
			break
		}
	}
	must(t, in.Add(ctx, wrong))
	if err := in.Finish(ctx); !fault.Is(err, fault.Corrupt) {
		t.Fatalf("got %v", err)
	}
	for name, rows := range map[string][]Row{
		"another space":  {{spaceKey(famState, "org"), []byte{1}}},
		"another family": {{spaceKey(famFrontier, lyon), []byte{1}}},
		"no key":         {{nil, []byte{1}}},
		"a long key":     {{append(spaceKey(famState, lyon), make([]byte, 300)...), []byte{1}}},
	} {
		in, err := to.ImportSpace(ctx, snapshot.Frontier())
		must(t, err)
		if err := in.Add(ctx, Chunk{Rows: rows}); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
	transferSpace(t, from, to, 1<<20)
	wantNoFindings(t, to)
}

// TestTentativeEditsAreRebasedOnAFirstSync is a small version of scenario 14: the device's edits survive a trimmed log.
func TestTentativeEditsAreRebasedOnAFirstSync(t *testing.T) {
	ctx := context.Background()
	device, other := newSigner("A"), newSigner("N")
	a, node := newStoreOf(t, device), newStoreOf(t, other)
	known, unknown := newID(), newID()
	_, err := a.Append(ctx, draftOf(known, true, "Reached the node"))
	must(t, err)
	sendAll(t, a, node, device)
	commitAll(t, node)
	commitRecords(t, node, 30)
	_, err = a.Append(ctx, draftOf(unknown, true, "Did not"))
	must(t, err)
	transferSpace(t, node, a, 1<<20)
	if a.PendingCount() != 1 || titleOf(t, a, unknown) != "Did not" || titleOf(t, a, known) != "Reached the node" {
		t.Fatalf("%d pending", a.PendingCount())
	}
	sendAll(t, a, node, device)
	commitAll(t, node)
	copyCommits(t, node, a)
	if a.PendingCount() != 0 || a.Frontier(lyon) != node.Frontier(lyon) {
		t.Errorf("%d pending at %v", a.PendingCount(), a.Frontier(lyon))
	}
	wantNoFindings(t, a)
}

func TestADamagedSnapshotChangesNothing(t *testing.T) {
	ctx := context.Background()
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	commitRecords(t, from, 30)
	own := commitRecords(t, to, 3)
	before := to.Frontier(lyon)
	snapshot, err := from.Snapshot(ctx)
	must(t, err)
	defer snapshot.Close()
	var stream bytes.Buffer
	_, err = snapshot.WriteTo(&stream)
	must(t, err)
	raw := stream.Bytes()
	for name, damaged := range map[string][]byte{
		"empty":   nil,
		"cut":     raw[:len(raw)-1],
		"cut off": raw[:len(raw)/2],
		"altered": withCorruptByte(raw, len(raw)/2),
		"head":    withCorruptByte(raw, 0),
		"length":  withCorruptByte(raw, 7),
	} {
		if err := to.Restore(ctx, bytes.NewReader(damaged)); !fault.Is(err, fault.Corrupt) {
			t.Errorf("%s: %v", name, err)
		}
		if to.Frontier(lyon) != before || titleOf(t, to, own[0]) == "" {
			t.Errorf("%s: something changed", name)
		}
	}
	sub := to.Subscribe(1)
	defer sub.Close()
	must(t, to.Restore(ctx, bytes.NewReader(raw)))
	if set := <-sub.C(); !set.Everything {
		t.Errorf("a restore was announced as %+v", set)
	}
	if to.Frontier(lyon) != from.Frontier(lyon) || titleOf(t, to, own[0]) != "" {
		t.Error("the restore did not replace what was there")
	}
	wantNoFindings(t, to)
}

func withCorruptByte(raw []byte, at int) []byte {
	out := bytes.Clone(raw)
	out[at] ^= 0x40
	return out
}

// importUntil imports chunks until the condition holds, and reports whether the snapshot ended.
func importUntil(t *testing.T, snapshot *SpaceSnapshot, in *SpaceImport, condition func() bool) bool {
	t.Helper()
	for !condition() {
		chunk, err := snapshot.Next(in.After(), 2<<10)
		must(t, err)
		must(t, in.Add(t.Context(), chunk))
		if chunk.Done {
			return true
		}
	}
	return false
}

// beginRecordsFirstTransfer opens a records-first snapshot and its import.
func beginRecordsFirstTransfer(t *testing.T, from, to *Store) (*SpaceSnapshot, *SpaceImport) {
	t.Helper()
	snapshot, err := from.SnapshotSpace(t.Context(), lyon, 10)
	must(t, err)
	t.Cleanup(snapshot.Close)
	snapshot.RecordsFirst()
	in, err := to.ImportRecordsFirst(t.Context(), snapshot.Frontier())
	must(t, err)
	return snapshot, in
}

func TestRecordsAreSeenBeforeTheirHistory(t *testing.T) {
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	ids := commitRecords(t, from, 200)
	snapshot, in := beginRecordsFirstTransfer(t, from, to)
	if count, err := snapshot.Records(); err != nil || count != 200 {
		t.Errorf("%d records travel: %v", count, err)
	}
	news := to.Subscribe(1)
	defer news.Close()
	seen := func() bool { return titleOf(t, to, ids[0]) != "" }
	if importUntil(t, snapshot, in, seen) {
		t.Fatal("the records were seen at the very end only")
	}
	viewed := 0
	must(t, to.EachView(t.Context(), func(*record.State) error { viewed++; return nil }))
	if viewed != 200 || to.Frontier(lyon).Commit != 0 {
		t.Errorf("%d records are seen, at commit %d", viewed, to.Frontier(lyon).Commit)
	}
	if set := <-news.C(); !set.Everything {
		t.Errorf("the records were announced as %+v", set)
	}
	_, err := to.Append(t.Context(), draftOf(ids[3], false, "Changed before the rest was here"))
	must(t, err)
	importUntil(t, snapshot, in, func() bool { return false })
	must(t, in.Finish(t.Context()))
	for range 2 {
		if set := <-news.C(); set.Everything {
			t.Errorf("the end was announced as %+v", set)
		} else if len(set.Moved) > 0 {
			break
		}
	}
	if to.Frontier(lyon) != from.Frontier(lyon) || titleOf(t, to, ids[3]) != "Changed before the rest was here" {
		t.Errorf("it stands at %v with %q", to.Frontier(lyon), titleOf(t, to, ids[3]))
	}
	wantNoFindings(t, to)
}

// TestRecordsStayVisibleAfterAnInterruption interrupts the transfer after the records, with and without new commits on the sender and a
// restart of the receiver.
func TestRecordsStayVisibleAfterAnInterruption(t *testing.T) {
	for _, moved := range []bool{false, true} {
		for _, restarted := range []bool{false, true} {
			from, dir, device := newStoreOf(t, newSigner("A")), t.TempDir(), newSigner("B")
			ids := commitRecords(t, from, 100)
			to, err := Open(t.Context(), configIn(dir, device))
			must(t, err)
			seen := func() bool { return titleOf(t, to, ids[0]) != "" }
			snapshot, in := beginRecordsFirstTransfer(t, from, to)
			importUntil(t, snapshot, in, seen)
			if moved {
				ids = append(ids, commitRecords(t, from, 3)...)
			}
			if restarted {
				must(t, to.Close())
				to, err = Open(t.Context(), configIn(dir, device))
				must(t, err)
			}
			snapshot, in = beginRecordsFirstTransfer(t, from, to)
			for done := false; !done; {
				chunk, err := snapshot.Next(in.After(), 2<<10)
				must(t, err)
				must(t, in.Add(t.Context(), chunk))
				if done = chunk.Done; !seen() {
					t.Fatalf("moved %t, restarted %t: what was seen is gone", moved, restarted)
				}
			}
			must(t, in.Finish(t.Context()))
			if to.Frontier(lyon) != from.Frontier(lyon) || titleOf(t, to, ids[len(ids)-1]) == "" {
				t.Errorf("moved %t, restarted %t: it stands at %v", moved, restarted, to.Frontier(lyon))
			}
			wantNoFindings(t, to)
			must(t, to.Close())
		}
	}
}

func TestRecordsThatArriveDamagedAreNeverSeen(t *testing.T) {
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	ids := commitRecords(t, from, 20)
	snapshot, in := beginRecordsFirstTransfer(t, from, to)
	chunk, err := snapshot.Next(nil, 1<<20)
	must(t, err)
	chunk.Rows[0].Value = append(bytes.Clone(chunk.Rows[0].Value), 0)
	if err := in.Add(t.Context(), chunk); !fault.Is(err, fault.Corrupt) {
		t.Errorf("got %v", err)
	}
	if titleOf(t, to, ids[1]) != "" {
		t.Error("damaged records are seen")
	}
	transferSpace(t, from, to, 1<<20)
	wantNoFindings(t, to)
}

func TestSomeRecordsAreSeenBeforeTheOthers(t *testing.T) {
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	ids := commitRecords(t, from, 60)
	snapshot, in := beginRecordsFirstTransfer(t, from, to)
	ahead, err := snapshot.Preview([]record.ID{ids[7], newID(), ids[3], ids[5]}, 1<<20)
	must(t, err)
	if few, err := snapshot.Preview(ids, len(ahead[0])+1); err != nil || len(few) != 1 {
		t.Errorf("%d records fit where one does: %v", len(few), err)
	}
	news := to.Subscribe(1)
	defer news.Close()
	must(t, in.Preview(ahead))
	if set := <-news.C(); len(set.Records) != 3 || set.Everything {
		t.Errorf("three records were announced as %+v", set)
	}
	viewed := 0
	must(t, to.EachView(t.Context(), func(*record.State) error { viewed++; return nil }))
	if viewed != 3 || titleOf(t, to, ids[5]) == "" || titleOf(t, to, ids[4]) != "" {
		t.Errorf("%d records are seen", viewed)
	}
	_, err = to.Append(t.Context(), draftOf(ids[3], false, "Changed ahead"))
	must(t, err)
	if titleOf(t, to, ids[3]) != "Changed ahead" {
		t.Errorf("a change of it is seen as %q", titleOf(t, to, ids[3]))
	}
	finishImport(t, snapshot, in)
	viewed = 0
	must(t, to.EachView(t.Context(), func(*record.State) error { viewed++; return nil }))
	if viewed != 60 || titleOf(t, to, ids[3]) != "Changed ahead" || in.Records() != 60 {
		t.Errorf("%d records are seen in the end, of %d", viewed, in.Records())
	}
	wantNoFindings(t, to)
}

// TestPreviewedRecordsMissingFromTheSnapshotDisappear previews records that the snapshot does not contain.
func TestPreviewedRecordsMissingFromTheSnapshotDisappear(t *testing.T) {
	from, liar, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("L")), newStoreOf(t, newSigner("B"))
	commitRecords(t, from, 5)
	invented := commitRecords(t, liar, 1)
	forged, err := liar.SnapshotSpace(t.Context(), lyon, 10)
	must(t, err)
	defer forged.Close()
	ahead, err := forged.Preview(invented, 1<<20)
	must(t, err)
	snapshot, in := beginRecordsFirstTransfer(t, from, to)
	must(t, in.Preview(ahead))
	finishImport(t, snapshot, in)
	if titleOf(t, to, invented[0]) != "" {
		t.Error("a record is seen that the site does not have")
	}
	for name, states := range map[string][][]byte{"nonsense": {{1, 2, 3}}, "nothing": {nil}} {
		_, in := beginRecordsFirstTransfer(t, from, newStoreOf(t, newSigner("C")))
		if err := in.Preview(states); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestHistoryImportWaitsForFullScans(t *testing.T) {
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	ids := commitRecords(t, from, 200)
	snapshot, in := beginRecordsFirstTransfer(t, from, to)
	importUntil(t, snapshot, in, func() bool { return titleOf(t, to, ids[0]) != "" })
	chunk, err := snapshot.Next(in.After(), 2<<10)
	must(t, err)
	added := make(chan error, 1)
	viewed := 0
	must(t, to.EachView(t.Context(), func(*record.State) error {
		if viewed++; viewed == 1 {
			go func() { added <- in.Add(context.Background(), chunk) }()
		}
		return nil
	}))
	must(t, <-added)
	importUntil(t, snapshot, in, func() bool { return false })
	must(t, in.Finish(t.Context()))
	if viewed != 200 || to.Frontier(lyon) != from.Frontier(lyon) {
		t.Errorf("%d records were read, and it stands at %v", viewed, to.Frontier(lyon))
	}
}

func TestScanTrackerWaitsForTheLastScan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w scanTracker
		start := time.Now()
		w.wait(t.Context(), time.Minute)
		w.begin()
		w.begin()
		time.AfterFunc(2*time.Second, w.end)
		time.AfterFunc(5*time.Second, w.end)
		w.wait(t.Context(), time.Second)
		if took := time.Since(start); took != time.Second {
			t.Errorf("it waited %v and may wait a second", took)
		}
		w.wait(t.Context(), time.Minute)
		if took := time.Since(start); took != 5*time.Second {
			t.Errorf("it waited %v and the last one took five seconds", took)
		}
	})
}
