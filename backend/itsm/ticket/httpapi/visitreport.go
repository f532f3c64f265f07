package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

func visitReport(s *web.Server) func(context.Context, *web.PDFInput) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in *web.PDFInput) (*huma.StreamResponse, error) {
		v, state, localizer, p, err := s.BeginPDF(ctx, "api.visitReport", in)
		if err != nil {
			return nil, err
		}
		name, p, err := ticketservice.PrintVisitReport(v, p, state, localizer)
		if err != nil {
			return nil, err
		}
		return web.DownloadPDF(name, p)
	}
}
