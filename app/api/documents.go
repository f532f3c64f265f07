package api

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/pdf"
)

const MediaHTML = "text/html"

// Document is paper, or a page for a browser.
type Document interface {
	Title(what, title string)
	Contents(titles []string)
	Chapter(what, title string)
	Heading(text string)
	Text(text string)
	Note(text string)
	Markdown(source string, breaks bool)
	Table(table pdf.Table)
}

// addressed is the input of an operation that has a Reader.
type addressed interface {
	Localizer(*Services) (Localizer, error)
}

// WithDocument makes an operation of what writes a file from a reading.
func WithDocument[I addressed](
	s *Server, writes func(context.Context, *Reading, I, Localizer) (*huma.StreamResponse, error),
) func(context.Context, I) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in I) (*huma.StreamResponse, error) {
		v, err := s.Services("api.laidOut")
		if err != nil {
			return nil, ProblemFrom(err)
		}
		reader, err := in.Localizer(v)
		if err != nil {
			return nil, ProblemFrom(err)
		}
		r := v.NewReading()
		file, err := writes(ctx, r, in, reader)
		if err := cmp.Or(r.Shelf.Err(), err); err != nil {
			return nil, ProblemFrom(err)
		}
		return file, nil
	}
}

func DownloadBytes(media, name string, content []byte) *huma.StreamResponse {
	return Download(media, name, func(_ context.Context, w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// NewTable gives an empty one with its headings in the reader's words.
func (s Localizer) NewTable(headings ...string) pdf.Table {
	for i := range headings {
		headings[i] = s.Translate(headings[i])
	}
	return pdf.Table{Headings: headings}
}

// Labelled gives a value behind its name; nothing where there is none.
func (s Localizer) Labelled(name, value string) string {
	if value == "" {
		return ""
	}
	return s.Translate(name) + ": " + value
}

// JoinNonEmpty joins those of some texts that say anything.
func JoinNonEmpty(between string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), between)
}

func JoinTitles(refs []Ref) string {
	titles := make([]string, len(refs))
	for i := range refs {
		titles[i] = refs[i].Title
	}
	return JoinNonEmpty(", ", titles...)
}

// TitleOrEmpty gives what a record is called; "" for none.
func (ref *Ref) TitleOrEmpty() string {
	if ref == nil {
		return ""
	}
	return ref.Title
}

// Localized hands an operation its reader, whose days are the site's unless they say otherwise: colleagues get the same figures wherever they are.
func Localized[I addressed, O any](answers func(context.Context, *Reading, I, Localizer) (O, error)) func(context.Context, *Reading, I) (O, error) {
	return func(ctx context.Context, r *Reading, in I) (out O, err error) {
		reader, err := in.Localizer(r.Services)
		if err != nil {
			return out, err
		}
		return answers(ctx, r, in, reader)
	}
}

type LocalizedByID struct {
	ByID
	Reader
}
