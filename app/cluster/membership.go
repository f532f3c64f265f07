package cluster

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/broadcast"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/node"
)

// memberTick is how often a leader looks again at nodes that are not voters yet.
const memberTick = time.Second

// keepMembers lets the leader take nodes into the group that the cluster has admitted: first without a vote, then, once they have caught up, with one. Those
// that the cluster has shut out it takes out again. It follows the lists, not the store: it looks for the nodes in them, and they show a change a moment later.
func (sh *Service) keepMembers(life context.Context) {
	changes := sh.config.Changes.Subscribe(life)
	leadership, done := sh.node.LeadershipChanges()
	defer done()
	tick := time.NewTicker(memberTick)
	defer tick.Stop()
	tick.Stop()
	for look := true; ; {
		if look {
			again := sh.tendMembers(life)
			if sh.partFromMembers() || again {
				tick.Reset(memberTick)
			} else {
				tick.Stop()
			}
		}
		look = true
		select {
		case <-life.Done():
			return
		case event, open := <-changes:
			if !open {
				return
			}
			look = slices.Contains(event.Kinds, identity.Device) || slices.Contains(event.Kinds, broadcast.AllKinds)
		case <-leadership:
		case <-tick.C:
		}
	}
}

// tendMembers reports whether it has to be called again soon.
func (sh *Service) tendMembers(ctx context.Context) bool {
	if !sh.node.Leader().Self || sh.node.Embedded() {
		return false
	}
	again := sh.reinstate(ctx)
	sh.group.Lock()
	defer sh.group.Unlock()
	members, err := sh.node.Members()
	if err != nil {
		return true
	}
	again = sh.expel(ctx, members) || again
	nodes, err := sh.replica.admittedNodes()
	if err != nil {
		sh.try(ctx, "the list of nodes cannot be read", err)
		return true
	}
	for _, state := range nodes {
		device, address := record.DeviceID(state.ID), state.Shown(identity.FieldAddress).AsText()
		member, in := find(members, device)
		switch {
		case address == "":
		case !in:
			again = true
			sh.try(ctx, "a node could not be taken into the group yet", sh.node.Join(ctx, device, address))
		case !member.Voter:
			again = true
			err := sh.node.Promote(ctx, device, func(space record.Space) uint64 { return sh.heldBy(device, space) })
			if !fault.Is(err, fault.Unavailable) {
				sh.try(ctx, "a node could not be given a vote yet", err)
			}
		}
	}
	return again
}

// expel takes members out of the group that the cluster has shut out: they must not decide, and where they are away they must not be waited for. This one goes
// last, if another is left. It reports whether it has to be called again.
func (sh *Service) expel(ctx context.Context, members []node.Member) (again bool) {
	own := func(m *node.Member) int {
		if m.Self {
			return 1
		}
		return 0
	}
	members = slices.SortedStableFunc(slices.Values(members), func(a, b node.Member) int { return own(&a) - own(&b) })
	for _, member := range members {
		if !sh.replica.Roster.revoked(member.Device) {
			continue
		}
		if err := sh.node.Remove(ctx, member.Device); !fault.Is(err, fault.Conflict) {
			sh.try(ctx, "a node that was shut out could not be taken out of the group yet", err)
			again = true
		}
	}
	return again
}

// partFromMembers ends the connections that devices have here which are shut out: Raft keeps its own for as long as they last. A voter keeps them until it is
// IsExcluded of the group where the others are no majority without it. It reports whether that is so.
func (sh *Service) partFromMembers() (again bool) {
	members, err := sh.node.Members()
	if err != nil {
		return false // the node is closing
	}
	voters, out := 0, map[record.DeviceID]bool{}
	for _, member := range members {
		if member.Voter {
			voters++
			if sh.replica.Roster.revoked(member.Device) {
				out[member.Device] = true
			}
		}
	}
	needed := 2*(voters-len(out)) <= voters
	for _, device := range sh.listener.Connected() {
		switch {
		case !sh.replica.Roster.revoked(device):
		case needed && out[device]:
			again = true
		default:
			sh.listener.Drop(device)
		}
	}
	return again
}

func (e *environment) try(ctx context.Context, what string, err error) {
	if err != nil && ctx.Err() == nil {
		e.log.Warn(what, "error", err)
	}
}

func find(members []node.Member, device record.DeviceID) (node.Member, bool) {
	for _, member := range members {
		if member.Device == device {
			return member, true
		}
	}
	return node.Member{}, false
}

// admittedNodes gives the records of the nodes that the cluster knows and that belong to its newest group.
func (s *Replica) admittedNodes() ([]*record.State, error) {
	rows, err := s.everyDevice()
	if err != nil {
		return nil, err
	}
	former := s.former()
	var nodes []*record.State
	for _, row := range rows {
		state, err := s.Store.Committed(row.ID)
		if err != nil {
			return nil, err
		}
		if state != nil && state.Shown(identity.FieldRole).AsText() == identity.RoleNode && len(state.Shown(identity.FieldRevoked)) == 0 &&
			!former[record.DeviceID(row.ID)] {
			nodes = append(nodes, state)
		}
	}
	return nodes, nil
}

// choosingTime is how long after its start a node need not know yet who leads.
const choosingTime = 15 * time.Second

