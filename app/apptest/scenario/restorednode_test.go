package scenario

import (
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/porttest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// stopAndCopy stops a running device and returns a copy of its folder.
func (d *device) stopAndCopy(t *testing.T) string {
	t.Helper()
	d.running.stop(t)
	copied := t.TempDir()
	if err := os.CopyFS(copied, os.DirFS(d.folder)); err != nil {
		t.Fatal(err)
	}
	return copied
}

// copyFolder restarts a running device to copy its folder.
func (d *device) copyFolder(t *testing.T) string {
	t.Helper()
	copied := d.stopAndCopy(t)
	d.start(t)
	return copied
}

// copyNodeFolders copies the nodes' folders while all of them are stopped. Otherwise an earlier copy would lack a vote that a later one
// depends on, and the restored nodes could write different entries with the same Raft term and index.
func (c *cluster) copyNodeFolders(t *testing.T) (copies []string) {
	t.Helper()
	for _, node := range c.nodes {
		copies = append(copies, node.stopAndCopy(t))
	}
	for _, node := range c.nodes {
		node.start(t)
	}
	return copies
}

// restoreFrom stops a device and replaces its folder.
func (d *device) restoreFrom(t *testing.T, copied string) {
	t.Helper()
	d.running.stop(t)
	d.replaceFolder(t, copied)
}

// replaceFolder replaces the folder of a stopped device with a copy.
func (d *device) replaceFolder(t *testing.T, copied string) {
	t.Helper()
	if err := os.RemoveAll(d.folder); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(d.folder, os.DirFS(copied)); err != nil {
		t.Fatal(err)
	}
}

// awaitNotice waits for a notice. The device may be reopening its site meanwhile.
func (d *device) awaitNotice(t *testing.T, name string) {
	t.Helper()
	await(t, d.name+" shows the notice "+name, syncTimeout, func() bool { return d.notice(name) != "" })
}

// createNumberedTickets creates tickets and stores their numbers in the map, by ID.
func (d *device) createNumberedTickets(t *testing.T, numbers map[string]string, titles ...string) {
	t.Helper()
	for _, title := range titles {
		id := d.create(t, map[string]any{"title": title}).ID
		numbers[id] = d.awaitNumber(t, id)
	}
}

func (d *device) checkNumbersKept(t *testing.T, numbers map[string]string) {
	t.Helper()
	for id, want := range numbers {
		if got := d.awaitNumber(t, id); got != want {
			t.Errorf("on %s, %s has become %s", d.name, want, got)
		}
	}
}

func startFounderAndLaptop(t *testing.T) (founder, laptop *device) {
	t.Helper()
	founder = newDesktop("Founder", initSite(t, siteCode, "Ada Lovelace"))
	founder.start(t)
	laptop = (&cluster{nodes: []*device{founder}}).join(t, "Laptop", "Blaise Pascal")
	laptop.createNumbered(t, "In the copy")
	founder.awaitVersionRecorded(t, founder, laptop)
	awaitConverged(t, founder, laptop)
	return founder, laptop
}

// awaitVersionRecorded waits until d holds the program version in the records of the given devices. A node records it when a device
// connects, so a node whose copy lacked it would commit an edit of its own after the restore.
func (d *device) awaitVersionRecorded(t *testing.T, devices ...*device) {
	t.Helper()
	for _, other := range devices {
		id := uuid.MustParse(get[site.SyncStatus](t, other, "/sync").Device.ID)
		await(t, d.name+" has recorded the version of "+other.name, syncTimeout, func() bool {
			view := get[site.RecordView](t, d, "/records/"+id.String())
			return fieldOf(t, &view, identity.FieldVersion).Value == release
		})
	}
}

func TestARestoredNodeRecoversLaterCommitsWithTheirNumbers(t *testing.T) {
	t.Parallel()
	founder, laptop := startFounderAndLaptop(t)
	copied := founder.stopAndCopy(t)
	founder.replaceFolder(t, copied) // Nothing is newer than the copy yet, so the folder has merely moved.
	founder.start(t)
	numbers := map[string]string{}
	founder.createNumberedTickets(t, numbers, "From the founder")
	late := (&cluster{nodes: []*device{founder}}).join(t, "Late", "Carl Gauss")
	late.pause(t)
	offline := late.create(t, map[string]any{"title": "Written first, numbered last"}).ID
	laptop.createNumberedTickets(t, numbers, "From the laptop", "Another one")
	late.resume(t)
	numbers[offline] = late.awaitNumber(t, offline)
	awaitConverged(t, founder, laptop, late)
	if notices := get[site.SyncStatus](t, founder, "/sync").Notices; len(notices) > 0 {
		t.Errorf("a moved folder says %v", notices)
	}

	founder.restoreFrom(t, copied)
	waiting := laptop.create(t, map[string]any{"title": "While the node was away"}).ID
	founder.start(t)
	founder.awaitNotice(t, "restored_recovered")
	if number := founder.awaitNumber(t, waiting); !strings.HasSuffix(number, "06") {
		t.Errorf("the sixth ticket is %s", number)
	}
	awaitConverged(t, founder, laptop, late)
	founder.checkNumbersKept(t, numbers)
	if recoveries := get[operations.ClusterHealth](t, founder, "/sync/care").Recoveries; len(recoveries) > 0 {
		t.Errorf("a new generation was begun: %v", recoveries)
	}
	if said := founder.notice("records_renumbered"); said != "" {
		t.Errorf("every ticket kept its number, but the founder says %q", said)
	}
}

func TestARestoredNodeThatIssuedNumbersAgainMergesBothHistories(t *testing.T) {
	t.Parallel()
	founder, laptop := startFounderAndLaptop(t)
	copied := founder.copyFolder(t)
	lost := map[string]string{}
	// The second round restores a copy that is older than the generation which the first round began.
	for round, titles := range [][]string{{"New"}, {"New", "Newer", "Newest"}} {
		laptop.createNumberedTickets(t, lost, "Lost", "Lost too")
		awaitConverged(t, founder, laptop)
		laptop.pause(t)
		founder.restoreFrom(t, copied)
		founder.start(t)
		issued := map[string]string{}
		founder.createNumberedTickets(t, issued, titles...)
		laptop.resume(t)
		awaitConverged(t, founder, laptop)
		if round == 0 {
			founder.awaitNotice(t, "restored_recovered")
		}
		founder.checkNumbersKept(t, issued)
		for id := range lost {
			founder.awaitNumber(t, id)
		}
		checkDistinctNumbers(t, founder)
		for _, d := range []*device{founder, laptop} {
			d.awaitNotice(t, "records_renumbered")
			if said := mustRun(t, "status", "--data", d.folder); !strings.Contains(said, "were renumbered after a recovery") {
				t.Errorf("the status of %s is: %s", d.name, said)
			}
		}
	}
}

// The restored node hears of a node that joined after the copy was made, so it must not begin a generation of its own.
func TestARestoredNodeStaysStoppedUntilTheWitnessIsRevoked(t *testing.T) {
	t.Parallel()
	founder, laptop := startFounderAndLaptop(t)
	founder.running.stop(t)
	founder.args = []string{"node", "--listen", "127.0.0.1:0"}
	founder.start(t)
	copied := founder.copyFolder(t)
	laptop.createNumbered(t, "Lost")
	second := &device{
		name: "Second", folder: t.TempDir(), args: []string{"node", "--listen", porttest.Reserve(t), "--join", founder.invite(t, "node")},
	}
	second.start(t)
	await(t, "the laptop knows the second node", syncTimeout, func() bool {
		laptop.pause(t)
		laptop.resume(t)
		laptop.createNumbered(t, "Lost as well")
		return len(get[site.SyncStatus](t, laptop, "/sync").Peers) == 2
	})
	laptop.pause(t)
	second.running.stop(t)
	founder.restoreFrom(t, copied)
	founder.start(t)
	founder.createNumbered(t, "Under a number that is taken")
	laptop.resume(t)
	founder.awaitNotice(t, "restored_stopped")
	witness := get[site.SyncStatus](t, laptop, "/sync").Device.ID
	laptop.running.stop(t)
	founder.running.stop(t)

	founder.start(t)
	held := founder.create(t, map[string]any{"title": "Waits for a number"}).ID
	founder.awaitNotice(t, "restored_stopped")
	said := mustRun(t, "status", "--data", founder.folder)
	if !strings.Contains(said, "stopped issuing ticket numbers") || !strings.Contains(said, "Desktop Laptop") ||
		strings.Contains(said, "Up to date") {
		t.Errorf("the status is: %s", said)
	}
	if number := founder.ticket(t, held).Number; number != nil {
		t.Errorf("the stopped node issued %s", *number)
	}
	mustRun(t, "devices", "--data", founder.folder, "--shut-out", witness, "--as", "left", "--why", "Not ours")
	founder.awaitNumber(t, held)
}

//holdfast:exhaustive
func TestThreeRestoredNodesRecoverLaterCommits(t *testing.T) {
	t.Parallel()
	c := startNodes(t, "")
	laptop := c.join(t, "Laptop", "Ada Lovelace")
	everyone := append(slices.Clone(c.nodes), laptop)
	laptop.createNumbered(t, "In the copies")
	awaitConverged(t, everyone...)
	copies := c.copyNodeFolders(t)
	numbers := map[string]string{}
	laptop.createNumberedTickets(t, numbers, "Lost", "Lost too")
	awaitConverged(t, everyone...)
	for i, node := range c.nodes {
		var status site.SyncStatus
		if node.call(t, http.MethodGet, "/sync", nil, &status); len(status.Notices) > 0 {
			t.Errorf("%s was only behind, and says %v", node.name, status.Notices)
		}
		node.restoreFrom(t, copies[i])
	}
	for _, node := range c.nodes {
		node.start(t)
	}
	awaitConverged(t, everyone...)
	c.nodes[0].checkNumbersKept(t, numbers)
	laptop.createNumbered(t, "Afterwards")
	checkDenseNumbers(t, laptop, siteCode)

	// The second restore issues a number again before the laptop returns, which several nodes cannot repair by themselves.
	other := c.join(t, "Other", "Blaise Pascal")
	everyone = append(everyone, other)
	awaitConverged(t, everyone...)
	other.pause(t)
	copies = c.copyNodeFolders(t)
	lost := laptop.createNumbered(t, "Lost again")
	laptop.pause(t)
	for i, node := range c.nodes {
		node.restoreFrom(t, copies[i])
	}
	for _, node := range c.nodes {
		node.start(t)
	}
	other.resume(t)
	if number := other.createNumbered(t, "Under the same number"); number != lost {
		t.Fatalf("the restored nodes issued %s, not %s", number, lost)
	}
	laptop.resume(t)
	for _, d := range everyone {
		d.awaitNotice(t, "restored_stopped")
		said := mustRun(t, "status", "--data", d.folder)
		if !strings.Contains(said, "runbook restored-node") || strings.Contains(said, "nodes-apart") ||
			strings.Contains(said, "Up to date") {
			t.Errorf("the status of %s is: %s", d.name, said)
		}
	}
	witness := get[site.SyncStatus](t, laptop, "/sync").Device.ID
	leader, _ := c.leader(t)
	mustRun(t, "devices", "--data", leader.folder, "--shut-out", witness, "--as", "left", "--why", "Not ours")
	for _, d := range append(slices.Clone(c.nodes), other) {
		await(t, "the warning ends on "+d.name, syncTimeout, func() bool {
			return get[site.SyncStatus](t, d, "/sync").State == "up_to_date"
		})
	}
}
