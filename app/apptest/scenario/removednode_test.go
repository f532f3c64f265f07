package scenario

import (
	"strings"
	"testing"

	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
)

// A removed node says what to do, and the runbook for returning nodes brings it back into the Raft cluster.
func TestARemovedNodeRejoins(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	leads, others := c.leader(t)
	lost := others[0]
	id := get[site.SyncStatus](t, lost, "/sync").Device.ID
	lost.running.kill(t)
	leads, _ = changeMembers(t, leads, others[1:], "--remove", id)
	if members := get[site.Members](t, leads, "/sync/members").Members; len(members) != 2 {
		t.Errorf("after the removal, the members are %+v", members)
	}
	lost.start(t)
	await(t, "it says what to do", syncTimeout, func() bool {
		return strings.Contains(mustRun(t, "status", "--data", lost.folder), "run holdfast rejoin with an invitation for a node") &&
			strings.Contains(mustRun(t, "members", "--data", lost.folder), "was removed from the cluster")
	})
	c.rejoinNode(t, lost, leads)
	awaitVoters(t, leads, 3)
}

// A node at a new address reports the address at which the others expect it. They are healthy, so it must not advise a recovery.
//
//holdfast:exhaustive
func TestAMovedNodeReportsItsExpectedAddress(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	leads, others := c.leader(t)
	moved, here := others[0], porttest.Reserve(t)
	before := moved.args[2]
	moved.running.stop(t)
	moved.args[2] = here
	moved.start(t)
	await(t, "it says where it is looked for", syncTimeout, func() bool {
		output := mustRun(t, "status", "--data", moved.folder)
		if strings.Contains(output, "holdfast recover") {
			t.Fatalf("it advises to begin the site anew: %s", output)
		}
		return strings.Contains(output, "expect this node at "+before)
	})
	output := mustRun(t, "members", "--data", moved.folder)
	_, advised, found := strings.Cut(output, "holdfast members ")
	if !found {
		t.Fatalf("it advises nothing: %s", output)
	}
	leads, _ = changeMembers(t, leads, others, strings.Fields(advised)...)
	await(t, "the others reach it", 2*syncTimeout, func() bool {
		members := mustRun(t, "members", "--data", leads.folder)
		return strings.Contains(members, here) && !strings.Contains(members, " no\n")
	})
}
