package scenario

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
)

// This follows the runbooks for setting up three nodes and for a stolen laptop.
func TestThreeNodesAreSetUpAndALaptopIsStolen(t *testing.T) {
	t.Parallel()
	setUp := &runbook{
		page: "three-nodes.md",
		vars: withSpareNodes(t, map[string]string{"NODE1": filepath.Join(t.TempDir(), "data"), "ADDRESS1": porttest.Reserve(t)}),
	}
	setUp.follow(t)
	first := setUp.devices["NODE1"]
	awaitVoters(t, first, 3)
	names := []string{}
	for _, member := range get[site.Members](t, first, "/sync/members").Members {
		names = append(names, member.Name)
	}
	if slices.Sort(names); !slices.Equal(names, []string{"Node 1", "Node 2", "Node 3"}) {
		t.Errorf("the nodes are called %v", names)
	}
	admin := newDesktop("Admin", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", admin.folder, setUp.invite, "--person", "Ada Lovelace")
	admin.start(t)
	c := &cluster{nodes: []*device{first}}
	stolen := c.join(t, "Stolen", "Blaise Pascal")
	known := stolen.create(t, map[string]any{"title": "Agreed before the theft"}).ID
	awaitConverged(t, first, admin, stolen)

	theft := &runbook{
		page: "stolen-laptop.md", vars: map[string]string{"NODE": first.folder, "LOST": "Desktop Stolen", "PERSON": "Blaise Pascal"},
	}
	theft.follow(t)
	await(t, "the stolen laptop is empty", syncTimeout, func() bool { return !get[api.Setup](t, stolen, "/setup").Ready })
	again := newDesktop("Another", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", again.folder, theft.invite)
	again.start(t)
	if again.person != stolen.person {
		t.Errorf("the new laptop is that of %s, want %s", again.person, stolen.person)
	}
	await(t, "the new laptop shows what its person did", syncTimeout, func() bool { return again.hasRecord(known) })
}

// TestANodeIsRenamed restarts a node under another name, and then renames it with a command.
func TestANodeIsRenamed(t *testing.T) {
	t.Parallel()
	node := &device{
		name:   "node",
		folder: filepath.Join(t.TempDir(), "data"),
		args:   []string{"node", "--listen", porttest.Reserve(t), "--bootstrap", "--cluster", "Works", "--site", siteCode},
	}
	node.start(t)
	name := func() string { return get[site.SyncStatus](t, node, "/sync").Device.Name }
	if name() == "Cellar" {
		t.Fatal("the test needs another name")
	}
	node.running.stop(t)
	node.args = append(node.args, "--device", "Cellar")
	node.start(t)
	await(t, "the node has its new name", syncTimeout, func() bool { return name() == "Cellar" })
	own := get[site.SyncStatus](t, node, "/sync").Device.ID
	mustRun(t, "devices", "--data", node.folder, "--device", own, "--name", "Attic")
	await(t, "the node is called anew", syncTimeout, func() bool { return name() == "Attic" })
	expectFailure(t, "invalid", "devices", "--data", node.folder, "--device", own, "--name", " ")
}

// The configuration is in the requested language, for every device that joins.
func TestANodeBeginsAClusterInGerman(t *testing.T) {
	t.Parallel()
	node := &device{
		name:   "node",
		folder: filepath.Join(t.TempDir(), "data"),
		args: []string{
			"node", "--listen", porttest.Reserve(t), "--bootstrap", "--cluster", "Werke", "--site", siteCode, "--language", "de",
		},
	}
	node.start(t)
	workflow := get[site.ConfigFile](t, node, "/config/file?path=workflows/incident.yaml").Text
	if !strings.Contains(workflow, "Zurückgestellt") {
		t.Errorf("the steps of an incident are not in German:\n%s", workflow)
	}
}
