package scenario

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
)

// createRecoveryKey creates a recovery key for the cluster and returns the file that holds it.
func (c *cluster) createRecoveryKey(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "key")
	mustRun(t, "recovery-key", "--data", c.nodes[0].folder, "--recovery-key", file)
	return file
}

// withSpareNodes returns the runbook variables for two new nodes.
func withSpareNodes(t *testing.T, vars map[string]string) map[string]string {
	t.Helper()
	for _, name := range []string{"2", "3"} {
		vars["NODE"+name], vars["ADDRESS"+name] = filepath.Join(t.TempDir(), "data"), porttest.Reserve(t)
	}
	return vars
}

// awaitVoters waits until the given number of nodes are voters.
func awaitVoters(t *testing.T, d *device, want int) {
	t.Helper()
	await(t, "the nodes vote", syncTimeout, func() bool {
		votes := 0
		for _, member := range get[site.Members](t, d, "/sync/members").Members {
			if member.Voter {
				votes++
			}
		}
		return votes == want
	})
}

func (d *device) generation(t *testing.T) string {
	t.Helper()
	spaces, _, err := d.frontiers()
	if err != nil {
		t.Fatal(err)
	}
	return spaces["org"].generation
}

// TestTheMajorityIsLost follows the runbook. Two of three nodes are lost, and return later with commits that the recovered Raft cluster
// never saw.
func TestTheMajorityIsLost(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.createRecoveryKey(t)
	known := c.a.create(t, map[string]any{"title": "Agreed by all"}).ID
	awaitConverged(t, c.allDevices()...)

	lost := get[site.SyncStatus](t, c.nodes[0], "/sync").Device.ID
	// The surviving node is cut off first, so the others commit an edit of A's that it never sees.
	last := c.nodes[2]
	last.running.kill(t)
	c.b.running.kill(t)
	unseen := c.a.create(t, map[string]any{"title": "Agreed before the fire, seen by A and two nodes"}).ID
	await(t, "A's ticket is agreed", syncTimeout, func() bool { return c.isSynced(c.a) && c.a.ticket(t, unseen).Number != nil })
	number := *c.a.ticket(t, unseen).Number
	await(t, "both nodes hold it", syncTimeout, func() bool { return c.nodes[0].hasRecord(unseen) && c.nodes[1].hasRecord(unseen) })
	for _, d := range []*device{c.nodes[0], c.nodes[1], c.a} {
		d.running.kill(t)
	}
	last.start(t)
	if said := expectFailure(
		t, "not_leader", "members", "--data", last.folder, "--remove", lost,
	); !strings.Contains(said, "holdfast recover") {
		t.Errorf("removing a node without a quorum does not explain how to proceed: %s", said)
	}
	last.running.kill(t)
	c.b.start(t)
	duringTheFire := c.b.create(t, map[string]any{"title": "Written while nobody could agree"}).ID

	book := &runbook{
		page: "lost-majority.md", vars: withSpareNodes(t, map[string]string{"NODE": last.folder, "KEY": key, "ADDRESS": last.args[2]}),
	}
	book.follow(t)
	fresh := book.devices["NODE"]
	awaitVoters(t, fresh, 3)
	group := []*device{fresh, book.devices["NODE2"], book.devices["NODE3"]}
	awaitConverged(t, append(slices.Clone(group), c.b)...)
	if !c.b.hasRecord(duringTheFire) || !fresh.hasRecord(duringTheFire) || !fresh.hasRecord(known) || fresh.hasRecord(unseen) {
		t.Fatal("the recovered group does not hold what it should")
	}
	if taken := c.b.ticket(t, duringTheFire).Number; taken == nil || *taken <= number {
		t.Fatalf("the recovered cluster did not skip %s, which the lost one had issued", number)
	}
	if g := fresh.generation(t); !strings.HasPrefix(g, "2-") {
		t.Errorf("the recovered cluster is in generation %s", g)
	}

	// A has the commits that the new cluster lacks, and they come back as edits with their IDs.
	c.a.start(t)
	everyone := append(slices.Clone(group), c.a, c.b)
	await(t, "A's ticket is agreed again", syncTimeout, func() bool {
		return fresh.hasRecord(unseen) && fresh.ticket(t, unseen).Number != nil
	})
	awaitNumberBack(t, everyone, unseen, number)
	awaitConverged(t, everyone...)
	for _, d := range everyone {
		awaitSearchHit(t, d, number, unseen)
	}

	c.restartLostMajority(t, fresh, everyone)
	back := c.rejoinNode(t, c.nodes[0], fresh)
	awaitVoters(t, fresh, 4)
	awaitConverged(t, append(slices.Clone(everyone), back)...)
	for _, d := range append(everyone, back) {
		for _, id := range []string{known, unseen, duringTheFire} {
			if !d.hasRecord(id) {
				t.Errorf("%s lost the ticket %s", d.name, id)
			}
		}
	}
}

