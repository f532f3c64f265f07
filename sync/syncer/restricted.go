package syncer

import (
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/restricted"
	"holdfast/sync/session"
)

// selectRestricted begins the choice of restricted spaces for a session with a peer. A desktop must be entitled to a space by this
// device's committed records, and to its site by its certificate. For a node the certificate is enough, because after a recovery the
// records do not show the new node yet.
func (s *Syncer) selectRestricted(peer enrol.Identity) *restricted.Selection {
	self := s.cfg.Credentials.Identity()
	return restricted.Select(s.cfg.Store, func(space record.Space) bool {
		mayHold := func(device enrol.Identity) bool {
			return device.Role == enrol.Node || device.MayRead(space.Unrestricted()) && s.cfg.MayHold(device.Device, space)
		}
		return s.cfg.MayHold != nil && mayHold(self) && mayHold(peer)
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
