package cluster

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/node"
)

// TestOnlyTheLeaderJudgesMemberHealth checks that a follower does not report other followers as unhealthy. The leader does, and so does
// a node without a leader.
func TestOnlyTheLeaderJudgesMemberHealth(t *testing.T) {
	leads := record.DeviceID{1}
	for name, c := range map[string]struct {
		healthy bool
		leader  node.Leadership
		want    bool
	}{
		"the leader, of one that answers":       {true, node.Leadership{Leader: leads, Self: true}, false},
		"the leader, of one that does not":      {false, node.Leadership{Leader: leads, Self: true}, false},
		"one that follows, of another follower": {false, node.Leadership{Leader: leads}, true},
		"one that follows, of the leader":       {true, node.Leadership{Leader: leads}, false},
		"one of a group that nobody leads":      {false, node.Leadership{}, false},
	} {
		if got := isHealthUnknown(&node.Member{Healthy: c.healthy}, c.leader); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
