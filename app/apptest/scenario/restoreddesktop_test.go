package scenario

import (
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/site"
)

// notice returns the text of the device's notice with that name, or "".
func (d *device) notice(name string) string {
	var status site.SyncStatus
	if d.try(http.MethodGet, "/sync", nil, &status) != nil {
		return ""
	}
	if i := slices.IndexFunc(status.Notices, func(c site.Check) bool { return c.Name == name }); i >= 0 {
		return status.Notices[i].Sentence.String()
	}
	return ""
}

// A desktop's folder is replaced by an old copy. Its user must be notified, the later work must come back, and nothing may count twice.
func TestARestoredDesktopNotifiesItsUser(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	d := c.join(t, "Laptop", "Blaise Pascal")
	work := func(what string, n int) {
		for i := range n {
			d.create(t, map[string]any{"title": fmt.Sprintf("%s %d", what, i)})
			time.Sleep(400 * time.Millisecond) // Save at a human pace.
		}
	}
	work("Yesterday", 2)
	awaitConverged(t, founder, d)
	d.running.stop(t)
	yesterday := t.TempDir()
	if err := os.CopyFS(yesterday, os.DirFS(d.folder)); err != nil {
		t.Fatal(err)
	}
	d.start(t)
	if output := d.notice("put_back"); output != "" {
		t.Errorf("an ordinary start says %q", output)
	}
	work("Today", 4)
	awaitConverged(t, founder, d)
	d.running.stop(t)
	if err := os.RemoveAll(d.folder); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(d.folder, os.DirFS(yesterday)); err != nil {
		t.Fatal(err)
	}

	d.start(t)
	await(t, "its person is told", syncTimeout, func() bool {
		return strings.Contains(d.notice("put_back"), "was rolled back to")
	})
	if output := mustRun(t, "status", "--data", d.folder); !strings.Contains(output, "was rolled back to") {
		t.Errorf("the status says nothing of it: %s", output)
	}
	work("After it", 1)
	awaitConverged(t, founder, d)
	awaitIncidentCount(t, d, 7)
	titles := map[string]int{}
	for _, row := range d.list(t, "/tickets?view=all") {
		titles[row.Title]++
	}
	if len(titles) != 7 || slices.ContainsFunc(slices.Collect(maps.Values(titles)), func(n int) bool { return n != 1 }) {
		t.Errorf("the tickets are %v", titles)
	}
}
