package node

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/node/raftlog"
)

type noStream struct{ raft.StreamLayer }

// memberWithReceivedSnapshot returns a member that received a snapshot at index 5, with content up to entry 9, and stopped before any
// entry followed.
func memberWithReceivedSnapshot(t *testing.T, logs []*raft.Log, key []byte) (*Node, *stateMachine) {
	t.Helper()
	leader := newMachine(t)
	leader.ApplyBatch(logs[:9])
	m := newMachine(t)
	dir := t.TempDir()
	var err error
	if m.snapshots, err = openSnapshots(t.Context(), dir, key, m.store); err != nil {
		t.Fatal(err)
	}
	sink, err := m.snapshots.Create(
		raft.SnapshotVersionMax, 5, 1, raft.Configuration{Servers: []raft.Server{{ID: "leader", Address: "leader"}}}, 1, nil,
	)
	if err != nil {
		t.Fatal(err)
	}
	content, err := leader.store.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	if _, err := content.WriteTo(sink); err != nil {
		t.Fatal(err)
	}
	if err := sink.Close(); err != nil {
		t.Fatal(err)
	}
	log, err := raftlog.Open(filepath.Join(dir, logName))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := log.Close(); err != nil {
			t.Error(err)
		}
	})
	return &Node{
		cfg: Config{Dir: dir, Store: m.store, Key: key, Stream: noStream{}, Log: slog.New(slog.DiscardHandler)}, log: log, entries: log,
	}, m
}

// restore restores the received snapshot as Raft does.
func restore(t *testing.T, m *stateMachine) {
	t.Helper()
	_, content, err := m.snapshots.Open(m.snapshots.newest.ID)
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Restore(content); err != nil {
		t.Fatal(err)
	}
}

// A received snapshot may be newer than its Raft index. A member that stops before the entries in between arrive is still intact, but
// one whose data goes beyond the snapshot has lost part of its log.
func TestMemberRestartsAfterSnapshotNewerThanItsIndex(t *testing.T) {
	var logs []*raft.Log
	for i, data := range consecutiveEntries(t, 10) {
		logs = append(logs, &raft.Log{Index: uint64(i + 1), Term: 1, Data: data})
	}
	for name, stop := range map[string]func(*stateMachine){
		"before the content is taken over": func(*stateMachine) {},
		"before that is noted": func(m *stateMachine) {
			_, content, err := m.snapshots.Open(m.snapshots.newest.ID)
			if err == nil {
				err = errors.Join(m.store.Restore(t.Context(), content), content.Close())
			}
			if err != nil {
				t.Fatal(err)
			}
		},
		"before an entry follows": func(m *stateMachine) { restore(t, m) },
	} {
		t.Run(name, func(t *testing.T) {
			n, m := memberWithReceivedSnapshot(t, logs, nil)
			stop(m)
			for range 2 {
				again, err := openSnapshots(t.Context(), n.cfg.Dir, n.cfg.Key, n.cfg.Store)
				if err != nil {
					t.Fatal(err)
				}
				if err := n.reconcileLogAndStore(t.Context(), again); err != nil {
					t.Fatal(err)
				}
				if again.hasContent || m.store.RaftPosition().Index != 9 {
					t.Errorf("held %v, at %+v", again.hasContent, m.store.RaftPosition())
				}
			}
			m.last = store.RaftPosition{Index: 9, Term: 1}
			m.ApplyBatch(logs[9:])
			again, err := openSnapshots(t.Context(), n.cfg.Dir, n.cfg.Key, n.cfg.Store)
			if err != nil {
				t.Fatal(err)
			}
			if err := n.reconcileLogAndStore(t.Context(), again); !fault.Is(err, fault.Corrupt) {
				t.Errorf("the log lacks an entry that the data has: %v", err)
			}
		})
	}
}

