package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/sync/node/raftlog"
)

const (
	logName = "log"
	// asideSuffix, and the time, follow the name of a file that was replaced.
	asideSuffix = ".before-"
	// A snapshot costs one sync of the database, so the log is kept short: bbolt's file never shrinks while it is open.
	snapshotEntries  = 512
	snapshotInterval = 10 * time.Second
	// trailingEntries is how far a member may lag without needing a snapshot. A member that installs one must still find the entries
	// added meanwhile.
	trailingEntries         = 2048
	trailingEntriesEmbedded = 64
	// cachedEntries is how many entries are kept in memory for followers.
	cachedEntries = 128
	// transferTimeout bounds one step of a transfer between nodes. A snapshot gets it again for every 256 KiB.
	transferTimeout = 10 * time.Second
	poolSize        = 3
	appendMax       = 256 // entries in one message to a follower
	// electionDelayFactor multiplies the election timeout of a node whose data is older than its log. It cannot bring others up to
	// date, and once its term is in the logs of other such nodes, an intact node can no longer win their votes.
	electionDelayFactor = 20
)

const (
	keyTerm         = "CurrentTerm" // raft's own key
	embeddedAddress = raft.ServerAddress("embedded")
)

// start opens the log and starts Raft. If the log must be replaced, it sets it aside and starts a new one, after salvaging what it can from
// a damaged log.
func (n *Node) start(ctx context.Context) error {
	if err := os.MkdirAll(n.cfg.Dir, folderMode); err != nil {
		return folderError(err, n.cfg.Dir)
	}
	err := n.open(ctx)
	if !errors.Is(err, errNeedNewLog) {
		return err
	}
	if errors.Is(err, errDamaged) {
		n.salvageDamagedLog(ctx)
	}
	if err := n.setLogAside(); err != nil {
		return err
	}
	return n.open(ctx)
}

// errNeedNewLog reports that the only member cannot continue from its log. No other node needs that log, so a new one starts at the
// store's position.
var errNeedNewLog = errors.New("the log does not fit the store")

// open opens and verifies the log and starts Raft on it. On failure it closes what it opened.
func (n *Node) open(ctx context.Context) (err error) {
	if n.log, err = raftlog.Open(filepath.Join(n.cfg.Dir, logName)); err != nil {
		return n.tolerateDamageIfSole(err)
	}
	if err = n.tolerateDamageIfSole(n.log.Verify()); err == nil {
		n.entries, err = newLogStore(n.log, n.cfg.Key) // a wrong key does not count as damage
	}
	if err == nil {
		err = n.startRaft(ctx)
	}
	if err != nil {
		if n.transport != nil {
			err = errors.Join(err, n.transport.Close())
		}
		return errors.Join(err, n.log.Close())
	}
	return nil
}

// startRaft checks the opened log against the snapshots and the store, bootstraps if needed, and starts Raft.
func (n *Node) startRaft(ctx context.Context) error {
	snapshots, err := openSnapshots(n.lifetime, n.cfg.Dir, n.cfg.Key, n.cfg.Store)
	if err == nil {
		err = n.undoPartialBootstrap(snapshots)
	}
	if err == nil {
		err = n.checkLog(snapshots)
	}
	if err == nil {
		err = n.reconcileLogAndStore(ctx, snapshots)
	}
	if err != nil {
		return n.tolerateDamageIfSole(err)
	}
	n.transport, err = n.newTransport()
	if err != nil {
		return err
	}
	n.local = n.transport.LocalAddr()
	n.machine = &stateMachine{
		store: n.cfg.Store, log: n.cfg.Log, snapshots: snapshots, formats: n.cfg.Formats, lifetime: n.lifetime,
		trimRequests: make(chan struct{}, 1),
		last:         n.cfg.Store.RaftPosition(),
	}
	if n.storeBehindLog {
		n.machine.setHalted(divergedError())
	}
	if err := n.bootstrapIfNeeded(snapshots); err != nil {
		return err
	}
	if n.raft, err = n.newRaft(snapshots); err != nil {
		return err
	}
	return n.triggerElection()
}

// undoPartialBootstrap resets the term that an interrupted bootstrap wrote without any entry. No vote can have been cast in it.
func (n *Node) undoPartialBootstrap(snapshots *snapshotStore) error {
	if !n.Embedded() && !n.cfg.Bootstrap && !n.soleMember {
		return nil
	}
	last, err := n.log.LastIndex()
	if err != nil || last > 0 || snapshots.newest != nil {
		return err
	}
	return n.log.SetUint64([]byte(keyTerm), 0)
}

