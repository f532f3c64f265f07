package desk_test

import (
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// newTask creates a task for a record.
func newTask(h *desktest.Harness, of record.ID, title string) record.ID {
	h.T.Helper()
	state, err := h.Create(h.T.Context(), desktest.Admin, desk.Creation{Kind: "task", Fields: map[string]record.Value{
		"title": record.Text(title), "task_for": record.Ref(of),
	}})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return state.ID
}

func TestTasksCanBeReordered(t *testing.T) {
	h := desktest.New(t)
	of := h.NewIncident().ID
	newTask(h, of, "Fetch")
	repair, back := newTask(h, of, "Repair"), newTask(h, of, "Bring back")
	if got := h.TaskTitles(of); !slices.Equal(got, []string{"Fetch", "Repair", "Bring back"}) {
		t.Errorf("made as %v", got)
	}
	if err := h.MoveTask(t.Context(), desktest.Admin, back, repair); err != nil {
		t.Fatal(err)
	}
	if got := h.TaskTitles(of); !slices.Equal(got, []string{"Fetch", "Bring back", "Repair"}) {
		t.Errorf("moved to %v", got)
	}
	if err := h.MoveTask(t.Context(), desktest.Admin, back, newTask(h, h.NewIncident().ID, "Another ticket's")); err == nil {
		t.Error("put among the tasks of another ticket")
	}
}

// Whoever resolves a ticket is told about its open tasks. Finished and dropped ones do not count.
func TestResolvingTransitionsCountOpenTasks(t *testing.T) {
	h := desktest.New(t)
	of := h.NewIncident().ID
	done := newTask(h, of, "Fetch")
	newTask(h, of, "Repair")
	open := func() map[string]int {
		steps, err := h.OfferedTransitions(h.States[of], "status", desktest.Ana)
		if err != nil {
			t.Fatal(err)
		}
		told := map[string]int{}
		for _, step := range steps {
			told[step.To] = step.OpenTasks
		}
		return told
	}
	if told := open(); told["resolved"] != 2 || told["on_hold"] != 0 {
		t.Errorf("told of %v", told)
	}
	h.Device = "b"
	if err := h.TryTransition(done, "done"); err != nil {
		t.Fatal(err)
	}
	if told := open(); told["resolved"] != 1 {
		t.Errorf("told of %v after one was done", told)
	}
}
