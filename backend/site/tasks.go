package site

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// TaskView is a task of a record.
type TaskView struct {
	RecordSummary
	Assignee *Ref       `json:"assignee"`
	Team     *Ref       `json:"team"`
	DueOn    *time.Time `json:"dueOn"`
	Pending  bool       `json:"pending" doc:"it has edits that are not synced yet"`
	After    []string   `json:"after" doc:"the titles of unfinished tasks that must be done first"`
	On       *Ref       `json:"on,omitempty" doc:"the merged ticket that it belongs to"`
	// Part and Compulsory turn tasks into checklists.
	Part       string `json:"part" doc:"its checklist section, such as Test; may be empty"`
	Compulsory bool   `json:"compulsory" doc:"the record cannot proceed without it; see the workflow of its kind"`
	// TransitionedAt and TransitionedBy say when the task entered its current state, and who moved it there.
	TransitionedAt *time.Time `json:"steppedAt"`
	TransitionedBy string     `json:"steppedBy" doc:"empty if the program made the transition"`
}

// TaskList holds a record's tasks in order.
type TaskList struct {
	Tasks []TaskView `json:"tasks"`
}

// BuildTaskList returns the tasks of a record and of the tickets merged into it, in order, each with the unfinished tasks that it waits
// for.
func BuildTaskList(v *Services, parent record.ID) (TaskList, error) {
	list := TaskList{Tasks: []TaskView{}}
	tasks, err := v.Desk.TasksWithMerged(parent)
	open := map[record.ID]string{}
	for _, state := range tasks {
		if v.Desk.IsActive(state) {
			open[state.ID] = state.Shown(trait.FieldTitle).AsText()
		}
	}
	for _, state := range tasks {
		status := state.Shown(trait.FieldStatus).AsText()
		view := TaskView{
			RecordSummary: RecordSummary{
				ID: state.ID.String(), Kind: state.Kind, Number: state.Shown(trait.FieldNumber).AsText(), Provisional: v.Provisional(state),
				Title: state.Shown(trait.FieldTitle).
					AsText(),
				Status: status, StatusLabel: v.Label(state.Kind, trait.FieldStatus, status), StatusPhase: v.Desk.PhaseOf(state),
			},
			Assignee: v.Ref(state.Shown(trait.FieldAssignee).AsRef()), Team: v.Ref(state.Shown(trait.FieldTeam).AsRef()),
			Pending: state.Pending > 0, After: []string{}, Part: state.Shown(task.FieldPhase).AsText(),
			Compulsory: state.Shown(task.FieldCompulsory).AsFlag(),
		}
		if owner := state.Shown(task.FieldFor).AsRef(); owner != parent {
			view.On = v.Ref(owner)
		}
		if values := state.Fields[trait.FieldStatus].Values; len(values) > 0 {
			at := values[0].When().Time()
			view.TransitionedAt = &at
			view.TransitionedBy = v.Ref(values[0].Author).TitleOrEmpty()
		}
		for _, before := range state.Fields[task.FieldAfter].Elements {
			if title, waits := open[before.Value.AsRef()]; waits {
				view.After = append(view.After, title)
			}
		}
		view.DueOn = TimeOrNil(state.Shown(trait.FieldDueOn).AsInstant())
		list.Tasks = append(list.Tasks, view)
	}
	return list, err
}
