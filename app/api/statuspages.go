package api

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/outage"
)

// extents have a sign beside their word: a door has no colours.
var extents = map[string]struct{ sign, word string }{
	works: {"✓", "Works"}, outage.Impaired: {"△", "Works in part"}, outage.Maintenance: {"◇", "Maintenance"}, outage.Down: {"✗", "Does not work"},
}

// DateTimeWithZone is moment with its zone, for who reads it elsewhere.
func (s Localizer) DateTimeWithZone(at time.Time) string {
	return s.DateTime(at) + " " + s.Location.String()
}

// facts gives what is known of an outage, in sentences.
func (o *OutageView) facts(now time.Time, reader Localizer) string {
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
	return JoinNonEmpty(" ", JoinNonEmpty(": ", reader.Translate(extents[o.Extent].word), JoinTitles(o.Services))+".", since, until, timed("Next update: %s.", o.NextUpdate))
}

func (b *StatusBoard) toReadOut(reader Localizer) string {
	paragraphs := []string{reader.Translate("IT status") + ", " + reader.DateTimeWithZone(b.At)}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		paragraphs = append(paragraphs, JoinNonEmpty("\n", one.Outage.Title, one.facts(b.At, reader), strings.NewReplacer("**", "", "`", "").Replace(one.Message)))
	}
	if len(b.Current) == 0 {
		paragraphs = slices.Insert(paragraphs, 1, reader.Translate("No outage is known."))
	}
	return strings.Join(paragraphs, "\n\n")
}

// layOut writes how it stands now; with history also how it went.
func (b *StatusBoard) layOut(d document, reader Localizer, history bool) {
	d.Title(reader.Labelled("As of", reader.DateTimeWithZone(b.At)), reader.Translate("IT status"))
	if len(b.Current) == 0 {
		d.Heading(extents[works].sign + " " + reader.Translate("No outage is known."))
	}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		d.Heading(extents[one.Extent].sign + " " + one.Outage.Title)
		d.Text(one.facts(b.At, reader))
		d.Markdown(one.Message, true)
	}
	services := reader.NewTable("Service", "Status")
	if history {
		services.Headings = append(services.Headings, fmt.Sprintf(reader.Translate("Available in %d days"), b.Days))
	}
	for _, one := range b.Services {
		row := []string{one.Service.Title, extents[one.Extent].sign + " " + reader.Translate(extents[one.Extent].word), reader.percent(one.Availability)}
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
		past.Rows = append(past.Rows, []string{one.Outage.Title, JoinTitles(one.Services), reader.DateTime(one.Start), reader.TimeOfDay(&one.End, one.Start)})
	}
	d.Heading(reader.Translate("Past outages"))
	d.Table(past)
}

func (s Localizer) percent(share *float64) string {
	if share == nil {
		return "–"
	}
	figure := strconv.FormatFloat(*share, 'f', 3, 64) + " %"
	if s.german {
		return strings.Replace(figure, ".", ",", 1)
	}
	return figure
}

func (r *Reading) statusPage(_ context.Context, in *statusInput, reader Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(reader.Translate("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	page := htmldoc.New(letter)
	r.statusBoard(in.Days).layOut(page, reader, true)
	return download(mediaHTML, "status.html", func(_ context.Context, w io.Writer) error { return page.Write(w) }), nil
}

func (r *Reading) statusPaper(_ context.Context, _ *Reader, reader Localizer) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(reader.Translate("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	letter.Large = true
	p := pdf.New(letter)
	r.statusBoard(1).layOut(p, reader, false)
	return DownloadPDF(letter.Title, p)
}
