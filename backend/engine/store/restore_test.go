package store

import (
	"bytes"
	"context"
	"io"
	"runtime"
	"testing"

	"holdfast/backend/core/fault"
)

func restoreFrom(t testing.TB, from, to *Store) {
	t.Helper()
	snapshot, err := from.Snapshot(context.Background())
	must(t, err)
	defer snapshot.Close()
	var stream bytes.Buffer
	_, err = snapshot.WriteTo(&stream)
	must(t, err)
	must(t, to.Restore(context.Background(), &stream))
}

// startPausedRestore starts restoring from into to and pauses halfway through the stream. The remainder is read from the returned
// writer.
func startPausedRestore(t *testing.T, from, to *Store) (rest []byte, more *io.PipeWriter, ended <-chan error) {
	t.Helper()
	snapshot, err := from.Snapshot(t.Context())
	must(t, err)
	defer snapshot.Close()
	var stream bytes.Buffer
	_, err = snapshot.WriteTo(&stream)
	must(t, err)
	reading, writing := io.Pipe()
	end := make(chan error, 1)
	go func() {
		defer reading.Close()
		end <- to.Restore(context.Background(), reading)
	}()
	half := stream.Len() / 2
	_, err = writing.Write(stream.Bytes()[:half])
	must(t, err)
	return stream.Bytes()[half:], writing, end
}

func TestPeopleWorkWhileASnapshotIsRestored(t *testing.T) {
	from, to := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
	ids := commitRecords(t, from, 50)
	rest, more, ended := startPausedRestore(t, from, to)
	mine := newID()
	_, err := to.Append(t.Context(), draftOf(mine, true, "Saved meanwhile"))
	must(t, err)
	if titleOf(t, to, mine) != "Saved meanwhile" || titleOf(t, to, ids[0]) != "" {
		t.Error("half of a snapshot is seen, or what was saved is not")
	}
	_, err = more.Write(rest)
	must(t, err)
	must(t, <-ended)
	if titleOf(t, to, mine) != "Saved meanwhile" || titleOf(t, to, ids[0]) == "" || to.PendingCount() != 1 {
		t.Errorf("%d changes are tentative behind the restore", to.PendingCount())
	}
	wantNoFindings(t, to)
}

func TestAStoreThatClosesEndsARestore(t *testing.T) {
	from, dir, device := newStoreOf(t, newSigner("A")), t.TempDir(), newSigner("B")
	commitRecords(t, from, 50)
	to, err := Open(t.Context(), configIn(dir, device))
	must(t, err)
	own := commitRecords(t, to, 1)
	rest, more, ended := startPausedRestore(t, from, to)
	closed := make(chan error, 1)
	go func() { closed <- to.Close() }()
	for !to.isClosed() {
		runtime.Gosched()
	}
	_, _ = more.Write(rest) // it may have ended before the rest
	if err := <-ended; !fault.Is(err, fault.Unavailable) {
		t.Errorf("the restore ended with %v", err)
	}
	must(t, <-closed)
	if to = openStore(t, configIn(dir, device)); titleOf(t, to, own[0]) == "" {
		t.Error("what was there is gone")
	}
}

func TestASnapshotTakenDuringAnImportCanBeRestored(t *testing.T) {
	for name, commitsBefore := range map[string]int{"first sync": 0, "catch-up": 3} {
		t.Run(name, func(t *testing.T) {
			node, device, restored := newStoreOf(t, newSigner("N")), newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("B"))
			if commitsBefore > 0 {
				commitRecords(t, node, commitsBefore)
				copyCommits(t, node, device)
			}
			commitRecords(t, node, 5)
			snapshot, in := beginRecordsFirstTransfer(t, node, device)
			importUntil(t, snapshot, in, func() bool { return false })
			restoreFrom(t, device, restored)
			if got := restored.Frontier(lyon); got != device.Frontier(lyon) || got.Commit != uint64(commitsBefore) {
				t.Errorf("the restored store is at %v, want %v", got, device.Frontier(lyon))
			}
			wantNoFindings(t, restored)
		})
	}
}
