package node_test

import (
	"bytes"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node"
	"holdfast/sync/node/nodetest"
)

// A node that skips an entry that the others apply rejects everything after it. That must be reported, or its users would wait forever.
func TestDivergedNodeReportsIt(t *testing.T) {
	cluster := enroltest.New(t)
	servers := []*server{
		newServer(t, cluster, "node 0", nodetest.Decider{}),
		newServer(t, cluster, "node 1", nodetest.Decider{}),
		newServer(t, cluster, "node 2", nodetest.Decider{}),
	}
	leader, sound, odd := servers[0], servers[1], servers[2]
	var misreads atomic.Bool
	var misread []byte // it is decoded twice when it is part of a batch
	usual := node.Formats()[0]
	odd.formats = []node.Format{{Encode: usual.Encode, Decode: func(raw []byte, into *record.Entry) error {
		if misreads.Swap(false) {
			misread = bytes.Clone(raw)
		}
		if misread != nil && bytes.Equal(raw, misread) {
			return fault.New(fault.Invalid, "test", i18n.Verbatim("A defect befalls one node only."))
		}
		return usual.Decode(raw, into)
	}}}
	leader.up(true)
	waitUntilLeader(t, leader)
	save := func(n int) {
		for range n {
			appendAll(t, leader.store, nodetest.Ticket(nodetest.NewID(), "A ticket"))
			waitAllCommitted(t, leader.store)
		}
	}
	save(1)
	for _, s := range servers[1:] {
		s.up(false)
		addVoter(t, leader, s)
	}
	before := odd.store.Frontier(nodetest.Lyon)
	misreads.Store(true)
	save(50)
	waitUntil(
		t,
		sound.store,
		"the other follower has everything",
		func() bool { return sound.store.Frontier(nodetest.Lyon) == leader.store.Frontier(nodetest.Lyon) },
	)
	for deadline := time.After(30 * time.Second); !fault.Is(odd.node.Err(), node.Diverged); {
		select {
		case <-time.After(20 * time.Millisecond):
		case <-deadline:
			t.Fatalf("the node that parted says %v", odd.node.Err())
		}
	}
	if odd.store.Frontier(nodetest.Lyon) != before {
		t.Error("the node that parted has changed its data since")
	}
	if leader.node.Err() != nil || sound.node.Err() != nil {
		t.Errorf("the others say %v and %v", leader.node.Err(), sound.node.Err())
	}
}

// Two of three nodes come back with data older than their logs, before the intact one does. As leader, neither could bring anybody up
// to date and the cluster would stall permanently, so they leave leadership to the intact one.
func TestDamagedNodesLetIntactNodeLead(t *testing.T) {
	servers := startCluster(t, 3, nodetest.Decider{})
	whole := leaderAmong(t, servers...)
	_, drafts := tickets(40)
	for i := range drafts {
		appendAll(t, whole.store, drafts[i])
	}
	waitConverged(t, 40, servers...)
	for _, s := range servers {
		must(t, s.node.Purge(t.Context()))
	}
	damaged := slices.DeleteFunc(slices.Clone(servers), func(s *server) bool { return s == whole })
	for _, s := range damaged {
		s.down()
	}
	before := whole.store.RaftPosition().Index
	appendAll(t, whole.store, nodetest.Ticket(nodetest.NewID(), "In one log only"))
	for deadline := time.After(30 * time.Second); whole.node.Leader().Self; {
		select {
		case <-time.After(20 * time.Millisecond):
		case <-deadline:
			t.Fatal("it leads alone")
		}
	}
	if whole.store.RaftPosition().Index != before {
		t.Fatal("one node agreed with itself")
	}
	whole.down()
	for _, s := range damaged {
		s.heartbeat = 300 * time.Millisecond
		s.store = nodetest.Store(t, filepath.Join(t.TempDir(), "store"), s.credentials.Device())
		s.up(false)
	}
	time.Sleep(5 * damaged[0].heartbeat) // they would have chosen one of themselves by now
	whole.up(false)
	waitUntilLeader(t, whole)
	appendAll(t, whole.store, nodetest.Ticket(nodetest.NewID(), "Afterwards"))
	waitAllCommitted(t, whole.store)
}
