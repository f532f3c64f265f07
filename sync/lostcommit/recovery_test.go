package lostcommit

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/generation"
	"holdfast/sync/node"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/session"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fixture is a node with a tracker, and the key of the one desktop that it knows.
type fixture struct {
	session.Devices
	desktop nodetest.Signer
	store   *store.Store
	tracker *Tracker
	host    Host
	begun   []record.Frontier
}

func (f *fixture) KeyOf(record.DeviceID) ed25519.PublicKey    { return f.desktop.PublicKey() }
func (*fixture) Spaces(record.DeviceID) []session.SpaceStatus { return nil }
func (*fixture) Reconnect(record.DeviceID)                    {}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	device := nodetest.NewSigner("node")
	b := &fixture{desktop: nodetest.NewSigner("desktop"), store: nodetest.Store(t, t.TempDir(), device)}
	book, err := generation.OpenHistory(b.store, "cluster", nil, nil)
	must(t, err)
	b.tracker, err = Open(Config{
		Store: b.store, Devices: b, Generations: book, IsExcluded: func(record.DeviceID) bool { return false },
		Wall: time.Now, Log: slog.New(slog.DiscardHandler),
	})
	must(t, err)
	n, err := node.New(t.Context(), node.Config{
		Store: b.store, Decider: nodetest.Decider{}, Device: device.ID(), Dir: t.TempDir(), Stopped: b.tracker.Stopped,
	})
	must(t, err)
	t.Cleanup(func() { must(t, n.Close()) })
	for !n.Leader().Self {
		time.Sleep(time.Millisecond)
	}
	b.host = Host{Raft: n, Peers: b, CanBeginGeneration: func() bool { return true }, BeginGeneration: func(
		_ context.Context, abandoned []record.Frontier,
	) error {
		b.begun = abandoned
		return nil
	}}
	return b
}

func TestAnInventedOutcomeIsNotAdopted(t *testing.T) {
	t.Parallel()
	b, ticket := newFixture(t), nodetest.NewID()
	desktop := nodetest.Store(t, t.TempDir(), b.desktop)
	ids, err := desktop.Append(t.Context(), nodetest.Ticket(ticket, "Printer jams"))
	must(t, err)
	edit, _ := desktop.PendingEdit(ids[0])
	invented := record.EncodeOutcome(&record.Outcome{Edit: edit.ID, Hash: edit.Sealed.Hash(), Commit: 1, Result: record.Parked})
	theirs := record.Frontier{Space: nodetest.Lyon, Generation: 1, Commit: 1, Chain: record.ChainHash(record.Hash{}, invented)}
	w := b.tracker.Witness(b.desktop.ID())
	w.Report(session.Finding{Frontier: theirs})
	must(t, b.tracker.step(t.Context(), b.host))
	w.AddCommits(&session.Commits{
		Space: nodetest.Lyon, From: 1, Rows: []session.CommitRow{{Outcome: invented, Time: edit.Time, Sealed: &edit.Sealed}},
	})
	must(t, b.tracker.step(t.Context(), b.host))
	if outcome, found := b.store.Outcome(edit.ID); !found || outcome.Result != record.Applied {
		t.Errorf("the outcome is %+v, not the leader's own", outcome)
	}
	if len(b.begun) != 1 || b.begun[0] != theirs {
		t.Errorf("the generation leaves %v behind", b.begun)
	}
}

// A new generation replaces the witness's state, and only the commits in its log come back.
func TestAWitnessWithATrimmedLogNeedsAnAdministrator(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.tracker.Witness(b.desktop.ID()).Report(session.Finding{
		Frontier: record.Frontier{Space: nodetest.Lyon, Commit: 9}, Diverged: true, Trimmed: true,
	})
	must(t, b.tracker.step(t.Context(), b.host))
	if status := b.tracker.Status(); !status.Stopped || !status.Manual || b.begun != nil {
		t.Errorf("the status is %+v, and a generation leaves %v behind", status, b.begun)
	}
}

// follower is a member that does not lead.
type follower struct{ RaftCluster }

func (follower) Leader() node.Leadership { return node.Leadership{Leader: record.DeviceID{7}} }

func TestAFollowerThatIsBehindReportsNothing(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.host.Raft = follower{b.host.Raft}
	b.tracker.Witness(b.desktop.ID()).Report(session.Finding{Frontier: record.Frontier{Space: nodetest.Lyon, Commit: 9}})
	must(t, b.tracker.step(t.Context(), b.host))
	if status := b.tracker.Status(); status.Stopped || len(status.Witnesses) > 0 {
		t.Errorf("the status is %+v", status)
	}
}
