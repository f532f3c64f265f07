package program

import (
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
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
	waittest.Equal(t, "the number of voters", 2, func() int { return voters(p) })
	waitForRecord(t, node, before)
	shutAt(t, p)

	first.Role = Desktop
	if p, err = openWith(t, first); err != nil {
		t.Fatal(err)
	}
	defer shutAt(t, p)
	after := report(t, p)
	waitCommitted(t, p)
	waitForRecord(t, node, after)
	waitForRecord(t, desktop, after)
	if voters(p) != 2 {
		t.Error("the desktop left the group")
	}
}
