package session

import "holdfast/backend/engine/record"

// Whisper is said between devices and never stored, such as that somebody writes on a record. It may get lost, and nothing comes of it then.
type Whisper struct {
	Space  record.Space    `cbor:"1,keyasint"`
	Record record.ID       `cbor:"2,keyasint"`
	Device record.DeviceID `cbor:"3,keyasint"` // whose word it is; a node passes on those of others
	Number uint64          `cbor:"4,keyasint"` // tells the whispers of a device apart
	Says   uint64          `cbor:"5,keyasint"` // for the program to know
}

// Whispers carries whispers from and to one peer. The session's goroutine calls it.
type Whispers interface {
	// Waiting gives what is to be said to the peer, and forgets it.
	Waiting() []*Whisper
	// Heard takes what the peer said. It must not wait.
	Heard(*Whisper)
}

// Kind names the message's kind.
func (*Whisper) Kind() Kind { return KindWhisper }

func (m *Whisper) check() string { return checkSpace(m.Space) }

// whisper gives what is to be whispered now. A peer whose program is from before whispers would end the session over one, and is told none.
func (s *Session) whisper() []Message {
	if s.cfg.Whispers == nil {
		return nil
	}
	var out []Message
	for _, m := range s.cfg.Whispers.Waiting() {
		if s.peer.Whispers && s.shared[m.Space] != nil {
			out = append(out, m)
		}
	}
	return out
}

// takeWhisper takes a peer's own word, and from a node that of others too.
func (s *Session) takeWhisper(m *Whisper) error {
	if _, err := s.space(m.Space); err != nil {
		return err
	}
	if s.cfg.Whispers != nil && (s.cfg.Trusted || m.Device == s.peer.Device) {
		s.cfg.Whispers.Heard(m)
	}
	return nil
}
