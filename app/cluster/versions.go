package cluster

import (
	"cmp"
	"context"
	"time"

	"golang.org/x/mod/semver"

	"holdfast/app/api"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// How often a node looks again: when it met a device, there may have been no leader yet.
const (
	versionsTick   = time.Minute
	leaderlessTick = time.Second
)

// keepVersions has a node note which version it and the devices that it meets run, so that every device can tell.
func (sh *Service) keepVersions(life context.Context, met <-chan struct{}) {
	for sh.node != nil {
		tick := versionsTick
		if sh.node.Leader().Leader == (record.DeviceID{}) {
			tick = leaderlessTick
		}
		select {
		case <-life.Done():
			return
		case <-met:
		case <-time.After(tick):
		}
		sh.try(life, "the versions of devices could not be noted yet", sh.noteVersions(life))
	}
}

// noteVersions leaves each device to one node: a desktop to the one that it is connected with, and nodes to the leader.
func (sh *Service) noteVersions(ctx context.Context) error {
	group := sh.node.Leader()
	if sh.syncer.VersionOf(group.Leader) == "" {
		return nil // a leader of the first release would park the edits
	}
	var devices []record.DeviceID
	for _, peer := range sh.syncer.Status().Peers {
		if peer.Connected && (group.Self || peer.Role != enrol.Node) {
			devices = append(devices, peer.Device)
		}
	}
	if group.Self && len(devices) > 0 {
		devices = append(devices, group.Leader)
	}
	for _, device := range devices {
		if err := sh.noteVersion(ctx, device); err != nil {
			return err
		}
	}
	return nil
}

func (sh *Service) noteVersion(ctx context.Context, device record.DeviceID) error {
	version := sh.syncer.VersionOf(device)
	state, err := sh.replica.Store.View(identity.DeviceRecord(device))
	if err != nil || state == nil || state.Text(identity.FieldRuns) == version {
		return err
	}
	setting := state.Setting(identity.FieldRuns, record.Text(version))
	_, err = sh.replica.Store.Append(ctx, record.Draft{Space: state.Space, Action: "note_version", Mutations: []record.Mutation{setting}})
	return err
}

// versionOf gives what a device runs, as far as that is known here.
func (sh Admin) versionOf(device *record.State) string {
	if record.DeviceID(device.ID) == sh.device.ID() {
		return sh.config.Version
	}
	return cmp.Or(device.Text(identity.FieldRuns), sh.syncer.VersionOf(record.DeviceID(device.ID)))
}

// olderNode warns of a node that lets changes of this version wait, which nothing else would explain.
func (sh *Service) olderNode(peers []syncer.PeerStatus) []api.Check {
	own := "v" + sh.syncer.VersionOf(sh.device.ID())
	for _, peer := range peers {
		// The first release tells no version, which counts as the oldest.
		if peer.Role == enrol.Node && peer.Connected && semver.Compare("v"+sh.syncer.VersionOf(peer.Device), own) < 0 {
			return []api.Check{{
				Name: "older_node", About: peer.Name,
				Sentence: "A sync node runs an older Holdfast. Changes that it does not know wait, with all that you do after them, until the nodes are upgraded. Nothing is lost.",
			}}
		}
	}
	return nil
}
