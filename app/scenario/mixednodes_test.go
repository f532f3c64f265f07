package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/api"
)

// inviteOverAPI makes an invite without the command, which wants a running program of its own version.
func (d *device) inviteOverAPI(t *testing.T, role string) string {
	t.Helper()
	var invite api.Invite
	d.call(t, http.MethodPost, "/sync/invites", map[string]any{"role": role, "hours": 1}, &invite)
	return invite.Text
}

// handLeadTo starts the leading node anew until one with a certain program leads.
func (c *cluster) handLeadTo(t *testing.T, program string) {
	t.Helper()
	for range 30 {
		leads, _ := c.leader(t)
		if leads.program == program {
			return
		}
		leads.running.stop(t)
		other := c.nodes[(slices.Index(c.nodes, leads)+1)%len(c.nodes)]
		await(t, "another node leads", agreeTime, func() bool {
			return slices.ContainsFunc(get[api.Members](t, other, "/sync/members").Members, func(m api.Member) bool {
				return m.Leader && m.Address != leads.ready.Address
			})
		})
		leads.start(t)
	}
	t.Fatal("the lead never came to such a node")
}

// TestThreeNodesAreUpgradedOneByOne has each version lead while nodes and desktops of both work, also on a kind that only the newer one knows.
func TestThreeNodesAreUpgradedOneByOne(t *testing.T) {
	forEachRelease(t, upgradeNodesOneByOne)
}

func upgradeNodesOneByOne(t *testing.T, old string) {
	c := startNodes(t, old)
	c.a, c.b = desktopOn("A", filepath.Join(t.TempDir(), "data")), desktopOn("B", filepath.Join(t.TempDir(), "data"))
	for _, d := range []*device{c.a, c.b} {
		d.program = old
		d.run(t, "join", "--data", d.folder, c.nodes[0].inviteOverAPI(t, "desktop"), "--person", "Person "+d.name)
		d.start(t)
		await(t, d.name+" knows its person", agreeTime, func() bool { return d.shows(d.person) })
	}
	c.a.as(t, "")

	var made []string
	work := func(when string) {
		t.Helper()
		tickets := []string{c.a.create(t, map[string]any{"title": "New " + when}).ID, c.b.create(t, map[string]any{"title": "Old " + when}).ID}
		made = append(made, tickets...)
		await(t, "both desktops have the tickets with their numbers "+when, agreeTime, func() bool {
			return !slices.ContainsFunc(tickets, func(id string) bool {
				return !c.a.shows(id) || !c.b.shows(id) || c.a.ticket(t, id).Number == nil || c.b.ticket(t, id).Number == nil
			})
		})
	}
	warned := func() bool {
		return slices.ContainsFunc(get[api.SyncStatus](t, c.a, "/sync").Notices, func(notice api.Check) bool { return notice.Name == "older_node" })
	}
	work("with old nodes")
	await(t, "the new desktop warns of the old nodes", agreeTime, warned)
	c.nodes[2].as(t, "")
	c.handLeadTo(t, old)
	work("under an old leader")
	var problem api.RecordView // it waits for a leader that knows its kind, and the ticket behind it
	c.a.call(t, http.MethodPost, "/records/problem", map[string]any{"fields": map[string]any{"title": "VPN drops"}}, &problem)
	made = append(made, problem.ID, c.a.create(t, map[string]any{"title": "Behind the problem"}).ID)
	c.nodes[1].as(t, "")
	c.handLeadTo(t, "")
	work("under a new leader")
	awaitSame(t, c.everyone()...)
	c.nodes[0].as(t, "")
	c.b.as(t, "")
	work("after the upgrade")
	awaitSame(t, c.everyone()...)

	for _, id := range made {
		await(t, "the last desktop to be upgraded shows "+id, agreeTime, func() bool { return c.b.shows(id) })
		if view := get[api.RecordView](t, c.b, "/records/"+id); view.Number == nil {
			t.Errorf("%q has no number", view.Title)
		}
	}
	if review := get[api.Review](t, c.a, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for a decision: %+v", review)
	}
	if warned() {
		t.Error("the warning stays after the upgrade")
	}
	denseNumbers(t, c.b, siteCode)
}
