package session_test

import (
	"slices"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
)

// ear keeps what was heard, and has something to say.
type ear struct {
	waiting, heard []*session.Whisper
}

func (e *ear) Waiting() []*session.Whisper {
	said := e.waiting
	e.waiting = nil
	return said
}

func (e *ear) Heard(m *session.Whisper) { e.heard = append(e.heard, m) }

// greeted gives a session that has heard the greeting of a peer, and the peer.
func greeted(t *testing.T, own session.EphemeralQueue, node bool, hear bool) (*session.Session, record.DeviceID) {
	t.Helper()
	here, there := memory.New(memory.Key("A"), 1), memory.New(memory.Key("B"), 1)
	s := session.New(session.Config{
		Self: here.ID(), Cluster: "acme", Spaces: []record.Space{"site/LYO"}, Devices: memory.NewRoster(here.PublicKey()), Whispers: own, Trusted: node,
	}, here)
	s.Start()
	hello := &session.Hello{
		Protocol: session.Range{From: 1, To: 1}, Format: session.Range{From: 1, To: record.FormatVersion}, Device: there.ID(), Cluster: "acme", SupportsEphemeral: hear,
		Positions: []session.Position{{Frontier: record.Frontier{Space: "site/LYO"}}},
	}
	if _, err := s.Step(t.Context(), hello); err != nil {
		t.Fatal(err)
	}
	return s, there.ID()
}

func whispers(messages []session.Message) int {
	return len(slices.DeleteFunc(slices.Clone(messages), func(m session.Message) bool { return m.Kind() != session.KindEphemeral }))
}

// A program from before whispers ends the conversation over a message of an unknown kind, so it must never get one.
func TestOnlyPeersThatKnowWhispersGetThem(t *testing.T) {
	for _, knows := range []bool{true, false} {
		own := &ear{}
		s, _ := greeted(t, own, false, knows)
		own.waiting = []*session.Whisper{{Space: "site/LYO", Number: 1}, {Space: "site/BER", Number: 2}}
		out, err := s.Poll(t.Context())
		if want := map[bool]int{true: 1}[knows]; err != nil || whispers(out) != want {
			t.Errorf("a peer that knows them: %v; it got %d, want %d: %v", knows, whispers(out), want, err)
		}
		if len(own.waiting) != 0 {
			t.Error("what could not be said waits for later")
		}
	}
}

func TestADesktopWhispersForItselfOnly(t *testing.T) {
	for _, node := range []bool{true, false} {
		own := &ear{}
		s, peer := greeted(t, own, node, true)
		for _, device := range []record.DeviceID{peer, {7}} {
			if _, err := s.Step(t.Context(), &session.Whisper{Space: "site/LYO", Device: device}); err != nil {
				t.Fatal(err)
			}
		}
		if want := map[bool]int{true: 2, false: 1}[node]; len(own.heard) != want {
			t.Errorf("from a node: %v; heard %d, want %d", node, len(own.heard), want)
		}
		if _, err := s.Step(t.Context(), &session.Whisper{Space: "site/BER", Device: peer}); err == nil {
			t.Error("a whisper of another site was taken")
		}
	}
}
