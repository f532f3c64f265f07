package cluster

import (
	"cmp"
	"context"
	"time"

	"golang.org/x/mod/semver"

	"holdfast/backend/core/feature"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
	"holdfast/sync/release"
	"holdfast/sync/syncer"
)

// How often a node records versions. It retries sooner while there is no leader, as may be the case when a device connects.
const (
	versionInterval           = time.Minute
	leaderlessVersionInterval = time.Second
)

// watchVersions makes a node record which program version it and its peers run, so that every device can show it. It does so periodically
// and as soon as a peer counts as connected, until ctx ends. Without a Raft member it returns at once.
func (s *Service) watchVersions(ctx context.Context) {
	if s.node == nil {
		return
	}
	changes, unsubscribe := s.syncer.Changes()
	defer unsubscribe()
	recheck := time.NewTicker(versionInterval)
	defer recheck.Stop()
	var checked map[record.DeviceID]string
	for {
		checked = s.recordVersions(ctx, checked)
		var retry <-chan time.Time
		if s.node.Leader().Leader == (record.DeviceID{}) {
			retry = time.After(leaderlessVersionInterval)
		}
		select {
		case <-ctx.Done():
			return
		case <-changes:
		case <-retry:
		case <-recheck.C:
			checked = nil
		}
	}
}

// recordVersions records the versions of the devices that this node handles, and returns them by device. It skips those that are already
// in checked, its previous result, because the sync status changes with every edit. A device whose record has not arrived is left out.
func (s *Service) recordVersions(ctx context.Context, checked map[record.DeviceID]string) map[record.DeviceID]string {
	versions := map[record.DeviceID]string{}
	for _, device := range s.devicesToRecord() {
		version := s.syncer.VersionOf(device)
		if previous, found := checked[device]; !found || previous != version {
			exists, err := s.recordVersion(ctx, device, version)
			s.warnOnError(ctx, "the version of a device could not be recorded yet", err)
			if !exists && err == nil {
				continue
			}
		}
		versions[device] = version
	}
	return versions
}

// devicesToRecord returns the connected devices whose versions this node records. Each device is handled by one node: a desktop by the
// node that it is connected to, and nodes by the leader. There are none without a leader.
func (s *Service) devicesToRecord() []record.DeviceID {
	leadership := s.node.Leader()
	if leadership.Leader.IsZero() {
		return nil
	}
	var devices []record.DeviceID
	for _, peer := range s.syncer.Status().Peers {
		if peer.Connected && (leadership.Self || peer.Role != enrol.Node) {
			devices = append(devices, peer.Device)
		}
	}
	if leadership.Self && len(devices) > 0 {
		devices = append(devices, leadership.Leader)
	}
	return devices
}

// recordVersion saves an edit with a device's program version, unless its record already has it. A development build has none, and only
// clears that of an earlier release. exists is false if there is no record.
func (s *Service) recordVersion(ctx context.Context, device record.DeviceID, version string) (exists bool, err error) {
	state, err := s.replica.Store.View(identity.DeviceRecord(device))
	if err != nil || state == nil {
		return false, err
	}
	recorded := state.Text(identity.FieldVersion)
	if recorded == version || version == "" && semver.Compare(semver.MajorMinor("v"+recorded), "v"+release.Oldest) > 0 {
		return true, nil
	}
	mutation := state.SetMutation(identity.FieldVersion, record.Text(version))
	_, err = s.replica.Store.Append(ctx, record.Draft{Space: state.Space, Action: "note_version", Mutations: []record.Mutation{mutation}})
	return true, err
}

// versionOf returns the program version that a device runs, or "" if it is unknown.
func (s *Service) versionOf(device *record.State) string {
	if record.DeviceID(device.ID) == s.device.ID() {
		return s.config.Version
	}
	recorded := device.Text(identity.FieldVersion)
	stated, hasSentCard := s.syncer.StatedVersion(record.DeviceID(device.ID))
	if hasSentCard && release.IsOutdated(recorded) && !release.IsOutdated(stated) {
		return stated // Its upgrade is recorded only once the cluster has a leader again.
	}
	return cmp.Or(recorded, stated)
}

// AllDevicesSupport reports whether no other device that still syncs is recorded with a release that lacks a feature.
func (r *Replica) AllDevicesSupport(f feature.Feature) bool {
	devices, err := r.deviceStates()
	var gate feature.Gate
	for _, device := range devices {
		if version := device.Text(identity.FieldVersion); semver.IsValid("v"+version) && !release.IsOutdated(version) && r.isPeer(device) {
			gate.Nodes = append(gate.Nodes, feature.Node{Version: version})
		}
	}
	return err == nil && gate.IsOn(f)
}

// isPeer reports whether a device is another one that still belongs to the cluster.
func (r *Replica) isPeer(device *record.State) bool {
	id := record.DeviceID(device.ID)
	return id != r.Trust.Identity().Device && len(device.Shown(identity.FieldRevoked)) == 0 && !r.isFormerNode(id)
}

// olderNodeChecks warns about a connected node with an older version. Edits that it does not understand stay pending, and nothing else
// would explain why.
func (s *Service) olderNodeChecks(peers []syncer.PeerStatus) []site.Check {
	names, warning := s.replica.Features(s.syncer, peers).OlderNodes()
	if len(names) == 0 {
		return nil
	}
	return []site.Check{{Name: "older_node", About: names[0], Sentence: warning}}
}

// Features returns the gate for the current nodes among the peers, reachable or not.
func (r *Replica) Features(running *syncer.Syncer, peers []syncer.PeerStatus) feature.Gate {
	gate := feature.Gate{OwnVersion: running.VersionOf(r.Trust.Identity().Device)}
	for _, peer := range peers {
		if peer.Role != enrol.Node || r.isFormerNode(peer.Device) {
			continue
		}
		device, err := r.Store.View(identity.DeviceRecord(peer.Device))
		if err == nil && device != nil && len(device.Shown(identity.FieldRevoked)) == 0 {
			stated, recorded := running.VersionOf(peer.Device), device.Text(identity.FieldVersion)
			if !peer.Connected { // It may have been upgraded since its last session with this device.
				stated = cmp.Or(recorded, stated)
			}
			gate.Nodes = append(gate.Nodes, feature.Node{
				Name: cmp.Or(device.Text(identity.FieldTitle), peer.Device.String()), IsConnected: peer.Connected,
				Version: cmp.Or(stated, recorded),
			})
		}
	}
	return gate
}
