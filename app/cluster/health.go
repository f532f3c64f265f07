package cluster

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// Care gives what makes the cluster recoverable, and of the checks only what is not seen in this device's data alone.
func (sh Admin) Care(ctx context.Context) (api.Care, error) {
	s := sh.replica
	care := api.Care{
		Recoveries: []api.Recovery{},
		MakesKeys:  sh.issuer != nil,
		Backup:     sh.lastBackup(),
		BackupFile: sh.nextBackup(),
		Node:       sh.node != nil,
		Checks:     sh.stopped(),
	}
	for _, statement := range s.Book.Lineage() {
		founder, _ := s.Tables.Row(record.ID(statement.Founder))
		care.Recoveries = append(
			care.Recoveries,
			api.Recovery{Generation: generation.Name(statement.Generation), At: time.Unix(statement.Begun, 0).UTC(), Device: founder.Title},
		)
	}
	cluster, err := s.Store.Committed(clusterrecovery.ClusterID)
	if err != nil {
		return care, err
	}
	if cluster != nil && len(cluster.Shown(clusterrecovery.FieldAuthority)) > 0 {
		made := cluster.Fields[clusterrecovery.FieldAuthority].Values[0].When().Time()
		care.RecoveryKey = &made
	}
	copies, err := sh.copies()
	if err != nil {
		return care, err
	}
	configuration, err := sh.config.Configuration.Checks()
	if err != nil {
		return care, err
	}
	status := sh.syncer.Status()
	care.Checks = slices.Concat(care.Checks, sh.lacking(), sh.replica.putBack(), sh.olderNode(status.Peers), copies, sh.config.CrashChecks, configuration)
	care.Checks = slices.Concat(sh.historyChecks(&status), care.Checks, sh.replica.renumberedChecks(ctx), s.damagedAttachments())
	care.MayManage, err = sh.manages()
	return care, err
}

// stopped says why this node takes over nothing any more of what is agreed, if that is so, or that it takes over everything anew.
func (sh *Service) stopped() []api.Check {
	if sh.node != nil && sh.node.Err() != nil {
		return []api.Check{{Name: string(fault.CodeOf(sh.node.Err())), Sentence: fault.SentenceOf(sh.node.Err())}}
	}
	if !sh.rebuilds() {
		return []api.Check{}
	}
	return []api.Check{{Name: checkRebuilding, Sentence: rebuildingSentence}}
}

// nextBackup gives a file beside the newest backup, or else in the person's own folder, with a name that no backup has yet.
func (sh Admin) nextBackup() string {
	folder, err := os.UserHomeDir()
	if err != nil {
		folder = os.TempDir()
	}
	if last := sh.lastBackup(); last != nil {
		folder = filepath.Dir(last.File)
	}
	return filepath.Join(folder, "holdfast-"+sh.replica.Actor().Site+"-"+sh.wall().Format("2006-01-02-150405")+".age")
}

// seenNodes gives the nodes that a device which takes no part in agreeing knows of, and whether it is in touch with them. It keeps to one of them: only when
// that is gone does it try the others.
func (sh Admin) seenNodes() (api.Members, error) {
	view := api.Members{Members: []api.Member{}, Seen: true}
	connected, reached := map[string]bool{}, false
	for _, peer := range sh.Status().Peers {
		connected[peer.Device] = peer.Connected
		reached = reached || peer.Connected && peer.Role == string(enrol.Node)
	}
	nodes, err := sh.replica.admittedNodes()
	if err != nil {
		return view, err
	}
	for _, state := range nodes {
		id, address := record.DeviceID(state.ID).String(), state.Shown(identity.FieldAddress).AsText()
		row, _ := sh.replica.Tables.Row(state.ID)
		view.Members = append(
			view.Members,
			api.Member{ID: id, Name: row.Title, Address: address, Voter: true, Healthy: connected[id], Unknown: reached && !connected[id]},
		)
	}
	return view, nil
}
