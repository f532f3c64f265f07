package print

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// internalFields are only relevant to agents, and are omitted from a record's PDF.
var internalFields = []string{
	trait.FieldWatchers, trait.FieldImpact, trait.FieldUrgency, trait.FieldPriorityReason, trait.FieldReopenCount, trait.FieldForm,
	trait.FieldDeciders, trait.FieldSourceNumber, record.FieldFormerNumbers, sitemove.FieldMovedAs, trait.FieldHeldUntil,
	"task_place", record.FieldRestrictedTo,
}

// printedFields returns the fields to print for an outside reader, split into short values and long texts. It leaves out the title, empty
// and internal fields, links and structured entries, and adds the creation time and any due time to the short values.
func printedFields(v *Printer, kind *record.Kind, view *site.RecordView, localizer site.Localizer) (facts, texts []pdf.Field) {
	for _, field := range view.Fields {
		definition, defined := kind.Field(field.Name)
		value := localizer.FieldValue(definition, &field)
		if !defined || value == "" || field.Name == kind.Title || slices.Contains(internalFields, field.Name) ||
			v.FieldHas(field.Name, site.Internal) || definition.Type == record.TypeEntry || definition.Type == record.TypeLink {
			continue
		}
		if field.Name == trait.FieldCallerName { // It stands for a requester who has no record.
			if slices.ContainsFunc(view.Fields, func(f site.FieldView) bool { return f.Name == trait.FieldCaller && f.Display != "" }) {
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
	if id, err := site.ParseID(view.ID); err == nil {
		if row, listed := v.Tables.Row(id); listed && row.Due != 0 {
			name := localizer.Text(i18n.T("api.due", "Next deadline"))
			facts = append(facts, pdf.Field{Name: name, Value: localizer.DateTime(row.Due.Time())})
		}
	}
	return facts, texts
}

// Tasks adds a record's tasks to a PDF as a checklist, in which finished and cancelled tasks are ticked. It adds nothing if there
// are none.
func (v *Printer) Tasks(p *pdf.Document, state *record.State, localizer site.Localizer) error {
	list, err := v.TaskList(state.ID)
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

// printConversation adds the replies of a record and its merged tickets. If notes is true, it includes internal notes and retracted
// entries. Each is followed by the pictures that its text does not show.
func printConversation(
	v *Printer, p *pdf.Document, state *record.State, merged []*record.State, localizer site.Localizer, notes bool, files *Attachments,
) {
	entries := v.Conversation(localizer.Locale, state, merged)
	slices.SortStableFunc(entries, site.CompareEntryTimes)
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
		files.printPictures(entry.Files)
	}
}

// Record returns a file name and a record as a PDF: its fields, tasks, conversation, pictures and file names, including those of
// merged tickets. Internal notes, their files and what belongs to other requesters appear only if withNotes is set. A kind's presenter
// can add a section or replace the document.
func (v *Printer) Record(
	ctx context.Context, p *pdf.Document, state *record.State, localizer site.Localizer, withNotes bool,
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
	printed := append([]*record.State{state}, merged...)
	if !withNotes && presenter.PDFForOutsiders != nil {
		records := v.Desk.Records()
		if printed = presenter.PDFForOutsiders(records, state, merged); records.Err() != nil {
			return "", nil, records.Err()
		}
	}
	files := v.Attachments(p, printed, localizer, withNotes)
	description, _ := kind.Field(trait.FieldDescription)
	facts, texts := printedFields(v, kind, &view, localizer)
	p.Fields(facts)
	for i, text := range texts {
		if len(texts) > 1 || i > 0 {
			p.Heading(text.Name)
		}
		files.PrintText(text.Value)
		if text.Name == localizer.Term(description.Label) {
			files.printPictures(site.DescriptionFiles(state))
		}
		files.printPictures(site.EntryFiles(attachment.Embedded(state.ID, files.Files, text.Value)))
	}
	files.printPictures(site.DescriptionFiles(state)) // in case the description has no text
	if presenter.PDFSection != nil {
		if err := presenter.PDFSection(ctx, v.NewReadContext(), p, state, localizer); err != nil {
			return "", nil, err
		}
	}
	if err := v.Tasks(p, state, localizer); err != nil {
		return "", nil, err
	}
	printConversation(v, p, printed[0], printed[1:], localizer, withNotes, files)
	files.printRemaining(withNotes) // a picture that belongs to no entry has never been shown to the requester
	return v.NumberOf(state) + " " + view.Title, p, nil
}
