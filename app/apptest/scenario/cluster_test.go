package scenario

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// siteCode is the site that the tests' cluster and its desktops belong to.
const siteCode = "LYO"

// cluster is three sync nodes and two desktops of one site: A is the administrator's, B a technician's.
type cluster struct {
	nodes []*device
	a, b  *device
}

// startNodes starts three voting nodes of a program; "" means the program under test.
func startNodes(t *testing.T, program string) *cluster {
	t.Helper()
	c := &cluster{}
	for i := range 3 {
		node := &device{name: fmt.Sprintf("N%d", i+1), folder: filepath.Join(t.TempDir(), "data"), program: program}
		node.args = []string{"node", "--listen", porttest.Reserve(t)}
		if i == 0 {
			node.args = append(node.args, "--bootstrap", "--cluster", "Works", "--site", siteCode)
		} else {
			node.args = append(node.args, "--join", c.nodes[0].inviteOverAPI(t, "node"))
		}
		node.start(t)
		c.nodes = append(c.nodes, node)
	}
	c.promoteAllNodes(t)
	return c
}

// startCluster starts the nodes and joins both desktops.
func startCluster(t *testing.T) *cluster {
	t.Helper()
	c := startNodes(t, "")
	c.a = c.join(t, "A", "Ada Lovelace")
	c.b = c.join(t, "B", "Blaise Pascal")
	await(t, "both desktops know both people", syncTimeout, func() bool {
		return !slices.ContainsFunc([]*device{c.a, c.b}, func(d *device) bool { return get[site.Page](t, d, "/people").Total != 2 })
	})
	return c
}

// invite creates an invite with the command line.
func (d *device) invite(t *testing.T, role string, more ...string) string {
	t.Helper()
	return mustRunJSON[operations.Invite](t, append([]string{"invite", "--data", d.folder, "--role", role}, more...)...).Text
}

// inviteOverAPI creates an invite through the API, because the command needs a running program of its own version.
func (d *device) inviteOverAPI(t *testing.T, role string) string {
	t.Helper()
	var invite operations.Invite
	d.call(t, http.MethodPost, "/sync/invites", map[string]any{"role": role, "hours": 1}, &invite)
	return invite.Text
}

// join adds a desktop to the cluster and starts it.
func (c *cluster) join(t *testing.T, name, person string) *device {
	t.Helper()
	d := newDesktop(name, filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", d.folder, c.nodes[0].invite(t, "desktop"), "--person", person, "--device", "Desktop "+name)
	d.start(t)
	return d
}

// promoteAllNodes promotes the nodes until all three are voters.
func (c *cluster) promoteAllNodes(t *testing.T) {
	t.Helper()
	await(t, "three nodes vote", syncTimeout, func() bool {
		var members site.Members
		if c.nodes[0].try(http.MethodGet, "/sync/members", nil, &members) != nil || len(members.Members) != 3 {
			return false
		}
		votes := 0
		for _, member := range members.Members {
			if member.Voter {
				votes++
				continue
			}
			// Promotion fails until a node has caught up, so it is retried.
			_ = c.nodes[0].try(http.MethodPost, "/sync/members/"+member.ID+"/promote", nil, nil)
		}
		return votes == 3
	})
}

// leader waits for a leader and returns it and the other nodes.
func (c *cluster) leader(t *testing.T) (leads *device, others []*device) {
	t.Helper()
	await(t, "a node leads", syncTimeout, func() bool {
		members := get[site.Members](t, c.nodes[0], "/sync/members").Members
		i := slices.IndexFunc(members, func(m site.Member) bool { return m.Leader })
		if i < 0 {
			return false
		}
		others = nil
		for _, node := range c.nodes {
			if get[site.SyncStatus](t, node, "/sync").Device.ID == members[i].ID || node.ready.Address == members[i].Address {
				leads = node
			} else {
				others = append(others, node)
			}
		}
		return leads != nil
	})
	return leads, others
}

// changeMembers runs holdfast members with the flags on whichever node leads, trying the last known leader first. It returns the node
// that made the change, and the others. With only one follower left, the leader steps down whenever that follower is silent for half a
// second.
func changeMembers(t *testing.T, lastLeader *device, followers []*device, flags ...string) (leads *device, others []*device) {
	t.Helper()
	nodes := append([]*device{lastLeader}, followers...)
	await(t, "the leader changes the membership", syncTimeout, func() bool {
		end := runHoldfast(t, append([]string{"members", "--data", nodes[0].folder}, flags...)...)
		if end.code == 0 {
			return true
		}
		if !strings.Contains(end.stderr, "(not_leader: ") {
			t.Fatalf("%s: holdfast members %q ended with %d: %s", nodes[0].name, flags, end.code, end.stderr)
		}
		nodes = append(nodes[1:], nodes[0])
		return false
	})
	return nodes[0], nodes[1:]
}

func (c *cluster) allDevices() []*device { return append(slices.Clone(c.nodes), c.a, c.b) }

// frontier is a device's position in one space.
type frontier struct{ generation, commit, digest string }

// frontiers returns a device's position in every space, and its number of pending edits.
func (d *device) frontiers() (map[string]frontier, int, error) {
	var status api.Status
	if err := d.try(http.MethodGet, "/status", nil, &status); err != nil {
		return nil, 0, err
	}
	spaces := map[string]frontier{}
	for _, space := range status.Spaces {
		spaces[space.Space] = frontier{space.Generation, space.Commit, space.Digest}
	}
	return spaces, status.Waiting, nil
}

// awaitConverged waits until no edits are pending and all devices have the same digest in every space.
func awaitConverged(t *testing.T, devices ...*device) {
	t.Helper()
	awaitConvergedWithin(t, syncTimeout, devices...)
}

func awaitConvergedWithin(t *testing.T, deadline time.Duration, devices ...*device) {
	t.Helper()
	last := ""
	defer func() {
		if t.Failed() {
			t.Log("devices stand at:\n" + last)
			for _, d := range devices {
				var sync json.RawMessage
				err := d.try(http.MethodGet, "/sync", nil, &sync)
				t.Logf("%s shares so: %s %v", d.name, sync, err)
			}
		}
	}()
	await(t, "all devices hold the same", deadline, func() bool {
		last = ""
		var first map[string]frontier
		same := true
		for _, d := range devices {
			spaces, waiting, err := d.frontiers()
			last += fmt.Sprintf("%s: waiting %d, %v, %v\n", d.name, waiting, spaces, err)
			if first == nil {
				first = spaces
			}
			same = same && err == nil && waiting == 0 && len(spaces) > 1 && fmt.Sprint(spaces) == fmt.Sprint(first)
		}
		return same
	})
}
