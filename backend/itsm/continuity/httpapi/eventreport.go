package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// eventReport responds with the report of a continuity event.
func eventReport(ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer) (*huma.StreamResponse, error) {
	name, p, err := continuityservice.EventPDF(ctx, r, in.ID, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}
