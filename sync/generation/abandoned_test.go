package generation_test

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/generation"
)

func TestAnAbandonedFrontierIsLeftBehindHoweverOld(t *testing.T) {
	t.Parallel()
	branch := record.Frontier{Space: "org", Generation: 1, Commit: 5, Chain: record.Hash{1}}
	trunk := record.Frontier{Space: "org", Generation: 1, Commit: 5, Chain: record.Hash{2}}
	lineage := generation.Lineage{{
		Generation: 2, Bases: []generation.Base{{Space: "org", Generation: 1, Commit: 9000}}, Abandoned: []record.Frontier{branch},
	}}
	if !lineage.IsAbandoned(branch) || lineage.IsAbandoned(trunk) {
		t.Errorf("left behind: the branch %t, the trunk %t", lineage.IsAbandoned(branch), lineage.IsAbandoned(trunk))
	}
}
