package markdown

import (
	"regexp"
	"strings"
)

// markers lists the common Markdown syntax within a line, in the order of its removal. The groups of each pattern are the text that stays.
var markers = []struct {
	required string // a line without this text cannot match, and is not searched
	pattern  *regexp.Regexp
}{
	{"", regexp.MustCompile("^[ \\t]*(?:```.*|[-|: ]*---[-|: ]*)$")},
	{"", regexp.MustCompile(`^[ \t]*(?:> ?)*(?:#{1,6} |[-*+] (?:\[[ xX]\] )?)?`)},
	{"](", regexp.MustCompile(`!?\[([^\]]*)\]\([^)]*\)`)},
	{"**", regexp.MustCompile(`\*\*([^*\s][^*]*)\*\*`)},
	{"*", regexp.MustCompile(`\B\*([\pL\pN][^*]*[^*\s])\*\B`)},
	{"~~", regexp.MustCompile(`~~([^~]+)~~`)},
	{"`", regexp.MustCompile("`([^`]+)`")},
}

// StripMarkers removes the markers of headings, lists, quotations, links, emphasis and code, for an excerpt. It does not parse the text,
// so it also suits a fragment or a mixture of Markdown and plain text, in which a parser would drop anything in angle brackets.
func StripMarkers(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		for _, marker := range markers {
			if strings.Contains(lines[i], marker.required) {
				lines[i] = marker.pattern.ReplaceAllString(lines[i], "$1")
			}
		}
	}
	return strings.Join(lines, "\n")
}
