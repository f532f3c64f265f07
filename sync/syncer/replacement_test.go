package syncer_test

import (
	"testing"

	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
)

// After a restore, a desktop is ahead of the new node and so keeps dialling the lost ones, at whose address the new one answers.
func TestDiallingLostNodesKeepsTheSessionWithTheirReplacement(t *testing.T) {
	cluster := enroltest.New(t)
	lost := newTestDevice(t, cluster.Node(t, "lost", "LYO")).up()
	desktop := invited(t, cluster, "desktop", lost).up()
	desktop.append(nodetest.Ticket(nodetest.NewID(), "After the backup"))
	desktop.untilSame(lost)
	desktop.down()
	lost.down()

	replacement := newTestDevice(t, cluster.Node(t, "replacement", "LYO"))
	replacement.port = lost.port
	replacement.up()
	desktop.meters = &meters{}
	desktop.sessions.Store(0)
	desktop.up()
	desktop.until("it has dialled many times", func() bool {
		desktop.syncer.Retry()
		conns, _ := desktop.meters.count()
		return conns >= 30 && desktop.sessions.Load() > 0
	})
	// The lost node's link finds the replacement, which then gets a link of its own.
	if sessions := desktop.sessions.Load(); sessions > 2 {
		t.Errorf("the desktop started %d sessions, want at most 2", sessions)
	}
}
