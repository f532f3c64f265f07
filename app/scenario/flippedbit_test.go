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

	"holdfast/app/api"
)

// flipBit turns one bit of a file, as a failing disk does, while a program may have the file open.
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

// tablesOf gives the table files of a device's database, the largest first.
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

// saver makes tickets at a desktop and remembers which were answered.
type saver struct {
	at    *device
	saved []string
}

func (s *saver) work(t *testing.T, n int, what string) {
	t.Helper()
	for i := range n {
		s.saved = append(s.saved, s.at.create(t, map[string]any{"title": fmt.Sprintf("%s, ticket %d", what, i)}).ID)
	}
}

// allAt checks that a device shows everything that was saved.
func (s *saver) allAt(t *testing.T, d *device) {
	t.Helper()
	for _, id := range s.saved {
		if !d.shows(id) {
			t.Errorf("%s: a saved ticket is gone: %s", d.name, id)
		}
	}
}

// trimLogs has all nodes forget their logs, as they do after some hundred entries and whenever something was removed for good.
func (c *cluster) trimLogs(t *testing.T) {
	t.Helper()
	id := c.a.create(t, map[string]any{"title": "Router does not answer", "description": "The password is mellon."}).ID
	awaitSame(t, c.everyone()...)
	succeed(t, "redact", id, "--data", c.a.folder, "--field", "description", "--why", "A password was pasted.", "--for-good")
	await(t, "the nodes' logs are trimmed", agreeTime, func() bool {
		return !slices.ContainsFunc(c.nodes, func(node *device) bool {
			_, err := os.Stat(filepath.Join(node.folder, "raft", "snapshot"))
			return err != nil
		})
	})
}

// awaitWhole waits until all three nodes vote by themselves, say nothing of damage, and hold the same as everybody.
func (c *cluster) awaitWhole(t *testing.T) {
	t.Helper()
	last := ""
	defer func() {
		if t.Failed() {
			t.Log("the nodes say:\n" + last)
		}
	}()
	await(t, "three whole nodes vote", agreeTime, func() bool {
		last = ""
		whole := true
		for _, node := range c.nodes {
			var members api.Members
			err := node.try(http.MethodGet, "/sync/members", nil, &members)
			last += fmt.Sprintf("%s: %q %v %+v\n", node.name, node.troubled(), err, members.Members)
			votes := len(slices.DeleteFunc(members.Members, func(m api.Member) bool { return !m.Voter }))
			whole = whole && err == nil && votes == 3 && node.troubled() == ""
		}
		return whole
	})
	awaitSame(t, c.everyone()...)
}

// troubled gives the name of the notice that says that a node's data is not what the others hold, or "".
func (d *device) troubled() string {
	var status api.SyncStatus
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

// TestANodeWithAFlippedBitHealsItself flips one bit in the tables of one node, one after the other, while its log still goes back to the beginning: it reads
// that again, and keeps its vote.
func TestANodeWithAFlippedBitHealsItself(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &saver{at: c.b}
	people.work(t, 60, "Before any damage")
	awaitSame(t, c.everyone()...)
	_, followers := c.leader(t)
	odd := followers[0]
	for i := range 4 {
		odd.running.stop(t) // which writes a table
		table := tablesOf(t, odd.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/6)
		odd.start(t)
		people.work(t, 40, "After a bit has turned")
		c.awaitWhole(t)
	}
	people.allAt(t, odd)
}

// TestANodeThatCannotFollowTakesEverythingOverAnew flips bits in a node whose log does not go back far enough to begin with: it leaves the vote, takes
// everything over from the others, and votes again.
func TestANodeThatCannotFollowTakesEverythingOverAnew(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &saver{at: c.b}
	people.work(t, 60, "Before any damage")
	awaitSame(t, c.everyone()...)
	c.trimLogs(t)
	_, followers := c.leader(t)
	odd := followers[0]
	odd.running.stop(t)
	for i := range 3 {
		table := tablesOf(t, odd.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/5)
		odd.start(t)
		if said := odd.troubled(); said != "parted" && said != "rebuilding" {
			t.Errorf("a node that cannot follow says %q", said)
		}
		people.work(t, 20, "While a node takes everything over")
		c.awaitWhole(t)
		people.allAt(t, odd)
		odd.running.stop(t)
	}
	odd.start(t)
	c.awaitWhole(t)
	table := tablesOf(t, odd.folder)[0]
	flipBit(t, table, sizeOf(t, table)/2)
	end := holdfast(t, "doctor", "--data", odd.folder)
	if end.code != 3 || strings.Count(end.stdout, "\ndamage ") != 1 {
		t.Errorf("a bit has turned while the node runs, and the doctor ended with %d: %s%s", end.code, end.stdout, end.stderr)
	}
	await(t, "the node heals while it runs", agreeTime, func() bool { return odd.troubled() != "damage" })
	people.work(t, 20, "After the damage of a running node")
	c.awaitWhole(t)
	people.allAt(t, odd)
}

// TestTwoDamagedNodesOfThreeHealOneAfterTheOther damages both nodes that do not lead: their votes are needed until the first of them is whole.
func TestTwoDamagedNodesOfThreeHealOneAfterTheOther(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &saver{at: c.b}
	people.work(t, 60, "Before any damage")
	awaitSame(t, c.everyone()...)
	c.trimLogs(t)
	_, followers := c.leader(t)
	for _, odd := range followers {
		odd.running.stop(t)
		table := tablesOf(t, odd.folder)[0]
		flipBit(t, table, sizeOf(t, table)/3)
	}
	people.work(t, 20, "While nothing can be agreed")
	for _, odd := range followers {
		odd.start(t)
	}
	c.awaitWhole(t)
	for _, node := range c.nodes {
		people.allAt(t, node)
	}
}

// TestTheOnlyNodeOfASiteIsDamaged flips one bit in the tables of a node that nobody can give anything to. It goes on with what its tables and its log prove,
// and says where something may be missing, and which runbook helps.
func TestTheOnlyNodeOfASiteIsDamaged(t *testing.T) {
	t.Parallel()
	d := desktopOn("only", foundSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	people := &saver{at: d}
	for i := range 5 {
		people.work(t, 40, "On one computer")
		before := agreedNumbers(t, d)
		d.running.stop(t)
		table := tablesOf(t, d.folder)[0]
		flipBit(t, table, sizeOf(t, table)*int64(i+1)/7)
		d.start(t)
		if after := agreedNumbers(t, d); !maps.Equal(after, before) && d.troubled() != "incomplete" {
			t.Errorf("%d tickets were agreed, now there are %d, and nothing says so", len(before), len(after))
		}
	}
	people.allAt(t, d)
}

// TestADamagedNodeJoinsAgain follows the page for a damaged node, as an administrator may who does not want to wait until it has healed.
func TestADamagedNodeJoinsAgain(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	people := &saver{at: c.b}
	people.work(t, 40, "Before any damage")
	awaitSame(t, c.everyone()...)
	c.trimLogs(t)
	odd := c.nodes[2]
	odd.running.stop(t)
	table := tablesOf(t, odd.folder)[0]
	flipBit(t, table, sizeOf(t, table)/3)
	page := &runbook{page: "damaged-node.md", vars: map[string]string{"LEADER": c.nodes[0].folder, "NODE": odd.folder, "ADDRESS": odd.ready.Address}}
	page.follow(t)
	odd = page.devices["NODE"]
	c.nodes[2] = odd
	people.work(t, 10, "With a new node")
	c.awaitWhole(t)
	people.allAt(t, odd)
}
