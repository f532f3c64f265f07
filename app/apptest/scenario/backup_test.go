package scenario

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// TestYesterdaysBackupIsRestored follows the runbooks to back up a running node, lose every device except one desktop that is ahead of
// the backup, and restore.
func TestYesterdaysBackupIsRestored(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.createRecoveryKey(t)
	kept := c.a.create(t, map[string]any{"title": "In the backup, says nobody in plain text"}).ID
	awaitConverged(t, c.allDevices()...)
	file, target := filepath.Join(t.TempDir(), "monday.age"), t.TempDir()
	(&runbook{page: "backup.md", vars: map[string]string{"NODE": c.nodes[1].folder, "FILE": file, "TARGET": target}}).follow(t)
	mustRun(t, "backups", "off", "--data", c.nodes[1].folder)
	if raw := readFile(t, file); bytes.Contains(raw, []byte("says nobody")) || !bytes.HasPrefix(raw, []byte("age-encryption.org/")) {
		t.Error("the backup is not encrypted")
	}
	// The first scheduled backup may have followed already.
	status := get[api.Status](t, c.nodes[1], "/status")
	if status.Backup == nil || status.Backup.File != file && filepath.Dir(status.Backup.File) != target {
		t.Errorf("the node says of its last backup: %+v", status.Backup)
	}
	if end := runHoldfast(t, "backup", "--data", c.nodes[1].folder, file); end.code == 0 {
		t.Error("a backup was overwritten")
	}
	await(t, "no scheduled backup is running", syncTimeout, func() bool {
		return !get[operations.BackupStatus](t, c.nodes[1], "/backups/schedule").Running
	})
	expectFailure(t, "invalid", "backup", "--data", c.nodes[1].folder, filepath.Dir(file))
	expectFailure(t, "not_found", "backup", "--data", c.nodes[1].folder, filepath.Join(filepath.Dir(file), "no disk", "monday.age"))
	// A node joins and a ticket is committed after the backup, and then every node is lost. A has seen both and returns later.
	late := &device{name: "Late node", folder: filepath.Join(t.TempDir(), "data")}
	late.args = []string{"node", "--listen", porttest.Reserve(t), "--join", c.nodes[0].inviteOverAPI(t, "node"), "--device", late.name}
	late.start(t)
	c.nodes = append(c.nodes, late)
	after := c.a.create(t, map[string]any{"title": "After the backup"}).ID
	issued := map[string]string{after: c.a.awaitNumber(t, after)}
	awaitConverged(t, c.allDevices()...)
	byLateNode := late.create(t, map[string]any{"title": "From the late node", "caller": c.a.person}).ID
	issued[byLateNode] = c.a.awaitNumber(t, byLateNode)
	awaitConverged(t, c.allDevices()...)
	for _, d := range c.allDevices() {
		d.running.kill(t)
	}
	bent := filepath.Join(t.TempDir(), "bent.age")
	raw := readFile(t, file)
	raw[len(raw)/2] ^= 1
	writeFile(t, bent, raw)
	fresh := filepath.Join(t.TempDir(), "new")
	if end := runHoldfast(t, "restore", "--data", fresh, bent, "--recovery-key", key); end.code == 0 ||
		!strings.Contains(end.stderr, "damaged") {
		t.Errorf("a damaged backup ends with %d: %s", end.code, end.stderr)
	}
	if _, err := os.Stat(fresh); err == nil {
		t.Error("a backup that was refused left something behind")
	}
	book := &runbook{page: "restore.md", vars: withSpareNodes(t, map[string]string{
		"NEW": fresh, "FILE": file, "KEY": key, "ADDRESS": c.nodes[0].args[2], "NEXTFILE": filepath.Join(t.TempDir(), "tuesday.age"),
	})}
	book.follow(t)
	node := book.devices["NEW"]
	awaitVoters(t, node, 3)
	if !node.hasRecord(kept) || node.hasRecord(after) {
		t.Fatal("the restored node does not hold what the backup held")
	}
	early := node.create(t, map[string]any{"title": "Before A returns", "caller": c.a.person}).ID
	if number := node.awaitNumber(t, early); number <= issued[byLateNode] {
		t.Fatalf("the restored node issued %s again", number)
	}
	// A finds the new node at a lost node's address and supplies what the backup lacks.
	c.a.start(t)
	everyone := []*device{node, book.devices["NODE2"], book.devices["NODE3"], c.a}
	for id, number := range issued {
		awaitNumberBack(t, everyone, id, number)
	}
	awaitConverged(t, everyone...)
	for _, d := range everyone {
		if !d.hasRecord(kept) || !d.hasRecord(after) {
			t.Errorf("%s lost a ticket", d.name)
		}
	}
	checkDistinctNumbers(t, c.a)
	awaitOnlyCurrentNodesAsPeers(t, c.a)
	if members := get[site.Members](t, node, "/sync/members").Members; len(members) != 3 {
		t.Errorf("the restored cluster has the members %+v", members)
	}
}

// awaitOnlyCurrentNodesAsPeers waits until a device lists no removed or former node among its peers.
func awaitOnlyCurrentNodesAsPeers(t *testing.T, d *device) {
	t.Helper()
	await(t, d.name+" lists only current nodes", syncTimeout, func() bool {
		members := get[site.Members](t, d, "/sync/members").Members
		return len(members) == 3 && !slices.ContainsFunc(get[site.SyncStatus](t, d, "/sync").Peers, func(p site.Peer) bool {
			return p.Role == "node" && !slices.ContainsFunc(members, func(m site.Member) bool { return m.ID == p.Device })
		})
	})
}

// TestALostNodeIsReplaced follows the runbook after the leader's machine is destroyed.
func TestALostNodeIsReplaced(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	id := c.a.create(t, map[string]any{"title": "Before the loss"}).ID
	awaitConverged(t, c.allDevices()...)
	lost, others := c.leader(t)
	lostID := get[site.SyncStatus](t, lost, "/sync").Device.ID
	lost.running.kill(t)
	c.nodes = others
	leads := others[0]
	await(t, "another node leads", syncTimeout, func() bool {
		for _, node := range others {
			for _, member := range get[site.Members](t, node, "/sync/members").Members {
				if member.Leader && member.ID == get[site.SyncStatus](t, node, "/sync").Device.ID {
					leads = node
					return true
				}
			}
		}
		return false
	})
	book := &runbook{page: "lost-node.md", nodes: others, vars: map[string]string{
		"NODE": leads.folder, "LOST": lostID, "NODE2": filepath.Join(t.TempDir(), "data"), "ADDRESS2": porttest.Reserve(t),
	}}
	book.follow(t)
	awaitVoters(t, leads, 3)
	everyone := append(slices.Clone(others), book.devices["NODE2"], c.a, c.b)
	during := c.b.create(t, map[string]any{"title": "After the loss"}).ID
	awaitConverged(t, everyone...)
	awaitOnlyCurrentNodesAsPeers(t, c.a)
	for _, d := range everyone {
		if !d.hasRecord(id) || !d.hasRecord(during) {
			t.Errorf("%s lost a ticket", d.name)
		}
	}
}
