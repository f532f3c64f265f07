package site

import (
	"strings"

	"holdfast/backend/format/markdown"
)

// Runbook is a published runbook, rendered.
type Runbook struct {
	Path  string `json:"path"`
	Title string `json:"title"`
	HTML  string `json:"html"`
	Text  string `json:"-"` // Markdown without the front matter
}

// TextBelowTitle returns the text without a first heading that repeats the title, for documents that print the title themselves.
// Only the end of the title has to match, because those of built-in runbooks have a prefix.
func (r Runbook) TextBelowTitle() string {
	first, rest, _ := strings.Cut(strings.TrimLeft(r.Text, "\n"), "\n")
	if strings.HasPrefix(first, "# ") && strings.HasSuffix(r.Title, strings.TrimSpace(markdown.PlainText(first))) {
		return rest
	}
	return r.Text
}

// Runbooks lists all published runbooks.
type Runbooks struct {
	Runbooks []Runbook `json:"runbooks"`
}