// Members gives the group as this device knows it.
func (sh Admin) Members(context.Context) (api.Members, error) {
	if sh.node == nil {
		view, err := sh.seenNodes()
		view.Outside = sh.outside(nil)
		return view, err
	}
	members, err := sh.node.Members()
	if err != nil {
		return api.Members{}, err
	}
	view := api.Members{Members: make([]api.Member, 0, len(members))}
	leader := sh.node.Leader()
	view.Starting = leader.Leader.IsZero() && sh.wall().Sub(sh.begun) < choosingTime
	for _, m := range members {
		row, _ := sh.replica.Tables.Row(record.ID(m.Device))
		view.Members = append(view.Members, api.Member{
			ID: m.Device.String(), Name: row.Title, Address: m.Address, Voter: m.Voter, Leader: m.Leader, Healthy: m.Healthy,
			Unknown: unheard(&m, leader),
		})
	}
	if view.Outside = sh.outside(members); view.Outside == "" {
		view.Warning = groupWarning(view.Members)
	}
	return view, nil
}

// outside says why this node takes no part in agreeing where the other nodes may be well, and what to do; "" where that is not so.
func (sh Admin) outside(members []node.Member) string {
	status := sh.syncer.Status()
	switch {
	case !sh.replica.IsNode():
		return ""
	case sh.IsFenced():
		return sh.fencedSentence(status.Waiting)
	case shutOut(&status):
		return sh.shutOutSentence()
	}
	own, in := find(members, sh.device.ID())
	here := sh.Addresses()
	if !in || len(members) < 2 || !sh.node.Leader().Leader.IsZero() || own.Address == "" || len(here) == 0 || slices.Contains(here, own.Address) {
		return ""
	}
	return "The other nodes look for this one at " + own.Address + ", and it is reached at " + here[0] + ". Start it at the address that it had, or tell them where " +
		"it is, on the node that leads: holdfast members --node " + own.Device.String() + " --address " + here[0]
}

// unheard reports whether a node cannot tell of a member that it does not answer: only the leader hears of all.
func unheard(m *node.Member, leader node.Leadership) bool {
	return !m.Healthy && !leader.Self && !leader.Leader.IsZero()
}

// groupWarning says plainly what a number of voters means.
func groupWarning(members []api.Member) string {
	voters, without := 0, ""
	for i := range members {
		if members[i].Voter {
			voters++
		} else {
			without = cmp.Or(members[i].Name, members[i].Address)
		}
	}
	switch {
	case without != "":
		return "The node " + without + " has no vote: it is new, or its data was damaged, and takes over what the others have. It gets its vote by itself."
	case voters == 1:
		return "There is one node. When it is gone, nothing can be agreed until it is back; work goes on and is kept. Three nodes survive the loss of one."
	case voters == 2:
		return "There are two nodes. When one of them is lost, nothing can be agreed until it is back. Add a third one."
	case voters%2 == 0:
		return "An even number of nodes survives no more losses than one node fewer. Add one, or take one out."
	}
	return ""
}

// Promote gives a node a vote.
func (sh Admin) Promote(ctx context.Context, id string) error {
	device, err := sh.change("program.Promote", id)
	if err != nil {
		return err
	}
	return sh.node.Promote(ctx, device, func(space record.Space) uint64 { return sh.heldBy(device, space) })
}

const noneLeads = "No node leads the group, so none can be taken out. Try again in a minute. If it stays so, start the nodes that do not answer; if most of them are gone for good, begin the site anew with holdfast recover."

// Remove takes a node out of the group and shuts it out of the cluster.
func (sh Admin) Remove(ctx context.Context, id string) error {
	device, err := sh.change("program.Remove", id)
	if err != nil {
		return err
	}
	if err := sh.isNode(device); err != nil {
		return err
	}
	// Without a majority nobody can be taken out, and then nobody must be shut out either.
	if err := sh.node.Barrier(ctx); err != nil {
		if sh.node.Leader().Address == "" {
			err = fault.Wrap(err, node.NotLeader, "program.Remove", noneLeads)
		}
		return err
	}
	out := desk.Revocation{Why: "Taken out of the group of nodes", As: identity.Left}
	if err := sh.replica.Desk.Cluster().Revoke(ctx, sh.replica.operator(), device, out); err != nil {
		return err
	}
	err = sh.node.Remove(ctx, device)
	if fault.Is(err, fault.NotFound) {
		return nil // it was taken out before, by somebody who may not have heard of it
	}
	return err
}

// isNode fails for a device that is neither a member of the group nor enrolled as a node: who means a desktop shuts it out as a device.
func (sh Admin) isNode(device record.DeviceID) error {
	members, err := sh.node.Members()
	if err != nil {
		return err
	}
	if _, in := find(members, device); in {
		return nil
	}
	state, err := sh.replica.Store.View(identity.DeviceRecord(device))
	if err == nil && (state == nil || state.Shown(identity.FieldRole).AsText() != identity.RoleNode) {
		err = fault.New(fault.NotFound, "program.Remove", "The cluster has no node with this id. The column ID of holdfast members shows those of the nodes.")
	}
	return err
}

// change checks that this device and its person may change the group.
func (sh Admin) change(op, id string) (record.DeviceID, error) {
	device, err := record.ParseDevice(id)
	if err != nil {
		return device, err
	}
	if sh.node == nil {
		return device, fault.New(fault.Forbidden, op, "The group of nodes is changed on one of its nodes, not here.")
	}
	return device, sh.mayManage(op)
}

func parseID(text string) (record.ID, error) {
	id, err := uuid.Parse(strings.TrimSpace(text))
	if err != nil {
		return record.ID{}, fault.Newf(fault.Invalid, "program.parseID", "%q is not the id of a record.", text)
	}
	return id, nil
}
