package syncer

import (
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/restricted"
	"holdfast/sync/session"
)

// selectRestricted begins the choice of restricted spaces for a session with a peer. Both devices must be entitled to a space by this
// device's committed records, and to its site by their certificates. A node needs no record of itself, because it stores everything.
func (s *Syncer) selectRestricted(peer enrol.Identity) *restricted.Selection {
	self := s.cfg.Credentials.Identity()
	return restricted.Select(s.cfg.Store, func(space record.Space) bool {
		site := space.Unrestricted()
		return s.cfg.MayHold != nil && self.MayRead(site) && peer.MayRead(site) && s.cfg.MayHold(peer.Device, space) &&
			(self.Role == enrol.Node || s.cfg.MayHold(self.Device, space))
	})
}

// guardRestricted makes a session end when its restricted spaces are outdated, and keeps the files of other restricted spaces from the
// peer.
func (s *Syncer) guardRestricted(c *session.Config, selection *restricted.Selection) {
	c.IsOutdated = selection.IsOutdated
	c.WithholdsBlob = func(hash record.Hash) bool {
		referring, err := s.cfg.Store.Blobs().SpacesReferringTo(hash)
		return err != nil || selection.Withholds(referring)
	}
}
