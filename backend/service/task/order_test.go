package task_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/task"
)

func id(n int) record.ID { return record.ID{15: byte(n)} }

// After any move, the task is at its new position and all others keep their order.
func TestMovePlacesTheTaskAndKeepsTheOthersInOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		count := rapid.IntRange(1, 6).Draw(t, "tasks")
		var places []task.Position
		for i := range count {
			places = append(places, task.Position{Task: id(i + 1), At: 1_000_000 + rapid.Int64Range(0, 3).Draw(t, "at")})
		}
		slices.SortFunc(places, task.Compare)
		for range rapid.IntRange(1, 30).Draw(t, "moves") {
			moved, before := id(rapid.IntRange(1, count).Draw(t, "moved")), id(rapid.IntRange(1, count+1).Draw(t, "before"))
			if moved == before {
				continue
			}
			want := slices.DeleteFunc(order(places), func(one record.ID) bool { return one == moved })
			at := slices.Index(want, before)
			if at < 0 {
				at = len(want)
			}
			want = slices.Insert(want, at, moved)
			for _, change := range task.Move(places, moved, before) {
				places[slices.IndexFunc(places, func(p task.Position) bool { return p.Task == change.Task })] = change
			}
			slices.SortFunc(places, task.Compare)
			if got := order(places); !slices.Equal(got, want) {
				t.Fatalf("the order is %v, want %v", got, want)
			}
		}
	})
}

func order(places []task.Position) []record.ID {
	ids := make([]record.ID, len(places))
	for i, place := range places {
		ids[i] = place.Task
	}
	return ids
}
