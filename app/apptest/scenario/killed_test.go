package scenario

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
)

// firstKillDelay is the time from the first start to its kill. Each further delay is a quarter longer, so the kills hit every phase.
const firstKillDelay = 20 * time.Millisecond

// launchAndKillUntil repeatedly starts and kills a program until done holds before the kill is due. It returns the last process and the
// number of kills.
func launchAndKillUntil(t *testing.T, done func(*process) bool, args ...string) (*process, int) {
	t.Helper()
	killed := 0
	for after := firstKillDelay; ; after += after / 4 {
		p := launch(t, args...)
		if holdsWithin(after, func() bool { return done(p) }) {
			return p, killed
		}
		p.kill(t)
		if killed++; after > commandTimeout {
			t.Fatalf(
				"holdfast %q was killed %d times, then timed out after %v before it was done; last output: %s", args, killed, after,
				p.stderr,
			)
		}
	}
}

// holdsWithin reports whether a condition becomes true before the deadline.
func holdsWithin(deadline time.Duration, condition func() bool) bool {
	ticker := time.NewTicker(minPollInterval)
	defer ticker.Stop()
	for end := time.Now().Add(deadline); time.Now().Before(end); <-ticker.C {
		if condition() {
			return true
		}
	}
	return condition()
}

// restartAndKillUntil repeatedly starts and kills the device, later each time, until it is ready and the condition holds.
func (d *device) restartAndKillUntil(t *testing.T, what string, condition func() bool) {
	t.Helper()
	killed := 0
	for after := firstKillDelay; ; after += after / 4 {
		file, ready, started := readyFile(t), false, time.Now()
		d.running = launchWith(t, d.commandPrefix(), append(slices.Clone(d.args), "--data", d.folder, "--ready", file)...)
		if holdsWithin(after, func() bool {
			if !ready && fileExists(file) {
				d.connect(t, file)
				ready = true
			}
			if d.running.hasEnded() {
				t.Fatalf(
					"%s was killed %d times, and then ended by itself with %d: %s",
					d.name,
					killed,
					d.running.command.ProcessState.ExitCode(),
					d.running.stderr,
				)
			}
			return ready && condition()
		}) {
			break
		}
		d.running.kill(t)
		if killed++; after > syncTimeout {
			t.Fatalf("%s was killed %d times, then timed out waiting until %s; ready: %v, last values:\n%s",
				d.name, killed, what, ready, observationsOf(t).since(started))
		}
	}
	t.Logf("%s was killed %d times until %s", d.name, killed, what)
}

func fileExists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func always() bool { return true }

// This follows the runbook for a lost node with kills at every step: of the new node while it joins and catches up, and of the leader
// while the new node is not yet a voter.
//
//holdfast:exhaustive
func TestANodeIsKilledWhileItReplacesAnother(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	var tickets []string
	for i := range 40 {
		tickets = append(tickets, c.a.create(t, map[string]any{"title": fmt.Sprintf("Before the loss, %d", i)}).ID)
	}
	awaitConverged(t, c.allDevices()...)
	leads, others := c.leader(t)
	lost := others[0]
	id := get[site.SyncStatus](t, lost, "/sync").Device.ID
	lost.running.kill(t)
	if err := os.RemoveAll(lost.folder); err != nil {
		t.Fatal(err)
	}
	leads, others = changeMembers(t, leads, others[1:], "--remove", id)
	leads, others = changeMembers(t, leads, others, "--remove", id) // Removing it once more is harmless.
	left := others[0]

	fresh := &device{name: "N4", folder: filepath.Join(t.TempDir(), "data")}
	fresh.args = []string{"node", "--listen", porttest.Reserve(t), "--join", leads.invite(t, "node")}
	fresh.restartAndKillUntil(t, "it is ready", always)
	for i := range 3 {
		tickets = append(tickets, c.b.create(t, map[string]any{"title": fmt.Sprintf("While it catches up, %d", i)}).ID)
		<-time.After(time.Duration(i+1) * 150 * time.Millisecond) // Each kill comes a little later.
		fresh.running.kill(t)
		fresh.start(t)
	}
	leads.running.kill(t)
	leads.start(t)

	c.nodes = []*device{leads, left, fresh}
	awaitVoters(t, left, 3)
	awaitConverged(t, c.allDevices()...)
	for _, member := range get[site.Members](t, left, "/sync/members").Members {
		if member.ID == id {
			t.Error("the lost node is a member still")
		}
	}
	for _, ticket := range tickets {
		if !fresh.hasRecord(ticket) {
			t.Errorf("the new node lacks the ticket %s", ticket)
		}
	}
	awaitIncidentCount(t, fresh, len(tickets))
	checkDenseNumbers(t, fresh, siteCode)
	// The new node's vote counts: it and one old node commit edits.
	leads.running.kill(t)
	with := c.a.create(t, map[string]any{"title": "Agreed with the new node's vote"}).ID
	await(t, "the new node's vote counts", syncTimeout, func() bool { return c.a.ticket(t, with).Number != nil })
}

