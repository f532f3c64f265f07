package desk_test

import (
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

func (b *bench) task(of record.ID, title string) record.ID {
	b.t.Helper()
	state, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "task", Fields: map[string]record.Value{
		"title": record.Text(title), "task_for": record.Ref(of),
	}})
	if err != nil {
		b.t.Fatal(err)
	}
	b.expect(record.Applied, "")
	return state.ID
}

func (b *bench) tasks(of record.ID) []string {
	b.t.Helper()
	tasks, err := b.Tasks(of)
	if err != nil {
		b.t.Fatal(err)
	}
	var titles []string
	for _, state := range tasks {
		titles = append(titles, state.Shown("title").AsText())
	}
	return titles
}

func TestTasksComeInTheOrderThatPeopleGiveThem(t *testing.T) {
	b := newBench(t)
	of := b.incident().ID
	b.task(of, "Fetch")
	repair, back := b.task(of, "Repair"), b.task(of, "Bring back")
	if got := b.tasks(of); !slices.Equal(got, []string{"Fetch", "Repair", "Bring back"}) {
		t.Errorf("made as %v", got)
	}
	if err := b.MoveTask(t.Context(), admin, back, repair); err != nil {
		t.Fatal(err)
	}
	if got := b.tasks(of); !slices.Equal(got, []string{"Fetch", "Bring back", "Repair"}) {
		t.Errorf("moved to %v", got)
	}
	if err := b.MoveTask(t.Context(), admin, back, b.task(b.incident().ID, "Another ticket's")); err == nil {
		t.Error("put among the tasks of another ticket")
	}
}

// Whoever would resolve a ticket hears of what is still to be done; what is done or dropped counts no more.
func TestTheEndOfATicketTellsOfItsOpenTasks(t *testing.T) {
	b := newBench(t)
	of := b.incident().ID
	done := b.task(of, "Fetch")
	b.task(of, "Repair")
	open := func() map[string]int {
		steps, err := b.Steps(b.committed[of], "status", ana)
		if err != nil {
			t.Fatal(err)
		}
		told := map[string]int{}
		for _, step := range steps {
			told[step.To] = step.Tasks
		}
		return told
	}
	if told := open(); told["resolved"] != 2 || told["on_hold"] != 0 {
		t.Errorf("told of %v", told)
	}
	b.device = "b"
	if err := b.stage(done, "done"); err != nil {
		t.Fatal(err)
	}
	if told := open(); told["resolved"] != 1 {
		t.Errorf("told of %v after one was done", told)
	}
}
