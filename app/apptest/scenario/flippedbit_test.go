package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/site"
)

// flipBit flips one bit of a file, as a failing disk does. A program may have the file open.
func flipBit(t *testing.T, path string, at int64) {
	t.Helper()
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var one [1]byte
	if _, err := file.ReadAt(one[:], at); err != nil {
		t.Fatal(err)
	}
	one[0] ^= 1 << 3
	if _, err := file.WriteAt(one[:], at); err != nil {
		t.Fatal(err)
	}
}

// tablesOf returns the table files of a device's database, largest first.
func tablesOf(t *testing.T, folder string) []string {
	t.Helper()
	current := string(readFile(t, filepath.Join(folder, "store", "CURRENT")))
	files, err := filepath.Glob(filepath.Join(folder, "store", "db", current[:len(current)-1], "*.sst"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no tables in %s: %v", folder, err)
	}
	slices.SortFunc(files, func(a, b string) int { return cmp.Compare(sizeOf(t, b), sizeOf(t, a)) })
	return files
}

func sizeOf(t *testing.T, path string) int64 {
	t.Helper()
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	return info.Size()
}

// ticketWriter creates tickets on a desktop and remembers the acknowledged ones.
type ticketWriter struct {
	at    *device
	saved []string
}

func (w *ticketWriter) createTickets(t *testing.T, n int, what string) {
	t.Helper()
	for i := range n {
		w.saved = append(w.saved, w.at.create(t, map[string]any{"title": fmt.Sprintf("%s, ticket %d", what, i)}).ID)
	}
}

// checkAllOn checks that a device shows every saved ticket.
func (w *ticketWriter) checkAllOn(t *testing.T, d *device) {
	t.Helper()
	for _, id := range w.saved {
		if !d.hasRecord(id) {
			t.Errorf("%s: a saved ticket is gone: %s", d.name, id)
		}
	}
}

// trimLogs makes all nodes trim their Raft logs, as they do after a few hundred entries and after every erasure.
func (c *cluster) trimLogs(t *testing.T) {
	t.Helper()
	id := c.a.create(t, map[string]any{"title": "Router does not answer", "description": "The password is mellon."}).ID
	awaitConverged(t, c.allDevices()...)
	mustRun(t, "redact", id, "--data", c.a.folder, "--field", "description", "--why", "A password was pasted.", "--for-good")
	await(t, "the nodes' logs are trimmed", syncTimeout, func() bool {
		return !slices.ContainsFunc(c.nodes, func(node *device) bool {
			_, err := os.Stat(filepath.Join(node.folder, "raft", "snapshot"))
			return observe(t, node.name+"'s Raft snapshot", err) != nil
		})
	})
}

// awaitHealthy waits until all three nodes are voters again without help, report no damage, and have converged with all devices.
func (c *cluster) awaitHealthy(t *testing.T) {
	t.Helper()
	last := ""
	defer func() {
		if t.Failed() {
			t.Log("the nodes say:\n" + last)
		}
	}()
	await(t, "three whole nodes vote", syncTimeout, func() bool {
		last = ""
		healthy := true
		for _, node := range c.nodes {
			var members site.Members
			err := node.try(http.MethodGet, "/sync/members", nil, &members)
			last += fmt.Sprintf("%s: %q %v %+v\n", node.name, node.damageNotice(), err, members.Members)
			votes := len(slices.DeleteFunc(members.Members, func(m site.Member) bool { return !m.Voter }))
			healthy = healthy && err == nil && votes == 3 && node.damageNotice() == ""
		}
		return healthy
	})
	awaitConverged(t, c.allDevices()...)
}

// damageNotice returns the name of a notice that reports damaged or diverged data, the error if the device does not answer, or "".
func (d *device) damageNotice() string {
	var status site.SyncStatus
	if err := d.try(http.MethodGet, "/sync", nil, &status); err != nil {
		return err.Error()
	}
	for _, notice := range status.Notices {
		if notice.Name == "parted" || notice.Name == "rebuilding" || notice.Name == "damage" || notice.Name == "incomplete" {
			return notice.Name
		}
	}
	return ""
}

// One bit is flipped in each of a node's tables in turn, while its Raft log is still complete. The node replays the log and keeps its
// vote.
func TestANodeWithAFlippedBitHealsItself(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &ticketWriter{at: c.b}
	people.createTickets(t, 60, "Before any damage")
	awaitConverged(t, c.allDevices()...)
	_, followers := c.leader(t)
	damaged := followers[0]
	for i := range 4 {
		damaged.running.stop(t) // Stopping writes a table.
		table := tablesOf(t, damaged.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/6)
		damaged.start(t)
		people.createTickets(t, 40, "After a bit has turned")
		c.awaitHealthy(t)
	}
	people.checkAllOn(t, damaged)
}

// Bits are flipped in a node whose Raft log is too short to rebuild from. It gives up its vote, copies everything from the others, and
// becomes a voter again.
//
//holdfast:exhaustive
func TestADamagedNodeWithATrimmedLogResyncsInFull(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &ticketWriter{at: c.b}
	people.createTickets(t, 60, "Before any damage")
	awaitConverged(t, c.allDevices()...)
	c.trimLogs(t)
	_, followers := c.leader(t)
	damaged := followers[0]
	damaged.running.stop(t)
	for i := range 3 {
		table := tablesOf(t, damaged.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/5)
		damaged.start(t)
		await(t, "the node reports that it cannot follow", syncTimeout, func() bool {
			said := damaged.damageNotice()
			return said == "parted" || said == "rebuilding"
		})
		people.createTickets(t, 20, "While a node takes everything over")
		c.awaitHealthy(t)
		people.checkAllOn(t, damaged)
		damaged.running.stop(t)
	}
	var end commandResult
	for attempt := 1; ; attempt++ {
		damaged.start(t)
		c.awaitHealthy(t)
		table := tablesOf(t, damaged.folder)[0]
		flipBit(t, table, sizeOf(t, table)/2)
		end = runHoldfast(t, "doctor", "--data", damaged.folder)
		// The node's periodic health check may begin the repair, and so close the store, before the doctor has finished.
		if end.code != 1 || !strings.Contains(end.stderr, "(unavailable") || attempt == 3 {
			break
		}
		c.awaitHealthy(t)
		damaged.running.stop(t) // Stopping writes a table.
	}
	if end.code != 3 || strings.Count(end.stdout, "\nDamage ") != 1 {
		t.Errorf("a bit has turned while the node runs, and the doctor ended with %d: %s%s", end.code, end.stdout, end.stderr)
	}
	await(t, "the node heals while it runs", syncTimeout, func() bool { return damaged.damageNotice() != "damage" })
	people.createTickets(t, 20, "After the damage of a running node")
	c.awaitHealthy(t)
	people.checkAllOn(t, damaged)
}

// Both followers are damaged, and their votes are needed until the first of them is repaired.
//
//holdfast:exhaustive
func TestTwoDamagedNodesOfThreeHealOneAfterTheOther(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &ticketWriter{at: c.b}
	people.createTickets(t, 60, "Before any damage")
	awaitConverged(t, c.allDevices()...)
	c.trimLogs(t)
	_, followers := c.leader(t)
	for _, damaged := range followers {
		damaged.running.stop(t)
		table := tablesOf(t, damaged.folder)[0]
		flipBit(t, table, sizeOf(t, table)/3)
	}
	people.createTickets(t, 20, "While nothing can be agreed")
	for _, damaged := range followers {
		damaged.start(t)
	}
	c.awaitHealthy(t)
	for _, node := range c.nodes {
		people.checkAllOn(t, node)
	}
}

// One bit is flipped in the tables of a node that has no peer to copy from. It continues with what its tables and log prove, and
// reports where data may be missing and which runbook helps.
func TestTheOnlyNodeOfASiteIsDamaged(t *testing.T) {
	t.Parallel()
	d := newDesktop("only", initSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	people := &ticketWriter{at: d}
	for i := range 5 {
		people.createTickets(t, 40, "On one computer")
		awaitIncidentCount(t, d, len(people.saved))
		before := committedNumbers(t, d)
		d.running.stop(t)
		table := tablesOf(t, d.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/7)
		d.start(t)
		if after := committedNumbers(t, d); !maps.Equal(after, before) && d.damageNotice() != "incomplete" {
			t.Errorf("%d tickets were agreed, now there are %d, and nothing says so", len(before), len(after))
		}
	}
	people.checkAllOn(t, d)
}

// TestADamagedNodeJoinsAgain follows the runbook for a damaged node, as an administrator may who does not want to wait for the
// automatic repair.
func TestADamagedNodeJoinsAgain(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &ticketWriter{at: c.b}
	people.createTickets(t, 40, "Before any damage")
	awaitConverged(t, c.allDevices()...)
	c.trimLogs(t)
	damaged := c.nodes[2]
	damaged.running.stop(t)
	table := tablesOf(t, damaged.folder)[0]
	flipBit(t, table, sizeOf(t, table)/3)
	page := &runbook{
		page: "damaged-node.md",
		vars: map[string]string{"LEADER": c.nodes[0].folder, "NODE": damaged.folder, "ADDRESS": damaged.ready.Address},
	}
	page.follow(t)
	damaged = page.devices["NODE"]
	c.nodes[2] = damaged
	people.createTickets(t, 10, "With a new node")
	c.awaitHealthy(t)
	people.checkAllOn(t, damaged)
}
