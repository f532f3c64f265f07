package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
)

// inviteOverAPI creates an invite through the API, because the command needs a running program of its own version.
func (d *device) inviteOverAPI(t *testing.T, role string) string {
	t.Helper()
	var invite operations.Invite
	d.call(t, http.MethodPost, "/sync/invites", map[string]any{"role": role, "hours": 1}, &invite)
	return invite.Text
}

// moveLeadershipTo restarts the leader until a node that runs the given program leads.
func (c *cluster) moveLeadershipTo(t *testing.T, program string) {
	t.Helper()
	for range 30 {
		leads, _ := c.leader(t)
		if leads.program == program {
			return
		}
		leads.running.stop(t)
		other := c.nodes[(slices.Index(c.nodes, leads)+1)%len(c.nodes)]
		await(t, "another node leads", syncTimeout, func() bool {
			return slices.ContainsFunc(get[site.Members](t, other, "/sync/members").Members, func(m site.Member) bool {
				return m.Leader && m.Address != leads.ready.Address
			})
		})
		leads.start(t)
	}
	t.Fatal("the lead never came to such a node")
}

// Each version leads in turn while nodes and desktops of both versions work, also on a kind that only the newer one knows.
func TestThreeNodesAreUpgradedOneByOne(t *testing.T) {
	forEachRelease(t, upgradeNodesOneByOne)
}

func upgradeNodesOneByOne(t *testing.T, old string) {
	c := startNodes(t, old)
	c.a, c.b = newDesktop("A", filepath.Join(t.TempDir(), "data")), newDesktop("B", filepath.Join(t.TempDir(), "data"))
	for _, d := range []*device{c.a, c.b} {
		d.program = old
		d.run(t, "join", "--data", d.folder, c.nodes[0].inviteOverAPI(t, "desktop"), "--person", "Person "+d.name)
		d.start(t)
		await(t, d.name+" knows its person", syncTimeout, func() bool { return d.hasRecord(d.person) })
	}
	c.a.restartWith(t, "")

	var made []string
	work := func(when string) {
		t.Helper()
		tickets := []string{
			c.a.create(t, map[string]any{"title": "New " + when}).ID, c.b.create(t, map[string]any{"title": "Old " + when}).ID,
		}
		made = append(made, tickets...)
		await(t, "both desktops have the tickets with their numbers "+when, syncTimeout, func() bool {
			return !slices.ContainsFunc(tickets, func(id string) bool {
				return !c.a.hasRecord(id) || !c.b.hasRecord(id) || c.a.ticket(t, id).Number == nil || c.b.ticket(t, id).Number == nil
			})
		})
	}
	warned := func() bool {
		return slices.ContainsFunc(get[site.SyncStatus](t, c.a, "/sync").Notices, func(notice site.Check) bool {
			return notice.Name == "older_node"
		})
	}
	work("with old nodes")
	await(t, "the new desktop warns of the old nodes", syncTimeout, warned)
	c.nodes[2].restartWith(t, "")
	c.moveLeadershipTo(t, old)
	c.a.set(t, c.a.person, "mail_signature", "Yours, A") // A leader that does not know this field must not hold back the next edits.
	if c.b.runsRelease(firstRelease, secondRelease) {
		checkReportingUnderAnOldLeader(t, c.a, c.b)
		c.a.expectRefusal(t, "newer_format", http.MethodPost, "/tickets/"+made[0]+"/emails", sideMessage)
	} else {
		checkSyncsBesideNewReporting(t, c.a, c.b)
		c.a.call(t, http.MethodPost, "/tickets/"+made[0]+"/emails", sideMessage, nil)
	}
	work("under an old leader")
	var problem site.RecordView // It waits for a leader that knows its kind, and so does the ticket queued behind it.
	c.a.call(t, http.MethodPost, "/records/problem", map[string]any{"fields": map[string]any{"title": "VPN drops"}}, &problem)
	made = append(made, problem.ID, c.a.create(t, map[string]any{"title": "Behind the problem"}).ID)
	c.nodes[1].restartWith(t, "")
	c.moveLeadershipTo(t, "")
	work("under a new leader")
	awaitConverged(t, c.allDevices()...)
	c.nodes[0].restartWith(t, "")
	c.b.restartWith(t, "")
	work("after the upgrade")
	awaitConverged(t, c.allDevices()...)

	for _, id := range made {
		await(t, "the last desktop to be upgraded shows "+id, syncTimeout, func() bool { return c.b.hasRecord(id) })
		if view := get[site.RecordView](t, c.b, "/records/"+id); view.Number == nil {
			t.Errorf("%q has no number", view.Title)
		}
	}
	if review := get[conflict.ConflictReview](t, c.a, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for a decision: %+v", review)
	}
	if warned() {
		t.Error("the warning stays after the upgrade")
	}
	checkDenseNumbers(t, c.b, siteCode)
}
