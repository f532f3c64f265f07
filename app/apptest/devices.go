package apptest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/backend/core/feature"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// OfficeStart is the time at which [NewOffice] stops the clock: 14:00 on a Friday in Berlin, two days before summer time ends.
var OfficeStart = time.Date(2026, 10, 23, 12, 0, 0, 0, time.UTC)

// Office is the site of [NewOffice]. Pass it to [WithSite] in a test that needs only Ana's device.
var Office = site.SiteOptions{Name: "Berlin office", Code: "BER", Person: "Ana", BerlinCalendar: true}

// NewOffice returns the three desktops of the site [Office], with the clock frozen at [OfficeStart]. Ana is the administrator and her
// device is the Raft leader. Ben and Cem are technicians.
func NewOffice(t testing.TB) (ana, ben, cem *App) {
	t.Helper()
	ana = New(t, Joinable(), FrozenAt(OfficeStart), WithSite(Office))
	return ana, ana.AddDesktop(t, "Ben"), ana.AddDesktop(t, "Cem")
}

// NewNodePair returns the two sync nodes of a new site once both are Raft voters. Neither belongs to a person.
func NewNodePair(t testing.TB) (first, second *App) {
	t.Helper()
	nodes := NewNodes(t, 2)
	return nodes[0], nodes[1]
}

// NewNodes is like [NewNodePair] for any number of nodes. The first one is the leader.
func NewNodes(t testing.TB, count int) []*App {
	t.Helper()
	Parallel(t)
	first := open(t, t.TempDir(), program.Node, options{}.newClock())
	first.createSite(t, site.SiteOptions{Name: "Lyon office", Code: "LYO"})
	nodes := []*App{first}
	for len(nodes) < count {
		next := open(t, t.TempDir(), program.Node, first.Clock)
		if _, err := next.Join(t.Context(), api.JoinOptions{Invite: first.invite(t, "node")}); err != nil {
			t.Fatal(err)
		}
		nodes = append(nodes, next)
	}
	waittest.For(t, "all nodes to be voters", func() (string, bool) {
		cluster, err := first.Services().Sync.Members(t.Context())
		members := cluster.Members
		return fmt.Sprintf("%+v, error %v", members, err),
			err == nil && len(members) == count && !slices.ContainsFunc(members, func(m site.Member) bool { return !m.Voter })
	})
	return nodes
}

// AddDesktop enrols a new desktop for a technician with the given name. The site must have been created with [Joinable].
func (a *App) AddDesktop(t testing.TB, person string) *App {
	t.Helper()
	invite := a.invite(t, "desktop")
	other := open(t, t.TempDir(), program.Desktop, a.Clock)
	if _, err := other.Join(t.Context(), api.JoinOptions{Invite: invite, Person: person}); err != nil {
		t.Fatal(err)
	}
	return other
}

// AddOutdatedNode enrols a node that reports release 0.4, and waits until a knows that. The site must have been created with [Joinable].
func (a *App) AddOutdatedNode(t testing.TB) {
	t.Helper()
	invite := a.invite(t, "node")
	node := openAs(t, t.TempDir(), program.Node, a.Clock, "0.4.0")
	// Join blocks until the node's first sync, which the test does not need, so it runs in the background.
	joined := make(chan struct{})
	go func() {
		defer close(joined)
		if _, err := node.Join(t.Context(), api.JoinOptions{Invite: invite}); err != nil && t.Context().Err() == nil {
			t.Error(err)
		}
	}()
	t.Cleanup(func() { <-joined })
	waittest.True(t, "the outdated node", func() bool { return !a.Desk().Features().IsOn(feature.Feature{Since: "0.5.0"}) })
}

// invite returns the invitation for a new device with a role. a must be the founder of a joinable site.
func (a *App) invite(t testing.TB, role string) string {
	t.Helper()
	if !a.joinable {
		t.Fatal("devices can join only the founder of a site that was created with apptest.Joinable")
	}
	var invite operations.Invite
	waittest.For(t, "an invite", func() (err error, ok bool) {
		invite, err = a.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: role, Hours: 1})
		return err, err == nil
	})
	return invite.Text
}

// OpenFolder starts a device that shares a's clock on an existing data folder, such as a restored one.
func (a *App) OpenFolder(t testing.TB, folder string) *App {
	t.Helper()
	return open(t, folder, program.Desktop, a.Clock)
}

// GoOffline pauses the device's sync.
func (a *App) GoOffline(t testing.TB) {
	t.Helper()
	Call[site.SyncStatus](t, a, "POST", "/sync/pause", nil)
}

// GoOnline resumes the device's sync.
func (a *App) GoOnline(t testing.TB) {
	t.Helper()
	Call[site.SyncStatus](t, a, "POST", "/sync/resume", nil)
}

// CatchUpWith waits until the device has everything that other has committed for the organisation and for this device's site.
func (a *App) CatchUpWith(t testing.TB, other *App) {
	t.Helper()
	for _, space := range []record.Space{record.Organisation, record.SiteSpace(a.Actor().Site)} {
		want := other.Store().Frontier(space).Commit
		waittest.For(t, fmt.Sprintf("commit %d of %s", want, space), func() (uint64, bool) {
			got := a.Store().Frontier(space).Commit
			return got, got >= want
		})
	}
}

// Promote makes the user of another device an administrator and waits until that device knows.
func (a *App) Promote(t testing.TB, other *App) {
	t.Helper()
	person := other.Actor().Person
	waittest.True(t, "the person to reach this device", func() bool { return a.Has(person) })
	a.Edit(t, person.String(), Fields{"op": "add", "field": "roles", "value": "administrator"})
	waittest.True(t, "the administrator role to reach the person's device", func() bool {
		may, err := other.Desk().May(person, []string{"config.publish"})
		return err == nil && may["config.publish"]
	})
}

// AddDesktopOf enrols another desktop for a person who has one. The site must have been created with [Joinable].
func (a *App) AddDesktopOf(t testing.TB, person record.ID) *App {
	t.Helper()
	invite, err := a.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Person: person.String(), Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	other := open(t, t.TempDir(), program.Desktop, a.Clock)
	if _, err := other.Join(t.Context(), api.JoinOptions{Invite: invite.Text}); err != nil {
		t.Fatal(err)
	}
	return other
}
