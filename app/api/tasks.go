package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type MoveTaskInputBody struct {
	Before string `json:"before,omitempty" doc:"the task of the same record before which it is placed; defaults to the end"`
}

// registerTasks adds the routes that list a record's tasks in their order, and reorder them.
func (s *routes) registerTasks(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/records/{id}/tasks",
		"list-tasks",
		"List a record's tasks in order. To add one, create a record of the kind task with the parent record in task_for",
		web.OfRecord(s.Server, site.AnyKind, listTasks),
	)
	web.Handle(
		router, http.MethodPost, "/tasks/{id}/move", "move-task", "Move a task before another one of the same record",
		web.WithRecordAndBody(s.Server, site.AnyKind, moveTask),
	)
}

// listTasks responds with the tasks of a record and of the tickets merged into it, in order.
func listTasks(_ context.Context, r *site.ReadContext, state *record.State) (site.TaskList, error) {
	return site.BuildTaskList(r.Services, state.ID)
}

// moveTask reorders a task: it places it before another task of the same record, or at the end.
func moveTask(ctx context.Context, r *site.ReadContext, state *record.State, in *MoveTaskInputBody) (web.None, error) {
	before, err := site.ParseOptionalID(in.Before)
	if err != nil {
		return web.None{}, err
	}
	return web.None{}, r.Desk.MoveTask(ctx, r.Actor, state.ID, before)
}
