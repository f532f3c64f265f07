package httpapi

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/ticket/visit"
)

// maxPhotos limits the photos in a report.
const maxPhotos = 24

// registerVisitReport adds the route to print the report of a record's field visits.
func (s routes) registerVisitReport(router huma.API) {
	api.HandleDownload(
		router, "/records/{id}/visits/report", "visit-report",
		"What was done for a record on site, with times, parts, photos and signatures", api.MediaPDF, s.visitReport,
	)
}

// visitReport returns a PDF of all visits for a job, with times, work done, parts, photos and signatures.
func (s routes) visitReport(ctx context.Context, in *api.PDFInput) (*huma.StreamResponse, error) {
	v, state, localizer, p, err := s.BeginPDF(ctx, "api.visitReport", in)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	visits, err := jobVisits(v, state)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	day := v.Now()
	if len(visits.Visits) > 0 {
		if first := visits.Visits[0]; visitStart(&first) != nil {
			day = *visitStart(&first)
		}
	}
	p.Title(strings.TrimSpace(localizer.Translate("Visit report")+" "+v.NumberOf(state)), visits.Job.Title)
	p.Fields(jobFacts(&visits, localizer, day))
	if text := state.Shown(trait.FieldDescription).AsText(); text != "" {
		p.Heading(localizer.Translate("What was reported"))
		p.Markdown(text, true)
	}
	printTimes(p, &visits, localizer, day)
	printWork(v, p, state, &visits, localizer)
	if len(visits.Parts) > 0 {
		p.Heading(localizer.Translate("Parts used"))
		table := pdf.Table{Headings: []string{localizer.Translate("Amount"), localizer.Translate("Part")}}
		for _, text := range visits.Parts {
			amount, name, _ := strings.Cut(text, " × ")
			if localizer.German {
				amount = strings.Replace(amount, ".", ",", 1)
			}
			table.Rows = append(table.Rows, []string{amount, name})
		}
		p.Table(table)
	}
	printPhotos(v, p, state, &visits, localizer)
	printSignatures(v, p, state, &visits, localizer)
	return api.DownloadPDF(v.NumberOf(state)+" "+visits.Job.Title+" "+day.In(localizer.Location).Format(time.DateOnly), p)
}

// visitStart returns the first recorded time of a visit, or nil.
func visitStart(view *VisitView) *time.Time {
	for _, at := range []*time.Time{view.SetOff, view.Arrived, view.Left} {
		if at != nil {
			return at
		}
	}
	return nil
}

// jobFacts returns the header fields of a visit report: contact, location, parent record, assets and date. Empty ones are left out.
func jobFacts(visits *JobVisits, localizer api.Localizer, day time.Time) []pdf.Field {
	var facts []pdf.Field
	add := func(name, value string) {
		if value != "" {
			facts = append(facts, pdf.Field{Name: localizer.Translate(name), Value: value})
		}
	}
	job := &visits.Job
	if job.Contact != nil {
		add("Customer", job.Contact.Name)
		add("Phone", job.Contact.Phone)
	}
	add("Place", job.Place)
	add("Address", strings.Join(strings.Fields(strings.ReplaceAll(job.Address, "\n", ", ")), " "))
	if job.About != nil {
		add("Belongs to", strings.TrimSpace(job.About.Number+" "+job.About.Title))
	}
	devices := make([]string, 0, len(visits.Devices))
	for _, entry := range visits.Devices {
		if !entry.Presumed { // a presumed device does not belong on a signed report
			devices = append(devices, entry.Device.Title)
		}
	}
	add("Device", strings.Join(devices, ", "))
	add("Date", localizer.Date(day))
	return facts
}

