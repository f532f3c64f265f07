package scenario

import (
	"strings"
	"testing"

	"holdfast/app/api"
)

// TestANodeThatWasTakenOutJoinsAgain: it says what to do, and the page for nodes that come back brings it into the group.
func TestANodeThatWasTakenOutJoinsAgain(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	leads, others := c.leader(t)
	lost := others[0]
	id := get[api.SyncStatus](t, lost, "/sync").Device.ID
	lost.running.kill(t)
	succeed(t, "members", "--data", leads.folder, "--remove", id)
	lost.start(t)
	await(t, "it says what to do", agreeTime, func() bool {
		return strings.Contains(succeed(t, "status", "--data", lost.folder), "run holdfast rejoin with an invite for a node") &&
			strings.Contains(succeed(t, "members", "--data", lost.folder), "was taken out of the group")
	})
	c.comesBack(t, lost, leads)
	awaitVotes(t, leads, 3)
}

// TestANodeAtAnotherAddressSaysWhereItIsLookedFor: the others are well, and nothing must be begun anew.
func TestANodeAtAnotherAddressSaysWhereItIsLookedFor(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	leads, others := c.leader(t)
	moved, here := others[0], freeAddress(t)
	before := moved.args[2]
	moved.running.stop(t)
	moved.args[2] = here
	moved.start(t)
	await(t, "it says where it is looked for", agreeTime, func() bool {
		said := succeed(t, "status", "--data", moved.folder)
		if strings.Contains(said, "holdfast recover") {
			t.Fatalf("it advises to begin the site anew: %s", said)
		}
		return strings.Contains(said, "look for this one at "+before)
	})
	said := succeed(t, "members", "--data", moved.folder)
	_, advised, found := strings.Cut(said, "holdfast members ")
	if !found {
		t.Fatalf("it advises nothing: %s", said)
	}
	succeed(t, append([]string{"members", "--data", leads.folder}, strings.Fields(advised)...)...)
	await(t, "the others reach it", 2*agreeTime, func() bool {
		members := succeed(t, "members", "--data", leads.folder)
		return strings.Contains(members, here) && !strings.Contains(members, " no\n")
	})
}
