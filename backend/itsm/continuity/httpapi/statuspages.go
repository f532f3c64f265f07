package httpapi

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/outage"
)

// statusDays is how many days the portal's status page looks back.
const statusDays = 30

// StatusHTML returns the status page as an HTML fragment, and the titles of the ongoing outages.
func StatusHTML(v *api.Services, german bool, zone *time.Location) (html string, current []string, err error) {
	r, page := v.NewReading(), htmldoc.New(pdf.Letter{German: german})
	board := buildStatusBoard(r, statusDays)
	board.render(page, api.Localizer{German: german, Location: zone}, true)
	for _, one := range board.Current {
		current = append(current, one.Outage.Title)
	}
	return page.Body(), current, r.Shelf.Err()
}

// extentLabels pairs each label with a symbol, since the printed page has no colours.
var extentLabels = map[string]struct{ sign, word string }{
	extentOperational: {"✓", "Works"}, outage.Impaired: {"△", "Works in part"}, outage.Maintenance: {"◇", "Maintenance"}, outage.Down: {"✗", "Does not work"},
}

// describe returns the extent and times of an outage as sentences.
func (o *OutageView) describe(now time.Time, reader api.Localizer) string {
	timed := func(words string, at time.Time) string {
		if at.IsZero() {
			return ""
		}
		return fmt.Sprintf(reader.Translate(words), reader.TimeOfDay(&at, now))
	}
	since, until := timed("Since %s.", o.Start), timed("Expected back: %s.", o.Expected)
	if !(outage.Outage{From: o.Start}).Lasts(now) {
		since = timed("Planned from %s.", o.Start)
	}
	if o.Expected.Before(now) {
		until = reader.Translate("We do not know yet how long it takes.")
	}
	return api.JoinNonEmpty(" ", api.JoinNonEmpty(": ", reader.Translate(extentLabels[o.Extent].word), api.JoinTitles(o.Services))+".", since, until, timed("Next update: %s.", o.NextUpdate))
}

func (b *StatusBoard) plainText(reader api.Localizer) string {
	paragraphs := []string{reader.Translate("IT status") + ", " + reader.DateTimeWithZone(b.At)}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		paragraphs = append(paragraphs, api.JoinNonEmpty("\n", one.Outage.Title, one.describe(b.At, reader), strings.NewReplacer("**", "", "`", "").Replace(one.Message)))
	}
	if len(b.Current) == 0 {
		paragraphs = slices.Insert(paragraphs, 1, reader.Translate("No outage is known."))
	}
	return strings.Join(paragraphs, "\n\n")
}

// render writes the current status. If history is true, it adds availability and past outages.
func (b *StatusBoard) render(d api.Document, reader api.Localizer, history bool) {
	d.Title(reader.Labelled("As of", reader.DateTimeWithZone(b.At)), reader.Translate("IT status"))
	if len(b.Current) == 0 {
		d.Heading(extentLabels[extentOperational].sign + " " + reader.Translate("No outage is known."))
	}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		d.Heading(extentLabels[one.Extent].sign + " " + one.Outage.Title)
		d.Text(one.describe(b.At, reader))
		d.Markdown(one.Message, true)
	}
	services := reader.NewTable("Service", "Status")
	if history {
		services.Headings = append(services.Headings, fmt.Sprintf(reader.Translate("Available in %d days"), b.Days))
	}
	for _, one := range b.Services {
		row := []string{one.Service.Title, extentLabels[one.Extent].sign + " " + reader.Translate(extentLabels[one.Extent].word), reader.Percent(one.Availability)}
		services.Rows = append(services.Rows, row[:len(services.Headings)])
	}
	if len(b.Services) > 0 {
		d.Heading(reader.Translate("Services"))
		d.Table(services)
	}
	if !history || len(b.Past) == 0 {
		return
	}
	past := reader.NewTable("Outage", "Services", "Start", "End")
	for _, one := range b.Past {
		past.Rows = append(past.Rows, []string{one.Outage.Title, api.JoinTitles(one.Services), reader.DateTime(one.Start), reader.TimeOfDay(&one.End, one.Start)})
	}
	d.Heading(reader.Translate("Past outages"))
	d.Table(past)
}

func downloadStatusHTML(_ context.Context, r *api.Reading, in *statusInput, reader api.Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(reader.Translate("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	page := htmldoc.New(letter)
	buildStatusBoard(r, in.Days).render(page, reader, true)
	return api.Download(api.MediaHTML, "status.html", func(_ context.Context, w io.Writer) error { return page.Write(w) }), nil
}

func downloadStatusPDF(_ context.Context, r *api.Reading, _ *api.Reader, reader api.Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(reader.Translate("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	letter.Large = true
	p := pdf.New(letter)
	buildStatusBoard(r, 1).render(p, reader, false)
	return api.DownloadPDF(letter.Title, p)
}
