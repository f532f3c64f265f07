package program

import (
	"testing"

	"holdfast/app/api"
)

// A site that was founded on a desktop takes in nodes as soon as it was started as one, keeps what it has, and goes on as a desktop afterwards.
func TestASiteOfADesktopTakesInNodes(t *testing.T) {
	first := quietly(t.TempDir())
	p := founded(t, first.Data)
	before := report(t, p)
	follower := t.TempDir()
	desktop := joined(t, p, follower)
	defer shutAt(t, desktop)
	caughtUp(t, desktop, p)
	shutAt(t, p)

	first.Role = Node
	p, err := openWith(t, first)
	if err != nil {
		t.Fatal(err)
	}
	second := quietly(t.TempDir())
	second.Role = Node
	node, err := openWith(t, second)
	if err != nil {
		t.Fatal(err)
	}
	defer shutAt(t, node)
	if _, err := node.Join(t.Context(), api.Joining{Invite: inviteFor(t, p, "node")}); err != nil {
		t.Fatal(err)
	}
	voters := func(p *Program) int {
		members, err := p.Services().Sync.Members(t.Context())
		if err != nil {
			return 0
		}
		count := 0
		for _, member := range members.Members {
			if member.Voter {
				count++
			}
		}
		return count
	}
	come(t, func() bool { return voters(p) == 2 && seen(node, before) })
	shutAt(t, p)

	first.Role = Desktop
	if p, err = openWith(t, first); err != nil {
		t.Fatal(err)
	}
	defer shutAt(t, p)
	after := report(t, p)
	come(t, func() bool { return p.site.store.PendingCount() == 0 && seen(node, after) && seen(desktop, after) })
	if voters(p) != 2 {
		t.Error("the desktop left the group")
	}
}
