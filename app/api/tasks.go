package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/task"
)

// TaskView is something that has to be done for a record.
type TaskView struct {
	LinkedView
	Assignee *Ref       `json:"assignee"`
	Team     *Ref       `json:"team"`
	DueOn    *time.Time `json:"dueOn"`
	Pending  bool       `json:"pending" doc:"something of it waits to be shared"`
	After    []string   `json:"after" doc:"the titles of the tasks that have to be done before it and are not"`
	On       *Ref       `json:"on,omitempty" doc:"the merged ticket that it belongs to"`
	// Part and Compulsory are what lists of checks are made of.
	Part       string `json:"part" doc:"what it is done among, such as Test; may be empty"`
	Compulsory bool   `json:"compulsory" doc:"the record may not go on without it; see the life cycle of its kind"`
	// SteppedAt and SteppedBy tell when it came to its state, and through whom: when it was done.
	SteppedAt *time.Time `json:"steppedAt"`
	SteppedBy string     `json:"steppedBy" doc:"empty: the program itself"`
}

// TaskList are the tasks of a record in their order.
type TaskList struct {
	Tasks []TaskView `json:"tasks"`
}

type moveTaskInput struct {
	ByID
	Body struct {
		Before string `json:"before,omitempty" doc:"the task of the same record that it comes before; last when this is left out"`
	}
}

func (s *Server) registerTasks(router huma.API) {
	Handle(
		router,
		http.MethodGet,
		"/records/{id}/tasks",
		"list-tasks",
		"What has to be done for a record, in its order. A new task is a record of the kind task with the record in task_for",
		s.listTasks,
	)
	Handle(router, http.MethodPost, "/tasks/{id}/move", "move-task", "Put a task before another one of the same record", s.moveTask)
}

func (s *Server) listTasks(ctx context.Context, in *ByID) (*Body[TaskList], error) {
	v, state, err := s.LoadRecord(ctx, "api.listTasks", in.ID)
	if err != nil {
		return nil, err
	}
	return Respond(taskList(v, state.ID))
}

func (s *Server) moveTask(ctx context.Context, in *moveTaskInput) (*Body[None], error) {
	v, state, err := s.LoadRecord(ctx, "api.moveTask", in.ID)
	if err != nil {
		return nil, err
	}
	var before record.ID
	if in.Body.Before != "" {
		if before, err = ParseID(in.Body.Before); err != nil {
			return nil, err
		}
	}
	return Respond(None{}, v.Desk.MoveTask(ctx, v.Actor, state.ID, before))
}

func taskList(v *Services, of record.ID) (TaskList, error) {
	list := TaskList{Tasks: []TaskView{}}
	tasks, err := v.Desk.TasksWithMerged(of)
	open := map[record.ID]string{}
	for _, state := range tasks {
		if phase := v.Desk.PhaseOf(state); phase == string(workflow.Open) || phase == string(workflow.Paused) {
			open[state.ID] = state.Shown(trait.FieldTitle).AsText()
		}
	}
	for _, state := range tasks {
		status := state.Shown(trait.FieldStatus).AsText()
		view := TaskView{
			LinkedView: LinkedView{
				ID: state.ID.String(), Kind: state.Kind, Number: state.Shown(trait.FieldNumber).AsText(), Provisional: v.Provisional(state),
				Title: state.Shown(trait.FieldTitle).
					AsText(),
				Status: status, StatusLabel: v.Label(state.Kind, trait.FieldStatus, status), StatusPhase: v.Desk.PhaseOf(state),
			},
			Assignee: v.Ref(state.Shown(trait.FieldAssignee).AsRef()), Team: v.Ref(state.Shown(trait.FieldTeam).AsRef()), Pending: state.Pending > 0,
			After: []string{}, Part: state.Shown(task.FieldPart).AsText(), Compulsory: state.Shown(task.FieldCompulsory).AsFlag(),
		}
		if owner := state.Shown(task.FieldFor).AsRef(); owner != of {
			view.On = v.Ref(owner)
		}
		if held := state.Fields[trait.FieldStatus].Values; len(held) > 0 {
			at := held[0].When().Time()
			view.SteppedAt = &at
			if by := v.Ref(held[0].Author); by != nil {
				view.SteppedBy = by.Title
			}
		}
		for _, before := range state.Fields[task.FieldAfter].Elements {
			if title, waits := open[before.Value.AsRef()]; waits {
				view.After = append(view.After, title)
			}
		}
		if due := state.Shown(trait.FieldDueOn).AsInstant(); due != 0 {
			at := due.Time()
			view.DueOn = &at
		}
		list.Tasks = append(list.Tasks, view)
	}
	return list, err
}
