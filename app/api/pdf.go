package api

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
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
	name, p, err := printRecord(ctx, v, p, state, localizer, in.Notes)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}

// printRecord returns a file name and a record as a PDF: its fields, tasks, conversation, pictures and file names, including those of
// merged tickets. Internal notes and their files appear only if withNotes is set. A kind's presenter can add a section or replace the
// document.
func printRecord(
	ctx context.Context, v *site.Services, p *pdf.Document, state *record.State, localizer site.Localizer, withNotes bool,
) (string, *pdf.Document, error) {
	presenter := v.Presenter(state.Kind)
	if presenter.PDF != nil {
		r := v.NewReadContext()
		name, own, err := presenter.PDF(ctx, r, state.ID.String(), localizer)
		if err := cmp.Or(r.Cache.Err(), err); err != nil {
			return "", nil, err
		}
		return name, own, nil
	}
	view := v.RecordView(state)
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		kind = &record.Kind{Name: state.Kind, Label: state.Kind}
	}
	p.Title(strings.TrimSpace(localizer.Term(kind.Label)+" "+v.NumberOf(state)), view.Title)
	if !withNotes { // mentions mostly come from internal notes
		view.Fields = slices.DeleteFunc(view.Fields, func(field site.FieldView) bool { return field.Name == trait.FieldMentioned })
	}
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return "", nil, err
	}
	files := site.NewPDFFiles(v, p, append([]*record.State{state}, merged...), localizer, withNotes)
	description, _ := kind.Field(trait.FieldDescription)
	facts, texts := site.PDFFields(v, kind, &view, localizer)
	p.Fields(facts)
	for i, text := range texts {
		if len(texts) > 1 || i > 0 {
			p.Heading(text.Name)
		}
		files.PrintText(text.Value)
		if text.Name == localizer.Term(description.Label) {
			files.PrintPictures(site.DescriptionFiles(state))
		}
		files.PrintPictures(site.EntryFiles(attachment.Embedded(state.ID, files.Files, text.Value)))
	}
	files.PrintPictures(site.DescriptionFiles(state)) // in case the description has no text
	if presenter.PDFSection != nil {
		if err := presenter.PDFSection(ctx, v.NewReadContext(), p, state, localizer); err != nil {
			return "", nil, err
		}
	}
	if err := v.PrintTasks(p, state, localizer); err != nil {
		return "", nil, err
	}
	site.PrintConversation(v, p, state, merged, localizer, withNotes, files)
	files.PrintRemaining(withNotes) // a picture that belongs to no entry has never been shown to the requester
	return v.NumberOf(state) + " " + view.Title, p, nil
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
	letterhead, err := r.Letterhead(runbooks[at].Title, "", localizer)
	if err != nil {
		return nil, err
	}
	p := pdf.New(letterhead)
	p.Title(localizer.Text(i18n.T("api.runbook", "Runbook")), runbooks[at].Title)
	p.Markdown(runbooks[at].Text, false)
	return web.DownloadPDF(runbooks[at].Title, p)
}
