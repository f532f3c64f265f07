package session

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// handleIntroductions admits the unknown devices that the peer introduces. A device that is refused is only logged; fault.Unavailable
// ends the session.
func (s *Session) handleIntroductions(ctx context.Context, m *Introductions) error {
	for _, device := range m.Devices {
		id := record.DeviceOf(device.Key)
		if s.cfg.Devices.KeyOf(id) != nil {
			continue
		}
		if err := s.cfg.Devices.Admit(ctx, device); err != nil {
			if fault.Is(err, fault.Unavailable) {
				return err
			}
			// Its edits stay with the peer. A peer that relays edits is not at fault if their author is not, or no longer, in the
			// cluster.
			s.cfg.Log.Warn("a device was not admitted", "device", id, "peer", s.peer.Device, "error", err)
		}
	}
	return nil
}

// handleWantDevices queues an introduction of the requested devices that this side knows.
func (s *Session) handleWantDevices(m *WantDevices) error {
	var known []Device
	for _, id := range m.IDs {
		if device, ok := s.cfg.Devices.Introduce(id); ok {
			known = append(known, device)
		}
	}
	if len(known) > 0 {
		s.controlQueue = append(s.controlQueue, &Introductions{Devices: known})
	}
	return nil
}

// introduce returns the message that introduces an author to a peer that may not know it, and marks the author as introduced for the rest
// of the session. It returns nil if no message is needed or the author is unknown.
func (s *Session) introduce(state *spaceState, author record.DeviceID) Message {
	if s.introduced[author] || author == s.peer.Device {
		return nil
	}
	s.introduced[author] = true
	for incarnation := range state.peerHeld {
		if incarnation.Device == author {
			return nil // the peer holds edits of the author, so it knows the author
		}
	}
	device, known := s.cfg.Devices.Introduce(author)
	if !known {
		return nil
	}
	return &Introductions{Devices: []Device{device}}
}
