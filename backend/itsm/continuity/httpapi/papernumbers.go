package httpapi

import (
	"context"
	"crypto/rand"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerPaperNumbers adds the routes that say who issues ticket numbers on paper, and print a sheet of them.
func (s routes) registerPaperNumbers(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/numbers", "number-keeper", "Get who issues paper ticket numbers at this site",
		web.WithoutInput(s.Server, continuityservice.GetPaperNumberIssuer),
	)
	web.HandleDownload(
		router, "/continuity/numbers/labels", "paper-numbers", "Print a new sheet of paper ticket numbers", site.MediaPDF,
		web.WithDocument(s.Server, printPaperNumbers),
	)
}

// printPaperNumbers generates a new random batch of paper ticket numbers and returns them as a PDF of label sheets. Each number is on three
// labels: for the requester, for the paper form and for the faulty device. Nothing is saved.
func printPaperNumbers(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	const pages = 3
	var lot [5]byte
	if _, err := rand.Read(lot[:]); err != nil {
		return nil, err
	}
	sheet := site.LabelSheet("L7160")
	var labels []pdf.Label
	for _, number := range plan.PaperNumbers(r.Actor.Site, lot, pages*sheet.Down) {
		for _, name := range []i18n.Text{
			i18n.T("continuity.labelForRequester", "For the requester"), i18n.T("continuity.labelForForm", "For the paper form"),
			i18n.T("continuity.labelForDevice", "For the device"),
		} {
			labels = append(labels, pdf.Label{Code: number, Name: localizer.Text(name)})
		}
	}
	letter := pdf.Options{
		Title: localizer.Text(i18n.T("continuity.labels", "Labels")), Locale: localizer.Locale, Printed: r.AsOf.In(localizer.Location),
	}
	p, err := pdf.Labels(letter, sheet, 0, labels)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(letter.Title, p)
}
