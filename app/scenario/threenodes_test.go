package scenario

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
)

// TestThreeNodesAreSetUpAndALaptopIsStolen follows the page for a new organisation's first day, and the one for its worst.
func TestThreeNodesAreSetUpAndALaptopIsStolen(t *testing.T) {
	t.Parallel()
	setUp := &runbook{page: "three-nodes.md", vars: spare(t, map[string]string{"NODE1": filepath.Join(t.TempDir(), "data"), "ADDRESS1": freeAddress(t)})}
	setUp.follow(t)
	first := setUp.devices["NODE1"]
	awaitVotes(t, first, 3)
	names := []string{}
	for _, member := range get[api.Members](t, first, "/sync/members").Members {
		names = append(names, member.Name)
	}
	if slices.Sort(names); !slices.Equal(names, []string{"Node 1", "Node 2", "Node 3"}) {
		t.Errorf("the nodes are called %v", names)
	}
	admin := desktopOn("Admin", filepath.Join(t.TempDir(), "data"))
	succeed(t, "join", "--data", admin.folder, setUp.invite, "--person", "Ada Lovelace")
	admin.start(t)
	c := &cluster{nodes: []*device{first}}
	stolen := c.join(t, "Stolen", "Blaise Pascal")
	known := stolen.create(t, map[string]any{"title": "Agreed before the theft"}).ID
	awaitSame(t, first, admin, stolen)

	theft := &runbook{page: "stolen-laptop.md", vars: map[string]string{"NODE": first.folder, "LOST": "Desktop Stolen", "PERSON": "Blaise Pascal"}}
	theft.follow(t)
	await(t, "the stolen laptop is empty", agreeTime, func() bool { return !get[api.Setup](t, stolen, "/setup").Ready })
	again := desktopOn("Another", filepath.Join(t.TempDir(), "data"))
	succeed(t, "join", "--data", again.folder, theft.invite)
	again.start(t)
	if again.person != stolen.person {
		t.Errorf("the new laptop is that of %s, want %s", again.person, stolen.person)
	}
	await(t, "the new laptop shows what its person did", agreeTime, func() bool { return again.shows(known) })
}

// TestANodeIsRenamed starts a node that is there already with another name, and then gives it one from elsewhere.
func TestANodeIsRenamed(t *testing.T) {
	t.Parallel()
	node := &device{
		name:   "node",
		folder: filepath.Join(t.TempDir(), "data"),
		args:   []string{"node", "--listen", freeAddress(t), "--bootstrap", "--cluster", "Works", "--site", siteCode},
	}
	node.start(t)
	name := func() string { return get[api.SyncStatus](t, node, "/sync").Device.Name }
	if name() == "Cellar" {
		t.Fatal("the test needs another name")
	}
	node.running.stop(t)
	node.args = append(node.args, "--device", "Cellar")
	node.start(t)
	await(t, "the node has its new name", agreeTime, func() bool { return name() == "Cellar" })
	own := get[api.SyncStatus](t, node, "/sync").Device.ID
	succeed(t, "devices", "--data", node.folder, "--device", own, "--name", "Attic")
	await(t, "the node is called anew", agreeTime, func() bool { return name() == "Attic" })
	failure(t, "invalid", "devices", "--data", node.folder, "--device", own, "--name", " ")
}

// TestANodeBeginsAClusterInGerman: the configuration is in the language that was asked for, for everybody who joins.
func TestANodeBeginsAClusterInGerman(t *testing.T) {
	t.Parallel()
	node := &device{
		name:   "node",
		folder: filepath.Join(t.TempDir(), "data"),
		args:   []string{"node", "--listen", freeAddress(t), "--bootstrap", "--cluster", "Werke", "--site", siteCode, "--language", "de"},
	}
	node.start(t)
	workflow := get[api.ConfigFile](t, node, "/config/file?path=workflows/incident.yaml").Text
	if !strings.Contains(workflow, "Zurückgestellt") {
		t.Errorf("the steps of an incident are not in German:\n%s", workflow)
	}
}
