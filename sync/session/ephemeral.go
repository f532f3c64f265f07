package session

import "holdfast/backend/engine/record"

// Ephemeral is a message between devices that is never stored, such as that somebody is typing on a record. Losing one is harmless.
type Ephemeral struct {
	Space  record.Space    `cbor:"1,keyasint"`
	Record record.ID       `cbor:"2,keyasint"`
	Device record.DeviceID `cbor:"3,keyasint"` // the originator; a node relays messages of other devices
	Number uint64          `cbor:"4,keyasint"` // distinguishes the messages of one device
	Signal uint64          `cbor:"5,keyasint"` // interpreted by the application
	// Person is who works on the device, if several people can.
	Person record.ID `cbor:"6,keyasint,omitzero"`
	// Health is a node's encoded health sample, in a message without a record.
	Health string `cbor:"7,keyasint,omitempty"`
	// RetryJob names a failed job that Person asks the node in Record to run again.
	RetryJob string `cbor:"8,keyasint,omitempty"`
	// Marks asks one peer for inbox marks, or answers it. It is neither relayed nor dropped as stale.
	Marks string `cbor:"9,keyasint,omitempty"`
	// Readiness carries readiness reports to one peer, which does not relay the message.
	Readiness string `cbor:"10,keyasint,omitempty"`
	// CheckReadiness asks the devices of responders for new readiness reports.
	CheckReadiness bool `cbor:"11,keyasint,omitempty"`
}

// EphemeralQueue carries ephemeral messages to and from one peer. It is called from the session's goroutine.
type EphemeralQueue interface {
	// Drain removes and returns the messages waiting for the peer.
	Drain() []*Ephemeral
	// Deliver receives a message from the peer. It must not block.
	Deliver(*Ephemeral)
}

// Kind names the message's kind.
func (*Ephemeral) Kind() Kind { return KindEphemeral }

// validate returns a description if the space's name is invalid, and otherwise "".
func (e *Ephemeral) validate() string { return validateSpace(e.Space) }

// nextEphemeralMessages drains the queue and returns its messages for shared spaces.
func (s *Session) nextEphemeralMessages() []Message {
	if s.cfg.Ephemeral == nil {
		return nil
	}
	var out []Message
	for _, m := range s.cfg.Ephemeral.Drain() {
		if s.shared[m.Space] != nil {
			out = append(out, m)
		}
	}
	return out
}

// handleEphemeral delivers a peer's own message. Relayed messages are accepted only from a node.
func (s *Session) handleEphemeral(m *Ephemeral) error {
	if _, err := s.sharedSpace(m.Space); err != nil {
		return err
	}
	if s.cfg.Ephemeral != nil && (s.cfg.Trusted || m.Device == s.peer.Device) {
		s.cfg.Ephemeral.Deliver(m)
	}
	return nil
}
