package web

import (
	"bytes"
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// PDFInput is the input of an operation that returns a record as a PDF.
type PDFInput struct {
	ByID
	site.LocaleParams
	Notes bool `query:"notes" doc:"include internal notes"`
}

// DownloadPDF responds with a PDF as a download; name is the file name without ".pdf". It renders the document before the response starts,
// so that errors can still be reported.
func DownloadPDF(name string, p *pdf.Document) (*huma.StreamResponse, error) {
	var file bytes.Buffer
	if err := p.Write(&file); err != nil {
		return nil, fault.Wrap(
			err, fault.Internal, "api.printed",
			i18n.T("api.pdfFailed", "The PDF could not be created. Print the page from the screen instead."),
		)
	}
	return DownloadBytes(
		site.MediaPDF, attachment.SanitiseName(strings.TrimSpace(strings.ReplaceAll(name, "~", ""))+".pdf"), file.Bytes(),
	), nil
}

// BeginPDF loads a record and starts a PDF with its letterhead. It also returns the site's services and the reader's Localizer.
func (s *Server) BeginPDF(
	ctx context.Context, op string, in *PDFInput,
) (*site.Services, *record.State, site.Localizer, *pdf.Document, error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, nil, site.Localizer{}, nil, err
	}
	state, err := v.FindRecord(ctx, in.ID)
	if err != nil {
		return nil, nil, site.Localizer{}, nil, err
	}
	localizer, err := in.Localizer(v)
	if err != nil {
		return nil, nil, localizer, nil, err
	}
	view := v.RecordView(state)
	letterhead, err := print.For(v).Letterhead(strings.TrimSpace(v.NumberOf(state)+" "+view.Title), state.Space.Site(), localizer)
	if err != nil {
		return nil, nil, localizer, nil, err
	}
	if team := view.RestrictedTo; team != nil {
		letterhead.Marking = localizer.Text(i18n.T("api.restrictedTo", "Restricted to {{.team}}", "team", team.Title))
	}
	return v, state, localizer, pdf.New(letterhead), nil
}
