package httpapi

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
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
	name, p, err := printVisitReport(v, p, state, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}

// printVisitReport returns a file name and a PDF of all visits for a job, with times, work done, parts, photos and signatures.
func printVisitReport(v *site.Services, p *pdf.Document, state *record.State, localizer site.Localizer) (string, *pdf.Document, error) {
	visits, err := ticketservice.BuildJobVisits(v, state)
	if err != nil {
		return "", nil, err
	}
	day := v.Now()
	if len(visits.Visits) > 0 {
		if first := visits.Visits[0]; ticketservice.VisitStart(&first) != nil {
			day = *ticketservice.VisitStart(&first)
		}
	}
	p.Title(strings.TrimSpace(localizer.Text(i18n.T("visit.report", "Visit report"))+" "+v.NumberOf(state)), visits.Job.Title)
	p.Fields(ticketservice.JobFacts(&visits, localizer, day))
	if text := state.Shown(trait.FieldDescription).AsText(); text != "" {
		p.Heading(localizer.Text(i18n.T("visit.description", "Reported issue")))
		p.Markdown(v.Desk.Approvals().FormOf(state).Display(text, localizer.Locale), true)
	}
	ticketservice.PrintTimes(p, &visits, localizer, day)
	ticketservice.PrintTimeEntries(p, &visits, localizer)
	ticketservice.PrintWork(v, p, state, &visits, localizer)
	if len(visits.Parts) > 0 {
		p.Heading(localizer.Text(i18n.T("visit.partsUsed", "Parts used")))
		table := pdf.Table{
			Headings: []string{localizer.Text(i18n.T("visit.quantity", "Quantity")), localizer.Text(i18n.T("visit.part", "Part"))},
		}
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
	ticketservice.PrintPhotos(v, p, state, &visits, localizer)
	ticketservice.PrintSignatures(v, p, state, &visits, localizer)
	return v.NumberOf(state) + " " + visits.Job.Title + " " + day.In(localizer.Location).Format(time.DateOnly), p, nil
}