// TestRecoverIsKilled kills holdfast recover in every phase, and then the recovered node while it founds its Raft cluster.
//
//holdfast:exhaustive
func TestRecoverIsKilled(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key := c.createRecoveryKey(t)
	known := c.a.create(t, map[string]any{"title": "Agreed by all"}).ID
	awaitConverged(t, c.allDevices()...)
	for _, node := range c.nodes {
		node.running.kill(t)
	}
	waiting := c.b.create(t, map[string]any{"title": "Written while nobody could agree"}).ID
	c.a.running.kill(t) // Their reconnection backoff is not under test.
	c.b.running.kill(t)
	last := c.nodes[2]
	p, killed := launchAndKillUntil(t, (*process).hasEnded, "recover", "--data", last.folder, "--recovery-key", key)
	if code := p.command.ProcessState.ExitCode(); code != 0 {
		t.Fatalf("recover was killed %d times and then ended with %d: %s", killed, code, p.stderr)
	}
	t.Logf("recover was killed %d times", killed)
	mustRun(t, "recover", "--data", last.folder, "--recovery-key", key) // Running it once more is harmless.

	last.args = []string{"node", "--listen", last.args[2]}
	last.restartAndKillUntil(t, "it is ready", always)
	c.a.start(t)
	c.b.start(t)
	awaitVoters(t, last, 1)
	everyone := []*device{last, c.a, c.b}
	await(t, "what waited is agreed", syncTimeout, func() bool { return last.hasRecord(waiting) && last.ticket(t, waiting).Number != nil })
	awaitConverged(t, everyone...)
	for _, d := range everyone {
		if !d.hasRecord(known) || !d.hasRecord(waiting) {
			t.Errorf("%s lost a ticket", d.name)
		}
	}
	checkDistinctNumbers(t, c.a)
	c.restartAbandonedNodes(t, everyone)
}

// restartAbandonedNodes starts the nodes that the recovery left behind, which must step down.
func (c *cluster) restartAbandonedNodes(t *testing.T, everyone []*device) {
	t.Helper()
	for _, node := range c.nodes[:2] {
		node.start(t)
		everyone = append(everyone, node)
	}
	awaitConvergedWithin(t, convergeTimeout, everyone...) // A node backs off from peers that it could not reach at first.
	if g := c.nodes[0].generation(t); strings.HasPrefix(g, "1") {
		t.Errorf("a node that was left behind is in generation %s", g)
	}
}

// otherSiteMarker appears in every text of the other site.
const otherSiteMarker = "Zanzibarquagga"

// A desktop is assigned another site and removed from it again, while it is killed repeatedly.
func TestADesktopIsKilledWhileItChangesSites(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	moves := c.join(t, "Moves", "Blaise Pascal")
	berlin := newDesktop("Berlin", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", berlin.folder, founder.invite(t, "desktop", "--site", "BER"), "--person", "Carl Gauss")
	berlin.start(t)
	var theirs []string
	for i := range 30 {
		theirs = append(theirs, berlin.create(t, map[string]any{"title": fmt.Sprintf("%s %d", otherSiteMarker, i)}).ID)
	}
	await(t, "Berlin's work is agreed", syncTimeout, func() bool { return c.isSynced(berlin) && founder.hasRecord(theirs[29]) })
	if len(diskfiletest.FilesContaining(t, moves.folder, otherSiteMarker)) > 0 {
		t.Fatal("a device holds what belongs to a site that is not its own")
	}

	id := get[site.SyncStatus](t, moves, "/sync").Device.ID
	founder.edit(t, id, site.MutationRequest{Op: "add", Field: "sites", Value: "BER"})
	moves.running.kill(t)
	moves.restartAndKillUntil(t, "it shows the other site", func() bool {
		return !slices.ContainsFunc(theirs, func(id string) bool { return !moves.hasRecord(id) })
	})
	own := moves.create(t, map[string]any{"title": "Its own work"}).ID

	founder.edit(t, id, site.MutationRequest{Op: "remove", Field: "sites", Value: "BER", Seen: sitesSeen(t, founder, id)})
	moves.running.kill(t)
	moves.restartAndKillUntil(t, "it has left the other site", func() bool { return !slices.ContainsFunc(theirs, moves.hasRecord) })
	await(t, "its own work is agreed", syncTimeout, func() bool { return c.isSynced(moves) && founder.hasRecord(own) })
	if code := moves.running.stop(t); code != 0 {
		t.Errorf("it ended with %d", code)
	}
	if found := diskfiletest.FilesContaining(t, moves.folder, otherSiteMarker); len(found) > 0 {
		t.Errorf("what was left is still in %v", found)
	}
	moves.start(t)
	for _, check := range runCheckup(t, moves) {
		if !check.OK {
			t.Errorf("it is not well: %s", check.Sentence)
		}
	}
	if !moves.hasRecord(own) || !founder.hasRecord(theirs[0]) {
		t.Error("more was removed than the site that was left")
	}
}

func sitesSeen(t *testing.T, d *device, id string) []string {
	t.Helper()
	view := get[site.RecordView](t, d, "/records/"+id)
	return fieldOf(t, &view, "sites").Seen
}
