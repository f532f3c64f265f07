package session_test

import (
	"slices"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
)

// fakeQueue records the messages delivered to it and holds messages to send.
type fakeQueue struct {
	waiting, delivered []*session.Ephemeral
}

func (q *fakeQueue) Drain() []*session.Ephemeral {
	said := q.waiting
	q.waiting = nil
	return said
}

func (q *fakeQueue) Deliver(m *session.Ephemeral) { q.delivered = append(q.delivered, m) }

// liveSession returns a session that has received a peer's Hello, and the peer's ID.
func liveSession(t *testing.T, own session.EphemeralQueue, node bool) (*session.Session, record.DeviceID) {
	t.Helper()
	here, there := memory.New(memory.Key("A"), 1), memory.New(memory.Key("B"), 1)
	s := session.New(session.Config{
		Self: here.ID(), Cluster: "acme", Spaces: []record.Space{"site/LYO"}, Devices: memory.NewRoster(here.PublicKey()), Ephemeral: own,
		Trusted: node,
	}, here)
	s.Start()
	hello := &session.Hello{
		Protocol: session.Range{From: 1, To: 1}, Format: session.Range{From: 1, To: record.FormatVersion}, Device: there.ID(),
		Cluster:   "acme",
		Positions: []session.Position{{Frontier: record.Frontier{Space: "site/LYO"}}},
	}
	if _, err := s.Step(t.Context(), hello); err != nil {
		t.Fatal(err)
	}
	return s, there.ID()
}

func countEphemeral(messages []session.Message) int {
	return len(slices.DeleteFunc(slices.Clone(messages), func(m session.Message) bool { return m.Kind() != session.KindEphemeral }))
}

func TestEphemeralMessagesAreSentOnlyForSharedSpaces(t *testing.T) {
	own := &fakeQueue{}
	s, _ := liveSession(t, own, false)
	own.waiting = []*session.Ephemeral{{Space: "site/LYO", Number: 1}, {Space: "site/BER", Number: 2}}
	out, err := s.Poll(t.Context())
	if err != nil || countEphemeral(out) != 1 {
		t.Errorf("the peer got %d messages, want 1: %v", countEphemeral(out), err)
	}
	if len(own.waiting) != 0 {
		t.Error("what could not be said waits for later")
	}
}

func TestDesktopCannotRelayEphemeralMessages(t *testing.T) {
	for _, node := range []bool{true, false} {
		own := &fakeQueue{}
		s, peer := liveSession(t, own, node)
		for _, device := range []record.DeviceID{peer, {7}} {
			if _, err := s.Step(t.Context(), &session.Ephemeral{Space: "site/LYO", Device: device}); err != nil {
				t.Fatal(err)
			}
		}
		if want := map[bool]int{true: 2, false: 1}[node]; len(own.delivered) != want {
			t.Errorf("from a node: %v; heard %d, want %d", node, len(own.delivered), want)
		}
		if _, err := s.Step(t.Context(), &session.Ephemeral{Space: "site/BER", Device: peer}); err == nil {
			t.Error("an ephemeral message from another site was accepted")
		}
	}
}
