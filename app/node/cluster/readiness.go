package cluster

import (
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

const (
	// readinessEventsMax has room for the greetings of all desktops when a node starts.
	readinessEventsMax = 2048
	// ReadinessBytesMax bounds a message with readiness reports.
	ReadinessBytesMax = 128 << 10
)

// ReadinessEvent is a new session with a peer, a peer's message with readiness reports, or any device's request for new reports.
type ReadinessEvent struct {
	From         record.DeviceID
	IsNewSession bool
	Message      string
	IsCheck      bool
}

// ReadinessEvents delivers the events since the service started.
func (s *Service) ReadinessEvents() <-chan ReadinessEvent { return s.readiness }

func (s *Service) queueReadiness(event ReadinessEvent) {
	if len(event.Message) > ReadinessBytesMax {
		return
	}
	select {
	case s.readiness <- event:
	default: // The next report or session makes up for it.
	}
}

// SendReadiness sends a message with readiness reports to one peer, or to all connected peers if to is zero.
func (s *Service) SendReadiness(to record.DeviceID, encoded string) {
	message := s.readinessMessage()
	if message.Readiness = encoded; to.IsZero() {
		s.syncer.Broadcast(message)
	} else {
		s.syncer.SendTo(to, message)
	}
}

// RequestReadiness asks the connected devices, and through nodes all others, for new readiness reports.
func (s *Service) RequestReadiness() {
	message := s.readinessMessage()
	message.CheckReadiness = true
	s.syncer.Broadcast(message)
}

// readinessMessage returns a new message of this device, without content.
func (s *Service) readinessMessage() session.Ephemeral {
	return session.Ephemeral{Space: record.Organisation, Device: s.device.ID(), Number: s.presence.number.Add(1)}
}
