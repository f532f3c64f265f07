package query_test

import (
	"slices"
	"testing"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

func TestUpdatedSinceListsUpdatesOrSaysThatItCannot(t *testing.T) {
	tables := query.NewTables(query.TablesConfig{
		Kinds: kinds, Phase: phase, Provisional: func(*record.State) string { return "" }, Parked: func(record.ID) int { return 0 },
	})
	state := toy{n: 1}.source().State
	_, first, isKnown := tables.UpdatedSince(state.Kind, query.UpdateCursor{})
	if isKnown {
		t.Error("the updates since the zero cursor are known")
	}
	for cursor, round := first, 0; round < 3000; round++ {
		tables.Refresh(state)
		tables.Remove(state.ID)
		var ids []record.ID
		if ids, cursor, isKnown = tables.UpdatedSince(state.Kind, cursor); !isKnown || !slices.Equal(ids, []record.ID{state.ID, state.ID}) {
			t.Fatalf("round %d updated %v", round, ids)
		}
	}
	if _, _, isKnown := tables.UpdatedSince(state.Kind, first); isKnown {
		t.Error("the updates since an outdated cursor are known")
	}
}
