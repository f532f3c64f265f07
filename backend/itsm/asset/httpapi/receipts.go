package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/web"
)

func (s routes) receiptPDF(ctx context.Context, in *web.PDFInput) (*huma.StreamResponse, error) {
	v, state, localizer, p, err := s.BeginPDF(ctx, "api.receiptPaper", in)
	if err != nil {
		return nil, err
	}
	name, err := assetservice.PrintReceipt(v, p, state, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}
