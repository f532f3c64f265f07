package node_test

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/node/raftlog"
	"holdfast/sync/transport"
)

// BenchmarkCommit measures edits from save to outcome through three nodes with stores and logs on disk, and compares as many entries of
// one edit's size through three bare Raft members on the same log store. Each writer saves a number of edits in one step and waits for
// the last outcome before it continues; everything runs on this machine. The ceiling is what the bare members achieve when all writers
// always share one entry and each signs its step, with nothing decided, stored or saved beforehand and no waiting for other writers. No
// store on this log can be faster on the machine.
func BenchmarkCommit(b *testing.B) {
	b.Run("three/1writer", func(b *testing.B) { benchmarkCommit(b, load{1, 1, 200}) })
	b.Run("three/64writers", func(b *testing.B) { benchmarkCommit(b, load{64, 1, 30}) })
	b.Run("three/64importers", func(b *testing.B) { benchmarkCommit(b, load{64, 16, 6}) })
}

// load is one round of work: each of writers saves step edits at a time, times times.
type load struct{ writers, step, times int }

func benchmarkCommit(b *testing.B, load load) {
	servers := startCluster(b, 3, nodetest.Decider{})
	leader := leaderAmong(b, servers...)
	bare := bareCluster(b)
	tracker := newTracker(leader.store)
	defer tracker.close()
	appendAll(b, leader.store, nodetest.Ticket(nodetest.NewID(), "The first of all"))
	waitAllCommitted(b, leader.store)
	device, err := enrol.NewDevice(rand.Reader)
	must(b, err)
	apply := func(size int) {
		if err := bare.Apply(make([]byte, size), 10*time.Second).Error(); err != nil {
			b.Error(err)
		}
	}
	var own, raw, ceiling, spent time.Duration
	b.ResetTimer()
	for range b.N * rounds { // interleaved, so that all see the same machine load
		before := processorTime(b)
		own += runConcurrently(load.times*load.writers, load.writers, func() {
			ids, err := leader.store.Append(context.Background(), ticketsOf(load.step)...)
			if err != nil {
				b.Error(err)
				return
			}
			tracker.wait(ids[len(ids)-1])
		})
		spent += processorTime(b) - before
		raw += runConcurrently(load.times*load.writers, load.writers, func() { apply(entryBytes) })
		ceiling += runConcurrently(load.times, 1, func() {
			runConcurrently(load.writers, runtime.GOMAXPROCS(0), func() { device.Sign(make([]byte, sha256.Size)) })
			apply(load.writers * load.step * entryBytes)
		})
	}
	steps := float64(load.times * load.writers * b.N * rounds)
	edits := steps * float64(load.step)
	b.ReportMetric(edits/own.Seconds(), "edits/s")
	b.ReportMetric(edits/ceiling.Seconds(), "ceiling-edits/s")
	b.ReportMetric(float64(spent.Microseconds())/edits, "cpu-µs/edit")
	b.ReportMetric(steps/raw.Seconds(), "raft-entries/s")
	b.ReportMetric(float64(own)/float64(raw)/float64(load.step), "x-raft")
	b.ReportMetric(float64(leader.store.Frontier(nodetest.Lyon).Commit)/float64(leader.store.RaftPosition().Index), "edits/entry")
}

func ticketsOf(n int) []record.Draft {
	drafts := make([]record.Draft, n)
	for i := range drafts {
		drafts[i] = nodetest.Ticket(nodetest.NewID(), "A printer is on fire on the second floor")
	}
	return drafts
}

const (
	rounds     = 10
	entryBytes = 700 // about what an entry with one edit has
)

// slowHeartbeat is long enough that no leader is deposed while the machine is busy with other work.
const slowHeartbeat = 3 * time.Second

// runConcurrently calls do n times from writers goroutines and returns the elapsed time.
func runConcurrently(n, writers int, do func()) time.Duration {
	begun := time.Now()
	var all sync.WaitGroup
	work := make(chan struct{}, n)
	for range n {
		work <- struct{}{}
	}
	close(work)
	for range writers {
		all.Go(func() {
			for range work {
				do()
			}
		})
	}
	all.Wait()
	return time.Since(begun)
}

