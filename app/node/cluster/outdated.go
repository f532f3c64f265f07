package cluster

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
	"holdfast/sync/release"
	"holdfast/sync/syncer"
)

// checkNodeRelease decides whether to run Raft with a node whose greeting does not show its release. An outdated node must not lead,
// because it would misjudge this release's edits. The node's card decides or, until one has arrived, its record.
func (s *Service) checkNodeRelease(node enrol.Identity) error {
	const op = "cluster.checkNodeRelease"
	var version string
	var isKnown bool
	if running := s.startedSyncer.Load(); running != nil {
		version, isKnown = running.StatedVersion(node.Device)
	}
	if !isKnown {
		device, err := s.replica.Store.View(identity.DeviceRecord(node.Device))
		if err != nil || device == nil || device.Text(identity.FieldVersion) == "" {
			return cmp.Or(err, error(fault.New(fault.Unavailable, op, i18n.T(
				"cluster.versionUnknown", "The node {{.node}} has not stated its version yet. Holdfast will try again.", "node", node.Name,
			))))
		}
		version = device.Text(identity.FieldVersion)
	}
	if release.IsOutdated(version) {
		return release.Refusal(op, node.Name)
	}
	return nil
}

// noteOutdated records the version of a device that the syncer has refused, so that every device can show it. Without a leader it records
// nothing, because the edit might be decided only after the device's upgrade.
func (s *Service) noteOutdated(ctx context.Context, peer enrol.Identity, version string) {
	if s.node == nil {
		return
	}
	if peer.Role == enrol.Node {
		s.listener.Drop(peer.Device) // A node that was downgraded may have been admitted to Raft by its record.
	}
	if !s.node.Leader().Leader.IsZero() {
		_, err := s.recordVersion(ctx, peer.Device, version)
		s.warnOnError(ctx, "the version of a device could not be recorded yet", err)
	}
}

// outdatedDevices returns the records of the cluster's current devices that were last known to run an outdated release.
func (s *Service) outdatedDevices() ([]*record.State, error) {
	devices, err := s.replica.deviceStates()
	return slices.DeleteFunc(devices, func(device *record.State) bool { return !s.isOutdated(device) }), err
}

// isOutdated reports whether a device belongs to the cluster and must be upgraded.
func (s *Service) isOutdated(device *record.State) bool {
	return release.IsOutdated(s.versionOf(device)) && s.replica.isPeer(device)
}

// HasOutdatedNode reports whether a node of an outdated release may lead the cluster. It does so too if the devices cannot be read.
func (s *Service) HasOutdatedNode() bool {
	devices, err := s.outdatedDevices()
	return err != nil || slices.ContainsFunc(devices, func(d *record.State) bool { return d.Text(identity.FieldRole) == identity.RoleNode })
}

// outdatedDeviceChecks names the devices that must be upgraded.
func (s *Service) outdatedDeviceChecks() ([]site.Check, error) {
	devices, err := s.outdatedDevices()
	var names []string
	for _, device := range devices {
		names = append(names, device.Text(identity.FieldTitle))
	}
	return upgradeChecks(names), err
}

// outdatedNodeNotices explains why this device does not sync, if it has no node but outdated ones.
func (s *Service) outdatedNodeNotices(peers []syncer.PeerStatus) []site.Check {
	var names []string
	for _, peer := range peers {
		switch {
		case peer.Role != enrol.Node:
		case peer.Connected:
			return nil
		case peer.LastError != nil && peer.LastError.Code == release.Outdated && !s.replica.IsExcluded(peer.Device):
			names = append(names, s.peerView(&peer).Name)
		}
	}
	return upgradeChecks(names)
}

// upgradeChecks returns one check that asks for the upgrade of the named devices, or none if there are none.
func upgradeChecks(names []string) []site.Check {
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return []site.Check{{Name: string(release.Outdated), About: names[0], Sentence: release.UpgradeMessage(names...)}}
}
