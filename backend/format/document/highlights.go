package document

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// mentionsHighlight matches the words with which a text refers to coloured passages.
var mentionsHighlight = regexp.MustCompile(`(?i)highlighted|in (yellow|red|green)\b|(yellow|red) (text|background|font|parts?|values?)|` +
	`(gelb|rot|grün|farbig|farblich) (markiert|hinterlegt|hervorgehoben)|surligné|en (jaune|rouge|amarillo|rojo)|resaltad|` +
	`em (amarelo|vermelho)|выделен\pL* (ж[её]лт|красн|цвет)|[黄红]色(背景|部分|字|标)|标[黄红]|高亮`)

// reportHighlights quotes the highlighted or red passages if the text refers to them, because Markdown has no colours.
func (w *word) reportHighlights(body *html.Node) {
	var passages []string
	isMentioned := false
	for _, paragraph := range findAll(body, "p") {
		var text, marked strings.Builder
		for run := range children(paragraph, "r") {
			properties, words := child(run, "rPr"), textOf(child(run, "t"))
			text.WriteString(words)
			if cmp.Or(value(properties, "highlight"), "none") != "none" && value(properties, "highlight") != "white" ||
				isColoured(properties) || isRed(value(properties, "color")) {
				marked.WriteString(words)
			} else if words != "" {
				marked.WriteString("\n")
			}
		}
		isMentioned = isMentioned || mentionsHighlight.MatchString(text.String())
		for passage := range strings.Lines(marked.String()) {
			if isMentioned {
				passages = withPassage(passages, passage)
			}
		}
	}
	if passages != nil {
		w.warn(highlightsRemoved(strings.Join(passages, "; ")))
	}
}

const passagesMax = 10

// withPassage adds the start of a passage to those that a warning quotes.
func withPassage(passages []string, passage string) []string {
	passage = fmt.Sprintf("%.60s", oneLine(passage))
	if passage != "" && len(passages) < passagesMax && !slices.Contains(passages, passage) {
		return append(passages, passage)
	}
	return passages
}

func isRed(colour string) bool {
	const strong, weak = 160, 64
	c := hexColour(colour)
	return c.R > strong && max(c.G, c.B) < weak
}
