package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/sync/node"
)

// memberRetryInterval is how often the leader rechecks nodes that are not voters yet.
const memberRetryInterval = time.Second

// watchMembers keeps the Raft membership in line with the device records and disconnects revoked devices, until ctx ends. The leader adds
// admitted nodes as non-voters, promotes them once they have caught up, and removes revoked ones. It follows the lists rather than the
// store, because it finds the nodes in the lists, which are updated a moment later.
func (s *Service) watchMembers(ctx context.Context) {
	changes := s.config.Changes.Subscribe(ctx)
	leadership, done := s.node.LeadershipChanges()
	defer done()
	tick := time.NewTicker(memberRetryInterval)
	defer tick.Stop()
	tick.Stop()
	for {
		again := s.reconcileMembers(ctx)
		if s.disconnectRevoked() || again {
			tick.Reset(memberRetryInterval)
		} else {
			tick.Stop()
		}
		if !awaitDeviceCheck(ctx, changes, leadership, tick.C) {
			return
		}
	}
}

// awaitDeviceCheck waits until a device record or the leadership changes, or tick fires. It returns false if ctx or changes ends first.
func awaitDeviceCheck(ctx context.Context, changes <-chan site.ChangeEvent, leadership <-chan struct{}, tick <-chan time.Time) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case event, open := <-changes:
			if !open || slices.Contains(event.Kinds, identity.Device) || slices.Contains(event.Kinds, broadcast.AllKinds) {
				return open
			}
		case <-leadership:
			return true
		case <-tick:
			return true
		}
	}
}

// reconcileMembers adds admitted nodes that have an address as Raft members, promotes non-voters and removes revoked members. It first
// calls registerFounder. It does nothing unless this node leads and is not embedded, and returns true if it must be called again soon.
func (s *Service) reconcileMembers(ctx context.Context) bool {
	if !s.node.Leader().Self || s.node.Embedded() {
		return false
	}
	again := s.registerFounder(ctx)
	s.membershipMu.Lock()
	defer s.membershipMu.Unlock()
	members, err := s.node.Members()
	if err != nil {
		return true
	}
	again = s.removeRevokedMembers(ctx, members) || again
	nodes, err := s.replica.admittedNodes()
	if err != nil {
		s.warnOnError(ctx, "the list of nodes cannot be read", err)
		return true
	}
	for _, state := range nodes {
		device, address := record.DeviceID(state.ID), state.Shown(identity.FieldAddress).AsText()
		member, isMember := findMember(members, device)
		switch {
		case address == "":
		case !isMember && s.replica.isBeingRevoked(state.ID):
			again = true // the revocation may still be refused
		case !isMember:
			again = true
			s.warnOnError(ctx, "a node could not be added to the cluster yet", s.node.Join(ctx, device, address))
		case !member.Voter:
			again = true
			err := s.node.Promote(ctx, device, func(space record.Space) uint64 { return s.commitHeldBy(device, space) })
			if !fault.Is(err, fault.Unavailable) {
				s.warnOnError(ctx, "a node could not be given a vote yet", err)
			}
		}
	}
	return again
}

// isBeingRevoked reports whether a device is revoked at least tentatively. Remove can take a node out of the Raft cluster before its
// revocation is committed, and it must not be added again meanwhile.
func (r *Replica) isBeingRevoked(device record.ID) bool {
	state, err := r.Store.View(device)
	return err == nil && state != nil && len(state.Shown(identity.FieldRevoked)) > 0
}

// removeRevokedMembers removes revoked nodes from the Raft cluster, so that they neither vote nor count towards the quorum. This node
// goes last, and only if another remains. It returns true if it must be called again.
func (s *Service) removeRevokedMembers(ctx context.Context, members []node.Member) (again bool) {
	own := func(m *node.Member) int {
		if m.Self {
			return 1
		}
		return 0
	}
	members = slices.SortedStableFunc(slices.Values(members), func(a, b node.Member) int { return own(&a) - own(&b) })
	for _, member := range members {
		if !s.replica.Roster.isRevoked(member.Device) {
			continue
		}
		if err := s.node.Remove(ctx, member.Device); !fault.Is(err, fault.Conflict) {
			s.warnOnError(ctx, "a revoked node could not be removed from the cluster yet", err)
			again = true
		}
	}
	return again
}

