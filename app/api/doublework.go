package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

type doubleWorkInput struct {
	Finding string `path:"finding"`
}

// registerDoubleWork adds the routes that list and accept double work.
func (s *routes) registerDoubleWork(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/double-work", "list-double-work", "List the work that people did twice while apart",
		web.WithReadContext(s.Server, func(_ context.Context, r *site.ReadContext, _ *web.None) (site.DoubleWorkList, error) {
			found, err := site.FindDoubleWork(r.Services)
			return site.DoubleWorkList{DoubleWork: found}, err
		}),
	)
	web.Handle(
		router, http.MethodPost, "/double-work/{finding}/accept", "accept-double-work",
		"Accept double work as intended, for everybody, and list what remains", web.WithReadContext(s.Server, acceptDoubleWork),
	)
}

func acceptDoubleWork(ctx context.Context, r *site.ReadContext, in *doubleWorkInput) (site.DoubleWorkList, error) {
	return site.AcceptDoubleWork(ctx, r, in.Finding)
}
