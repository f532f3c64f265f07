package program

import (
	"context"
	"fmt"
	"os"
	"sync"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
)

// twoNodes creates a cluster of two nodes. The second has a copy of the first one's invite ledger, as if restored from its disk image.
func twoNodes(t *testing.T, invites func(first *Program) []string) (first, second *Program, made []string) {
	t.Helper()
	home, other := silentConfig(t.TempDir()), silentConfig(t.TempDir())
	home.Role, other.Role = Node, Node
	open := func(c Config) *Program {
		p, err := openWith(t, c)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	first, second = open(home), open(other)
	if _, err := first.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO"}); err != nil {
		t.Fatal(err)
	}
	if _, err := second.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, first, "node")}); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "both nodes to be voters", func() (any, bool) {
		members, err := first.Services().Sync.Members(t.Context())
		return members, err == nil && len(members.Members) == 2 && members.Members[0].Voter && members.Members[1].Voter
	})
	made = invites(first)
	closeProgram(t, second)
	raw, err := os.ReadFile(first.folder.Path("device", "invites"))
	if err == nil {
		err = os.WriteFile(second.folder.Path("device", "invites"), raw, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return first, open(other), made
}

// TestTwoNodesAreOfferedTheSameInvite lets two devices use one invite at two nodes at the same time.
func TestTwoNodesAreOfferedTheSameInvite(t *testing.T) {
	t.Parallel()
	const rounds = 4
	first, second, invites := twoNodes(t, func(p *Program) (made []string) {
		for range rounds {
			made = append(made, inviteFor(t, p, "desktop"))
		}
		return made
	})
	defer closeProgram(t, first)
	defer closeProgram(t, second)
	waittest.For(t, "the second node to know a leader", func() (any, bool) {
		leader := second.site.cluster.Node().Leader()
		return leader, !leader.Leader.IsZero()
	})
	before := devicesOf(first)
	for _, text := range invites {
		var joining sync.WaitGroup
		var failed [2]error
		for at, node := range []*Program{first, second} {
			invite, err := enrol.ParseInvite(text)
			if err != nil {
				t.Fatal(err)
			}
			invite.Addresses = node.site.cluster.Addresses()
			here, err := invite.Text()
			if err != nil {
				t.Fatal(err)
			}
			desktop := openAt(t, t.TempDir())
			defer closeProgram(t, desktop)
			joining.Go(func() { _, failed[at] = desktop.Join(t.Context(), api.JoinOptions{Invite: here, Person: "Ben"}) })
		}
		joining.Wait()
		if (failed[0] == nil) == (failed[1] == nil) {
			t.Fatalf("one invite admits one device: %v, %v", failed[0], failed[1])
		}
		for _, err := range failed {
			if err != nil && !fault.Is(err, enrol.InviteUsed) {
				t.Errorf("the other one is told %v", err)
			}
		}
	}
	waittest.For(t, fmt.Sprintf("%d devices on both nodes", before+rounds), func() (any, bool) {
		onFirst := devicesOf(first)
		onSecond := devicesOf(second)
		return []int{onFirst, onSecond}, onFirst == before+rounds && onSecond == before+rounds
	})
	parked, _, err := first.site.store.Parked(t.Context(), "")
	if err != nil || len(parked) > 0 {
		t.Errorf("people are asked about %d changes: %v", len(parked), err)
	}
}

// A device that retries while its first attempt is undecided is not told that somebody else used its invite.
func TestAnInviteThatIsUndecidedIsNotUsed(t *testing.T) {
	t.Parallel()
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	device, invite := record.DeviceID{7}, identity.InviteRecord(enrol.InviteID{7})
	nobody, end := context.WithCancel(t.Context())
	end()
	if err := p.site.replica.AwaitInviteUse(nobody, invite, device); !fault.Is(err, fault.Unavailable) {
		t.Errorf("with nobody to decide: %v", err)
	}
	var waiting sync.WaitGroup
	waiting.Go(func() {
		if err := p.site.replica.AwaitInviteUse(t.Context(), invite, device); err != nil {
			t.Errorf("once it is decided: %v", err)
		}
	})
	if _, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{
		ID: invite, Kind: identity.Invite,
		Fields: map[string]record.Value{
			identity.FieldTitle: record.Text("Ben's laptop"), identity.FieldDevice: record.Text(device.String()),
		},
	}); err != nil {
		t.Fatal(err)
	}
	waiting.Wait()
	if err := p.site.replica.AwaitInviteUse(t.Context(), invite, record.DeviceID{8}); !fault.Is(err, enrol.InviteUsed) {
		t.Errorf("for another device: %v", err)
	}
}

func devicesOf(p *Program) int {
	page, err := p.site.tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Limit: 200})
	committed := 0
	for _, row := range page.Rows {
		if state, err := p.site.store.Committed(row.ID); err == nil && state != nil && (state.ID != record.ID{}) {
			committed++
		}
	}
	if err != nil {
		return -1
	}
	return committed
}
