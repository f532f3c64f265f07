package store

import (
	"slices"
	"testing"

	"holdfast/backend/engine/record"
)

func TestAffectedRecordsAreDistinct(t *testing.T) {
	for _, many := range []int{0, 1, linearSearchMax - 1, linearSearchMax, linearSearchMax + 1, 40} {
		var e record.Edit
		var want []record.ID
		for n := range many {
			want = append(want, record.ID{byte(n + 1)})
		}
		for _, round := range [][]record.ID{want, want, {{}}, want} {
			for _, id := range round {
				e.Mutations = append(e.Mutations, record.Mutation{Record: id}, record.Mutation{Record: id})
			}
		}
		if got := affectedRecords(&e); !slices.Equal(got, want) {
			t.Errorf("of %d records it names %d: %v", many, len(got), got)
		}
	}
}
