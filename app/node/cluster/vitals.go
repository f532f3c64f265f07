package cluster

import (
	"cmp"
	"context"
	"crypto/x509"
	"slices"
	"time"

	"holdfast/app/node/health"
	"holdfast/backend/core/collation"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// Nodes returns the cluster's nodes by name, without observations.
func (s *Service) Nodes() ([]health.Node, error) {
	states, err := s.replica.admittedNodes()
	var nodes []health.Node
	for _, state := range states {
		row, _ := s.replica.Tables.Row(state.ID)
		nodes = append(nodes, health.Node{ID: record.DeviceID(state.ID).String(), Name: row.Title, Joined: state.Created.At.Time()})
	}
	slices.SortFunc(nodes, func(a, b health.Node) int {
		return cmp.Or(collation.For("en").Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return nodes, err
}

// HasQuorum reports whether this device knows a leader. A leader steps down when it loses the majority.
func (s *Service) HasQuorum() bool {
	if !s.replica.IsNode() {
		return !s.syncer.IsLeaderless()
	}
	return s.node != nil && !s.node.Leader().Leader.IsZero()
}

// IsHalted reports whether this node has stopped applying commits, or is rebuilding its data.
func (s *Service) IsHalted() bool { return len(s.haltChecks()) > 0 }

// IsMember reports whether this device runs a Raft member, and has not been told that it was removed.
func (s *Service) IsMember() bool {
	return s.node != nil && !isRefusedAsRevoked(new(s.syncer.Status()))
}

// Sample returns the part of this node's health sample that concerns Raft, its certificates and its backup.
func (s *Service) Sample() (health.Sample, error) {
	sample := health.Sample{
		Version: s.config.Version, HasQuorum: s.HasQuorum(), IsLeader: s.node != nil && s.node.IsLeader(), IsDesktop: !s.server,
		IsDamaged: s.IsHalted(), Certificates: map[string]time.Time{health.DeviceCertificate: s.replica.Trust.Identity().Expires},
	}
	if authority, err := x509.ParseCertificate(s.replica.Trust.Membership().Authority); err == nil {
		sample.Certificates[health.AuthorityCertificate] = authority.NotAfter
	}
	if backup := s.lastBackup(); backup != nil {
		sample.LastBackup = backup.At
	}
	if !sample.IsLeader {
		return sample, nil
	}
	members, err := s.node.Members()
	sample.Reachable = map[string]bool{}
	for _, member := range members {
		sample.Reachable[member.Device.String()] = member.Healthy
	}
	return sample, err
}

// Commits returns how many commits this node holds outside restricted spaces, and how many more the connected nodes have there.
func (s *Service) Commits() (held, missing uint64) {
	theirs := map[record.Space]uint64{}
	for _, peer := range s.ConnectedNodes() {
		for _, status := range s.syncer.Spaces(peer) {
			if status.Theirs.Generation >= status.Mine.Generation {
				theirs[status.Space] = max(theirs[status.Space], status.Theirs.Commit)
			}
		}
	}
	for space, commit := range theirs {
		if !space.IsRestricted() {
			own := s.replica.Store.Frontier(space).Commit
			held, missing = held+own, missing+max(commit, own)-own
		}
	}
	return held, missing
}

// Operator returns the actor of a request. It fails with fault.Forbidden unless they may manage the cluster.
func (s *Service) Operator(ctx context.Context) (desk.Actor, error) {
	return s.replica.operator(ctx), s.checkMayManage(ctx, "cluster.Health")
}

// PublishSample sends this node's encoded sample to the connected devices, and through other nodes to theirs.
func (s *Service) PublishSample(sample string) {
	s.syncer.Broadcast(session.Ephemeral{
		Space: record.Organisation, Device: s.device.ID(), Number: s.presence.number.Add(1), Health: sample,
	})
}

// SubscribeToSamples sets the function that receives the encoded samples of other nodes. It must not block.
func (s *Service) SubscribeToSamples(receive func(node record.DeviceID, sample string)) {
	s.onHealthSample.Store(&receive)
}

// receiveEphemeral passes on an ephemeral message: inbox marks, readiness, a request to retry a job, presence, or a node's health sample.
func (s *Service) receiveEphemeral(message session.Ephemeral) {
	if message.Marks != "" {
		s.marks.receive(message.Device, message.Marks)
		return
	}
	if message.Readiness != "" || message.CheckReadiness {
		s.queueReadiness(ReadinessEvent{From: message.Device, Message: message.Readiness, IsCheck: message.CheckReadiness})
		return
	}
	if message.RetryJob != "" {
		s.receiveRetry(message)
		return
	}
	if message.Health == "" {
		s.presence.receive(message)
		return
	}
	sender, err := s.replica.Store.Committed(identity.DeviceRecord(message.Device))
	isNode := err == nil && sender != nil && sender.Text(identity.FieldRole) == identity.RoleNode
	if subscriber := s.onHealthSample.Load(); subscriber != nil && isNode {
		(*subscriber)(message.Device, message.Health)
	}
}