// reconcileLogAndStore compares the positions of the log and the store, because Raft would trust the log blindly. It finishes an
// interrupted restore and handles a store that is behind the log. It fails if the log is older than the store or the store belongs to
// another Raft cluster.
func (n *Node) reconcileLogAndStore(ctx context.Context, snapshots *snapshotStore) error {
	position := n.cfg.Store.RaftPosition().Index
	last, err := n.log.LastIndex()
	if err != nil {
		return err
	}
	hasState, err := raft.HasExistingState(n.entries, n.log, snapshots)
	if err != nil {
		return err
	}
	if newest := snapshots.newest; newest != nil {
		last = max(last, newest.Index)
		if position < newest.Index && snapshots.hasContent {
			return n.finishInterruptedRestore(ctx, snapshots)
		}
		if position < newest.Index {
			return n.handleStoreBehindLog(newest)
		}
		snapshots.markRestored() // in case a crash came after the content was restored and before that was recorded
	}
	switch {
	case hasState && last < position && position > snapshots.ahead:
		return n.logMismatchError(i18n.T(
			"syncNode.logOlderThanData",
			"This node's log is older than its data, for example because only part of its folder was restored.",
		))
	case !hasState && position > 0 && !n.cfg.Bootstrap && !n.soleMember && !n.Embedded():
		return fault.New(
			fault.Conflict, "node.New",
			i18n.T("syncNode.otherCluster", "This data folder belonged to another Raft cluster. Let the node join with an empty folder."),
		)
	}
	return nil
}

// handleStoreBehindLog handles a node whose data is older than its Raft log, as after a disk failure. If there are other members, it marks
// the node as one that still votes but applies nothing until they can do without it. Otherwise it applies what the log holds to the store,
// marks the node as the sole member and returns errNeedNewLog.
func (n *Node) handleStoreBehindLog(newest *raft.SnapshotMeta) error {
	if others, err := n.hasOtherMembers(newest); err != nil || others {
		n.storeBehindLog = true
		return err
	}
	applied, err := salvageLog(n.lifetime, n.entries, n.cfg.Store)
	n.cfg.Log.Warn(
		"this single-node Raft cluster starts a new log after the entries in its database and its old log", "entries", applied, "error",
		err,
	)
	n.soleMember = true
	return errNeedNewLog
}

// hasOtherMembers reports whether the last known Raft configuration has other members.
func (n *Node) hasOtherMembers(newest *raft.SnapshotMeta) (bool, error) {
	if n.Embedded() {
		return false, nil
	}
	last, err := n.entries.LastIndex()
	if err != nil {
		return false, err
	}
	first, err := n.entries.FirstIndex()
	if err != nil {
		return false, err
	}
	members := newest.Configuration
	for index := max(first, newest.ConfigurationIndex+1); index <= last && first > 0; index++ {
		var entry raft.Log
		if err := n.entries.GetLog(index, &entry); err != nil {
			return false, err
		}
		if entry.Type == raft.LogConfiguration {
			members = raft.DecodeConfiguration(entry.Data)
		}
	}
	return len(members.Servers) > 1, nil
}

// logMismatchError returns the error for a Raft log that does not match the store: fault.Corrupt, with reason and the advice to add the
// node again. An embedded cluster (one voter without a port) logs a warning and gets errNeedNewLog instead, which starts a new log.
func (n *Node) logMismatchError(reason i18n.Text) error {
	if n.Embedded() {
		n.cfg.Log.Warn("the embedded Raft cluster starts a new log", "reason", reason)
		return errNeedNewLog
	}
	return fault.New(
		fault.Corrupt,
		"node.New",
		i18n.T(
			"syncNode.logMismatch",
			"{{.reason}} Remove the node from the cluster and add it again with an empty folder; the other nodes have all committed edits.",
			"reason", reason,
		),
	)
}

// finishInterruptedRestore restores a snapshot that was received before a crash.
func (n *Node) finishInterruptedRestore(ctx context.Context, snapshots *snapshotStore) error {
	_, content, err := snapshots.Open(snapshots.newest.ID)
	if err != nil {
		return err
	}
	defer content.Close()
	if err := n.cfg.Store.Restore(ctx, content); err != nil {
		return err
	}
	if err := n.cfg.Store.Sync(); err != nil {
		return err
	}
	snapshots.markRestored()
	return nil
}

// setLogAside renames the log and the snapshot mark so that new ones can be created.
func (n *Node) setLogAside() error {
	suffix := asideSuffix + n.cfg.Wall().UTC().Format("20060102T150405")
	for _, name := range []string{logName, markName} {
		path := filepath.Join(n.cfg.Dir, name)
		if err := diskfile.Rename(path, path+suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return folderError(err, n.cfg.Dir)
		}
	}
	return nil
}

