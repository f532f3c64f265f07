package exchange

import (
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/knowledge"
)

// isArticleText reports whether a field is the text of an article, which takes any number of columns, such as a symptom and a solution.
func isArticleText(kind *record.Kind, field string) bool {
	return kind.Name == knowledge.Article && field == knowledge.FieldBody
}

// articleText returns the Markdown of the row's different texts. If there are several, each follows its column's heading.
func (t *Table) articleText(cells []string) string {
	var texts, sections []string
	for i, target := range t.targets {
		if text := t.toMarkdown(strings.TrimSpace(cells[i])); isArticleText(t.kind, target) && text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
			sections = append(sections, "## "+markdown.Escape(sectionHeading(t.Headings[i]))+"\n\n"+text)
		}
	}
	if len(texts) == 1 {
		return texts[0]
	}
	return strings.Join(sections, "\n\n")
}

// sectionHeading returns "Resolution notes" for a heading such as resolution_notes, and leaves ordinary words as they are.
func sectionHeading(heading string) string {
	words := []rune(strings.Join(vocabulary.Words(heading), " "))
	if len(words) == 0 || strings.ContainsFunc(heading, func(r rune) bool { return r == ' ' || r > unicode.MaxASCII }) {
		return heading
	}
	return string(unicode.ToUpper(words[0])) + string(words[1:])
}
