package program

import (
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
)

// TestASiteFoundedOnADesktopAcceptsNodes starts the founding desktop as a node. It accepts other nodes, keeps its data, and can run as
// a desktop again afterwards.
func TestASiteFoundedOnADesktopAcceptsNodes(t *testing.T) {
	t.Parallel()
	first := silentConfig(t.TempDir())
	p := foundSite(t, first.Data)
	before := createTicket(t, p)
	follower := t.TempDir()
	desktop := joinDesktop(t, p, follower)
	defer closeProgram(t, desktop)
	waitCaughtUp(t, desktop, p)
	closeProgram(t, p)

	first.Role = Node
	p, err := openWith(t, first)
	if err != nil {
		t.Fatal(err)
	}
	second := silentConfig(t.TempDir())
	second.Role = Node
	node, err := openWith(t, second)
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, node)
	if _, err := node.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, p, "node")}); err != nil {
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
	closeProgram(t, p)

	first.Role = Desktop
	if p, err = openWith(t, first); err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	after := createTicket(t, p)
	waitCommitted(t, p)
	waitForRecord(t, node, after)
	waitForRecord(t, desktop, after)
	if voters(p) != 2 {
		t.Error("the desktop left the group")
	}
}
