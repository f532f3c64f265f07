package cluster

import (
	"cmp"
	"context"
	"crypto/x509"
	"slices"
	"time"

	"holdfast/app/node/health"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// Vitals is what the health monitor needs of a running Service. None of its methods waits for a quorum.
type Vitals struct{ *Service }

// Nodes returns the cluster's nodes by name, without observations.
func (v Vitals) Nodes() ([]health.Node, error) {
	states, err := v.replica.admittedNodes()
	var nodes []health.Node
	for _, state := range states {
		row, _ := v.replica.Tables.Row(state.ID)
		nodes = append(nodes, health.Node{ID: record.DeviceID(state.ID).String(), Name: row.Title, Joined: state.Created.At.Time()})
	}
	slices.SortFunc(nodes, func(a, b health.Node) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return nodes, err
}

// HasQuorum reports whether this device knows a leader. A leader steps down when it loses the majority.
func (v Vitals) HasQuorum() bool {
	if !v.replica.IsNode() {
		return !v.syncer.IsLeaderless()
	}
	return v.node != nil && !v.node.Leader().Leader.IsZero()
}

// IsHalted reports whether this node has stopped applying commits, or is rebuilding its data.
func (v Vitals) IsHalted() bool { return len(v.haltChecks()) > 0 }

// IsMember reports whether this device runs a Raft member, and has not been told that it was removed.
func (v Vitals) IsMember() bool { return v.node != nil && !isRefusedAsRevoked(new(v.syncer.Status())) }

// Sample returns the part of this node's health sample that concerns Raft, its certificates and its backup.
func (v Vitals) Sample() (health.Sample, error) {
	sample := health.Sample{
		Version: v.config.Version, HasQuorum: v.HasQuorum(), IsLeader: v.node != nil && v.node.IsLeader(), IsDesktop: !v.server,
		IsDamaged: v.IsHalted(), Certificates: map[string]time.Time{health.DeviceCertificate: v.replica.Trust.Identity().Expires},
	}
	if authority, err := x509.ParseCertificate(v.replica.Trust.Membership().Authority); err == nil {
		sample.Certificates[health.AuthorityCertificate] = authority.NotAfter
	}
	if backup := Admin(v).lastBackup(); backup != nil {
		sample.LastBackup = backup.At
	}
	if !sample.IsLeader {
		return sample, nil
	}
	members, err := v.node.Members()
	sample.Reachable = map[string]bool{}
	for _, member := range members {
		sample.Reachable[member.Device.String()] = member.Healthy
	}
	return sample, err
}

// Commits returns how many commits this node holds outside restricted spaces, and how many more the connected nodes have there.
func (v Vitals) Commits() (held, missing uint64) {
	theirs := map[record.Space]uint64{}
	for _, peer := range v.ConnectedNodes() {
		for _, status := range v.syncer.Spaces(peer) {
			if status.Theirs.Generation >= status.Mine.Generation {
				theirs[status.Space] = max(theirs[status.Space], status.Theirs.Commit)
			}
		}
	}
	for space, commit := range theirs {
		if !space.IsRestricted() {
			own := v.replica.Store.Frontier(space).Commit
			held, missing = held+own, missing+max(commit, own)-own
		}
	}
	return held, missing
}

// Operator returns the actor of a request. It fails with fault.Forbidden unless they may manage the cluster.
func (v Vitals) Operator(ctx context.Context) (desk.Actor, error) {
	return v.replica.operator(ctx), Admin(v).checkMayManage(ctx, "cluster.Health")
}

// Publish sends this node's encoded sample to the connected devices, and through other nodes to theirs.
func (v Vitals) Publish(sample string) {
	// Earlier releases take every ephemeral message for presence, and would forget who works here if it named nobody.
	v.syncer.Broadcast(session.Ephemeral{
		Space: record.Organisation, Device: v.device.ID(), Number: v.presence.number.Add(1), Person: v.presence.personOf(v.device.ID()),
		Health: sample,
	})
}

// Subscribe sets the function that receives the encoded samples of other nodes. It must not block.
func (v Vitals) Subscribe(receive func(node record.DeviceID, sample string)) {
	v.onHealthSample.Store(&receive)
}

// receive passes an ephemeral message to the presence service or, if it is a health sample from a node, to the subscriber.
func (v Vitals) receive(message session.Ephemeral) {
	if message.Health == "" {
		v.presence.receive(message)
		return
	}
	sender, err := v.replica.Store.Committed(identity.DeviceRecord(message.Device))
	isNode := err == nil && sender != nil && sender.Text(identity.FieldRole) == identity.RoleNode
	if subscriber := v.onHealthSample.Load(); subscriber != nil && isNode {
		(*subscriber)(message.Device, message.Health)
	}
}
