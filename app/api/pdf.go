package api

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
)

const MediaPDF = "application/pdf"

// PDFInput is the input of an operation that returns a record as a PDF.
type PDFInput struct {
	ByID
	LocaleParams
	Notes bool `query:"notes" doc:"include internal notes"`
}

type runbookPDFInput struct {
	LocaleParams
	Path string `query:"path" required:"true" doc:"the runbook's path, such as runbooks/restore.md"`
}

// registerPDFs adds the routes that export a record or a runbook as a PDF.
func (s *Server) registerPDFs(router *Router) {
	HandleDownload(router, "/records/{id}/paper", "record-paper", "Export a record as a PDF", MediaPDF, s.recordPDF)
	HandleDownload(router, "/runbooks/paper", "runbook-paper", "Export a runbook as a PDF", MediaPDF, s.runbookPDF)
}

// DownloadPDF responds with a PDF as a download; name is the file name without ".pdf". It renders the document before the response starts,
// so that errors can still be reported.
func DownloadPDF(name string, p *pdf.Document) (*huma.StreamResponse, error) {
	var file bytes.Buffer
	if err := p.Write(&file); err != nil {
		return nil, ProblemFrom(fault.Wrap(
			err, fault.Internal, "api.printed",
			i18n.T("api.pdfFailed", "The PDF could not be created. Print the page from the screen instead."),
		))
	}
	return DownloadBytes(MediaPDF, attachment.SanitiseName(strings.TrimSpace(strings.ReplaceAll(name, "~", ""))+".pdf"), file.Bytes()), nil
}

// Letterhead returns the options for a PDF: its title, language, print time and letterhead. If the configured letterhead is incomplete, the
// site with the code site ("" for the actor's) supplies a missing name, and its address lines are appended.
func (se *Services) Letterhead(title, site string, localizer Localizer) (pdf.Options, error) {
	letterhead := pdf.Options{Title: title, Locale: localizer.Locale, Printed: se.Now().In(localizer.Location)}
	letterhead.Organisation, letterhead.Address = se.Config.Published().Letterhead()
	for i := range se.Extensions.modules {
		if brand := se.Extensions.modules[i].Brand; brand != nil {
			brand(se, &letterhead)
		}
	}
	if letterhead.Organisation != "" && len(letterhead.Address) > 0 {
		return letterhead, nil
	}
	state, err := se.SiteByCode(cmp.Or(site, se.Actor.Site))
	if err != nil || state == nil {
		return letterhead, err
	}
	letterhead.Organisation = cmp.Or(letterhead.Organisation, state.Shown(identity.FieldTitle).AsText())
	letterhead.Address = slices.Clone(letterhead.Address) // the configuration's slice is shared by all requests
	for line := range strings.Lines(state.Shown(identity.FieldAddress).AsText()) {
		if line = strings.TrimSpace(line); line != "" {
			letterhead.Address = append(letterhead.Address, line)
		}
	}
	return letterhead, nil
}

// BeginPDF loads a record and starts a PDF with its letterhead. It also returns the site's services and the reader's Localizer.
func (s *Server) BeginPDF(ctx context.Context, op string, in *PDFInput) (*Services, *record.State, Localizer, *pdf.Document, error) {
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, nil, Localizer{}, nil, err
	}
	localizer, err := in.Localizer(v)
	if err != nil {
		return nil, nil, localizer, nil, err
	}
	view := v.RecordView(state)
	letterhead, err := v.Letterhead(strings.TrimSpace(v.NumberOf(state)+" "+view.Title), state.Space.Site(), localizer)
	if err != nil {
		return nil, nil, localizer, nil, err
	}
	if team := view.RestrictedTo; team != nil {
		letterhead.Marking = localizer.Text(i18n.T("api.restrictedTo", "Restricted to {{.team}}", "team", team.Title))
	}
	return v, state, localizer, pdf.New(letterhead), nil
}