// disconnectRevoked closes the connections of revoked devices, which Raft would keep open indefinitely, and of inactive people's desktops.
// A revoked voter that is needed for the quorum stays connected until it has been removed; then the result is true.
func (s *Service) disconnectRevoked() (again bool) {
	members, err := s.node.Members()
	if err != nil {
		return false // the node is closing
	}
	voters, revokedVoters := 0, map[record.DeviceID]bool{}
	for _, member := range members {
		if member.Voter {
			voters++
			if s.replica.Roster.isRevoked(member.Device) {
				revokedVoters[member.Device] = true
			}
		}
	}
	needed := 2*(voters-len(revokedVoters)) <= voters
	for _, device := range s.listener.Connected() {
		switch {
		case !s.replica.Roster.isRevoked(device):
		case needed && revokedVoters[device]:
			again = true
		default:
			s.listener.Drop(device)
		}
	}
	return again
}

// warnOnError logs err as a warning, unless it is nil or ctx has ended.
func (e *environment) warnOnError(ctx context.Context, what string, err error) {
	if err != nil && ctx.Err() == nil {
		e.log.Warn(what, "error", err)
	}
}

func findMember(members []node.Member, device record.DeviceID) (node.Member, bool) {
	for _, member := range members {
		if member.Device == device {
			return member, true
		}
	}
	return node.Member{}, false
}

// admittedNodes returns the committed records of the nodes that are neither revoked nor left behind by a recovery.
func (r *Replica) admittedNodes() ([]*record.State, error) {
	rows, err := r.deviceRows()
	if err != nil {
		return nil, err
	}
	var nodes []*record.State
	for _, row := range rows {
		state, err := r.Store.Committed(row.ID)
		if err != nil {
			return nil, err
		}
		if state != nil && state.Shown(identity.FieldRole).AsText() == identity.RoleNode && len(state.Shown(identity.FieldRevoked)) == 0 &&
			!r.isFormerNode(record.DeviceID(row.ID)) {
			nodes = append(nodes, state)
		}
	}
	return nodes, nil
}

// electionGracePeriod is how long after its start a node is not expected to know the leader.
const electionGracePeriod = 15 * time.Second

// Members returns the Raft cluster as this device knows it.
func (s *Service) Members(context.Context) (site.Members, error) {
	if s.node == nil {
		view, err := s.nodesSeenFromOutside()
		view.Outside = s.exclusionMessage(nil)
		return view, err
	}
	members, err := s.node.Members()
	if err != nil {
		return site.Members{}, err
	}
	view := site.Members{Members: make([]site.Member, 0, len(members))}
	leader := s.node.Leader()
	view.Starting = leader.Leader.IsZero() && s.wall().Sub(s.startedAt) < electionGracePeriod
	for _, m := range members {
		row, _ := s.replica.Tables.Row(record.ID(m.Device))
		view.Members = append(view.Members, site.Member{
			ID: m.Device.String(), Name: row.Title, Address: m.Address, Voter: m.Voter, Leader: m.Leader, Healthy: m.Healthy,
			Unknown: isHealthUnknown(&m, leader),
		})
	}
	if view.Outside = s.exclusionMessage(members); view.Outside.IsZero() {
		view.Warning = quorumWarning(view.Members)
	}
	return view, nil
}

// exclusionMessage explains why this node takes no part in the Raft cluster although the others may be healthy, and what to do. It
// returns the empty text if the node takes part.
func (s *Service) exclusionMessage(members []node.Member) i18n.Text {
	status := s.syncer.Status()
	switch {
	case !s.replica.IsNode():
		return i18n.Text{}
	case s.IsFenced():
		return s.fencedMessage(status.Waiting)
	case isRefusedAsRevoked(&status):
		return s.revokedMessage()
	}
	own, isMember := findMember(members, s.device.ID())
	here := s.Addresses()
	if !isMember || len(members) < 2 || !s.node.Leader().Leader.IsZero() || own.Address == "" || len(here) == 0 ||
		slices.Contains(here, own.Address) {
		return i18n.Text{}
	}
	return i18n.T(
		"cluster.addressChanged",
		"The other nodes expect this node at {{.expected}}, but it is reachable at {{.actual}}. Start it at its former address, or run this on the leader: {{.command}}",
		"expected", own.Address, "actual", here[0], "command", "holdfast members --node "+own.Device.String()+" --address "+here[0],
	)
}

