package session_test

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// newLaptopBehindTrimmedLog returns a laptop that can catch up with the node only by a snapshot.
func newLaptopBehindTrimmedLog(t *testing.T) (laptop, node *side) {
	t.Helper()
	laptop, node = newSyncedNote(t)
	for range 2 {
		node.rename(t, record.ID{1}, "Missed")
		node.evaluate(t)
	}
	noError(t, node.store.TrimLog(t.Context(), record.Organisation, node.store.Frontier(record.Organisation).Commit))
	return laptop, node
}

func TestEditsTravelBothWaysWhileASnapshotIsInstalled(t *testing.T) {
	laptop, node := newLaptopBehindTrimmedLog(t)
	var install func()
	laptop.background = func(job func()) { install = job }
	steps := []func(){
		func() {
			node.rename(t, record.ID{1}, "Urgent")
			node.evaluate(t)
			laptop.append(t, editOf(record.Mutation{Op: record.OpCreate, Record: record.ID{2}, Kind: "note"}))
		},
		func() {
			if title := laptop.view(t, record.ID{1}).Text("title"); title != "Urgent" || node.store.PendingCount() != 1 {
				t.Errorf("the laptop shows %q, and the node has %d of its edits", title, node.store.PendingCount())
			}
			node.evaluate(t)
		},
		func() { install() },
	}
	laptop.onIdle = func() bool {
		if len(steps) == 0 {
			return false
		}
		steps[0]()
		steps = steps[1:]
		return true
	}
	if said := syncStores(t, laptop, node, -1); said[session.KindSnapshotOffer] == 0 || laptop.store.PendingCount() != 0 {
		t.Errorf("%v was said, and %d edits are pending", said, laptop.store.PendingCount())
	}
	assertEqualStores(t, laptop, node)
}

// A node sends commits right after the last chunk to a peer that takes no previews.
func TestCommitsThatFollowASnapshotWaitForItsInstallation(t *testing.T) {
	laptop, node := newLaptopBehindTrimmedLog(t)
	var install func()
	laptop.background = func(job func()) { install = job }
	node.onMessage = func(m session.Message) {
		switch m := m.(type) {
		case *session.Hello:
			m.AcceptsPreviews = false
		case *session.SnapshotWant:
			node.rename(t, record.ID{1}, "Later")
			node.evaluate(t)
		}
	}
	laptop.onMessage = func(m session.Message) {
		if m.Kind() == session.KindCommits {
			go install()
		}
	}
	syncStores(t, laptop, node, -1)
	assertEqualStores(t, laptop, node)
}
