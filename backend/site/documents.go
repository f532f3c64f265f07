package site

import (
	"slices"
	"strings"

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

const MediaPDF = "application/pdf"
