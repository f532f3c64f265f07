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

const mediaHTML = "text/html"

// document is paper, or a page for a browser.
type document interface {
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
	speech(*Services) (speech, error)
}

// laidOut makes an operation of what writes a file from a reading.
func laidOut[I addressed](
	s *server, writes func(*reading, context.Context, I, speech) (*huma.StreamResponse, error),
) func(context.Context, I) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in I) (*huma.StreamResponse, error) {
		v, err := s.services("api.laidOut")
		if err != nil {
			return nil, problemOf(err)
		}
		reader, err := in.speech(v)
		if err != nil {
			return nil, problemOf(err)
		}
		r := v.reading()
		file, err := writes(r, ctx, in, reader)
		if err := cmp.Or(r.shelf.Err(), err); err != nil {
			return nil, problemOf(err)
		}
		return file, nil
	}
}

func downloadOf(media, name string, content []byte) *huma.StreamResponse {
	return download(media, name, func(_ context.Context, w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// table gives an empty one with its headings in the reader's words.
func (s speech) table(headings ...string) pdf.Table {
	for i := range headings {
		headings[i] = s.say(headings[i])
	}
	return pdf.Table{Headings: headings}
}

// fact gives a value behind its name; nothing where there is none.
func (s speech) fact(name, value string) string {
	if value == "" {
		return ""
	}
	return s.say(name) + ": " + value
}

// joinFilled joins those of some texts that say anything.
func joinFilled(between string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), between)
}

func titlesOf(refs []Ref) string {
	titles := make([]string, len(refs))
	for i := range refs {
		titles[i] = refs[i].Title
	}
	return joinFilled(", ", titles...)
}

// name gives what a record is called; "" for none.
func (ref *Ref) name() string {
	if ref == nil {
		return ""
	}
	return ref.Title
}
