package scenario

import (
	"net/http"
	"os"
	"testing"
	"time"

	"holdfast/app/api"
)

// apartTime is how long it may take until a device says that others hold other agreed changes: it sees them stand still for a minute first.
const apartTime = time.Minute + agreeTime

// TestNodesThatAgreedOnDifferentThings puts a node back to an old copy while the one that knows better is away: with a node that was away before, it agrees on
// other changes in the place of those that it has forgotten. Everybody is told, and the runbook brings all of it together.
func TestNodesThatAgreedOnDifferentThings(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.recoveryKey(t)
	sound, old, away := c.nodes[0], c.nodes[1], c.nodes[2]
	agree := func(d *device, title string) string {
		id := d.create(t, map[string]any{"title": title}).ID
		await(t, title+" is agreed", agreeTime, func() bool { return d.ticket(t, id).Number != nil })
		return id
	}
	agree(c.a, "Agreed by all")
	awaitSame(t, c.everyone()...)

	c.b.running.stop(t)
	away.running.stop(t)
	old.running.stop(t)
	copied := t.TempDir()
	if err := os.CopyFS(copied, os.DirFS(old.folder)); err != nil {
		t.Fatal(err)
	}
	old.start(t)
	forgotten := agree(c.a, "Agreed, and forgotten by one node")
	await(t, "the other node has it", agreeTime, func() bool { return old.shows(forgotten) })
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
	instead := agree(c.b, "Agreed in its place")

	sound.start(t)
	c.a.start(t)
	await(t, "a node says so", apartTime, func() bool {
		return sound.notice("nodes_apart") != "" || old.notice("nodes_apart") != "" || away.notice("nodes_apart") != ""
	})
	await(t, "a desktop says so", apartTime, func() bool { return c.a.notice("nodes_apart") != "" || c.b.notice("nodes_apart") != "" })

	for _, node := range c.nodes {
		node.running.stop(t)
	}
	book := &runbook{page: "nodes-apart.md", vars: map[string]string{"NODE": sound.folder, "ADDRESS": sound.args[2], "KEY": key}}
	book.follow(t)
	fresh := book.devices["NODE"]
	for _, node := range []*device{old, away} {
		node.start(t)
		await(t, node.name+" stands down", agreeTime, func() bool {
			var status api.SyncStatus
			return node.try(http.MethodGet, "/sync", nil, &status) == nil && status.LeftBehind
		})
	}
	group := []*device{fresh, c.comesBack(t, old, fresh), c.comesBack(t, away, fresh)}
	awaitVotes(t, fresh, 3)
	everyone := append(group, c.a, c.b)
	awaitSame(t, everyone...)
	for _, d := range everyone {
		if !d.shows(forgotten) || !d.shows(instead) {
			t.Errorf("%s lacks a ticket", d.name)
		}
		if said := d.notice("nodes_apart"); said != "" {
			t.Errorf("%s still says %q", d.name, said)
		}
	}
	denseNumbers(t, c.a, siteCode)
}
