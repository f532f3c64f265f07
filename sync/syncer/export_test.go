package syncer

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// AddAdvertisedDesktops adds desktops of a site as if peers had advertised them.
func (s *Syncer) AddAdvertisedDesktops(site string, devices map[record.DeviceID]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for device, address := range devices {
		s.addPeerAddresses(device, enrol.Desktop, address)
		if p := s.peers[device]; p != nil {
			p.Name, p.Site, p.Exchanged = "A desktop with a name", site, time.Now()
		}
	}
}

// CandidateCount returns how many discovered addresses are remembered.
func (s *Syncer) CandidateCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.candidates)
}

// CandidatesMax bounds CandidateCount.
const CandidatesMax = candidatesMax
