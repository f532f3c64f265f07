package cluster

import (
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// TestDivergedPeersAreDistinguishedFromLaggingOnes relies on lagging nodes making progress, while diverged ones never converge.
func TestDivergedPeersAreDistinguishedFromLaggingOnes(t *testing.T) {
	start, other := time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC), record.DeviceID{1}
	at := func(commit uint64, chain byte) record.Frontier {
		return record.Frontier{Space: "org", Generation: 1, Commit: commit, Chain: record.Hash{chain}}
	}
	type look struct {
		after        time.Duration
		mine, theirs record.Frontier
		ended        fault.Code
		want         bool
	}
	for name, looks := range map[string][]look{
		"one history": {{0, at(5, 1), at(5, 1), "", false}, {2 * divergedAfter, at(5, 1), at(5, 1), "", false}},
		"one is late and catches up": {
			{0, at(5, 1), at(7, 2), "", false}, {divergedAfter, at(6, 3), at(7, 2), "", false},
			{2 * divergedAfter, at(7, 2), at(7, 2), "", false},
		},
		"people keep working": {{0, at(5, 1), at(7, 2), "", false}, {divergedAfter, at(5, 1), at(8, 3), "", false}},
		"the other one is ahead and nothing comes": {
			{0, at(5, 1), at(7, 2), "", false}, {divergedAfter / 2, at(5, 1), at(7, 2), "", false},
			{divergedAfter, at(5, 1), at(7, 2), "", true},
		},
		"this one is ahead and nothing goes": {{0, at(7, 1), at(5, 2), "", false}, {divergedAfter, at(7, 1), at(5, 2), "", true}},
		"as far, with other changes": {
			{0, at(5, 1), at(5, 2), session.CodeHistoryDiffers, true}, {divergedAfter / 2, record.Frontier{}, record.Frontier{}, "", true},
			{2 * divergedAfter, record.Frontier{}, record.Frontier{}, "", false},
		},
		"another generation, which a recovery brings": {
			{0, at(5, 1), record.Frontier{Generation: 2, Commit: 9}, "", false},
			{2 * divergedAfter, at(5, 1), record.Frontier{Generation: 2, Commit: 9}, "", false},
		},
		"a new node has nothing yet": {
			{0, at(5, 1), record.Frontier{}, "", false}, {2 * divergedAfter, at(5, 1), record.Frontier{}, "", false},
		},
	} {
		seen := newDivergenceDetector()
		for _, l := range looks {
			spaces := []session.SpaceStatus{{Space: "org", Mine: l.mine, Theirs: l.theirs}}
			if got := seen.hasDiverged(start.Add(l.after), other, spaces, l.ended); got != l.want {
				t.Errorf("%s: after %v it is %v", name, l.after, got)
			}
		}
	}
}

// Nodes are compared every few seconds only, and a recovery can be quicker than that.
func TestARecoveryEndsADivergenceAtOnce(t *testing.T) {
	found := &divergence{generation: 1, nodes: []record.DeviceID{{1}}}
	if before, after := found.nodesIn(1), found.nodesIn(2); len(before) != 1 || len(after) != 0 {
		t.Errorf("%v stand apart before the recovery, %v after it", before, after)
	}
}