// tracker wakes writers whose edits have an outcome.
type tracker struct {
	store   *store.Store
	changes *store.Subscription
	done    sync.WaitGroup
	mu      sync.Mutex
	waiting map[record.EditID]chan struct{}
	reached map[record.Incarnation]uint64
}

func newTracker(s *store.Store) *tracker {
	k := &tracker{store: s, changes: s.Subscribe(1), waiting: map[record.EditID]chan struct{}{}, reached: map[record.Incarnation]uint64{}}
	k.done.Go(func() {
		for range k.changes.C() {
			k.mu.Lock()
			for of := range k.reached {
				k.reached[of] = s.CommittedSequence(nodetest.Lyon, of)
			}
			for id, c := range k.waiting {
				if id.Sequence <= k.reached[id.Incarnation] {
					close(c)
					delete(k.waiting, id)
				}
			}
			k.mu.Unlock()
		}
	})
	return k
}

func (t *tracker) wait(id record.EditID) {
	t.mu.Lock()
	if _, known := t.reached[id.Incarnation]; !known {
		t.reached[id.Incarnation] = t.store.CommittedSequence(nodetest.Lyon, id.Incarnation)
	}
	if id.Sequence <= t.reached[id.Incarnation] {
		t.mu.Unlock()
		return
	}
	c := make(chan struct{})
	t.waiting[id] = c
	t.mu.Unlock()
	<-c
}

func (t *tracker) close() {
	t.changes.Close()
	t.done.Wait()
}

// noopMachine is a state machine that does nothing.
type noopMachine struct{}

func (noopMachine) Apply(*raft.Log) any                 { return nil }
func (noopMachine) Snapshot() (raft.FSMSnapshot, error) { return nil, io.ErrUnexpectedEOF }
func (noopMachine) Restore(from io.ReadCloser) error    { return from.Close() }

// bareCluster returns the leader of three plain Raft members that use the same transport.
func bareCluster(b *testing.B) *raft.Raft {
	b.Helper()
	cluster := enroltest.New(b)
	var members []*raft.Raft
	var configuration raft.Configuration
	for i := range 3 {
		credentials := cluster.Node(b, fmt.Sprint("bare ", i), "LYO")
		listener, err := transport.Listen(context.Background(), transport.Config{
			Addresses: []string{"127.0.0.1:0"}, Protocols: []string{transport.Raft}, Credentials: credentials, Wall: time.Now,
			Log: discardLogger(),
		})
		must(b, err)
		layer := transport.NewRaftLayer(
			listener.Protocol(transport.Raft),
			&transport.Dialer{Credentials: credentials, Wall: time.Now},
			transport.Raft,
			listener.Addresses()[0],
			nil,
		)
		wire := raft.NewNetworkTransport(layer, 3, 10*time.Second, io.Discard)
		log, err := raftlog.Open(filepath.Join(b.TempDir(), "log"))
		must(b, err)
		config := raft.DefaultConfig()
		config.LocalID, config.LogOutput = transport.RaftID(credentials.Device().ID()), io.Discard
		// the same as the real cluster's
		config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = slowHeartbeat, slowHeartbeat, slowHeartbeat/2
		r, err := raft.NewRaft(config, noopMachine{}, log, log, raft.NewInmemSnapshotStore(), wire)
		must(b, err)
		b.Cleanup(func() {
			if err := r.Shutdown().Error(); err != nil {
				b.Error(err)
			}
			wire.Close()
			log.Close()
			listener.Close()
		})
		members = append(members, r)
		configuration.Servers = append(configuration.Servers, raft.Server{ID: config.LocalID, Address: wire.LocalAddr()})
	}
	must(b, members[0].BootstrapCluster(configuration).Error())
	for {
		for _, r := range members {
			if r.State() == raft.Leader {
				return r
			}
		}
		time.Sleep(10 * time.Millisecond)
	}
}
