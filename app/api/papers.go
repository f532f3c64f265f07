package api

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/ticket"
)

const mediaPDF = "application/pdf"

type paperInput struct {
	ByID
	Reader
	Notes bool `query:"notes" doc:"with internal notes, for colleagues"`
}

type runbookPaperInput struct {
	Reader
	Path string `query:"path" required:"true" doc:"of the runbook's file, such as runbooks/restore.md"`
}

func (s *server) registerPapers(api huma.API) {
	fetching(api, "/records/{id}/paper", "record-paper", "A record as a document to hand over", mediaPDF, s.recordPaper)
	fetching(api, "/records/{id}/visits/report", "visit-report", "What was done for a record on site, with times, parts, photos and signatures", mediaPDF, s.visitReport)
	fetching(api, "/assets/labels", "asset-labels", "Labels with a QR code and a barcode for devices, on sheets that stick", mediaPDF, s.assetLabels)
	fetching(api, "/runbooks/paper", "runbook-paper", "A runbook as a document to hand over", mediaPDF, s.runbookPaper)
}

// printed answers with a document. It is laid out before the answer begins, so that what is wrong can still be said.
func printed(name string, p *pdf.Paper) (*huma.StreamResponse, error) {
	var file bytes.Buffer
	if err := p.Write(&file); err != nil {
		return nil, problemOf(fault.Wrap(err, fault.Internal, "api.printed", "The document could not be laid out. Print it from the screen instead."))
	}
	return downloadOf(mediaPDF, attachment.Name(strings.TrimSpace(strings.ReplaceAll(name, "~", ""))+".pdf"), file.Bytes()), nil
}

// letter gives what stands on a document about something of a site.
func (v *Services) letter(title, site string, reader speech) (pdf.Letter, error) {
	letter := pdf.Letter{Title: title, German: reader.german, Printed: v.Now().In(reader.zone)}
	if letter.Organisation, letter.Address = v.Config.Words().Letterhead(); letter.Organisation != "" && len(letter.Address) > 0 {
		return letter, nil
	}
	state, err := v.siteCalled(cmp.Or(site, v.Actor.Site))
	if err != nil || state == nil {
		return letter, err
	}
	letter.Organisation = cmp.Or(letter.Organisation, state.Shown(identity.FieldTitle).AsText())
	for line := range strings.Lines(state.Shown(identity.FieldAddress).AsText()) {
		if line = strings.TrimSpace(line); line != "" {
			letter.Address = append(letter.Address, line)
		}
	}
	return letter, nil
}

// paperFor finds a record and begins its document.
func (s *server) paperFor(ctx context.Context, op string, in *paperInput) (*Services, *record.State, speech, *pdf.Paper, error) {
	v, state, err := s.state(ctx, op, in.ID)
	if err != nil {
		return nil, nil, speech{}, nil, err
	}
	reader, err := in.speech(v)
	if err != nil {
		return nil, nil, reader, nil, err
	}
	view := v.record(state)
	letter, err := v.letter(strings.TrimSpace(v.numberOf(state)+" "+view.Title), state.Space.Site(), reader)
	if err != nil {
		return nil, nil, reader, nil, err
	}
	return v, state, reader, pdf.New(letter), nil
}

func (v *Services) numberOf(state *record.State) string {
	return cmp.Or(state.Shown(trait.FieldNumber).AsText(), v.Provisional(state))
}

func (s *server) recordPaper(ctx context.Context, in *paperInput) (*huma.StreamResponse, error) {
	v, state, reader, p, err := s.paperFor(ctx, "api.recordPaper", in)
	if err != nil {
		return nil, problemOf(err)
	}
	if state.Kind == plan.KindEvent {
		return laidOut(s, (*reading).eventReport)(ctx, &eventReportInput{ByID: in.ByID, Reader: in.Reader})
	}
	view := v.record(state)
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		kind = &record.Kind{Name: state.Kind, Label: state.Kind}
	}
	p.Title(strings.TrimSpace(reader.say(kind.Label)+" "+v.numberOf(state)), view.Title)
	if !in.Notes { // people are mentioned mostly in notes
		view.Fields = slices.DeleteFunc(view.Fields, func(field FieldView) bool { return field.Name == trait.FieldMentioned })
	}
	facts, texts := v.onPaper(kind, &view, reader)
	p.Fields(facts)
	for i, text := range texts {
		if len(texts) > 1 || i > 0 {
			p.Heading(text.Name)
		}
		p.Markdown(text.Value, true)
	}
	if state.Kind == plan.KindPlan {
		if err := v.reading().planOnPaper(ctx, p, state, reader); err != nil {
			return nil, problemOf(err)
		}
	}
	if err := v.tasksOnPaper(p, state, reader); err != nil {
		return nil, problemOf(err)
	}
	merged, err := v.Desk.Merged(state)
	if err != nil {
		return nil, problemOf(err)
	}
	v.conversationOnPaper(p, state, merged, reader, in.Notes)
	var files []attachment.File
	for _, one := range append([]*record.State{state}, merged...) {
		if in.Notes {
			files = append(files, attachment.Of(one)...)
		} else {
			files = append(files, entryfile.Of(one).WithoutNotes()...)
		}
	}
	if len(files) > 0 {
		p.Heading(reader.say("Files"))
		for _, file := range files {
			p.Note(file.Name)
		}
	}
	return printed(v.numberOf(state)+" "+view.Title, p)
}

