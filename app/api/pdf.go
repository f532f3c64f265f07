package api

import (
	"context"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
	"holdfast/backend/web"
)

type runbookPDFInput struct {
	site.LocaleParams
	Path string `query:"path" required:"true" doc:"the runbook's path, such as runbooks/restore.md"`
}

// registerPDFs adds the routes that export a record or a runbook as a PDF.
func (s *routes) registerPDFs(router *web.Router) {
	web.HandleDownload(router, "/records/{id}/paper", "record-paper", "Export a record as a PDF", site.MediaPDF, s.recordPDF)
	web.HandleDownload(
		router, "/runbooks/paper", "runbook-paper", "Export a runbook as a PDF", site.MediaPDF, web.WithDocument(s.Server, runbookPDF),
	)
}

func (s *routes) recordPDF(ctx context.Context, in *web.PDFInput) (*huma.StreamResponse, error) {
	v, state, localizer, p, err := s.BeginPDF(ctx, "api.recordPaper", in)
	if err != nil {
		return nil, err
	}
	name, p, err := print.For(v).Record(ctx, p, state, localizer, in.Notes)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}

// runbookPDF responds with a published runbook as a PDF, or fails with fault.NotFound.
func runbookPDF(ctx context.Context, r *site.ReadContext, in *runbookPDFInput, localizer site.Localizer) (*huma.StreamResponse, error) {
	const op = "api.runbookPaper"
	runbooks, err := r.Config.Runbooks(ctx)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(runbooks, func(book site.Runbook) bool { return book.Path == in.Path })
	if at < 0 {
		return nil, fault.New(
			fault.NotFound, op, i18n.T("api.unknownRunbook", "There is no published runbook at {{.path}}.", "path", in.Path),
		)
	}
	letterhead, err := print.For(r.Services).Letterhead(runbooks[at].Title, "", localizer)
	if err != nil {
		return nil, err
	}
	p := pdf.New(letterhead)
	p.Title(localizer.Text(i18n.T("api.runbook", "Runbook")), runbooks[at].Title)
	print.For(r.Services).Attachments(p, nil, localizer, false).PrintProcedure(runbooks[at].TextBelowTitle(), false)
	return web.DownloadPDF(runbooks[at].Title, p)
}
