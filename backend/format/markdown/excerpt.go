package markdown

import "regexp"

// markers lists the common Markdown syntax, in the order of its removal. The groups of each pattern are the text that stays.
var markers = []*regexp.Regexp{
	regexp.MustCompile("(?m)^[ \\t]*(?:```.*|[-|: ]*---[-|: ]*)$"),
	regexp.MustCompile(`(?m)^[ \t]*(?:> ?)*(?:#{1,6} |[-*+] (?:\[[ xX]\] )?)?`),
	regexp.MustCompile(`!?\[([^\]\n]*)\]\([^)\n]*\)`),
	regexp.MustCompile(`\*\*([^*\s][^*\n]*)\*\*`),
	regexp.MustCompile(`\B\*([\pL\pN][^*\n]*[^*\s])\*\B`),
	regexp.MustCompile(`~~([^~\n]+)~~`),
	regexp.MustCompile("`([^`\\n]+)`"),
}

// StripMarkers removes the markers of headings, lists, quotations, links, emphasis and code, for an excerpt. It does not parse the text,
// so it also suits a fragment or a mixture of Markdown and plain text, in which a parser would drop anything in angle brackets.
func StripMarkers(text string) string {
	for _, marker := range markers {
		text = marker.ReplaceAllString(text, "$1")
	}
	return text
}
