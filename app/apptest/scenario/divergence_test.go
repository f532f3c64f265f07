package scenario

import (
	"net/http"
	"os"
	"testing"
	"time"

	"holdfast/backend/site"
)

// divergenceTimeout is how long a device may take to report diverged commits. It first waits until they have stood still for a minute.
const divergenceTimeout = time.Minute + syncTimeout

// A node is restored from an old copy while the up-to-date node is down. Together with a node that was down earlier, it commits
// different edits in place of those that it has forgotten. Nodes and desktops must warn of this, and the runbook must merge both
// histories.
func TestDivergedNodesAreReportedAndMerged(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.createRecoveryKey(t)
	sound, old, away := c.nodes[0], c.nodes[1], c.nodes[2]
	commit := func(d *device, title string) string {
		id := d.create(t, map[string]any{"title": title}).ID
		await(t, title+" is agreed", syncTimeout, func() bool { return d.ticket(t, id).Number != nil })
		return id
	}
	commit(c.a, "Agreed by all")
	awaitConverged(t, c.allDevices()...)

	c.b.running.stop(t)
	away.running.stop(t)
	old.running.stop(t)
	copied := t.TempDir()
	if err := os.CopyFS(copied, os.DirFS(old.folder)); err != nil {
		t.Fatal(err)
	}
	old.start(t)
	forgotten := commit(c.a, "Agreed, and forgotten by one node")
	await(t, "the other node has it", syncTimeout, func() bool { return old.hasRecord(forgotten) })
	for _, d := range []*device{c.a, old, sound} {
		d.running.stop(t)
	}
	if err := os.RemoveAll(old.folder); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(old.folder, os.DirFS(copied)); err != nil {
		t.Fatal(err)
	}
	for _, d := range []*device{old, away, c.b} {
		d.start(t)
	}
	instead := commit(c.b, "Agreed in its place")

	sound.start(t)
	c.a.start(t)
	await(t, "a node says so", divergenceTimeout, func() bool {
		return sound.notice("nodes_apart") != "" || old.notice("nodes_apart") != "" || away.notice("nodes_apart") != ""
	})
	await(t, "both desktops say so", divergenceTimeout, func() bool {
		return c.a.notice("nodes_apart") != "" && c.b.notice("nodes_apart") != ""
	})

	for _, node := range c.nodes {
		node.running.stop(t)
	}
	book := &runbook{page: "nodes-apart.md", vars: map[string]string{"NODE": sound.folder, "ADDRESS": sound.args[2], "KEY": key}}
	book.follow(t)
	fresh := book.devices["NODE"]
	for _, node := range []*device{old, away} {
		node.start(t)
		await(t, node.name+" stands down", syncTimeout, func() bool {
			var status site.SyncStatus
			return node.try(http.MethodGet, "/sync", nil, &status) == nil && status.LeftBehind
		})
	}
	group := []*device{fresh, c.rejoinNode(t, old, fresh), c.rejoinNode(t, away, fresh)}
	awaitVoters(t, fresh, 3)
	everyone := append(group, c.a, c.b)
	awaitConverged(t, everyone...)
	for _, d := range everyone {
		if !d.hasRecord(forgotten) || !d.hasRecord(instead) {
			t.Errorf("%s lacks a ticket", d.name)
		}
		await(t, d.name+" no longer reports diverged nodes", syncTimeout, func() bool { return d.notice("nodes_apart") == "" })
	}
	checkDistinctNumbers(t, c.a)
}
