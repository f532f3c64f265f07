package scenario

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/site"
)

func TestAnInactivePersonsLaptopOnlyHandsInItsWork(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace", "--starter"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	leaver := c.join(t, "Leaver", "Carl Gauss")
	founder.create(t, map[string]any{"title": "Before he left"})
	awaitConverged(t, founder, leaver)
	expectFailure(t, "last_administrator", "change", "--data", founder.folder, "Ada Lovelace", "active=no")

	leaver.running.kill(t)
	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "active=no")
	later := founder.create(t, map[string]any{"title": "After he left"}).ID
	newIncident := []string{"new", "incident", "--data", leaver.folder, "title=Last day", "caller=Carl Gauss", "channel=phone"}
	founder.running.kill(t)
	mustRun(t, append(newIncident, "--wait", "0s")...) // His laptop does not know yet that he is inactive.
	founder.start(t)
	leaver.start(t)
	await(t, "his unsynced work is in review", syncTimeout, func() bool { return len(founder.parkedCodes(t)) == 1 })
	for _, code := range founder.parkedCodes(t) {
		if code != "person_inactive" {
			t.Errorf("his edit is parked as %s", code)
		}
	}
	if status := get[site.SyncStatus](t, leaver, "/sync"); !strings.Contains(status.Sentence.String(), "account is inactive") ||
		leaver.hasRecord(later) {
		t.Errorf("his laptop says %q, and has the later ticket: %v", status.Sentence, leaver.hasRecord(later))
	}
	expectFailure(t, "person_inactive", newIncident...)
	expectFailure(t, "bundle_no_readers", "bundle", "export", "--data", founder.folder, filepath.Join(t.TempDir(), "usb"))

	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "active=yes")
	await(t, "his laptop syncs again", syncTimeout, func() bool { return leaver.hasRecord(later) })
	awaitConverged(t, founder, leaver)

	// The site's only node belongs to the next leaver, and continues to number tickets.
	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "roles+=administrator")
	mustRun(t, "change", "--data", founder.folder, "Ada Lovelace", "active=no")
	expectFailure(t, "person_inactive", "change", "--data", founder.folder, "Ada Lovelace", "active=yes")
	if made := mustRunJSON[api.RecordDetail](t, newIncident...); made.Number == nil {
		t.Error("the node of an inactive person no longer numbers tickets")
	}
}

func TestACommandFailsWhenTheLeaderRefusesItsEdit(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace", "--starter"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	laptop := c.join(t, "Laptop", "Carl Gauss")
	id := founder.create(t, map[string]any{"title": "Printer jams"}).ID
	awaitConverged(t, founder, laptop)

	// The laptop accepts the edit under the role that it knows, and learns of the refusal only from the leader. It is paused instead of
	// cut off, because the command stops waiting after a few seconds offline, and only resuming reconnects without a back-off.
	laptop.pause(t)
	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "roles-=technician", "roles+=requester")
	ended := make(chan commandResult, 1)
	go func() { ended <- runHoldfast(t, "change", "--data", laptop.folder, id, "title=Printer fixed") }()
	await(t, "the edit is saved", syncTimeout, func() bool { return get[site.SyncStatus](t, laptop, "/sync").Waiting > 0 })
	laptop.resume(t)
	if end := <-ended; end.code != 1 || !strings.Contains(end.stderr, "1 edit was not applied") {
		t.Errorf("the command ended with %d: %s", end.code, end.stderr)
	}
	mustRun(t, "new", "incident", "--data", laptop.folder, "title=Allowed", "caller=Carl Gauss", "channel=phone")
}
