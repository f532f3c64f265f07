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
func (c *Config) selectRestricted(peer enrol.Identity) *restricted.Selection {
	self := c.Credentials.Identity()
	selection := restricted.Select(c.Store, func(space record.Space) bool {
		mayHold := func(device enrol.Identity) bool {
			return device.Role == enrol.Node || device.MayRead(space.Unrestricted()) && c.MayHold(device.Device, space)
		}
		return c.MayHold != nil && mayHold(self) && mayHold(peer)
	})
	selection.DependOn(c.MembershipRevision)
	return selection
}

// guardRestricted makes a session end when its restricted spaces are outdated, and keeps the files of other restricted spaces from the
// peer.
func (c *Config) guardRestricted(guarded *session.Config, selection *restricted.Selection) {
	guarded.IsOutdated = selection.IsOutdated
	guarded.WithholdsBlob = func(hash record.Hash) bool {
		referring, err := c.Store.Blobs().SpacesReferringTo(hash)
		return err != nil || selection.Withholds(referring)
	}
}
