package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerVisitReport adds the route to print the report of a record's field visits.
func (s routes) registerVisitReport(router *web.Router) {
	web.HandleDownload(
		router, "/records/{id}/visits/report", "visit-report",
		"Download the visit report for a record, with times, parts, photos and signatures", site.MediaPDF, s.visitReport,
	)
}

func (s routes) visitReport(ctx context.Context, in *web.PDFInput) (*huma.StreamResponse, error) {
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
