package site

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
)

const MediaPDF = "application/pdf"

// Letterhead returns the options for a PDF: its title, language, print time and letterhead. If the configured letterhead is incomplete, the
// site with the code site ("" for the actor's) supplies a missing name, and its address lines are appended.
func (se *Services) Letterhead(title, site string, localizer Localizer) (pdf.Options, error) {
	letterhead := pdf.Options{Title: title, Locale: localizer.Locale, Printed: se.Now().In(localizer.Location)}
	letterhead.Organisation, letterhead.Address = se.Config.Published().Letterhead()
	for i := range se.Extensions.All {
		if brand := se.Extensions.All[i].Brand; brand != nil {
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
	for line := range strings.Lines(markdown.PlainText(state.Shown(identity.FieldAddress).AsText())) {
		if line = strings.TrimSpace(line); line != "" {
			letterhead.Address = append(letterhead.Address, line)
		}
	}
	return letterhead, nil
}

// internalFields are only relevant to agents, and are omitted from a record's PDF.
var internalFields = []string{
	trait.FieldWatchers, trait.FieldImpact, trait.FieldUrgency, trait.FieldPriorityReason, trait.FieldReopenCount, trait.FieldForm,
	trait.FieldDeciders, trait.FieldSourceNumber, record.FieldFormerNumbers, sitemove.FieldMovedAs, trait.FieldHeldUntil,
	"task_place", record.FieldRestrictedTo,
}

// PDFFields returns the fields to print for an outside reader, split into short values and long texts. It leaves out the title, empty and
// internal fields, links and structured entries, and adds the creation time and any due time to the short values.
func PDFFields(v *Services, kind *record.Kind, view *RecordView, localizer Localizer) (facts, texts []pdf.Field) {
	for _, field := range view.Fields {
		definition, defined := kind.Field(field.Name)
		value := localizeFieldValue(localizer, definition, &field)
		if !defined || value == "" || field.Name == kind.Title || slices.Contains(internalFields, field.Name) ||
			v.Extensions.fieldHas(field.Name, Internal) || definition.Type == record.TypeEntry || definition.Type == record.TypeLink {
			continue
		}
		if field.Name == trait.FieldCallerName { // It stands for a requester who has no record.
			if slices.ContainsFunc(view.Fields, func(f FieldView) bool { return f.Name == trait.FieldCaller && f.Display != "" }) {
				continue
			}
			requester, _ := kind.Field(trait.FieldCaller)
			field.Label = requester.Label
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
func localizeFieldValue(localizer Localizer, definition record.Definition, field *FieldView) string {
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
	list, err := BuildTaskList(se, state.ID)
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
		text.WriteString("- " + box + " " + markdown.Escape(task.Title) + "\n")
	}
	p.Markdown(text.String(), false)
	return nil
}

// PrintConversation adds the replies of a record and its merged tickets. If notes is true, it includes internal notes and retracted
// entries. Each is followed by the pictures that its text does not show.
func PrintConversation(
	v *Services, p *pdf.Document, state *record.State, merged []*record.State, localizer Localizer, notes bool, files *PDFFiles,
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
		who := entry.By.TitleOrEmpty()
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
		files.PrintText(entry.Text)
		files.PrintPictures(entry.Files)
	}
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

// PrintRecord returns a file name and a record as a PDF: its fields, tasks, conversation, pictures and file names, including those of
// merged tickets. Internal notes, their files and what belongs to other requesters appear only if withNotes is set. A kind's presenter
// can add a section or replace the document.
func PrintRecord(
	ctx context.Context, v *Services, p *pdf.Document, state *record.State, localizer Localizer, withNotes bool,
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
		view.Fields = slices.DeleteFunc(view.Fields, func(field FieldView) bool { return field.Name == trait.FieldMentioned })
	}
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return "", nil, err
	}
	printed := append([]*record.State{state}, merged...)
	if !withNotes && presenter.PDFForOutsiders != nil {
		records := v.Desk.Records()
		if printed = presenter.PDFForOutsiders(records, state, merged); records.Err() != nil {
			return "", nil, records.Err()
		}
	}
	files := NewPDFFiles(v, p, printed, localizer, withNotes)
	description, _ := kind.Field(trait.FieldDescription)
	facts, texts := PDFFields(v, kind, &view, localizer)
	p.Fields(facts)
	for i, text := range texts {
		if len(texts) > 1 || i > 0 {
			p.Heading(text.Name)
		}
		files.PrintText(text.Value)
		if text.Name == localizer.Term(description.Label) {
			files.PrintPictures(DescriptionFiles(state))
		}
		files.PrintPictures(EntryFiles(attachment.Embedded(state.ID, files.Files, text.Value)))
	}
	files.PrintPictures(DescriptionFiles(state)) // in case the description has no text
	if presenter.PDFSection != nil {
		if err := presenter.PDFSection(ctx, v.NewReadContext(), p, state, localizer); err != nil {
			return "", nil, err
		}
	}
	if err := v.PrintTasks(p, state, localizer); err != nil {
		return "", nil, err
	}
	PrintConversation(v, p, printed[0], printed[1:], localizer, withNotes, files)
	files.PrintRemaining(withNotes) // a picture that belongs to no entry has never been shown to the requester
	return v.NumberOf(state) + " " + view.Title, p, nil
}
