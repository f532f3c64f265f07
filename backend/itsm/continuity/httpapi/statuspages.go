package httpapi

import (
	"context"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/outage"
)

// statusDays is how many days the portal's status page looks back.
const statusDays = 30

// StatusHTML returns the status page as an HTML fragment, and the titles of the ongoing outages.
func StatusHTML(v *api.Services, locale i18n.Locale, zone *time.Location) (html string, current []string, err error) {
	r, page := v.NewReadContext(), htmldoc.New(pdf.Options{Locale: locale})
	board := buildStatusBoard(r, statusDays)
	board.render(page, api.Localizer{Locale: locale, Location: zone}, true)
	for _, view := range board.Current {
		current = append(current, view.Outage.Title)
	}
	return page.Body(), current, r.Cache.Err()
}

// extentLabels pairs each label with a symbol, since the printed page has no colours.
var extentLabels = map[string]struct {
	sign string
	word i18n.Text
}{
	extentOperational:  {"✓", i18n.T("continuity.operational", "Operational")},
	outage.Impaired:    {"△", i18n.T("continuity.degraded", "Degraded")},
	outage.Maintenance: {"◇", i18n.T("continuity.maintenance", "Maintenance")},
	outage.Down:        {"✗", i18n.T("continuity.unavailable", "Unavailable")},
}

// describe returns the extent and times of an outage as sentences.
func (o *OutageView) describe(now time.Time, localizer api.Localizer) string {
	timed := func(at time.Time, sentence func(at string) i18n.Text) string {
		if at.IsZero() {
			return ""
		}
		return localizer.Text(sentence(localizer.TimeOfDay(&at, now)))
	}
	since := timed(o.Start, func(at string) i18n.Text { return i18n.T("continuity.outageSince", "Since {{.time}}.", "time", at) })
	until := timed(o.Expected, func(at string) i18n.Text {
		return i18n.T("continuity.outageExpectedEnd", "Expected until {{.time}}.", "time", at)
	})
	if !(outage.Outage{From: o.Start}).IsOngoing(now) {
		since = timed(o.Start, func(at string) i18n.Text {
			return i18n.T("continuity.outagePlanned", "Planned from {{.time}}.", "time", at)
		})
	}
	if o.Expected.Before(now) {
		until = localizer.Text(i18n.T("continuity.durationUnknown", "We do not yet know when service will be restored."))
	}
	return api.JoinNonEmpty(
		" ", api.JoinNonEmpty(": ", localizer.Text(extentLabels[o.Extent].word), api.JoinTitles(o.Services))+".", since, until,
		timed(o.NextUpdate, func(at string) i18n.Text {
			return i18n.T("continuity.nextUpdate", "Next update: {{.time}}.", "time", at)
		}),
	)
}

// plainText returns the current and planned outages as text to read out or paste.
func (b *StatusBoard) plainText(localizer api.Localizer) string {
	paragraphs := []string{localizer.Text(i18n.T("continuity.itStatus", "IT status")) + ", " + localizer.DateTimeWithZone(b.At)}
	for _, view := range slices.Concat(b.Current, b.Coming) {
		paragraphs = append(
			paragraphs,
			api.JoinNonEmpty(
				"\n", view.Outage.Title, view.describe(b.At, localizer), strings.NewReplacer("**", "", "`", "").Replace(view.Message),
			),
		)
	}
	if len(b.Current) == 0 {
		paragraphs = slices.Insert(paragraphs, 1, localizer.Text(i18n.T("continuity.noOutages", "No known outages.")))
	}
	return strings.Join(paragraphs, "\n\n")
}

// render writes the current status. If history is true, it adds availability and past outages.
func (b *StatusBoard) render(d api.Document, localizer api.Localizer, history bool) {
	d.Title(
		localizer.Labelled(i18n.T("continuity.asOf", "As of"), localizer.DateTimeWithZone(b.At)),
		localizer.Text(i18n.T("continuity.itStatus", "IT status")),
	)
	if len(b.Current) == 0 {
		d.Heading(extentLabels[extentOperational].sign + " " + localizer.Text(i18n.T("continuity.noOutages", "No known outages.")))
	}
	for _, view := range slices.Concat(b.Current, b.Coming) {
		d.Heading(extentLabels[view.Extent].sign + " " + view.Outage.Title)
		d.Text(view.describe(b.At, localizer))
		d.Markdown(view.Message, true)
	}
	services := localizer.NewTable(i18n.T("continuity.service", "Service"), i18n.T("continuity.status", "Status"))
	if history {
		services.Headings = append(
			services.Headings,
			localizer.Text(i18n.N(
				"continuity.availabilityDays", b.Days, "Availability ({{.count}} day)", "Availability ({{.count}} days)",
			)),
		)
	}
	for _, status := range b.Services {
		row := []string{
			status.Service.Title, extentLabels[status.Extent].sign + " " + localizer.Text(extentLabels[status.Extent].word),
			localizer.Percent(status.Availability),
		}
		services.Rows = append(services.Rows, row[:len(services.Headings)])
	}
	if len(b.Services) > 0 {
		d.Heading(localizer.Text(i18n.T("continuity.services", "Services")))
		d.Table(services)
	}
	if !history || len(b.Past) == 0 {
		return
	}
	past := localizer.NewTable(
		i18n.T("continuity.outage", "Outage"), i18n.T("continuity.services", "Services"), i18n.T("continuity.start", "Start"),
		i18n.T("continuity.end", "End"),
	)
	for _, view := range b.Past {
		past.Rows = append(past.Rows, []string{
			view.Outage.Title, api.JoinTitles(view.Services), localizer.DateTime(view.Start), localizer.TimeOfDay(&view.End, view.Start),
		})
	}
	d.Heading(localizer.Text(i18n.T("continuity.pastOutages", "Past outages")))
	d.Table(past)
}

// downloadStatusHTML returns the status page as an HTML file, with the availability and the outages of the last in.Days days.
func downloadStatusHTML(_ context.Context, r *api.ReadContext, in *statusInput, localizer api.Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(localizer.Text(i18n.T("continuity.itStatus", "IT status")), "", localizer)
	if err != nil {
		return nil, err
	}
	page := htmldoc.New(letter)
	buildStatusBoard(r, in.Days).render(page, localizer, true)
	return api.Download(api.MediaHTML, "status.html", func(_ context.Context, w io.Writer) error { return page.Write(w) }), nil
}

// downloadStatusPDF returns the current service status as a large-print PDF, without availability or past outages.
func downloadStatusPDF(_ context.Context, r *api.ReadContext, _ *api.LocaleParams, localizer api.Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(localizer.Text(i18n.T("continuity.itStatus", "IT status")), "", localizer)
	if err != nil {
		return nil, err
	}
	letter.Large = true
	p := pdf.New(letter)
	buildStatusBoard(r, 1).render(p, localizer, false)
	return api.DownloadPDF(letter.Title, p)
}