// printTimes prints a table of each visit's times, travel and work, with a total row if there are several.
func printTimes(p *pdf.Document, visits *JobVisits, localizer api.Localizer, day time.Time) {
	p.Heading(localizer.Translate("Time on site"))
	if len(visits.Visits) == 0 {
		p.Note(localizer.Translate("Nobody was there yet."))
		return
	}
	table := pdf.Table{}
	for _, heading := range []string{"Technician", "Set off", "Arrived", "Left", "Travel", "Work"} {
		table.Headings = append(table.Headings, localizer.Translate(heading))
	}
	for i := range visits.Visits {
		view := &visits.Visits[i]
		table.Rows = append(table.Rows, []string{
			view.Technician.TitleOrEmpty(), localizer.TimeOfDay(view.SetOff, day), localizer.TimeOfDay(view.Arrived, day),
			localizer.TimeOfDay(view.Left, day), localizer.Duration(view.Travel), localizer.Duration(view.Work),
		})
	}
	if len(visits.Visits) > 1 {
		table.Rows = append(table.Rows, []string{
			localizer.Translate("Together"), "", "", "", localizer.Duration(visits.Travel), localizer.Duration(visits.Work),
		})
	}
	p.Table(table)
}

// printWork prints each technician's description of the work, or else the ticket's resolution.
func printWork(v *api.Services, p *pdf.Document, state *record.State, visits *JobVisits, localizer api.Localizer) {
	described := slices.DeleteFunc(slices.Clone(visits.Visits), func(view VisitView) bool { return strings.TrimSpace(view.Done) == "" })
	resolution := state.Shown(trait.FieldResolutionText).AsText()
	if len(described) == 0 && resolution == "" {
		return
	}
	p.Heading(localizer.Translate("What was done"))
	if len(described) == 0 {
		p.Markdown(resolution, true)
	}
	for _, view := range described {
		if len(described) > 1 {
			p.Byline(view.Technician.TitleOrEmpty(), "")
		}
		p.Markdown(view.Done, true)
	}
}

// printPhotos prints the images that technicians attached after setting off. It omits those from requesters and internal notes.
func printPhotos(v *api.Services, p *pdf.Document, state *record.State, visits *JobVisits, localizer api.Localizer) {
	taken := func(f attachment.File) bool {
		return f.Signer == "" && attachment.IsSafeImage(f.Media) && slices.ContainsFunc(visits.Visits, func(view VisitView) bool {
			at := visitStart(&view)
			return at != nil && view.Technician != nil && view.Technician.ID == f.Origin.Author.String() &&
				!f.Origin.When().Time().Before(at.Truncate(time.Minute))
		})
	}
	var photos []pdf.Picture
	entries := entryfile.Of(state)
	for _, file := range attachment.Of(state) {
		if !entries.Internal(file.ID) && taken(file) && len(photos) < maxPhotos {
			photos = append(photos, v.Picture(&file, file.Name, localizer))
		}
	}
	if len(photos) > 0 {
		p.Heading(localizer.Translate("Photos"))
		p.Pictures(photos)
	}
}

// printSignatures prints a job's signatures. If times or parts were edited after one, it also prints what was originally signed.
func printSignatures(v *api.Services, p *pdf.Document, state *record.State, visits *JobVisits, localizer api.Localizer) {
	for i, signature := range visits.Signatures {
		if i == 0 {
			p.Heading(localizer.Translate("Signature"))
		}
		id, err := api.ParseID(signature.Item)
		file, there := attachment.Find(state, id)
		if err != nil || !there {
			continue
		}
		p.Signature(v.Picture(&file, signature.Signer+", "+localizer.DateTime(signature.At), localizer))
		if signature.Valid {
			continue
		}
		p.Note(localizer.Translate("Times or parts were changed after this signature. Signed were:"))
		for _, line := range visit.ParseStatement(file.Signed) {
			p.Note(signedLine(line, localizer))
		}
	}
}

// signedLine formats one visit of a signed statement: technician, date, times and parts.
func signedLine(line visit.StatementLine, localizer api.Localizer) string {
	day := line.SetOff
	if day.IsZero() {
		day = line.Arrived
	}
	parts := []string{line.Technician, localizer.Date(day)}
	for _, moment := range []struct {
		word string
		at   time.Time
	}{{"Set off", line.SetOff}, {"Arrived", line.Arrived}, {"Left", line.Left}} {
		if !moment.at.IsZero() {
			parts = append(parts, localizer.Translate(moment.word)+" "+localizer.TimeOfDay(&moment.at, day))
		}
	}
	return strings.Join(append(parts, line.Parts...), " · ")
}
