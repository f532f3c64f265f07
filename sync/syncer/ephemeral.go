package syncer

import (
	"slices"
	"sync"

	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

const (
	// mailboxMax is how many ephemeral messages may wait for one peer. Older ones are stale and are dropped.
	mailboxMax = 64
	// seenMessagesMax is how many message IDs are remembered, so that a message that arrives by two routes counts once.
	seenMessagesMax = 512
)

// mailbox carries the ephemeral messages of one session. It implements session.EphemeralQueue.
type mailbox struct {
	onMessage func(*session.Ephemeral)
	mu        sync.Mutex
	waiting   []*session.Ephemeral
}

// Drain removes and returns the messages waiting for the peer.
func (m *mailbox) Drain() []*session.Ephemeral {
	m.mu.Lock()
	defer m.mu.Unlock()
	waiting := m.waiting
	m.waiting = nil
	return waiting
}

// Deliver passes a message from the peer to onMessage.
func (m *mailbox) Deliver(w *session.Ephemeral) { m.onMessage(w) }

// put queues a message for the peer, dropping the oldest beyond mailboxMax. Inbox marks do not go stale, so they stay.
func (m *mailbox) put(w *session.Ephemeral) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.waiting = append(m.waiting, w); len(m.waiting) > mailboxMax {
		at := max(0, slices.IndexFunc(m.waiting, func(old *session.Ephemeral) bool { return old.Marks == "" }))
		m.waiting = slices.Delete(m.waiting, at, at+1)
	}
}

// seenMessages remembers the IDs of recent ephemeral messages.
type seenMessages struct {
	known []messageID
}

type messageID struct {
	device record.DeviceID
	number uint64
}

// addIfNew remembers an ID and reports whether it was new.
func (m *seenMessages) addIfNew(id messageID) bool {
	if slices.Contains(m.known, id) {
		return false
	}
	if m.known = append(m.known, id); len(m.known) > seenMessagesMax {
		m.known = slices.Delete(m.known, 0, seenMessagesMax/2)
	}
	return true
}

// Broadcast sends an ephemeral message to all connected peers that share its space. It is not stored, so other devices never get it.
func (s *Syncer) Broadcast(w session.Ephemeral) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seenEphemeral.addIfNew(messageID{w.Device, w.Number}) // so that it is ignored if a node relays it back
	s.forwardEphemeral(nil, &w)
}

// SendTo sends an ephemeral message to one peer, if that is connected.
func (s *Syncer) SendTo(peer record.DeviceID, w session.Ephemeral) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.sessions[peer]; t != nil {
		t.ephemeral.put(&w)
		wakeup.Signal(t.changes)
	}
}

// forwardEphemeral queues a message for every session of its space, except its sender and originator. The caller holds mu.
func (s *Syncer) forwardEphemeral(from *peerSession, w *session.Ephemeral) {
	for _, t := range s.sessions {
		isShared := slices.Contains(t.spaces, w.Space) || slices.Contains(t.restricted, w.Space)
		if t != from && t.peer.Device != w.Device && isShared {
			t.ephemeral.put(w)
			wakeup.Signal(t.changes)
		}
	}
}

// handleEphemeral delivers a received message once. A node also relays it, because desktops do not connect to each other while a node
// is reachable.
func (s *Syncer) handleEphemeral(from *peerSession, w *session.Ephemeral) {
	s.mu.Lock()
	isDirect := w.Marks != "" || w.Readiness != ""
	first := isDirect || s.seenEphemeral.addIfNew(messageID{w.Device, w.Number})
	if first && !isDirect && s.cfg.Credentials.Identity().Role == enrol.Node {
		s.forwardEphemeral(from, w)
	}
	s.mu.Unlock()
	if first && s.cfg.OnEphemeral != nil {
		s.cfg.OnEphemeral(*w)
	}
}
