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

// instant is moment with its zone, for who reads it elsewhere.
func (s speech) instant(at time.Time) string { return s.moment(at) + " " + s.zone.String() }

// facts gives what is known of an outage, in sentences.
func (o *OutageView) facts(now time.Time, reader speech) string {
	timed := func(words string, at time.Time) string {
		if at.IsZero() {
			return ""
		}
		return fmt.Sprintf(reader.say(words), reader.clock(&at, now))
	}
	since, until := timed("Since %s.", o.Start), timed("Expected back: %s.", o.Expected)
	if !(outage.Outage{From: o.Start}).Lasts(now) {
		since = timed("Planned from %s.", o.Start)
	}
	if o.Expected.Before(now) {
		until = reader.say("We do not know yet how long it takes.")
	}
	return joinFilled(" ", joinFilled(": ", reader.say(extents[o.Extent].word), titlesOf(o.Services))+".", since, until, timed("Next update: %s.", o.NextUpdate))
}

func (b *StatusBoard) toReadOut(reader speech) string {
	paragraphs := []string{reader.say("IT status") + ", " + reader.instant(b.At)}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		paragraphs = append(paragraphs, joinFilled("\n", one.Outage.Title, one.facts(b.At, reader), strings.NewReplacer("**", "", "`", "").Replace(one.Message)))
	}
	if len(b.Current) == 0 {
		paragraphs = slices.Insert(paragraphs, 1, reader.say("No outage is known."))
	}
	return strings.Join(paragraphs, "\n\n")
}

// layOut writes how it stands now; with history also how it went.
func (b *StatusBoard) layOut(d document, reader speech, history bool) {
	d.Title(reader.fact("As of", reader.instant(b.At)), reader.say("IT status"))
	if len(b.Current) == 0 {
		d.Heading(extents[works].sign + " " + reader.say("No outage is known."))
	}
	for _, one := range slices.Concat(b.Current, b.Coming) {
		d.Heading(extents[one.Extent].sign + " " + one.Outage.Title)
		d.Text(one.facts(b.At, reader))
		d.Markdown(one.Message, true)
	}
	services := reader.table("Service", "Status")
	if history {
		services.Headings = append(services.Headings, fmt.Sprintf(reader.say("Available in %d days"), b.Days))
	}
	for _, one := range b.Services {
		row := []string{one.Service.Title, extents[one.Extent].sign + " " + reader.say(extents[one.Extent].word), reader.percent(one.Availability)}
		services.Rows = append(services.Rows, row[:len(services.Headings)])
	}
	if len(b.Services) > 0 {
		d.Heading(reader.say("Services"))
		d.Table(services)
	}
	if !history || len(b.Past) == 0 {
		return
	}
	past := reader.table("Outage", "Services", "Start", "End")
	for _, one := range b.Past {
		past.Rows = append(past.Rows, []string{one.Outage.Title, titlesOf(one.Services), reader.moment(one.Start), reader.clock(&one.End, one.Start)})
	}
	d.Heading(reader.say("Past outages"))
	d.Table(past)
}

func (s speech) percent(share *float64) string {
	if share == nil {
		return "–"
	}
	figure := strconv.FormatFloat(*share, 'f', 3, 64) + " %"
	if s.german {
		return strings.Replace(figure, ".", ",", 1)
	}
	return figure
}

func (r *reading) statusPage(_ context.Context, in *statusInput, reader speech) (*huma.StreamResponse, error) {
	letter, err := r.letter(reader.say("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	page := htmldoc.New(letter)
	r.statusBoard(in.Days).layOut(page, reader, true)
	return download(mediaHTML, "status.html", func(_ context.Context, w io.Writer) error { return page.Write(w) }), nil
}

func (r *reading) statusPaper(_ context.Context, _ *Reader, reader speech) (*huma.StreamResponse, error) {
	letter, err := r.letter(reader.say("IT status"), "", reader)
	if err != nil {
		return nil, err
	}
	letter.Large = true
	p := pdf.New(letter)
	r.statusBoard(1).layOut(p, reader, false)
	return printed(letter.Title, p)
}
