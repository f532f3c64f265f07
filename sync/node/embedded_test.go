package node_test

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/node"
	"holdfast/sync/node/nodetest"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// start runs a node until the test ends or stop is called.
func start(t testing.TB, cfg node.Config) (n *node.Node, stop func()) {
	t.Helper()
	if cfg.Decider == nil {
		cfg.Decider = nodetest.Decider{}
	}
	n, err := node.New(context.Background(), cfg)
	must(t, err)
	stop = func() {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	}
	t.Cleanup(stop)
	return n, stop
}

// startEmbedded runs an embedded node on a store.
func startEmbedded(t testing.TB, s *store.Store, device nodetest.Signer, dir string) (*node.Node, func()) {
	t.Helper()
	return start(t, configOf(s, device, dir))
}

// waitUntil waits until a condition holds, checking it again after each change of the store.
func waitUntil(t testing.TB, s *store.Store, what string, holds func() bool) {
	t.Helper()
	changes := s.Subscribe(1)
	defer changes.Close()
	deadline := time.After(30 * time.Second)
	for !holds() {
		select {
		case <-changes.C():
		case <-deadline:
			t.Fatalf("waited in vain until %s", what)
		}
	}
}

func waitAllCommitted(t testing.TB, s *store.Store) {
	t.Helper()
	waitUntil(t, s, "nothing is tentative", func() bool { return s.PendingCount() == 0 })
}

func appendAll(t testing.TB, s *store.Store, drafts ...record.Draft) []record.EditID {
	t.Helper()
	ids, err := s.Append(context.Background(), drafts...)
	must(t, err)
	return ids
}

func TestADesktopOnItsOwnCommits(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	s := nodetest.Store(t, t.TempDir(), device)
	begun := time.Now()
	startEmbedded(t, s, device, t.TempDir())
	ticket := nodetest.NewID()
	ids := appendAll(t, s, nodetest.Ticket(ticket, "Printer on fire"), nodetest.Claim(ticket, "Ada"), nodetest.Claim(ticket, "Bob"))
	waitAllCommitted(t, s)
	t.Logf("committed %v after the start", time.Since(begun))
	state, err := s.Committed(ticket)
	must(t, err)
	if got := state.Shown(nodetest.Number).AsText(); got != "TCK-LYO-00001" {
		t.Errorf("the number is %q", got)
	}
	if got := state.Shown(nodetest.Owner).AsText(); got != "Ada" {
		t.Errorf("the owner is %q", got)
	}
	for i, want := range []record.Result{record.Applied, record.Applied, record.Parked} {
		if o, found := s.Outcome(ids[i]); !found || o.Result != want || o.Commit != uint64(i)+1 {
			t.Errorf("outcome %d is %+v", i, o)
		}
	}
	if f := s.Frontier(nodetest.Lyon); f.Generation != 1 || f.Commit != 3 {
		t.Errorf("the frontier is %+v", f)
	}
}

func discardLogger() *slog.Logger { return slog.New(slog.DiscardHandler) }

func keyOf(device store.Signer) func(record.DeviceID) ed25519.PublicKey {
	return func(id record.DeviceID) ed25519.PublicKey {
		if id == device.ID() {
			return device.PublicKey()
		}
		return nil
	}
}

func TestRestartFromDisk(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	s := nodetest.Store(t, t.TempDir(), device)
	dir := t.TempDir()
	made, drafts := tickets(10)
	var ids []record.EditID
	for i := range drafts {
		_, stop := startEmbedded(t, s, device, dir)
		ids = append(ids, appendAll(t, s, drafts[i])...)
		waitAllCommitted(t, s)
		stop()
	}
	checkOutcomes(t, s, ids, made)
}

// When the log is lost or older than the store, an embedded cluster continues from the store's position.
func TestALostLog(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	s := nodetest.Store(t, t.TempDir(), device)
	made, drafts := tickets(3)
	var ids []record.EditID
	for i := range drafts {
		_, stop := startEmbedded(t, s, device, t.TempDir())
		ids = append(ids, appendAll(t, s, drafts[i])...)
		waitAllCommitted(t, s)
		stop()
	}
	checkOutcomes(t, s, ids, made)
	if position := s.RaftPosition(); position.Index < 3 {
		t.Errorf("the position is %+v", position)
	}
}

