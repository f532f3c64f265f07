package program

import (
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/node"
)

// nodePair creates a Raft cluster of two nodes, of which the first leads.
func nodePair(t *testing.T) (p, other *Program) {
	t.Helper()
	first, second := silentConfig(t.TempDir()), silentConfig(t.TempDir())
	first.Role, second.Role = Node, Node
	p, err := openWith(t, first)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	if other, err = openWith(t, second); err != nil {
		t.Fatal(err)
	}
	if _, err := other.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, p, "node")}); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "two voters on both nodes", func() (any, bool) {
		onFirst := voters(t, p)
		onSecond := voters(t, other)
		return []any{onFirst, onSecond}, len(onFirst) == 2 && len(onSecond) == 2
	})
	return p, other
}

// voters returns the voters as a node knows them.
func voters(t *testing.T, p *Program) (ids []string) {
	t.Helper()
	members, err := p.Services().Sync.Members(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, member := range members.Members {
		if member.Voter {
			ids = append(ids, member.ID)
		}
	}
	return ids
}

// TestARevokedNodeLeavesTheRaftCluster checks that a revoked node, even the leader, decides nothing, receives no commits and no longer
// counts towards the quorum.
func TestARevokedNodeLeavesTheRaftCluster(t *testing.T) {
	t.Parallel()
	for _, leads := range []bool{false, true} {
		t.Run(map[bool]string{false: "a follower", true: "the leader"}[leads], func(t *testing.T) {
			stays, out := nodePair(t)
			if leads {
				stays, out = out, stays
			}
			defer closeProgram(t, stays)
			defer closeProgram(t, out)
			id := out.folder.Device.ID()
			if err := stays.Parts().Cluster.Revoke(
				t.Context(), id.String(), operations.RevokeDeviceRequest{As: identity.Compromised, Why: "Stolen"},
			); err != nil {
				t.Fatal(err)
			}
			waittest.For(t, "the remaining node to lead alone and disconnect the other", func() (any, bool) {
				left := voters(t, stays)
				return left, len(left) == 1 && left[0] == stays.folder.Device.ID().String() && stays.site.cluster.Node().Leader().Self &&
					!slices.Contains(stays.site.cluster.Listener().Connected(), id)
			})
			made, err := stays.site.desk.Create(t.Context(), stays.site.actor(), desk.Creation{
				Kind: identity.Site,
				Fields: map[string]record.Value{
					identity.FieldTitle: record.Text("Bern"), identity.FieldCode: record.Text("BER"),
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			waitCommitted(t, stays)
			if state, err := out.site.store.View(made.ID); err != nil || state != nil {
				t.Errorf("who is out hears what is agreed: %v, %v", state, err)
			}
		})
	}
}

// TestANodeIsNotRevokedWithoutAQuorum checks that a node that cannot be removed for lack of a quorum is not revoked either: it may come
// back, and is needed.
func TestANodeIsNotRevokedWithoutAQuorum(t *testing.T) {
	t.Parallel()
	p, other := nodePair(t)
	defer closeProgram(t, p)
	id := other.folder.Device.ID()
	closeProgram(t, other)
	waittest.For(t, "the leader to be lost", func() (any, bool) {
		leader := p.site.cluster.Node().Leader().Leader
		return leader, leader == record.DeviceID{}
	})
	if err := p.Parts().Cluster.Remove(t.Context(), id.String()); !fault.Is(err, node.NotLeader) {
		t.Errorf("a node is taken out of a group without a leader: %v", err)
	}
	state, err := p.site.store.View(identity.DeviceRecord(id))
	if err != nil || state == nil || len(state.Shown(identity.FieldRevoked)) > 0 {
		t.Errorf("it was revoked anyway: %v, %v", state.Shown(identity.FieldRevoked), err)
	}
}