// recordPDF responds with a record as a PDF: its fields, tasks, conversation, pictures and file names, including those of merged tickets.
// Internal notes and their files appear only with in.Notes. A kind's presenter can add a section or replace the document.
func (s *Server) recordPDF(ctx context.Context, in *PDFInput) (*huma.StreamResponse, error) {
	v, state, localizer, p, err := s.BeginPDF(ctx, "api.recordPaper", in)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	presenter := v.presenter(state.Kind)
	if presenter.PDF != nil {
		return WithDocument(s, presenter.PDF)(ctx, in)
	}
	view := v.RecordView(state)
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		kind = &record.Kind{Name: state.Kind, Label: state.Kind}
	}
	p.Title(strings.TrimSpace(localizer.Term(kind.Label)+" "+v.NumberOf(state)), view.Title)
	if !in.Notes { // mentions mostly come from internal notes
		view.Fields = slices.DeleteFunc(view.Fields, func(field FieldView) bool { return field.Name == trait.FieldMentioned })
	}
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	files := newPDFFiles(v, p, append([]*record.State{state}, merged...), localizer, in.Notes)
	description, _ := kind.Field(trait.FieldDescription)
	facts, texts := pdfFields(v, kind, &view, localizer)
	p.Fields(facts)
	for i, text := range texts {
		if len(texts) > 1 || i > 0 {
			p.Heading(text.Name)
		}
		files.printText(text.Value)
		if text.Name == localizer.Term(description.Label) {
			files.printPictures(DescriptionFiles(state))
		}
		files.printPictures(entryFiles(attachment.Embedded(state.ID, files.files, text.Value)))
	}
	files.printPictures(DescriptionFiles(state)) // in case the description has no text
	if presenter.PDFSection != nil {
		if err := presenter.PDFSection(ctx, v.NewReadContext(), p, state, localizer); err != nil {
			return nil, ProblemFrom(err)
		}
	}
	if err := v.PrintTasks(p, state, localizer); err != nil {
		return nil, ProblemFrom(err)
	}
	printConversation(v, p, state, merged, localizer, in.Notes, files)
	files.printRemaining(in.Notes) // a picture that belongs to no entry has never been shown to the requester
	return DownloadPDF(v.NumberOf(state)+" "+view.Title, p)
}

// internalFields are only relevant to agents, and are omitted from a record's PDF.
var internalFields = []string{
	trait.FieldWatchers, trait.FieldImpact, trait.FieldUrgency, trait.FieldPriorityReason, trait.FieldReopenCount, trait.FieldForm,
	trait.FieldDeciders, trait.FieldSourceNumber, record.FieldFormerNumbers, sitemove.FieldMovedAs, trait.FieldHeldUntil,
	trait.FieldCallerName, "task_place", record.FieldRestrictedTo,
}

// pdfFields returns the fields to print for an outside reader, split into short values and long texts. It leaves out the title, empty and
// internal fields, links and structured entries, and adds the creation time and any due time to the short values.
func pdfFields(v *Services, kind *record.Kind, view *RecordView, localizer Localizer) (facts, texts []pdf.Field) {
	for _, field := range view.Fields {
		definition, defined := kind.Field(field.Name)
		value := localizeFieldValue(v, localizer, definition, &field)
		if !defined || value == "" || field.Name == kind.Title || slices.Contains(internalFields, field.Name) ||
			v.Extensions.fieldHas(field.Name, Internal) || definition.Type == record.TypeEntry || definition.Type == record.TypeLink {
			continue
		}
		printed := pdf.Field{Name: localizer.Term(field.Label), Value: value}
		if definition.Type == record.TypeMarkdown {
			texts = append(texts, printed)
		} else {
			facts = append(facts, printed)
		}
	}
	facts = append(facts, pdf.Field{Name: localizer.Text(i18n.T("api.created", "Created")), Value: localizer.DateTime(view.CreatedAt)})
	if id, err := ParseID(view.ID); err == nil {
		if row, listed := v.Tables.Row(id); listed && row.Due != 0 {
			name := localizer.Text(i18n.T("api.due", "Next deadline"))
			facts = append(facts, pdf.Field{Name: name, Value: localizer.DateTime(row.Due.Time())})
		}
	}
	return facts, texts
}

// localizeFieldValue returns a field's display value in the reader's language and time zone. A time at midnight is shown as a date, and a
// flag that is not true as "".
func localizeFieldValue(v *Services, localizer Localizer, definition record.Definition, field *FieldView) string {
	switch definition.Type {
	case record.TypeInstant:
		at, err := time.Parse(time.RFC3339, field.Display)
		switch local := at.In(localizer.Location); {
		case err != nil:
			return field.Display
		case definition.Day:
			return localizer.StoredDate(at)
		case local.Hour() == 0 && local.Minute() == 0:
			return localizer.Date(at)
		}
		return localizer.DateTime(at)
	case record.TypeFlag:
		if field.Value == true {
			return localizer.Text(i18n.T("api.yes", "Yes"))
		}
		return ""
	case record.TypeChoice:
		return localizer.Term(field.Display)
	}
	return field.Display
}