// inHouse are the fields that matter to whoever works on a record, and to nobody who is handed it.
var inHouse = []string{
	trait.FieldWatchers, trait.FieldImpact, trait.FieldUrgency, trait.FieldPriorityReason, trait.FieldReopenCount, trait.FieldForm, trait.FieldDeciders,
	trait.FieldSourceNumber, record.FieldFormerNumbers, ticket.FieldChannel, ticket.FieldDueReason, ticket.FieldDueSet, sitemove.FieldMovedAs, trait.FieldHeldUntil,
	trait.FieldCallerName, "task_place",
}

// onPaper gives the short facts of a record and its texts, as far as somebody who is handed it wants them.
func (v *Services) onPaper(kind *record.Kind, view *RecordView, reader speech) (facts, texts []pdf.Field) {
	for _, field := range view.Fields {
		definition, defined := kind.Field(field.Name)
		value := v.shownTo(reader, definition, &field)
		if !defined || value == "" || field.Name == kind.Title || slices.Contains(inHouse, field.Name) ||
			definition.Type == record.TypeEntry || definition.Type == record.TypeLink {
			continue
		}
		said := pdf.Field{Name: reader.say(field.Label), Value: value}
		if definition.Type == record.TypeMarkdown {
			texts = append(texts, said)
		} else {
			facts = append(facts, said)
		}
	}
	facts = append(facts, pdf.Field{Name: reader.say("Created"), Value: reader.moment(view.CreatedAt)})
	if id, err := parseID(view.ID); err == nil {
		if row, listed := v.Tables.Row(id); listed && row.Due != 0 {
			facts = append(facts, pdf.Field{Name: reader.say("Due"), Value: reader.moment(row.Due.Time())})
		}
	}
	return facts, texts
}

// shownTo gives a field's value in the reader's words.
func (v *Services) shownTo(reader speech, definition record.Definition, field *FieldView) string {
	switch definition.Type {
	case record.TypeInstant:
		at, err := time.Parse(time.RFC3339, field.Display)
		switch local := at.In(reader.zone); {
		case err != nil:
			return field.Display
		case definition.Day:
			return reader.dateOnly(at)
		case local.Hour() == 0 && local.Minute() == 0:
			return reader.day(at)
		}
		return reader.moment(at)
	case record.TypeFlag:
		if field.Value == true {
			return reader.say("Yes")
		}
		return ""
	case record.TypeChoice:
		return reader.say(field.Display)
	}
	return field.Display
}

func (v *Services) tasksOnPaper(p *pdf.Paper, state *record.State, reader speech) error {
	list, err := v.tasks(state.ID)
	if err != nil || len(list.Tasks) == 0 {
		return err
	}
	p.Heading(reader.say("Tasks"))
	var text strings.Builder
	for _, task := range list.Tasks {
		box := "[ ]"
		if task.StatusPhase != "open" && task.StatusPhase != "paused" {
			box = "[x]"
		}
		text.WriteString("- " + box + " " + escaping.Replace(task.Title) + "\n")
	}
	p.Markdown(text.String(), false)
	return nil
}

// escaping keeps what somebody typed into one line from being taken for Markdown.
var escaping = strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "`", "\\`", "[", `\[`, "<", `\<`, "~", `\~`)

func (v *Services) conversationOnPaper(p *pdf.Paper, state *record.State, merged []*record.State, reader speech, notes bool) {
	said := append(v.conversation(state), v.saidOnMerged(merged)...)
	slices.SortStableFunc(said, byTime)
	begun := false
	for _, entry := range said {
		if (entry.Kind == "note" || entry.TakenBack) && !notes || entry.Text == "" {
			continue
		}
		if !begun {
			p.Heading(reader.say("Conversation"))
			begun = true
		}
		who := ""
		if entry.By != nil {
			who = entry.By.Title
		}
		if entry.Kind == "note" {
			who = strings.TrimSpace(who + " · " + reader.say("Internal note"))
		}
		if entry.On != nil {
			who += " · " + entry.On.Number
		}
		p.Said(who, reader.moment(entry.At))
		p.Markdown(entry.Text, true)
	}
}

func (s *server) runbookPaper(ctx context.Context, in *runbookPaperInput) (*huma.StreamResponse, error) {
	const op = "api.runbookPaper"
	v, err := s.services(op)
	if err != nil {
		return nil, problemOf(err)
	}
	reader, err := in.speech(v)
	if err != nil {
		return nil, problemOf(err)
	}
	runbooks, err := v.Config.Runbooks(ctx)
	if err != nil {
		return nil, problemOf(err)
	}
	at := slices.IndexFunc(runbooks, func(r Runbook) bool { return r.Path == in.Path })
	if at < 0 {
		return nil, problemOf(fault.Newf(fault.NotFound, op, "There is no published runbook at %s.", in.Path))
	}
	letter, err := v.letter(runbooks[at].Title, "", reader)
	if err != nil {
		return nil, problemOf(err)
	}
	p := pdf.New(letter)
	p.Title(reader.say("Runbook"), runbooks[at].Title)
	p.Markdown(runbooks[at].Text, false)
	return printed(runbooks[at].Title, p)
}
