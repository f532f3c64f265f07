package store

import (
	"context"
	"testing"

	"holdfast/backend/engine/record"
)

// rejoinFixture is a device that wrote in a site, left it and joins it again. An uncommitted edit in another space keeps its old edits
// in the journal.
type rejoinFixture struct {
	device      signer
	node, store *Store
	written     []record.EditID
	left        int // how many of them were when it left last
}

func newRejoinFixture(t *testing.T) *rejoinFixture {
	t.Helper()
	r := &rejoinFixture{device: newSigner("A"), node: newStoreOf(t, newSigner("N"))}
	r.store = newStoreOf(t, r.device)
	elsewhere := draftOf(newID(), true, "Waits elsewhere")
	elsewhere.Space = "site/BER"
	_, err := r.store.Append(t.Context(), elsewhere)
	must(t, err)
	for _, title := range []string{"One", "Two", "Three"} {
		commitRecords(t, r.node, 1)
		ids, err := r.store.Append(t.Context(), draftOf(newID(), true, title))
		must(t, err)
		r.written = append(r.written, ids...)
		sendAll(t, r.store, r.node, r.device)
		commitAll(t, r.node)
		copyCommits(t, r.node, r.store)
	}
	r.leave(t)
	return r
}

func (r *rejoinFixture) leave(t *testing.T) {
	t.Helper()
	r.store.Retire(lyon)
	must(t, r.store.Leave(t.Context(), lyon))
	r.assertOnlyOtherSpacePending(t)
	r.store.Retire()
	r.left = len(r.written)
}

func (r *rejoinFixture) restart(t *testing.T) {
	t.Helper()
	must(t, r.store.Close())
	r.store = openStore(t, configIn(r.store.cfg.Dir, r.device))
	r.assertOnlyOtherSpacePending(t)
}

func (r *rejoinFixture) assertOnlyOtherSpacePending(t *testing.T) {
	t.Helper()
	if here, all := r.store.PendingIn(lyon), r.store.PendingCount(); here != 0 || all != 1 {
		t.Fatalf("%d edits wait there and %d in all", here, all)
	}
}

// applyNextCommits applies the next n commits.
func (r *rejoinFixture) applyNextCommits(t *testing.T, n int) {
	t.Helper()
	at := r.store.Frontier(lyon)
	commits, err := r.node.Commits(lyon, at.Commit+1, 1<<20)
	must(t, err)
	for i, c := range commits[:n] {
		applied, err := r.store.Apply(t.Context(), record.Entry{
			Format: record.FormatVersion, Space: lyon, Generation: c.Generation, EvaluatedAt: at.Commit + uint64(i), Time: c.Time,
			Edits: []record.Sealed{c.Sealed}, Outcomes: [][]byte{c.Outcome},
		}, RaftPosition{})
		must(t, err)
		if !applied {
			t.Fatalf("commit %d was refused", at.Commit+uint64(i)+1)
		}
	}
}

// assertWorks checks that the device has caught up with the node, and that a new edit is committed under an unused id.
func (r *rejoinFixture) assertWorks(t *testing.T) {
	t.Helper()
	r.assertOnlyOtherSpacePending(t)
	id := newID()
	ids, err := r.store.Append(t.Context(), draftOf(id, true, "Back again"))
	must(t, err)
	for i, used := range r.written {
		if used == ids[0] || i < r.left && used.Incarnation == ids[0].Incarnation {
			t.Errorf("%s continues with an earlier incarnation", ids[0])
		}
	}
	r.written = append(r.written, ids...)
	sendAll(t, r.store, r.node, r.device)
	commitAll(t, r.node)
	copyCommits(t, r.node, r.store)
	if titleOf(t, r.node, id) == "" || r.store.Frontier(lyon) != r.node.Frontier(lyon) {
		t.Errorf("%v against %v", r.store.Frontier(lyon), r.node.Frontier(lyon))
	}
	r.assertOnlyOtherSpacePending(t)
	wantNoFindings(t, r.store)
}

// The site's commits are applied again from the first one, including this device's own.
func TestASiteIsRejoinedFromItsLog(t *testing.T) {
	for name, between := range map[string]func(*testing.T, *rejoinFixture){
		"at once":                      func(*testing.T, *rejoinFixture) {},
		"after a restart":              func(t *testing.T, r *rejoinFixture) { r.restart(t) },
		"with a restart on the way":    func(t *testing.T, r *rejoinFixture) { r.applyNextCommits(t, 3); r.restart(t) },
		"after it was left on the way": func(t *testing.T, r *rejoinFixture) { r.applyNextCommits(t, 3); r.leave(t); r.restart(t) },
		"after it was left twice": func(t *testing.T, r *rejoinFixture) {
			copyCommits(t, r.node, r.store)
			r.assertWorks(t)
			r.leave(t)
			r.restart(t)
		},
		"with a restart of a whole space": func(t *testing.T, r *rejoinFixture) { copyCommits(t, r.node, r.store); r.restart(t) },
	} {
		t.Run(name, func(t *testing.T) {
			r := newRejoinFixture(t)
			between(t, r)
			copyCommits(t, r.node, r.store)
			r.assertWorks(t)
			r.restart(t)
			r.assertWorks(t)
		})
	}
}

// The site's state is imported as a snapshot, with and without a restart halfway.
func TestASiteIsRejoinedFromASnapshot(t *testing.T) {
	t.Run("in one go", func(t *testing.T) {
		r := newRejoinFixture(t)
		transferSpace(t, r.node, r.store, 1<<10)
		r.assertWorks(t)
	})
	t.Run("with a restart on the way", func(t *testing.T) {
		r := newRejoinFixture(t)
		snapshot, err := r.node.SnapshotSpace(context.Background(), lyon, 100)
		must(t, err)
		defer snapshot.Close()
		in, err := r.store.ImportSpace(t.Context(), snapshot.Frontier())
		must(t, err)
		chunk, err := snapshot.Next(nil, 1)
		must(t, err)
		must(t, in.Add(t.Context(), chunk))
		r.restart(t)
		transferSpace(t, r.node, r.store, 1<<10)
		r.assertWorks(t)
	})
	t.Run("where some of it is here", func(t *testing.T) {
		r := newRejoinFixture(t)
		r.applyNextCommits(t, 1)
		transferSpace(t, r.node, r.store, 1<<10)
		r.assertWorks(t)
	})
}
