package api

import (
	"context"
	"net/http"

	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

type jobInput struct {
	Name string `path:"name"`
	Node string `query:"node" doc:"the id of another node, to retry the job there if it has failed"`
}

// registerJobs adds the routes that list the background jobs and run one of them.
func (s *routes) registerJobs(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/background-jobs", "list-background-jobs", "List the background jobs with their last results",
		web.WithoutInput(s.jobs, operations.ListJobs),
	)
	web.Handle(
		router, http.MethodPost, "/background-jobs/{name}/run", "run-background-job", "Run a background job now",
		web.WithReadContext(s.jobs, func(ctx context.Context, jobs *operations.Jobs, in *jobInput) (operations.BackgroundJobs, error) {
			return operations.RunJob(ctx, jobs, in.Node, in.Name)
		}),
	)
}
