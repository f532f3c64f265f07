package api

import (
	"context"
	"net/http"

	"holdfast/backend/site/conflict"
	"holdfast/backend/web"
)

type doubleWorkInput struct {
	Finding string `path:"finding"`
}

// registerDoubleWork adds the routes that list and accept double work.
func (s *routes) registerDoubleWork(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/double-work", "list-double-work", "List the work that people did twice while apart",
		web.WithoutInput(s.reviewer, func(_ context.Context, reviewer *conflict.Reviewer) (conflict.DoubleWorkList, error) {
			found, err := conflict.FindDoubleWork(reviewer)
			return conflict.DoubleWorkList{DoubleWork: found}, err
		}),
	)
	web.Handle(
		router, http.MethodPost, "/double-work/{finding}/accept", "accept-double-work",
		"Accept double work as intended, for everybody, and list what remains", web.WithReadContext(s.reviewer, acceptDoubleWork),
	)
}

func acceptDoubleWork(ctx context.Context, reviewer *conflict.Reviewer, in *doubleWorkInput) (conflict.DoubleWorkList, error) {
	return conflict.AcceptDoubleWork(ctx, reviewer, in.Finding)
}
