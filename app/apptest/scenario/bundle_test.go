package scenario

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// startSingleNodeCluster starts one node and two desktops of its site that are connected to it.
func startSingleNodeCluster(t *testing.T) *cluster {
	t.Helper()
	node := &device{name: "N", folder: filepath.Join(t.TempDir(), "data")}
	node.args = []string{"node", "--listen", porttest.Reserve(t), "--bootstrap", "--cluster", "Works", "--site", siteCode}
	node.start(t)
	c := &cluster{nodes: []*device{node}}
	c.a = c.join(t, "A", "Ada Lovelace")
	c.b = c.join(t, "B", "Blaise Pascal")
	c.a.create(t, map[string]any{"title": "The first one"})
	awaitConverged(t, c.allDevices()...)
	return c
}

// TestWorkCrossesAnAirGap carries A's edits to the others in an offline bundle, and their commits back, while A has no network at all.
func TestWorkCrossesAnAirGap(t *testing.T) {
	t.Parallel()
	c := startSingleNodeCluster(t)
	c.a.pause(t)
	id := c.a.create(t, map[string]any{"title": "Typed where no network is"}).ID
	c.a.addComment(t, id, "note", "The generator is out of fuel")
	if code := c.a.running.stop(t); code != 0 {
		t.Fatalf("A ended with %d", code)
	}
	bundleFile := filepath.Join(t.TempDir(), "work.bundle")
	out := mustRunJSON[operations.BundleWriteResult](t, "bundle", "export", "--data", c.a.folder, bundleFile)
	if len(out.Parts) != 1 || out.Readers != 2 || countPending(out.Spaces) != 2 {
		t.Fatalf("A wrote %+v", out)
	}
	c.checkBundleIsProtected(t, bundleFile)
	if end := runHoldfast(t, "bundle", "export", "--data", c.a.folder, bundleFile); end.code != 1 ||
		!strings.Contains(end.stderr, "already") {
		t.Errorf("an existing file is not kept: %+v", end)
	}
	read := mustRunJSON[operations.BundleReadResult](t, "bundle", "import", "--data", c.b.folder, bundleFile)
	if len(read.Bundles) != 1 || !read.Bundles[0].Changed || read.Bundles[0].Person == nil ||
		read.Bundles[0].Person.Title != "Ada Lovelace" ||
		read.Bundles[0].Device.Name != "Desktop A" {
		t.Fatalf("B read %+v", read)
	}
	others := []*device{c.nodes[0], c.b}
	awaitConverged(t, others...)
	if again := mustRun(t, "bundle", "import", "--data", c.b.folder, bundleFile); !strings.Contains(again, "Nothing was changed.") {
		t.Errorf("the second reading says %q", again)
	}
	for _, d := range others {
		c.checkCommitted(t, d, id)
	}
	c.carryCommitsBack(t, id)
}

// carryCommitsBack imports the commits on A, which runs only for those commands, and then starts it again.
func (c *cluster) carryCommitsBack(t *testing.T, id string) {
	t.Helper()
	bundleFile := filepath.Join(t.TempDir(), "agreed [1].bundle")
	out := mustRunJSON[operations.BundleWriteResult](t, "bundle", "export", "--data", c.nodes[0].folder, "--for", "Desktop A", bundleFile)
	if countCommitted(out.Spaces) == 0 || countCommitted(out.Spaces) > 12 || countPending(out.Spaces) != 0 {
		t.Errorf("the node wrote %+v: it should begin where A was", out.Spaces)
	}
	look := mustRunJSON[operations.BundleReadResult](t, "bundle", "inspect", "--data", c.a.folder, bundleFile)
	if len(look.Bundles) != 1 || look.Bundles[0].Device.ID != c.deviceOf(t, c.nodes[0]) ||
		countCommitted(look.Bundles[0].Spaces) != countCommitted(out.Spaces) {
		t.Errorf("inspect says %+v", look)
	}
	mustRun(t, "bundle", "import", "--data", c.a.folder, bundleFile)
	c.a.start(t)
	if state := get[site.SyncStatus](t, c.a, "/sync").State; state != "paused" {
		t.Fatalf("A is %s, so what it shows may have come another way", state)
	}
	c.checkCommitted(t, c.a, id)
	awaitConverged(t, c.allDevices()...)
	if again := mustRun(t, "bundle", "import", "--data", c.a.folder, bundleFile); !strings.Contains(again, "Nothing was changed.") {
		t.Errorf("the second reading says %q", again)
	}
	c.a.resume(t)
	last := c.a.create(t, map[string]any{"title": "Back on the network"}).ID
	awaitConverged(t, c.allDevices()...)
	if c.a.ticket(t, last).Number == nil {
		t.Error("A does not continue")
	}
	checkDenseNumbers(t, c.a, siteCode)
}

