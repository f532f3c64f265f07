package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func printPaperNumbers(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	name, p, err := continuityservice.PaperNumbersPDF(r, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}
