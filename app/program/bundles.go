package program

import (
	"context"

	"holdfast/app/node/bundles"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/bundle"
	"holdfast/sync/session"
)

// startBundles starts the service that writes and reads offline bundles, and has it closed with the site.
func (s *activeSite) startBundles(context.Context) error {
	c := s.program.config
	var err error
	s.bundles, err = bundles.New(bundles.Config{
		Dir: s.program.folder.Path("bundles"),
		Bundle: bundle.Config{
			Credentials: s.replica.Trust, Store: s.store, Devices: s.replica.Roster, Readers: s.replica.ReadersOf,
			MayRead: s.replica.MayRead, CommitsFromRaft: s.cluster.Node() != nil, Generation: s.cluster.Generation(),
			Generations: s.replica.Generations, Snapshots: session.SnapshotsOf(s.store), Blobs: s.store.Blobs(),
			Claims: s.cluster.Syncer().Claims(), Wall: c.Wall, Random: c.Random, Log: c.Log,
			IsObsoleteOn: s.isPackageObsoleteOn, HasOutdatedNode: s.cluster.HasOutdatedNode,
		},
		BeforeExport: func(ctx context.Context) {
			s.reportVersion(ctx)
			s.cluster.Syncer().SaveAllPeerProgress(ctx)
		},
		Device: func(id record.DeviceID) string {
			row, _ := s.tables.Row(identity.DeviceRecord(id))
			return row.Title
		},
		Person: s.replica.PersonRef, Log: c.Log,
	})
	if err != nil {
		return err
	}
	s.onClose(s.bundles.Close)
	return nil
}
