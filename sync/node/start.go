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
	// trailingEntries is how far a member may be behind without a transfer of the whole state; a member that takes one over must still find what came
	// meanwhile.
	trailingEntries         = 2048
	trailingEntriesEmbedded = 64
	// cachedEntries is how many entries are kept in memory for followers.
	cachedEntries = 128
	// transferTime bounds one step of a transfer between nodes; a snapshot gets it anew for every 256 KiB.
	transferTime = 10 * time.Second
	poolSize     = 3
	appendMax    = 256 // entries in one message to a follower
	// standBack is how many times longer a node whose data is older than its log waits before it stands for election. It can bring nobody up to date, and once its
	// term is in the logs of other such nodes, one that is whole can no longer win their votes.
	standBack = 20
)

const (
	keyTerm         = "CurrentTerm" // raft's own key
	embeddedAddress = raft.ServerAddress("embedded")
)

// start opens the log and brings raft up on it.
func (n *Node) start(ctx context.Context) error {
	if err := os.MkdirAll(n.cfg.Dir, folderMode); err != nil {
		return folderFault(err, n.cfg.Dir)
	}
	err := n.open(ctx)
	if !errors.Is(err, errBegin) {
		return err
	}
	if errors.Is(err, errDamaged) {
		n.rescue(ctx)
	}
	if err := n.setAside(); err != nil {
		return err
	}
	return n.open(ctx)
}

// errBegin says that an embedded group cannot go on from its log, which nobody else needs, and begins a new one where the store stands.
var errBegin = errors.New("the log does not fit the store")

func (n *Node) open(ctx context.Context) (err error) {
	if n.log, err = raftlog.Open(filepath.Join(n.cfg.Dir, logName)); err != nil {
		return n.replaceDamaged(err)
	}
	if err = n.replaceDamaged(n.log.Verify()); err == nil {
		n.entries, err = logOf(n.log, n.cfg.Key) // a wrong key is no damage
	}
	if err == nil {
		err = n.openOn(ctx)
	}
	if err != nil {
		if n.wire != nil {
			err = errors.Join(err, n.wire.Close())
		}
		return errors.Join(err, n.log.Close())
	}
	return nil
}

func (n *Node) openOn(ctx context.Context) error {
	snapshots, err := openSnapshots(n.life, n.cfg.Dir, n.cfg.Key, n.cfg.Store)
	if err == nil {
		err = n.forgetHalfFounded(snapshots)
	}
	if err == nil {
		err = n.checkLog(snapshots)
	}
	if err == nil {
		err = n.check(ctx, snapshots)
	}
	if err != nil {
		return n.replaceDamaged(err)
	}
	n.wire, err = n.newWire()
	if err != nil {
		return err
	}
	n.local = n.wire.LocalAddr()
	n.machine = &machine{store: n.cfg.Store, log: n.cfg.Log, snapshots: snapshots, formats: n.cfg.Formats, life: n.life, last: n.cfg.Store.RaftPosition()}
	if n.behind {
		n.machine.stop(partedFault())
	}
	if err := n.found(snapshots); err != nil {
		return err
	}
	if n.raft, err = n.newRaft(snapshots); err != nil {
		return err
	}
	return n.kick()
}

// forgetHalfFounded takes back what a founding that was interrupted has written: a term, and nothing to which it belongs. Nobody can have been given a vote in
// it.
func (n *Node) forgetHalfFounded(snapshots *snapshots) error {
	if !n.Embedded() && !n.cfg.Bootstrap && !n.alone {
		return nil
	}
	last, err := n.log.LastIndex()
	if err != nil || last > 0 || snapshots.newest != nil {
		return err
	}
	return n.log.SetUint64([]byte(keyTerm), 0)
}

// check compares what the log and the store have seen. raft itself would trust the log blindly.
func (n *Node) check(ctx context.Context, snapshots *snapshots) error {
	position := n.cfg.Store.RaftPosition().Index
	last, err := n.log.LastIndex()
	if err != nil {
		return err
	}
	known, err := raft.HasExistingState(n.entries, n.log, snapshots)
	if err != nil {
		return err
	}
	if newest := snapshots.newest; newest != nil {
		last = max(last, newest.Index)
		if position < newest.Index && snapshots.held {
			return n.takeOver(ctx, snapshots)
		}
		if position < newest.Index {
			return n.fallBehind(newest)
		}
		snapshots.settle() // a crash came after the content was taken over and before that was noted
	}
	switch {
	case known && last < position && position > snapshots.ahead:
		return n.unfit("This node's log is older than its data, as after restoring a part of its folder.")
	case !known && position > 0 && !n.cfg.Bootstrap && !n.alone && !n.Embedded():
		return fault.New(fault.Conflict, "node.New", "This data folder belonged to another group of nodes. Let the node join with an empty folder.")
	}
	return nil
}

// fallBehind is for a node whose data is older than its log, as after a disk failure. Its log is whole, so its vote still counts, and the group may need it: it
// goes on as a member that applies nothing, until the others can do without it. Where there are no others, the log gives what it has.
func (n *Node) fallBehind(newest *raft.SnapshotMeta) error {
	if others, err := n.hasOthers(newest); err != nil || others {
		n.behind = true
		return err
	}
	applied, err := salvageLog(n.life, n.entries, n.cfg.Store)
	n.cfg.Log.Warn("This group of one begins a new log, behind what its data and the old log hold.", "entries", applied, "error", err)
	n.alone = true
	return errBegin
}