// The store was lost and recreated, but the log was not.
func TestALostStore(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	dir := t.TempDir()
	first := nodetest.Store(t, t.TempDir(), device)
	n, stop := startEmbedded(t, first, device, dir)
	lost := nodetest.NewID()
	appendAll(t, first, nodetest.Ticket(lost, "Lost"))
	waitAllCommitted(t, first)
	must(t, n.TrimLog())
	stop()
	second := nodetest.Store(t, t.TempDir(), device)
	startEmbedded(t, second, device, dir)
	made, drafts := tickets(5)
	ids := appendAll(t, second, drafts...)
	waitAllCommitted(t, second)
	checkOutcomes(t, second, ids, append(made, lost)) // the log still had it
}

func TestPoisonDoesNotBlockOtherEdits(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	s := nodetest.Store(t, t.TempDir(), device)
	ticket := nodetest.NewID()
	explode := nodetest.Retitle(ticket, "Boom")
	explode.Action = nodetest.ActionPanic
	ids := appendAll(t, s, nodetest.Ticket(ticket, "Before"), explode, nodetest.Retitle(ticket, "After"))
	startEmbedded(t, s, device, t.TempDir())
	waitAllCommitted(t, s)
	for i, want := range []record.Result{record.Applied, record.Poison, record.Conflict} {
		if o, found := s.Outcome(ids[i]); !found || o.Result != want {
			t.Errorf("outcome %d is %+v", i, o)
		}
	}
}

// An edit that cannot be decided holds up its own device only.
func TestAnEditThatWaitsHoldsUpItsDeviceOnly(t *testing.T) {
	device, other := nodetest.NewSigner("desktop"), nodetest.NewSigner("other")
	s, away := nodetest.Store(t, t.TempDir(), device), nodetest.Store(t, t.TempDir(), other)
	missing := nodetest.NewID()
	appendAll(t, away, nodetest.Retitle(missing, "Too early"), nodetest.Ticket(nodetest.NewID(), "Behind it"))
	copyTentative(t, away, other, s)
	startEmbedded(t, s, device, t.TempDir())
	ids := appendAll(t, s, nodetest.Ticket(nodetest.NewID(), "Independent"))
	waitUntil(t, s, "the independent edit is decided", func() bool { _, found := s.Outcome(ids[0]); return found })
	if s.PendingCount() != 2 {
		t.Errorf("%d are tentative", s.PendingCount())
	}
	appendAll(t, s, nodetest.Ticket(missing, "There now"))
	waitAllCommitted(t, s)
	state, err := s.Committed(missing)
	must(t, err)
	if got := state.Shown(nodetest.Title).AsText(); got != "There now" && got != "Too early" {
		t.Errorf("the title is %q", got)
	}
}

func TestSpaceAdvancesToNewGeneration(t *testing.T) {
	device := nodetest.NewSigner("desktop")
	s := nodetest.Store(t, t.TempDir(), device)
	dir := t.TempDir()
	_, stop := startEmbedded(t, s, device, dir)
	appendAll(t, s, nodetest.Ticket(nodetest.NewID(), "Old cluster"))
	waitAllCommitted(t, s)
	stop()
	start(t, node.Config{Store: s, Device: device.ID(), Dir: dir, Generation: 7})
	waitUntil(t, s, "the generation is 7", func() bool { return s.Frontier(nodetest.Lyon).Generation == 7 })
	appendAll(t, s, nodetest.Ticket(nodetest.NewID(), "New cluster"))
	waitAllCommitted(t, s)
	if f := s.Frontier(nodetest.Lyon); f.Generation != 7 || f.Commit != 2 {
		t.Errorf("the frontier is %+v", f)
	}
}

func configOf(s *store.Store, device nodetest.Signer, dir string) node.Config {
	return node.Config{Store: s, Device: device.ID(), Dir: dir}
}
