package syncer

import (
	"slices"
	"sync"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

const (
	// mailboxMax is how many whispers wait for one peer. Older ones are dropped: they are about what was a moment ago.
	mailboxMax = 64
	// whisperedMax is how many are remembered, so that one that comes by two ways counts once.
	whisperedMax = 512
)

// mailbox carries the whispers of one talk; it implements session.Whispers.
type mailbox struct {
	heard   func(*session.Whisper)
	mu      sync.Mutex
	waiting []*session.Whisper
}

// Waiting implements session.Whispers.
func (m *mailbox) Waiting() []*session.Whisper {
	m.mu.Lock()
	defer m.mu.Unlock()
	waiting := m.waiting
	m.waiting = nil
	return waiting
}

// Heard implements session.Whispers.
func (m *mailbox) Heard(w *session.Whisper) { m.heard(w) }

func (m *mailbox) put(w *session.Whisper) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.waiting = append(m.waiting, w); len(m.waiting) > mailboxMax {
		m.waiting = m.waiting[1:]
	}
}

// whispered remembers the last whispers that came.
type whispered struct {
	known []whisperID
}

type whisperID struct {
	device record.DeviceID
	number uint64
}

// first reports whether a whisper comes for the first time.
func (w *whispered) first(id whisperID) bool {
	if slices.Contains(w.known, id) {
		return false
	}
	if w.known = append(w.known, id); len(w.known) > whisperedMax {
		w.known = slices.Delete(w.known, 0, whisperedMax/2)
	}
	return true
}

// Whisper says something to all who are connected and share the space. It is not stored, and whoever is not connected never hears of it.
func (s *Syncer) Whisper(w session.Whisper) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.whispered.first(whisperID{w.Device, w.Number}) // a node that passes it back is not listened to
	s.passOn(nil, &w)
}

// passOn hands a whisper to all but whom it came from. The caller holds mu.
func (s *Syncer) passOn(from *talk, w *session.Whisper) {
	for _, t := range s.talks {
		if t != from && t.peer.Device != w.Device && slices.Contains(t.spaces, w.Space) {
			t.whispers.put(w)
			signal(t.changes)
		}
	}
}

// overhear takes a whisper. Desktops talk with nodes and not with each other while there is one, so nodes pass it on.
func (s *Syncer) overhear(from *talk, w *session.Whisper) {
	s.mu.Lock()
	first := s.whispered.first(whisperID{w.Device, w.Number})
	if first && s.cfg.Credentials.Identity().Role == enrol.Node {
		s.passOn(from, w)
	}
	s.mu.Unlock()
	if first && s.cfg.Whispered != nil {
		s.cfg.Whispered(*w)
	}
}
