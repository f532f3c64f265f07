package httpapi

import (
	"context"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

type termsInput struct {
	web.ByID
	site.ZoneParam
}

// withIDAndZone is like [web.WithID] for an operation that also takes a time zone.
func withIDAndZone[O any](
	s *web.Server, run func(context.Context, *site.ReadContext, string, site.ZoneParam) (O, error),
) func(context.Context, *termsInput) (*web.Body[O], error) {
	return web.WithReadContext(s, func(ctx context.Context, r *site.ReadContext, in *termsInput) (O, error) {
		return run(ctx, r, in.ID, in.ZoneParam)
	})
}