// On a node with encrypted data, snapshot files reveal nothing, whether received or sent, and open only with that node's key.
func TestSnapshotFilesAreEncrypted(t *testing.T) {
	const title = "One of many"
	var logs []*raft.Log
	for i, data := range consecutiveEntries(t, 9) {
		logs = append(logs, &raft.Log{Index: uint64(i + 1), Term: 1, Data: data})
	}
	key := bytes.Repeat([]byte{7}, 32)
	for name, c := range map[string]struct{ received, now []byte }{
		"in the clear":                       {nil, nil},
		"sealed":                             {key, key},
		"in the clear, by an older program":  {nil, key},
		"sealed, and the key is another one": {key, bytes.Repeat([]byte{8}, 32)},
	} {
		t.Run(name, func(t *testing.T) {
			n, m := memberWithReceivedSnapshot(t, logs, c.received)
			if found := diskfiletest.FilesContaining(t, n.cfg.Dir, title); len(found) > 0 == (c.received != nil) {
				t.Errorf("what was received is in the clear in %v", found)
			}
			n.cfg.Key = c.now
			again, err := openSnapshots(t.Context(), n.cfg.Dir, c.now, m.store)
			if err != nil {
				t.Fatal(err)
			}
			if err := n.reconcileLogAndStore(t.Context(), again); (err != nil) != (c.received != nil && !bytes.Equal(c.received, c.now)) {
				t.Fatal(err)
			} else if err != nil {
				if !fault.Is(err, fault.Corrupt) {
					t.Error(err)
				}
				return
			}
			if found := diskfiletest.FilesContaining(t, n.cfg.Dir, title); len(found) > 0 {
				t.Errorf("what was taken over is still in %v", found)
			}
			meta, handed, err := again.Open(again.newest.ID)
			if err != nil {
				t.Fatal(err)
			}
			if found := diskfiletest.FilesContaining(t, n.cfg.Dir, title); len(found) > 0 == (c.now != nil) {
				t.Errorf("what is handed on is in the clear in %v", found)
			}
			other := newMachine(t)
			if err := other.store.Restore(t.Context(), io.LimitReader(handed, meta.Size)); err != nil {
				t.Fatal(err)
			}
			if err := handed.Close(); err != nil {
				t.Fatal(err)
			}
			if other.store.Frontier(nodetest.Lyon) != m.store.Frontier(nodetest.Lyon) {
				t.Errorf("%+v came of %+v", other.store.Frontier(nodetest.Lyon), m.store.Frontier(nodetest.Lyon))
			}
		})
	}
}

// takeLocalSnapshot completes a local snapshot, as Raft does periodically on its own goroutine.
func takeLocalSnapshot(t *testing.T, s *snapshotStore, index uint64) error {
	t.Helper()
	own, err := s.Create(raft.SnapshotVersionMax, index, 1, raft.Configuration{}, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	return own.Close()
}

// Raft takes a local snapshot while one snapshot is being received and another sent. Neither is interrupted, and the member continues
// from the received one.
func TestLocalSnapshotDoesNotDisturbTransfers(t *testing.T) {
	m := newMachine(t)
	for i, data := range consecutiveEntries(t, 4) {
		m.Apply(&raft.Log{Index: uint64(i + 1), Term: 1, Data: data})
	}
	s, err := openSnapshots(t.Context(), t.TempDir(), nil, m.store)
	if err != nil {
		t.Fatal(err)
	}
	if err := takeLocalSnapshot(t, s, 3); err != nil {
		t.Fatal(err)
	}
	_, leaving, err := s.Open(s.newest.ID)
	if err != nil {
		t.Fatal(err)
	}
	coming, err := s.Create(raft.SnapshotVersionMax, 9, 1, raft.Configuration{}, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := coming.Write([]byte("a state")); err != nil {
		t.Fatal(err)
	}
	if err := takeLocalSnapshot(t, s, 4); err != nil {
		t.Fatal(err)
	}
	if err := leaving.Close(); err != nil {
		t.Errorf("the state that goes out was cut short: %v", err)
	}
	if err := coming.Close(); err != nil {
		t.Fatalf("the state that comes in was cut short: %v", err)
	}
	if err := takeLocalSnapshot(t, s, 5); !fault.Is(err, fault.Conflict) {
		t.Errorf("an older snapshot takes its place: %v", err)
	}
	meta, content, err := s.Open(coming.ID())
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	if raw, err := io.ReadAll(content); err != nil || string(raw) != "a state" || meta.Index != 9 {
		t.Errorf("at %d it holds %q: %v", meta.Index, raw, err)
	}
}