func (c *cluster) deviceOf(t *testing.T, d *device) string {
	t.Helper()
	return get[site.SyncStatus](t, d, "/sync").Device.ID
}

// checkCommitted checks that A's ticket exists exactly once, with a number, created by Ada on A's device.
func (c *cluster) checkCommitted(t *testing.T, d *device, id string) {
	t.Helper()
	view := d.ticket(t, id)
	if view.Number == nil || view.Pending != 0 || view.CreatedBy == nil || view.CreatedBy.Title != "Ada Lovelace" {
		t.Errorf("%s shows A's ticket as %+v", d.name, view.RecordView)
	}
	if notes := commentsOn(&view, "note"); countOccurrences(notes, "The generator is out of fuel") != 1 {
		t.Errorf("%s shows the notes %q", d.name, notes)
	}
	var history struct {
		Changes []site.HistoryEntry `json:"changes"`
	}
	d.call(t, "GET", "/records/"+id+"/history", nil, &history)
	for _, change := range history.Changes {
		if change.By != nil && change.By.Title == "Ada Lovelace" && change.Device.Name != "Desktop A" {
			t.Errorf("%s says that Ada changed it on %q", d.name, change.Device.Name)
		}
	}
}

// checkBundleIsProtected tries the bundle on a device without a cluster, on a device of another cluster, and after damaging it.
func (c *cluster) checkBundleIsProtected(t *testing.T, bundleFile string) {
	t.Helper()
	nobody := filepath.Join(t.TempDir(), "nobody")
	text := mustRun(t, "bundle", "inspect", "--data", nobody, bundleFile)
	if !strings.Contains(text, "part 1 of 1") || strings.Contains(text, "Ada") {
		t.Errorf("from outside: %s", text)
	}
	if _, err := os.Stat(nobody); !os.IsNotExist(err) {
		t.Error("looking at a file made a data folder")
	}
	stranger := initSite(t, "STR", "Mallory")
	for _, command := range []string{"import", "inspect"} {
		end := runHoldfast(t, "bundle", command, "--data", stranger, bundleFile)
		if command == "import" && (end.code != 1 || !strings.Contains(end.stderr, "other_cluster")) {
			t.Errorf("a stranger's import ended with %+v", end)
		}
		if strings.Contains(end.stdout, "Ada") || strings.Contains(end.stdout, "Typed where") {
			t.Errorf("a stranger sees %s", end.stdout)
		}
	}
	damaged := readFile(t, bundleFile)
	damaged[len(damaged)/2] ^= 1
	cut := filepath.Join(t.TempDir(), "cut.bundle")
	writeFile(t, cut, readFile(t, bundleFile)[:len(damaged)-7])
	broken := filepath.Join(t.TempDir(), "broken.bundle")
	writeFile(t, broken, damaged)
	for file, code := range map[string]string{cut: "bundle_truncated", broken: "bundle_altered", c.b.args[0]: "not_found"} {
		if end := runHoldfast(t, "bundle", "import", "--data", c.b.folder, file); end.code != 1 || !strings.Contains(end.stderr, code) {
			t.Errorf("%s: %+v", filepath.Base(file), end)
		}
	}
	if before := get[site.SyncStatus](t, c.b, "/sync").Waiting; before != 0 {
		t.Errorf("B has %d changes from what was refused", before)
	}
}

