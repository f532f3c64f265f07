package cluster

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// ClusterHealth returns the past recoveries, the state of the recovery key and backup, and this service's warnings, such as a halted
// node, diverged histories or cloned devices. The API adds the membership, backup-age and device checks.
func (s *Service) ClusterHealth(ctx context.Context) (operations.ClusterHealth, error) {
	replica := s.replica
	health := operations.ClusterHealth{
		Recoveries: []operations.Recovery{},
		MakesKeys:  s.issuer != nil,
		Backup:     s.lastBackup(),
		BackupFile: s.suggestBackupFile(),
		Node:       s.node != nil,
		Checks:     s.haltChecks(),
	}
	for _, statement := range replica.Generations.Lineage() {
		founder, _ := replica.Tables.Row(record.ID(statement.Founder))
		health.Recoveries = append(
			health.Recoveries,
			operations.Recovery{
				Generation: generation.Name(statement.Generation), At: time.Unix(statement.Begun, 0).UTC(), Device: founder.Title,
			},
		)
	}
	cluster, err := replica.Store.Committed(clusterrecovery.ClusterID)
	if err != nil {
		return health, err
	}
	if cluster != nil && len(cluster.Shown(clusterrecovery.FieldAuthority)) > 0 {
		createdAt := cluster.Fields[clusterrecovery.FieldAuthority].Values[0].When().Time()
		health.RecoveryKey = &createdAt
	}
	clones, err := s.cloneChecks()
	if err != nil {
		return health, err
	}
	configuration, err := s.config.Configuration.Checks()
	if err != nil {
		return health, err
	}
	outdated, err := s.outdatedDeviceChecks()
	if err != nil {
		return health, err
	}
	status := s.syncer.Status()
	health.Checks = slices.Concat(
		health.Checks, s.incompleteDataChecks(), s.replica.rollbackChecks(), s.olderNodeChecks(status.Peers), clones, s.config.CrashChecks,
		outdated, configuration,
	)
	health.Checks = slices.Concat(
		s.historyChecks(&status), health.Checks, s.replica.renumberedChecks(ctx), replica.damagedAttachmentChecks(),
	)
	health.MayManage, err = s.may(ctx, policy.ClusterManage)
	return health, err
}

// haltChecks returns a warning if this node has stopped applying commits or is rebuilding its data, and otherwise an empty list.
func (s *Service) haltChecks() []site.Check {
	if s.node != nil && s.node.Err() != nil {
		return []site.Check{{Name: string(fault.CodeOf(s.node.Err())), Sentence: fault.MessageOf(s.node.Err())}}
	}
	if !s.isRebuilding() {
		return []site.Check{}
	}
	return []site.Check{{Name: checkRebuilding, Sentence: rebuildingMessage}}
}

// suggestBackupFile returns a new file name beside the newest backup, or else in the user's home folder.
func (s *Service) suggestBackupFile() string {
	folder, err := os.UserHomeDir()
	if err != nil {
		folder = os.TempDir()
	}
	if last := s.lastBackup(); last != nil && filepath.IsAbs(last.File) { // a scheduled backup may be in a bucket
		folder = filepath.Dir(last.File)
	}
	return filepath.Join(folder, "holdfast-"+s.replica.Actor().Site+"-"+s.wall().Format("2006-01-02-150405")+".age")
}

// nodesSeenFromOutside lists the nodes as a device without a Raft member sees them. Such a device stays connected to one node and tries
// others only when it loses that one, so the others' health is marked as unknown. If it reaches no node, all are shown as unhealthy.
func (s *Service) nodesSeenFromOutside() (site.Members, error) {
	view := site.Members{Members: []site.Member{}, ObservedOnly: true}
	status := s.Status()
	connected, reached := map[string]bool{}, status.Outage != nil && status.Outage.Cause == site.OutageDrill // a node still answers
	for _, peer := range status.Peers {
		connected[peer.Device] = peer.Connected
		reached = reached || peer.Connected && peer.Role == string(enrol.Node)
	}
	nodes, err := s.replica.admittedNodes()
	if err != nil {
		return view, err
	}
	for _, state := range nodes {
		id, address := record.DeviceID(state.ID).String(), state.Shown(identity.FieldAddress).AsText()
		row, _ := s.replica.Tables.Row(state.ID)
		view.Members = append(
			view.Members,
			site.Member{ID: id, Name: row.Title, Address: address, Voter: true, Healthy: connected[id], Unknown: reached && !connected[id]},
		)
	}
	return view, nil
}
