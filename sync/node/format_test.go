package node_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node"
	"holdfast/sync/node/nodetest"
)

// newerFormat is a second entry format, as a later release might add. It counts the entries written and read in it by one process.
type newerFormat struct{ written, read atomic.Int64 }

// envelope is an entry of the second format, with its content where an older program would not look for it.
type envelope struct {
	Format uint64 `cbor:"1,keyasint"`
	Inside []byte `cbor:"20,keyasint"`
}

func (f *newerFormat) formats() []node.Format {
	return append(node.Formats(), node.Format{
		Encode: func(e *record.Entry) ([]byte, error) {
			f.written.Add(1)
			inside, err := record.Encode(e)
			if err != nil {
				return nil, err
			}
			return record.Encode(&envelope{Format: 2, Inside: inside})
		},
		Decode: func(raw []byte, into *record.Entry) error {
			f.read.Add(1)
			var e envelope
			if err := record.Decode(raw, &e); err != nil {
				return err
			}
			return record.Decode(e.Inside, into)
		},
	})
}

// restartWithFormats restarts a node as if with another release.
func (s *server) restartWithFormats(formats []node.Format) {
	s.down()
	s.formats = formats
	s.up(false)
}

// makeLeader transfers leadership until a given server has it.
func makeLeader(t *testing.T, want *server, servers ...*server) {
	t.Helper()
	for {
		leader := leaderAmong(t, servers...)
		if leader == want {
			return
		}
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		if err := leader.node.TransferLeadership(ctx); ctx.Err() != nil {
			t.Fatal(err)
		}
		cancel()
	}
}

// commitOneMore commits one more ticket on all servers, after which the leader has dialled each of them.
func commitOneMore(t *testing.T, servers ...*server) {
	t.Helper()
	commits := servers[0].store.Frontier(nodetest.Lyon).Commit
	appendAll(t, leaderAmong(t, servers...).store, nodetest.Ticket(nodetest.NewID(), fmt.Sprint("Ticket ", commits+1)))
	waitConverged(t, commits+1, servers...)
	for i, s := range servers {
		if err := s.node.Err(); err != nil {
			t.Errorf("node %d met what it cannot read: %v", i, err)
		}
	}
}

// commitUntilWritten keeps committing until entries are written in the newer format. A newly elected leader has not dialled every
// member yet.
func commitUntilWritten(t *testing.T, format *newerFormat, servers ...*server) {
	t.Helper()
	deadline := time.Now().Add(30 * time.Second)
	for format.written.Load() == 0 {
		if time.Now().After(deadline) {
			t.Fatal("all voters read the newer format, and nobody writes it")
		}
		commitOneMore(t, servers...)
	}
}

// Scenario 24: the leader is upgraded first. It writes what the oldest voter reads, until the last one is upgraded.
func TestANewerFormatWaitsForTheLastVoter(t *testing.T) {
	servers := startCluster(t, 3, nodetest.Decider{})
	commitOneMore(t, servers...)
	var format newerFormat
	for _, next := range []*server{servers[0], servers[1], servers[2]} {
		if format.written.Load() > 0 {
			t.Fatal("the newer format is written, and not every voter reads it")
		}
		next.restartWithFormats(format.formats())
		makeLeader(t, servers[0], servers...)
		if next != servers[2] {
			commitOneMore(t, servers...)
			commitOneMore(t, servers...)
		}
	}
	commitUntilWritten(t, &format, servers...)
	if format.read.Load() == 0 {
		t.Error("nobody read what was written in the newer format")
	}
	for _, s := range servers {
		s.down()
	}
	for _, s := range servers {
		s.up(false) // on a log that holds both formats
	}
	commitOneMore(t, servers...)
}

// A program that is too old for the cluster's format applies none of those entries, reports that and gets no vote. Once upgraded, it
// continues where it stopped.
func TestAnOlderProgramStopsAtANewerFormat(t *testing.T) {
	var format newerFormat
	cluster := enroltest.New(t)
	var servers []*server
	for i := range 3 {
		s := newServer(t, cluster, fmt.Sprint("node ", i), nodetest.Decider{})
		s.formats = format.formats()
		s.up(i == 0)
		if servers = append(servers, s); i == 0 {
			waitUntilLeader(t, s)
			appendAll(t, s.store, nodetest.Ticket(nodetest.NewID(), "The first"))
			continue
		}
		addVoter(t, servers[0], s)
	}
	makeLeader(t, servers[0], servers...)
	commitUntilWritten(t, &format, servers...)

	old := servers[2]
	at := old.store.Frontier(nodetest.Lyon)
	old.down()
	commits := at.Commit + 1
	appendAll(t, leaderAmong(t, servers[:2]...).store, nodetest.Ticket(nodetest.NewID(), "While one is away"))
	waitConverged(t, commits, servers[:2]...)
	old.formats = nil
	old.up(false)
	stopped := awaitStop(t, old)
	if !fault.Is(stopped, fault.NewerFormat) || !strings.Contains(fault.SentenceOf(stopped), "Install the newer version") {
		t.Errorf("it stops with %v", stopped)
	}
	if now := old.store.Frontier(nodetest.Lyon); now != at {
		t.Errorf("it applied something: %+v", now)
	}
	old.restartWithFormats(format.formats())
	commitOneMore(t, servers...)
	if old.store.Frontier(nodetest.Lyon) != servers[0].store.Frontier(nodetest.Lyon) {
		t.Error("it did not take up where it stopped")
	}

	late := newServer(t, cluster, "an old one", nodetest.Decider{})
	late.up(false)
	must(t, leaderAmong(t, servers...).node.Join(t.Context(), late.id(), late.port))
	awaitStop(t, late)
	if err := promote(t, late, servers...); !fault.Is(err, fault.NewerFormat) {
		t.Errorf("an old program may vote: %v", err)
	}
	late.restartWithFormats(format.formats())
	commitOneMore(t, append(servers, late)...)
	must(t, promote(t, late, servers...))
}

// promote asks the leader to make a server a voter, retrying while the error is temporary.
func promote(t *testing.T, s *server, servers ...*server) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for {
		err := leaderAmong(t, servers...).node.Promote(ctx, s.id(), func(record.Space) uint64 { return 1 << 40 })
		if !fault.Is(err, fault.Unavailable) && !fault.Is(err, node.NotLeader) || ctx.Err() != nil {
			return err
		}
	}
}

// awaitStop waits until a node has stopped applying entries.
func awaitStop(t *testing.T, s *server) error {
	t.Helper()
	deadline := time.After(30 * time.Second)
	for {
		if err := s.node.Err(); err != nil {
			return err
		}
		select {
		case <-time.After(10 * time.Millisecond):
		case <-deadline:
			t.Fatal("it never stopped")
		}
	}
}

// The format number has been in the same place since the first release. If a format moved it, older programs would skip its entries
// instead of stopping.
func TestAnEntryBeginsWithItsFormat(t *testing.T) {
	raw, err := node.Formats()[0].Encode(&record.Entry{Format: record.EntryFormat, Space: nodetest.Lyon, EvaluatedAt: 1 << 40})
	must(t, err)
	if !bytes.HasPrefix(raw, []byte{0xa8, 0x01, 0x01}) {
		t.Errorf("an entry begins with % x", raw[:8])
	}
}