// TestABundleInParts writes a bundle in small parts and reads them out of order, one of them damaged at first.
//
//holdfast:exhaustive
func TestABundleInParts(t *testing.T) {
	t.Parallel()
	c := startSingleNodeCluster(t)
	c.a.pause(t)
	for i := range 9 {
		c.a.create(t, map[string]any{"title": fmt.Sprintf("Long report %d", i), "description": incompressibleText(i)})
	}
	folder := t.TempDir()
	out := mustRunJSON[operations.BundleWriteResult](
		t, "bundle", "export", "--data", c.a.folder, "--part-size", "4MiB", filepath.Join(folder, "big"),
	)
	if len(out.Parts) < 2 {
		t.Fatalf("there are %d parts of %v", len(out.Parts), out.Parts)
	}
	first, second := filepath.Join(folder, "big.001"), filepath.Join(folder, "big.002")
	whole := readFile(t, first)
	damaged := append([]byte{}, whole...)
	damaged[1000] ^= 8
	writeFile(t, first, damaged)
	end := runHoldfast(t, "bundle", "import", "--data", c.b.folder, second, first)
	if end.code != 1 || !strings.Contains(end.stdout, "Missing: part 1. Received: 2") ||
		!strings.Contains(end.stdout, "big.001 was rejected") {
		t.Fatalf("%+v", end)
	}
	if waiting := mustRun(t, "bundle", "waiting", "--data", c.b.folder); !strings.Contains(waiting, "missing 1 of") {
		t.Errorf("waiting says %q", waiting)
	}
	writeFile(t, first, whole)
	mustRun(t, "bundle", "import", "--data", c.b.folder, filepath.Join(folder, "big"))
	awaitConverged(t, c.nodes[0], c.b)
	awaitIncidentCount(t, c.b, 10)
	if waiting := mustRun(t, "bundle", "waiting", "--data", c.b.folder); !strings.Contains(waiting, "no incomplete bundles") {
		t.Errorf("waiting says %q", waiting)
	}
}

// incompressibleText returns a long text that compression does not shorten.
func incompressibleText(seed int) string {
	text := make([]byte, 600<<10)
	state := uint64(seed)*2654435761 + 88172645463325252
	for i := range text {
		state ^= state << 13
		state ^= state >> 7
		state ^= state << 17
		text[i] = byte('!' + state>>32%90)
	}
	return string(text)
}

func countPending(spaces []operations.BundleSpace) (n int) {
	for _, s := range spaces {
		n += s.Tentative
	}
	return n
}

func countCommitted(spaces []operations.BundleSpace) (n int) {
	for _, s := range spaces {
		n += s.Committed
	}
	return n
}

// TestABundleGoesIntoAFolder passes a USB drive around without naming the file on it.
func TestABundleGoesIntoAFolder(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, siteCode, "Ada Lovelace"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	colleague := c.join(t, "Colleague", "Blaise Pascal")
	colleague.pause(t)
	offline := colleague.create(t, map[string]any{"title": "Written in the cellar"}).ID
	bundleFile := t.TempDir()
	expectFailure(t, "not_found", "bundle", "import", "--data", founder.folder, bundleFile)
	if said := mustRun(t, "bundle", "export", "--data", colleague.folder, bundleFile); !strings.Contains(said, bundleFile) {
		t.Errorf("nobody is told where the bundle is: %s", said)
	}
	mustRun(t, "bundle", "import", "--data", founder.folder, bundleFile)
	if !founder.hasRecord(offline) {
		t.Error("the ticket did not cross")
	}
}
