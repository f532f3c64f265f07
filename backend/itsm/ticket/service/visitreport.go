package service

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// maxPhotos limits the photos in a report.
const maxPhotos = 24

// VisitStart returns the first recorded time of a visit, or nil.
func VisitStart(view *VisitView) *time.Time {
	return cmp.Or(view.SetOff, view.Arrived, view.Left)
}

// JobFacts returns the header fields of a visit report: contact, location, parent record, assets and date. Empty ones are left out.
func JobFacts(visits *JobVisits, localizer site.Localizer, day time.Time) []pdf.Field {
	var facts []pdf.Field
	add := func(name i18n.Text, value string) {
		if value != "" {
			facts = append(facts, pdf.Field{Name: localizer.Text(name), Value: value})
		}
	}
	job := &visits.Job
	if job.Contact != nil {
		add(i18n.T("visit.customer", "Customer"), job.Contact.Name)
		add(i18n.T("visit.phone", "Phone"), job.Contact.Phone)
	}
	add(i18n.T("visit.location", "Location"), job.Place)
	add(i18n.T("visit.address", "Address"), strings.Join(strings.Fields(strings.ReplaceAll(job.Address, "\n", ", ")), " "))
	if job.About != nil {
		add(i18n.T("visit.parent", "Belongs to"), strings.TrimSpace(job.About.Number+" "+job.About.Title))
	}
	devices := make([]string, 0, len(visits.Devices))
	for _, entry := range visits.Devices {
		if !entry.Presumed { // a presumed device does not belong on a signed report
			devices = append(devices, entry.Device.Title)
		}
	}
	add(i18n.T("visit.device", "Device"), strings.Join(devices, ", "))
	add(i18n.T("visit.date", "Date"), localizer.Date(day))
	return facts
}

// PrintTimes prints a table of each visit's times, travel and work, with a total row if there are several. day is the report's date;
// times on any other day are printed with their date.
func PrintTimes(p *pdf.Document, visits *JobVisits, localizer site.Localizer, day time.Time) {
	p.Heading(localizer.Text(i18n.T("visit.timeOnSite", "Time on site")))
	if len(visits.Visits) == 0 {
		p.Note(localizer.Text(i18n.T("visit.none", "No visits have been recorded yet.")))
		return
	}
	table := localizer.NewTable(
		i18n.T("visit.technician", "Technician"), i18n.T("visit.departed", "Departed"), i18n.T("visit.arrived", "Arrived"),
		i18n.T("visit.left", "Left"), i18n.T("visit.travelTime", "Travel time"), i18n.T("visit.workTime", "Work time"),
	)
	for i := range visits.Visits {
		view := &visits.Visits[i]
		table.Rows = append(table.Rows, []string{
			view.Technician.TitleOrEmpty(), localizer.TimeOfDay(view.SetOff, day), localizer.TimeOfDay(view.Arrived, day),
			localizer.TimeOfDay(view.Left, day), localizer.Duration(view.Travel), localizer.Duration(view.Work),
		})
	}
	if len(visits.Visits) > 1 {
		table.Rows = append(table.Rows, []string{
			localizer.Text(i18n.T("visit.total", "Total")), "", "", "", localizer.Duration(visits.Travel), localizer.Duration(visits.Work),
		})
	}
	p.Table(table)
}

// PrintWork prints each technician's description of the work, or else the ticket's resolution.
func PrintWork(p *pdf.Document, files *print.Attachments, state *record.State, visits *JobVisits, localizer site.Localizer) {
	described := slices.DeleteFunc(slices.Clone(visits.Visits), func(view VisitView) bool { return strings.TrimSpace(view.Done) == "" })
	resolution := state.Shown(trait.FieldResolutionText).AsText()
	if len(described) == 0 && resolution == "" {
		return
	}
	p.Heading(localizer.Text(i18n.T("visit.workPerformed", "Work performed")))
	if len(described) == 0 {
		files.PrintText(resolution)
	}
	for _, view := range described {
		if len(described) > 1 {
			p.Byline(view.Technician.TitleOrEmpty(), "")
		}
		files.PrintText(view.Done)
	}
}