// restartLostMajority starts the two nodes that once formed a majority of the lost Raft cluster.
func (c *cluster) restartLostMajority(t *testing.T, fresh *device, everyone []*device) {
	t.Helper()
	for _, node := range c.nodes[:2] {
		node.start(t)
	}
	for _, node := range c.nodes[:2] {
		await(t, node.name+" stands down", syncTimeout, func() bool {
			var status site.SyncStatus
			return node.try(http.MethodGet, "/sync", nil, &status) == nil && strings.Contains(status.Sentence.String(), "without this node")
		})
	}
	awaitConverged(t, append(slices.Clone(everyone), c.nodes[0], c.nodes[1])...)
	checkDistinctNumbers(t, c.a)
	if members := get[site.Members](t, fresh, "/sync/members").Members; len(members) != 3 {
		t.Errorf("the group has %d members after the old nodes came back", len(members))
	}
}

// rejoinNode follows the runbook that makes an abandoned node a member again.
func (c *cluster) rejoinNode(t *testing.T, node, leader *device) *device {
	t.Helper()
	node.running.kill(t)
	book := &runbook{
		page: "returned-node.md", vars: map[string]string{"LEADER": leader.folder, "NODE": node.folder, "ADDRESS": node.args[2]},
	}
	book.follow(t)
	aside, err := filepath.Glob(filepath.Join(node.folder, "before-*", "store"))
	if err != nil || len(aside) != 1 {
		t.Errorf("what the node held was set aside in %v: %v", aside, err)
	}
	return book.devices["NODE"]
}

// awaitNumberBack waits until a ticket has its number from before a recovery on all devices.
func awaitNumberBack(t *testing.T, devices []*device, id, number string) {
	t.Helper()
	for _, d := range devices {
		await(t, d.name+" shows the number "+number, syncTimeout, func() bool {
			if !d.hasRecord(id) {
				return false
			}
			view := d.ticket(t, id)
			return view.Number != nil && *view.Number == number
		})
	}
}

// TestAllNodesAreLost follows the runbook on a desktop.
func TestAllNodesAreLost(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.createRecoveryKey(t)
	agreed := c.a.create(t, map[string]any{"title": "Agreed by all"}).ID
	awaitConverged(t, c.allDevices()...)
	for _, node := range c.nodes {
		node.running.kill(t)
		if err := os.RemoveAll(node.folder); err != nil {
			t.Fatal(err)
		}
	}
	mine := c.a.create(t, map[string]any{"title": "A's work after the fire"}).ID
	theirs := c.b.create(t, map[string]any{"title": "B's work after the fire"}).ID
	if end := runHoldfast(t, "recover", "--data", c.a.folder, "--recovery-key", key); end.code == 0 ||
		!strings.Contains(end.stderr, "Close it") {
		t.Errorf("recovering under a running desktop ends with %d: %s", end.code, end.stderr)
	}
	c.a.running.kill(t)
	address := c.a.ready.Address // B knows A only at this address.
	if end := runHoldfast(t, "recover", "--data", c.a.folder, "--recovery-key", "HK1-AAAAA"); end.code == 0 ||
		!strings.Contains(end.stderr, "typing error") {
		t.Errorf("a wrong key ends with %d: %s", end.code, end.stderr)
	}

	book := &runbook{
		page: "rebuild-from-a-laptop.md", vars: withSpareNodes(t, map[string]string{"LAPTOP": c.a.folder, "KEY": key, "ADDRESS": address}),
	}
	book.follow(t)
	laptop := book.devices["LAPTOP"]
	awaitVoters(t, laptop, 3)
	everyone := []*device{laptop, book.devices["NODE2"], book.devices["NODE3"], c.b}
	awaitConverged(t, everyone...)
	for _, d := range everyone {
		for _, id := range []string{agreed, mine, theirs} {
			if !d.hasRecord(id) || d.ticket(t, id).Number == nil {
				t.Errorf("%s lost the ticket %s, or it has no number", d.name, id)
			}
		}
	}
	checkDistinctNumbers(t, c.b)
	newcomer := newDesktop("C", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", newcomer.folder, book.devices["NODE2"].invite(t, "desktop"), "--person", "Carl Gauss")
	newcomer.start(t)
	awaitConverged(t, append(everyone, newcomer)...)
}
