package node

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/transport"
)

// Member is one server of the Raft cluster.
type Member struct {
	Device  record.DeviceID
	Address string // "host:port"; empty in an embedded cluster
	Voter   bool
	Leader  bool
	Self    bool
	// Healthy is true if the member answers the leader. Only the leader knows of others; elsewhere only the leader and this node count
	// as healthy.
	Healthy bool
	// LastContact is when the leader last heard from an unhealthy member, or zero if unknown.
	LastContact time.Time
}

// failedContact is what the leader knows about a member that does not answer.
type failedContact struct {
	last     time.Time // when it last answered
	failedAt time.Time
}

// unreachableFor is how long a member counts as unreachable after a failed heartbeat. An unreachable member fails again within that
// time. The expiry is needed because Raft does not always report a resumed heartbeat, as for a member that moved.
const unreachableFor = 3 * transferTimeout

// isUnreachable reports whether a heartbeat to the member failed less than unreachableFor before now.
func (c failedContact) isUnreachable(now time.Time) bool {
	return !c.failedAt.IsZero() && now.Sub(c.failedAt) < unreachableFor
}

// Members returns the members of the Raft cluster as this node knows them.
func (n *Node) Members() ([]Member, error) {
	configuration, err := n.configuration()
	if err != nil {
		return nil, err
	}
	leader := n.Leader()
	n.mu.Lock()
	defer n.mu.Unlock()
	var members []Member
	for _, server := range configuration.Servers {
		device, err := record.ParseDevice(string(server.ID))
		if err != nil {
			return nil, err
		}
		m := Member{Device: device, Voter: server.Suffrage == raft.Voter, Leader: device == leader.Leader, Self: device == n.cfg.Device}
		if _, address, err := transport.ParseRaftAddress(server.Address); err == nil {
			m.Address = address
		}
		failed := n.failedContacts[server.ID]
		unreachable := failed.isUnreachable(n.cfg.Wall())
		if unreachable {
			m.LastContact = failed.last
		}
		m.Healthy = m.Self || m.Leader || leader.Self && !unreachable
		members = append(members, m)
	}
	return members, nil
}

// Join adds the node at address ("host:port") as a non-voter. Only the leader can do it. Adding an existing member changes its address.
func (n *Node) Join(ctx context.Context, device record.DeviceID, address string) error {
	if n.Embedded() {
		return fault.New(
			fault.Conflict, "node.Join",
			i18n.T("syncNode.embedded", "This device runs standalone, without a port that other nodes could reach. Make it a node first."),
		)
	}
	server, found, err := n.findMember(device)
	if err != nil {
		return err
	}
	to := transport.RaftAddress(device, address)
	// Raft would change the address while its replication goroutine reads it, so the member is removed first
	if found && server.Address != to {
		if err := n.await(ctx, n.raft.RemoveServer(server.ID, 0, n.cfg.Timing.Apply), "node.Join"); err != nil {
			return err
		}
	}
	n.mu.Lock()
	delete(n.failedContacts, server.ID)
	n.mu.Unlock()
	if found && server.Suffrage == raft.Voter {
		return n.await(ctx, n.raft.AddVoter(server.ID, to, 0, n.cfg.Timing.Apply), "node.Join")
	}
	return n.await(ctx, n.raft.AddNonvoter(transport.RaftID(device), to, 0, n.cfg.Timing.Apply), "node.Join")
}

// Promote makes a member that has caught up a voter. memberCommit returns the commit number that the member reports for a space; it has
// caught up when, in every space with commits, it has at least one and lacks at most caughtUpCommits. Errors: NotFound for a non-member,
// Unavailable until it has caught up, and NewerFormat if its program is too old for the format in use.
func (n *Node) Promote(ctx context.Context, device record.DeviceID, memberCommit func(record.Space) uint64) error {
	const op = "node.Promote"
	server, found, err := n.findMember(device)
	if err != nil {
		return err
	}
	if !found {
		return fault.New(fault.NotFound, op, i18n.T("syncNode.addFirst", "This device is not a node of the cluster. Add it first."))
	}
	if server.Suffrage == raft.Voter {
		return nil
	}
	for _, f := range n.cfg.Store.Frontiers() {
		if commit := memberCommit(f.Space); f.Commit > commit+caughtUpCommits || commit == 0 && f.Commit > 0 {
			return fault.New(
				fault.Unavailable,
				op,
				i18n.T(
					"syncNode.catchingUp",
					"The node is still catching up ({{.held}} of {{.total}} commits). Try again when it has caught up.", "held",
					memberCommit(f.Space), "total", f.Commit,
				),
			)
		}
	}
	if err := n.checkVoterFormat(server.ID); err != nil {
		return err
	}
	return n.await(ctx, n.raft.AddVoter(server.ID, server.Address, 0, n.cfg.Timing.Apply), op)
}

// caughtUpCommits is how far a node may lag and still count as caught up while the cluster keeps committing.
const caughtUpCommits = 4096

// Remove removes a member from the Raft cluster. It must not rejoin with its existing folder. Errors: fault.NotFound, fault.Conflict
// (it is the only voter), NotLeader.
func (n *Node) Remove(ctx context.Context, device record.DeviceID) error {
	const op = "node.Remove"
	configuration, err := n.configuration()
	if err != nil {
		return err
	}
	voters, voter, found := 0, false, false
	for _, server := range configuration.Servers {
		if server.Suffrage == raft.Voter {
			voters++
		}
		if server.ID == transport.RaftID(device) {
			found, voter = true, server.Suffrage == raft.Voter
		}
	}
	switch {
	case !found:
		return fault.New(fault.NotFound, op, i18n.T("syncNode.notAMember", "This device is not a node of the cluster."))
	case voter && voters == 1:
		return fault.New(
			fault.Conflict, op,
			i18n.T("syncNode.onlyVoter", "This is the only voting node; without it no edits can be committed. Add another node first."),
		)
	}
	return n.await(ctx, n.raft.RemoveServer(transport.RaftID(device), 0, n.cfg.Timing.Apply), op)
}

// TransferLeadership hands the lead to another voter, as before this node is stopped.
func (n *Node) TransferLeadership(ctx context.Context) error {
	return n.await(ctx, n.raft.LeadershipTransfer(), "node.TransferLeadership")
}

// TrimLog drops the log entries that the database holds durably, except those that slightly lagging members may still need. This also
// happens automatically.
func (n *Node) TrimLog() error {
	err := n.raft.Snapshot().Error()
	if errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return nil
	}
	return n.wrapRaftError(err, "node.TrimLog")
}

// configuration returns the latest Raft configuration that this node knows, which may not be committed yet.
func (n *Node) configuration() (raft.Configuration, error) {
	future := n.raft.GetConfiguration()
	if err := future.Error(); err != nil {
		return raft.Configuration{}, n.wrapRaftError(err, "node.Members")
	}
	return future.Configuration(), nil
}

// findMember returns a device's entry in the Raft configuration, and whether it has one.
func (n *Node) findMember(device record.DeviceID) (raft.Server, bool, error) {
	configuration, err := n.configuration()
	if err != nil {
		return raft.Server{}, false, err
	}
	for _, server := range configuration.Servers {
		if server.ID == transport.RaftID(device) {
			return server, true, nil
		}
	}
	return raft.Server{}, false, nil
}