// newTransport returns an in-memory transport for an embedded cluster, and otherwise a network transport over Config.Stream.
func (n *Node) newTransport() (closableTransport, error) {
	if n.Embedded() {
		_, inMemory := raft.NewInmemTransport(embeddedAddress)
		return inMemory, nil
	}
	return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: n.cfg.Stream, MaxPool: poolSize, Timeout: transferTimeout, Logger: newRaftLogger(n.lifetime, n.cfg.Log, n.cfg.Wall),
		MsgpackUseNewTimeFormat: true,
	}), nil
}

// raftConfig returns Raft's settings for this node. An embedded cluster gets long timeouts and a short log, and a node whose store is
// behind its log delays its elections.
func (n *Node) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(n.cfg.Device.String())
	c.Logger = newRaftLogger(n.lifetime, n.cfg.Log, n.cfg.Wall)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = n.cfg.Timing.Heartbeat, n.cfg.Timing.Heartbeat, n.cfg.Timing.Lease
	if n.storeBehindLog {
		c.HeartbeatTimeout, c.ElectionTimeout = electionDelayFactor*c.HeartbeatTimeout, electionDelayFactor*c.ElectionTimeout
	}
	c.SnapshotThreshold, c.SnapshotInterval, c.TrailingLogs = snapshotEntries, snapshotInterval, trailingEntries
	c.MaxAppendEntries = appendMax
	c.NoSnapshotRestoreOnStart = true // reconcileLogAndStore has done it
	c.NoLegacyTelemetry = true
	if n.Embedded() {
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = 5*time.Second, 5*time.Second, 5*time.Second
		c.TrailingLogs = trailingEntriesEmbedded
	}
	if n.cfg.TrailingEntries > 0 {
		c.TrailingLogs = n.cfg.TrailingEntries
	}
	return c
}

// bootstrapIfNeeded creates the initial state of a one-member Raft cluster, if there is none and one is wanted. A store that was in a
// cluster before continues from its position.
func (n *Node) bootstrapIfNeeded(snapshots *snapshotStore) error {
	hasState, err := raft.HasExistingState(n.entries, n.log, snapshots)
	if err != nil || hasState || !n.Embedded() && !n.cfg.Bootstrap && !n.soleMember {
		return err
	}
	self := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(n.cfg.Device.String()), Address: n.local}}}
	at, err := n.initialPosition()
	if err != nil {
		return err
	}
	n.machine.last = at
	if at.Index == 0 {
		return raft.BootstrapCluster(n.raftConfig(), n.entries, n.log, snapshots, n.transport, self)
	}
	if err := n.log.SetUint64([]byte(keyTerm), max(at.Term, 1)); err != nil {
		return err
	}
	return snapshots.setNewest(&raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: fmt.Sprintf("%d-%d", at.Term, at.Index), Index: at.Index, Term: at.Term,
		Configuration: self, ConfigurationIndex: at.Index,
	}, false)
}

// initialPosition returns the position after which a new cluster's log starts. If the store holds state that arrived through sessions,
// as on a desktop, it records position 1 in the store, so that new members must get that state as a snapshot.
func (n *Node) initialPosition() (store.RaftPosition, error) {
	at := n.cfg.Store.RaftPosition()
	if at.Index > 0 || len(n.cfg.Store.Frontiers()) == 0 {
		return at, nil
	}
	at = store.RaftPosition{Index: 1, Term: 1}
	return at, n.cfg.Store.NotePosition(n.lifetime, at)
}

// newRaft starts Raft on the log, with a cache of recent entries. A panic over an unusable log becomes fault.Corrupt.
func (n *Node) newRaft(snapshots *snapshotStore) (r *raft.Raft, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fault.New(
				fault.Corrupt, "node.New",
				i18n.T(
					"syncNode.logUnusable",
					"The node's log cannot be used: {{.detail}}. Remove the node from the cluster and add it again.", "detail", p,
				),
			)
		}
	}()
	cache, err := raft.NewLogCache(cachedEntries, n.entries)
	if err != nil {
		return nil, err
	}
	return raft.NewRaft(n.raftConfig(), n.machine, cache, n.log, snapshots, n.transport)
}

// triggerElection makes an embedded one-node cluster elect itself at once, instead of after its long election timeout. It does nothing
// for other clusters, and only logs a failure.
func (n *Node) triggerElection() error {
	local, embedded := n.transport.(*raft.InmemTransport)
	if !embedded {
		return nil
	}
	_, sender := raft.NewInmemTransport("hand")
	sender.Connect(embeddedAddress, local)
	defer sender.DisconnectAll()
	request := &raft.TimeoutNowRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(n.cfg.Device.String())},
	}
	err := sender.TimeoutNow(raft.ServerID(n.cfg.Device.String()), embeddedAddress, request, &raft.TimeoutNowResponse{})
	if err != nil {
		n.cfg.Log.Debug("the embedded Raft cluster's election is delayed", "error", err)
	}
	return nil
}
