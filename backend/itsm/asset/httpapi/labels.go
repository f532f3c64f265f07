package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func downloadLabels(
	ctx context.Context, r *site.ReadContext, in *assetservice.LabelsInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	title := localizer.Text(i18n.T("asset.labels", "Labels"))
	p, err := assetservice.LabelsPDF(ctx, r.Services, in, title, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(title, p)
}