// isHealthUnknown reports whether this node cannot judge a member's health, because only the leader hears from all members.
func isHealthUnknown(m *node.Member, leader node.Leadership) bool {
	return !m.Healthy && !leader.Self && !leader.Leader.IsZero()
}

// quorumWarning names a node that has no vote yet, or else explains the risk of having one voter or an even number of them. It returns
// the empty text if neither applies.
func quorumWarning(members []site.Member) i18n.Text {
	voters, nonVoter := 0, ""
	for i := range members {
		if members[i].Voter {
			voters++
		} else {
			nonVoter = cmp.Or(members[i].Name, members[i].Address)
		}
	}
	switch {
	case nonVoter != "":
		return i18n.T(
			"cluster.nonVoter",
			"The node {{.node}} has no vote yet: it is new or its data was damaged, and it is catching up with the other nodes. It gets its vote automatically.",
			"node", nonVoter,
		)
	case voters == 1:
		return i18n.T(
			"cluster.oneNode",
			"There is one node. While it is down, no edits can be committed, but work continues and is saved. Three nodes tolerate the loss of one.",
		)
	case voters == 2:
		return i18n.T(
			"cluster.twoNodes", "There are two nodes. If either fails, no edits can be committed until it is back. Add a third node.",
		)
	case voters%2 == 0:
		return i18n.T("cluster.evenNodes", "An even number of nodes tolerates no more failures than one node fewer. Add or remove a node.")
	}
	return i18n.Text{}
}

// Promote makes a node a voter. It fails with fault.Unavailable while the node has not caught up.
func (s *Service) Promote(ctx context.Context, id string) error {
	device, err := s.authorizeMemberChange(ctx, "program.Promote", id)
	if err != nil {
		return err
	}
	return s.node.Promote(ctx, device, func(space record.Space) uint64 { return s.commitHeldBy(device, space) })
}

var noLeaderMessage = i18n.T(
	"cluster.removeNeedsLeader",
	"The cluster has no leader, so no node can be removed. Try again in a minute. If this persists, start the nodes that are not responding. If a majority of them is permanently lost, recover the cluster with holdfast recover.",
)

// Remove revokes a node and removes it from the Raft cluster. It changes nothing without a quorum, and succeeds if the node was removed
// before.
func (s *Service) Remove(ctx context.Context, id string) error {
	device, err := s.authorizeMemberChange(ctx, "program.Remove", id)
	if err != nil {
		return err
	}
	if err := s.checkIsNode(device); err != nil {
		return err
	}
	// Without a quorum the node cannot be removed, and then it must not be revoked either.
	if err := s.node.Barrier(ctx); err != nil {
		if s.node.Leader().Address == "" {
			err = fault.Wrap(err, node.NotLeader, "program.Remove", noLeaderMessage)
		}
		return err
	}
	revokedVoters := membership.Revocation{Why: reasonRemoved, As: identity.Left}
	if err := membership.Revoke(ctx, s.replica.Desk, s.replica.operator(ctx), device, revokedVoters); err != nil {
		return err
	}
	err = s.node.Remove(ctx, device)
	if fault.Is(err, fault.NotFound) {
		return nil // it was removed before, perhaps by a caller who never got the answer
	}
	return err
}

// checkIsNode fails for a device that is neither a Raft member nor enrolled as a node. Desktops are revoked as devices instead.
func (s *Service) checkIsNode(device record.DeviceID) error {
	members, err := s.node.Members()
	if err != nil {
		return err
	}
	if _, isMember := findMember(members, device); isMember {
		return nil
	}
	state, err := s.replica.Store.View(identity.DeviceRecord(device))
	if err == nil && (state == nil || state.Shown(identity.FieldRole).AsText() != identity.RoleNode) {
		err = fault.New(
			fault.NotFound, "program.Remove",
			i18n.T("cluster.unknownNode", "The cluster has no node with this ID. Run holdfast members to see the IDs of the nodes."),
		)
	}
	return err
}

// authorizeMemberChange parses a device id and checks that this device is a node and that its operator may change the Raft membership.
func (s *Service) authorizeMemberChange(ctx context.Context, op, id string) (record.DeviceID, error) {
	device, err := record.ParseDevice(id)
	if err != nil {
		return device, err
	}
	if s.node == nil {
		return device, fault.New(
			fault.Forbidden, op, i18n.T("cluster.membersNeedNode", "Nodes can only be managed on a node of the cluster."),
		)
	}
	return device, s.checkMayManage(ctx, op)
}