// hasOthers reports whether the group had other members when this one last heard of it.
func (n *Node) hasOthers(newest *raft.SnapshotMeta) (bool, error) {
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

// unfit is the fault of a node that must not vote any more; an embedded group has nobody to mislead.
func (n *Node) unfit(what string) error {
	if n.Embedded() {
		n.cfg.Log.Warn("The embedded group begins a new log.", "reason", what)
		return errBegin
	}
	return fault.New(
		fault.Corrupt,
		"node.New",
		what+" Remove the node from the cluster and add it again with an empty folder; the other nodes hold everything that was agreed.",
	)
}

// takeOver finishes what a crash interrupted: a snapshot was received and not restored yet.
func (n *Node) takeOver(ctx context.Context, snapshots *snapshots) error {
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
	snapshots.settle()
	return nil
}

// setAside moves the log and the mark of an embedded group out of the way.
func (n *Node) setAside() error {
	mark := asideSuffix + n.cfg.Wall().UTC().Format("20060102T150405")
	for _, name := range []string{logName, markName} {
		path := filepath.Join(n.cfg.Dir, name)
		if err := diskfile.Rename(path, path+mark); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return folderFault(err, n.cfg.Dir)
		}
	}
	return nil
}

func (n *Node) newWire() (wire, error) {
	if n.Embedded() {
		_, inMemory := raft.NewInmemTransport(embeddedAddress)
		return inMemory, nil
	}
	return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: n.cfg.Stream, MaxPool: poolSize, Timeout: transferTime, Logger: newQuiet(n.life, n.cfg.Log, n.cfg.Wall), MsgpackUseNewTimeFormat: true,
	}), nil
}

func (n *Node) config() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(n.cfg.Device.String())
	c.Logger = newQuiet(n.life, n.cfg.Log, n.cfg.Wall)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = n.cfg.Timing.Heartbeat, n.cfg.Timing.Heartbeat, n.cfg.Timing.Lease
	if n.behind {
		c.HeartbeatTimeout, c.ElectionTimeout = standBack*c.HeartbeatTimeout, standBack*c.ElectionTimeout
	}
	c.SnapshotThreshold, c.SnapshotInterval, c.TrailingLogs = snapshotEntries, snapshotInterval, trailingEntries
	c.MaxAppendEntries = appendMax
	c.NoSnapshotRestoreOnStart = true // check has compared the two
	c.NoLegacyTelemetry = true
	if n.Embedded() {
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = 5*time.Second, 5*time.Second, 5*time.Second
		c.TrailingLogs = trailingEntriesEmbedded
	}
	if n.cfg.Trailing > 0 {
		c.TrailingLogs = n.cfg.Trailing
	}
	return c
}

// found makes the first state of a group of one, where there is none and one is wanted. A store that has been in a group before goes on counting where it
// stands.
func (n *Node) found(snapshots *snapshots) error {
	known, err := raft.HasExistingState(n.entries, n.log, snapshots)
	if err != nil || known || !n.Embedded() && !n.cfg.Bootstrap && !n.alone {
		return err
	}
	self := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(n.cfg.Device.String()), Address: n.local}}}
	at, err := n.begins()
	if err != nil {
		return err
	}
	n.machine.last = at
	if at.Index == 0 {
		return raft.BootstrapCluster(n.config(), n.entries, n.log, snapshots, n.wire, self)
	}
	if err := n.log.SetUint64([]byte(keyTerm), max(at.Term, 1)); err != nil {
		return err
	}
	return snapshots.put(&raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: fmt.Sprintf("%d-%d", at.Term, at.Index), Index: at.Index, Term: at.Term,
		Configuration: self, ConfigurationIndex: at.Index,
	}, false)
}

// begins gives where a new group's log goes on. State that came by sessions, as a desktop's, is what the log begins behind: members that are added must take it
// over whole.
func (n *Node) begins() (store.RaftPosition, error) {
	at := n.cfg.Store.RaftPosition()
	if at.Index > 0 || len(n.cfg.Store.Frontiers()) == 0 {
		return at, nil
	}
	at = store.RaftPosition{Index: 1, Term: 1}
	return at, n.cfg.Store.NotePosition(n.life, at)
}

func (n *Node) newRaft(snapshots *snapshots) (r *raft.Raft, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fault.Newf(fault.Corrupt, "node.New", "The node's log cannot be used: %v. Remove the node from the cluster and add it again.", p)
		}
	}()
	cache, err := raft.NewLogCache(cachedEntries, n.entries)
	if err != nil {
		return nil, err
	}
	return raft.NewRaft(n.config(), n.machine, cache, n.log, snapshots, n.wire)
}

// kick makes an embedded group elect itself at once: its times are long, so that it costs nothing while nobody works.
func (n *Node) kick() error {
	own, embedded := n.wire.(*raft.InmemTransport)
	if !embedded {
		return nil
	}
	_, hand := raft.NewInmemTransport("hand")
	hand.Connect(embeddedAddress, own)
	defer hand.DisconnectAll()
	request := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(n.cfg.Device.String())}}
	err := hand.TimeoutNow(raft.ServerID(n.cfg.Device.String()), embeddedAddress, request, &raft.TimeoutNowResponse{})
	if err != nil {
		n.cfg.Log.Debug("The embedded group elects itself later.", "error", err)
	}
	return nil
}
