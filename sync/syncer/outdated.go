package syncer

import (
	"errors"

	"holdfast/sync/enrol"
	"holdfast/sync/release"
	"holdfast/sync/session"
)

// refuseOutdated ends a connection after the cards, which are the first messages that tell the releases apart. In place of a Hello it sends
// the one Goodbye for which every release has a message of its own that asks for an upgrade.
func (s *Syncer) refuseOutdated(framed *frameConn, remote enrol.Identity, version string) error {
	s.mu.Lock()
	if p := s.peers[remote.Device]; p != nil {
		p.Name, p.Person, s.unsaved = remote.Name, remote.Person, true
	}
	s.mu.Unlock()
	goodbye, err := session.Encode(&session.Goodbye{Code: string(session.CodeProtocol)})
	if err == nil && framed.WriteFrame(goodbye) == nil {
		_, _ = framed.ReadFrame() // Closing with the peer's Hello unread may reset the connection and lose the Goodbye.
	}
	if s.cfg.OnOutdated != nil {
		s.cfg.OnOutdated(remote, version)
	}
	return errors.Join(release.Refusal("syncer.refuseOutdated", remote.Name), err)
}
