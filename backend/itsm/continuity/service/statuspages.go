package service

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/site"
)

// statusDays is how many days the portal's status page looks back.
const statusDays = 30

// StatusHTML returns the status page of a site, or of all for "", as an HTML fragment, and the titles of the ongoing outages.
func StatusHTML(v *site.Services, code string, locale i18n.Locale, zone *time.Location) (html string, current []string, err error) {
	r, page := v.NewReadContext().At(code), htmldoc.New(pdf.Options{Locale: locale})
	board := BuildStatusBoard(r, statusDays)
	board.Render(page, site.Localizer{Locale: locale, Location: zone})
	for _, view := range board.Current {
		if !slices.Contains(current, view.Outage.Title) { // an outage can have several entries, for services that differ
			current = append(current, view.Outage.Title)
		}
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

// describe returns the extent and times of an outage as one paragraph.
func (o *OutageView) describe(now time.Time, localizer site.Localizer) string {
	return site.JoinNonEmpty(" ", o.Sentences(now, localizer)...)
}

// Sentences returns a sentence each for an outage's extent, start, expected end and next update on the status page. Those that do not apply
// are empty. If the expected end is missing or has passed, its sentence says that it is unknown.
func (o *OutageView) Sentences(now time.Time, localizer site.Localizer) []string {
	unknownEnd := localizer.Text(i18n.T("continuity.durationUnknown", "We do not yet know when service will be restored."))
	return o.facts(now, unknownEnd, localizer)
}

// facts returns a sentence each for an outage's extent, start, expected end and next update. Those that do not apply are empty, and
// unknownEnd replaces an expected end that is missing or has passed. The services are left out if the title already names them.
func (o *OutageView) facts(now time.Time, unknownEnd string, localizer site.Localizer) []string {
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
		until = unknownEnd
	}
	services := site.JoinTitles(o.Services)
	if services == o.Outage.Title {
		services = ""
	}
	what := site.JoinNonEmpty(": ", localizer.Text(extentLabels[o.Extent].word), services) + "."
	if len(o.Sites) > 0 {
		what += " " + localizer.Text(i18n.T("continuity.outageSites", "Only at: {{.sites}}.", "sites", site.JoinTitles(o.Sites)))
	}
	return []string{
		what, since, until,
		timed(o.NextUpdate, func(at string) i18n.Text {
			return i18n.T("continuity.nextUpdate", "Next update: {{.time}}.", "time", at)
		}),
	}
}

// renderMessages writes the messages of an outage under their times, newest first. The current message stands alone if this device
// lacks the outage's history.
func (o *OutageView) renderMessages(d site.Document, localizer site.Localizer) {
	if len(o.Updates) == 0 {
		d.Markdown(o.Message, true)
	}
	for _, update := range o.Updates {
		d.Note(localizer.Text(i18n.T("status.posted", "Posted: {{.time}}", "time", localizer.DateTime(update.At))))
		d.Markdown(update.Message, true)
	}
}

// plainText returns the current and planned outages as text to read out or paste.
func (b *StatusBoard) plainText(localizer site.Localizer) string {
	paragraphs := []string{localizer.Text(i18n.T("continuity.itStatus", "IT status")) + ", " + localizer.DateTimeWithZone(b.At)}
	for _, view := range slices.Concat(b.Current, b.Coming) {
		paragraphs = append(
			paragraphs,
			site.JoinNonEmpty(
				"\n", view.Outage.Title, view.describe(b.At, localizer), markdown.PlainText(view.Message),
			),
		)
	}
	if len(b.Current) == 0 {
		paragraphs = slices.Insert(paragraphs, 1, localizer.Text(i18n.T("continuity.noOutages", "No known outages.")))
	}
	return strings.Join(paragraphs, "\n\n")
}

// Render writes the current and planned outages, the status and availability of each service, and the past outages.
func (b *StatusBoard) Render(d site.Document, localizer site.Localizer) {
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
		view.renderMessages(d, localizer)
	}
	services := localizer.NewTable(
		i18n.T("continuity.service", "Service"), i18n.T("continuity.status", "Status"),
		i18n.N("continuity.availabilityDays", b.Days, "Availability ({{.count}} day)", "Availability ({{.count}} days)"),
	)
	for _, status := range b.Services {
		row := []string{
			localizer.Term(status.Service.Title),
			extentLabels[status.Extent].sign + " " + localizer.Text(extentLabels[status.Extent].word),
			localizer.Percent(status.Availability),
		}
		services.Rows = append(services.Rows, row)
	}
	if len(b.Services) > 0 {
		d.Heading(localizer.Text(i18n.T("continuity.services", "Services")))
		d.Table(services)
	}
	if len(b.Past) == 0 {
		return
	}
	past := localizer.NewTable(
		i18n.T("continuity.outage", "Outage"), i18n.T("continuity.services", "Services"), i18n.T("continuity.start", "Start"),
		i18n.T("continuity.end", "End"),
	)
	for _, view := range b.Past {
		past.Rows = append(past.Rows, []string{
			view.Outage.Title, site.JoinTitles(view.Services), localizer.DateTime(view.Start), localizer.TimeOfDay(&view.End, view.Start),
		})
	}
	d.Heading(localizer.Text(i18n.T("continuity.pastOutages", "Past outages")))
	d.Table(past)
}