// PrintPhotos prints up to maxPhotos images that technicians attached after setting off. It omits signatures, images from requesters
// and internal notes, and those that a text has already shown.
func PrintPhotos(
	v *site.Services, p *pdf.Document, files *print.Attachments, state *record.State, visits *JobVisits, localizer site.Localizer,
) {
	taken := func(f attachment.File) bool {
		return f.Signer == "" && attachment.IsSafeImage(f.Media) && slices.ContainsFunc(visits.Visits, func(view VisitView) bool {
			at := VisitStart(&view)
			return at != nil && view.Technician != nil && view.Technician.ID == f.Origin.Author.String() &&
				!f.Origin.When().Time().Before(at.Truncate(time.Minute))
		})
	}
	var photos []pdf.Picture
	entries := entryfile.Of(state)
	for _, file := range attachment.Of(state) {
		if !entries.Internal(file.ID) && !files.IsPrinted(file.ID) && taken(file) && len(photos) < maxPhotos {
			photos = append(photos, print.For(v).Picture(&file, file.Name, localizer))
		}
	}
	if len(photos) > 0 {
		p.Section(localizer.Text(i18n.T("visit.photos", "Photos")))
		p.Pictures(photos)
	}
}

// PrintSignatures prints a job's signatures. If a visit's times, parts or description of the work were edited after one, it also prints
// the times and parts that were originally signed.
func PrintSignatures(v *site.Services, p *pdf.Document, state *record.State, visits *JobVisits, localizer site.Localizer) {
	for i, signature := range visits.Signatures {
		if i == 0 {
			p.Section(localizer.Text(i18n.T("visit.signature", "Signature")))
		}
		id, err := site.ParseID(signature.Item)
		file, there := attachment.Find(state, id)
		if err != nil || !there {
			continue
		}
		p.Signature(print.For(v).Picture(&file, signature.Signer+", "+localizer.DateTime(signature.At), localizer))
		if signature.Valid {
			continue
		}
		p.Note(localizer.Text(i18n.T(
			"visit.editedAfterSignature", "Times, parts or the work performed were edited after this signature. The following was signed:",
		)))
		for _, line := range visit.ParseStatement(file.Signed) {
			p.Note(signedLine(line, localizer))
		}
	}
}

// signedLine formats one visit of a signed statement: technician, date, times and parts.
func signedLine(line visit.StatementLine, localizer site.Localizer) string {
	day := line.SetOff
	if day.IsZero() {
		day = line.Arrived
	}
	parts := []string{line.Technician, localizer.Date(day)}
	for _, moment := range []struct {
		label i18n.Text
		at    time.Time
	}{
		{i18n.T("visit.departed", "Departed"), line.SetOff}, {i18n.T("visit.arrived", "Arrived"), line.Arrived},
		{i18n.T("visit.left", "Left"), line.Left},
	} {
		if !moment.at.IsZero() {
			parts = append(parts, localizer.Text(moment.label)+" "+localizer.TimeOfDay(&moment.at, day))
		}
	}
	return strings.Join(append(parts, line.Parts...), " · ")
}

// PrintVisitReport returns a file name and a PDF of all visits for a job, with times, work done, parts, photos and signatures.
func PrintVisitReport(v *site.Services, p *pdf.Document, state *record.State, localizer site.Localizer) (string, *pdf.Document, error) {
	visits, err := BuildJobVisits(v, state)
	if err != nil {
		return "", nil, err
	}
	day := v.Now()
	if len(visits.Visits) > 0 {
		if first := visits.Visits[0]; VisitStart(&first) != nil {
			day = *VisitStart(&first)
		}
	}
	p.Title(strings.TrimSpace(localizer.Text(i18n.T("visit.report", "Visit report"))+" "+v.NumberOf(state)), visits.Job.Title)
	p.Fields(JobFacts(&visits, localizer, day))
	files := print.For(v).Attachments(p, []*record.State{state}, localizer, false)
	if text := state.Shown(trait.FieldDescription).AsText(); text != "" {
		p.Heading(localizer.Text(i18n.T("visit.description", "Reported issue")))
		files.PrintText(v.Desk.FormOf(state).Display(text, localizer.Locale))
	}
	PrintTimes(p, &visits, localizer, day)
	PrintTimeEntries(p, &visits, localizer)
	PrintWork(p, files, state, &visits, localizer)
	if len(visits.Parts) > 0 {
		p.Heading(localizer.Text(i18n.T("visit.partsUsed", "Parts used")))
		table := localizer.NewTable(i18n.T("visit.quantity", "Quantity"), i18n.T("visit.part", "Part"))
		for _, text := range visits.Parts {
			amount, name, _ := strings.Cut(text, " × ")
			if value, err := strconv.ParseFloat(amount, 64); err == nil {
				if _, decimals, isFraction := strings.Cut(amount, "."); isFraction {
					amount = localizer.Number(value, len(decimals))
				}
			}
			table.Rows = append(table.Rows, []string{amount, name})
		}
		p.Table(table)
	}
	PrintPhotos(v, p, files, state, &visits, localizer)
	PrintSignatures(v, p, state, &visits, localizer)
	return v.NumberOf(state) + " " + visits.Job.Title + " " + day.In(localizer.Location).Format(time.DateOnly), p, nil
}
