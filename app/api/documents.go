package api

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
)

const MediaHTML = "text/html"

// Document is a PDF or an HTML page that is being written.
type Document interface {
	Title(what, title string)
	Contents(titles []string)
	Chapter(what, title string)
	Heading(text string)
	Text(text string)
	Note(text string)
	Markdown(source string, breaks bool)
	Table(table pdf.Table)
	Poster(headline string, texts ...string)
}

// localizedInput is an operation input that embeds LocaleParams.
type localizedInput interface {
	Localizer(*Services) (Localizer, error)
}

// WithDocument adapts a function that writes a file to a download handler. It supplies a ReadContext and a Localizer, and converts
// errors, including the record cache's, to Failures.
func WithDocument[I localizedInput](
	s *Server, write func(context.Context, *ReadContext, I, Localizer) (*huma.StreamResponse, error),
) func(context.Context, I) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in I) (*huma.StreamResponse, error) {
		v, err := s.Services(ctx, "api.laidOut")
		if err != nil {
			return nil, ProblemFrom(err)
		}
		localizer, err := in.Localizer(v)
		if err != nil {
			return nil, ProblemFrom(err)
		}
		r := v.NewReadContext()
		file, err := write(ctx, r, in, localizer)
		if err := cmp.Or(r.Cache.Err(), err); err != nil {
			return nil, ProblemFrom(err)
		}
		return file, nil
	}
}

// DownloadBytes returns a response that sends content as a file with the given name.
func DownloadBytes(media, name string, content []byte) *huma.StreamResponse {
	return Download(media, name, func(_ context.Context, w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// NewTable returns an empty table with translated headings.
func (l Localizer) NewTable(headings ...i18n.Text) pdf.Table {
	var table pdf.Table
	for _, heading := range headings {
		table.Headings = append(table.Headings, l.Text(heading))
	}
	return table
}

// Labelled returns "name: value" with the name translated, or "" if value is empty.
func (l Localizer) Labelled(name i18n.Text, value string) string {
	if value == "" {
		return ""
	}
	return l.Text(name) + ": " + value
}

// JoinNonEmpty joins the texts that are not empty with a separator. A slice that is passed as texts is filtered in place.
func JoinNonEmpty(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
}

// JoinTitles joins the records' non-empty titles with commas.
func JoinTitles(refs []Ref) string {
	titles := make([]string, len(refs))
	for i := range refs {
		titles[i] = refs[i].Title
	}
	return JoinNonEmpty(", ", titles...)
}

// TitleOrEmpty returns the record's title, or "" if ref is nil.
func (ref *Ref) TitleOrEmpty() string {
	if ref == nil {
		return ""
	}
	return ref.Title
}

// Localized supplies a Localizer to a handler. The time zone defaults to the site's, so that colleagues get the same metrics wherever
// they are.
func Localized[I localizedInput, O any](
	handle func(context.Context, *ReadContext, I, Localizer) (O, error),
) func(context.Context, *ReadContext, I) (O, error) {
	return func(ctx context.Context, r *ReadContext, in I) (out O, err error) {
		localizer, err := in.Localizer(r.Services)
		if err != nil {
			return out, err
		}
		return handle(ctx, r, in, localizer)
	}
}

// LocalizedByID is the input of an operation that takes a record id and locale parameters.
type LocalizedByID struct {
	ByID
	LocaleParams
}
