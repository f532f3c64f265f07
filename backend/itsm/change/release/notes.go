package release

import "strings"

// Content is what a release brings.
type Content struct {
	Changes []Item
	Fixes   []Item // problems
	Outage  []Item // those changes during which people notice it
}

// Item is a record that a release contains.
type Item struct{ Number, Title, Reason string }

// Headings are the words between which the parts of notes stand, in the language of whoever reads them.
type Headings struct{ New, Solved, Outage string }

// Notes drafts what people are told of a release, in Markdown, from what it contains. Somebody goes over it before it is sent.
func Notes(content Content, words Headings) string {
	var parts []string
	add := func(heading string, items []Item) {
		if len(items) == 0 {
			return
		}
		lines := make([]string, 0, len(items)+1)
		lines = append(lines, "## "+heading+"\n")
		for _, item := range items {
			line := "- " + item.Title
			if reason := firstLine(item.Reason); reason != "" {
				line += ": " + reason
			}
			if item.Number != "" {
				line += " (" + item.Number + ")"
			}
			lines = append(lines, line)
		}
		parts = append(parts, strings.Join(lines, "\n"))
	}
	add(words.New, content.Changes)
	add(words.Solved, content.Fixes)
	add(words.Outage, content.Outage)
	return strings.Join(parts, "\n\n")
}

// firstLine gives the first line of a text that says something.
func firstLine(text string) string {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(strings.TrimLeft(line, "#-* ")); line != "" {
			return line
		}
	}
	return ""
}
