package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type moveTaskInput struct {
	web.ByID
	Body struct {
		Before string `json:"before,omitempty" doc:"the task of the same record before which it is placed; defaults to the end"`
	}
}

// registerTasks adds the routes that list a record's tasks in their order, and reorder them.
func (s *routes) registerTasks(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/records/{id}/tasks",
		"list-tasks",
		"List a record's tasks in order. To add one, create a record of the kind task with the parent record in task_for",
		s.listTasks,
	)
	web.Handle(router, http.MethodPost, "/tasks/{id}/move", "move-task", "Move a task before another one of the same record", s.moveTask)
}

// listTasks responds with the tasks of a record and of the tickets merged into it, in order.
func (s *routes) listTasks(ctx context.Context, in *web.ByID) (*web.Body[site.TaskList], error) {
	v, state, err := s.LoadRecord(ctx, "api.listTasks", in.ID)
	if err != nil {
		return nil, err
	}
	return web.Respond(site.BuildTaskList(v, state.ID))
}

// moveTask reorders a task: it places it before another task of the same record, or at the end.
func (s *routes) moveTask(ctx context.Context, in *moveTaskInput) (*web.Body[web.None], error) {
	v, state, err := s.LoadRecord(ctx, "api.moveTask", in.ID)
	if err != nil {
		return nil, err
	}
	var before record.ID
	if in.Body.Before != "" {
		if before, err = site.ParseID(in.Body.Before); err != nil {
			return nil, err
		}
	}
	return web.Respond(web.None{}, v.Desk.MoveTask(ctx, v.Actor, state.ID, before))
}
