package httpapi

import (
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/atom"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// downloadStatusFeed returns the status updates of all services as an Atom feed.
func downloadStatusFeed(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	feed, err := continuityservice.StatusFeed(r, localizer, nil)
	if err != nil {
		return nil, err
	}
	return web.Download(atom.MediaType, "status.atom", func(_ context.Context, w io.Writer) error { return feed.Write(w) }), nil
}