// PrintTasks adds a record's tasks to a PDF as a checklist, in which finished and cancelled tasks are ticked. It adds nothing if there
// are none.
func (se *Services) PrintTasks(p *pdf.Document, state *record.State, localizer Localizer) error {
	list, err := taskList(se, state.ID)
	if err != nil || len(list.Tasks) == 0 {
		return err
	}
	p.Heading(localizer.Text(i18n.T("api.tasks", "Tasks")))
	var text strings.Builder
	for _, task := range list.Tasks {
		box := "[ ]"
		if task.StatusPhase != "open" && task.StatusPhase != "paused" {
			box = "[x]"
		}
		text.WriteString("- " + box + " " + markdownEscaper.Replace(task.Title) + "\n")
	}
	p.Markdown(text.String(), false)
	return nil
}

// markdownEscaper escapes plain text so that it is not interpreted as Markdown.
var markdownEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "`", "\\`", "[", `\[`, "<", `\<`, "~", `\~`)

// printConversation adds the replies of a record and its merged tickets. If notes is true, it includes internal notes and retracted
// entries. Each is followed by its pictures.
func printConversation(
	v *Services, p *pdf.Document, state *record.State, merged []*record.State, localizer Localizer, notes bool, files *pdfFiles,
) {
	printing := *v
	printing.locale = localizer.Locale
	entries := append(printing.Conversation(state), printing.MergedConversation(merged)...)
	slices.SortStableFunc(entries, CompareEntryTimes)
	hasHeading := false
	for _, entry := range entries {
		if (entry.Kind == "note" || entry.TakenBack) && !notes || entry.Text == "" {
			continue
		}
		if !hasHeading {
			p.Heading(localizer.Text(i18n.T("api.conversation", "Conversation")))
			hasHeading = true
		}
		who := ""
		if entry.By != nil {
			who = entry.By.Title
		}
		if entry.Kind == "note" {
			who = strings.TrimSpace(who + " · " + localizer.Text(i18n.T("api.internalNote", "Internal note")))
		}
		if entry.TakenBack {
			who = strings.TrimSpace(who + " · " + localizer.Text(i18n.T("api.retracted", "Withdrawn")))
		}
		if entry.On != nil {
			who += " · " + entry.On.Number
		}
		p.Byline(who, localizer.DateTime(entry.At))
		files.printText(entry.Text)
		files.printPictures(entry.Files)
	}
}

// runbookPDF responds with a published runbook as a PDF, or fails with fault.NotFound.
func (s *Server) runbookPDF(ctx context.Context, in *runbookPDFInput) (*huma.StreamResponse, error) {
	const op = "api.runbookPaper"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	localizer, err := in.Localizer(v)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	runbooks, err := v.Config.Runbooks(ctx)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	at := slices.IndexFunc(runbooks, func(r Runbook) bool { return r.Path == in.Path })
	if at < 0 {
		return nil, ProblemFrom(fault.New(
			fault.NotFound, op, i18n.T("api.unknownRunbook", "There is no published runbook at {{.path}}.", "path", in.Path),
		))
	}
	letterhead, err := v.Letterhead(runbooks[at].Title, "", localizer)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	p := pdf.New(letterhead)
	p.Title(localizer.Text(i18n.T("api.runbook", "Runbook")), runbooks[at].Title)
	p.Markdown(runbooks[at].Text, false)
	return DownloadPDF(runbooks[at].Title, p)
}

// LabelSheet returns the page layout for printing adhesive labels that has the given key in pdf.Sheets. It panics for an unknown key.
func LabelSheet(key string) pdf.Sheet {
	sheets := pdf.Sheets()
	return sheets[slices.IndexFunc(sheets, func(s pdf.Sheet) bool { return s.Key == key })]
}

// Picture loads an attached image for a PDF. If the file is not on this device, it returns only a caption that says so.
func (se *Services) Picture(file *attachment.File, caption string, localizer Localizer) pdf.Picture {
	content, err := se.Files.Open(file.Blob)
	if err == nil {
		defer content.Close()
		if all, err := io.ReadAll(content); err == nil {
			return pdf.Picture{Content: all, Caption: caption}
		}
	}
	return pdf.Picture{Caption: localizer.Text(i18n.T("api.pictureMissing", "{{.caption}} (not on this device)", "caption", caption))}
}
