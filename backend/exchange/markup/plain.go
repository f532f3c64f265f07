package markup

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var opening = regexp.MustCompile(`(?i)^\s*<(a|b|div|em|font|h[1-6]|i|li|p|span|strong|td|u)(?:\s[^<>]*)?>`)

var separating = regexp.MustCompile(`^(br|li|td|th|h[1-6])$`)

// PlainLine strips the HTML that wraps a name or a title. Text that merely mentions a tag is returned unchanged.
func PlainLine(text string) string {
	if !strings.Contains(text, "<") {
		return text
	}
	begins := opening.FindStringSubmatch(text)
	if begins == nil || !strings.Contains(strings.ToLower(text), "</"+strings.ToLower(begins[1])+">") {
		return text
	}
	var words strings.Builder
	tokens := html.NewTokenizer(strings.NewReader(text))
	for {
		switch tokens.Next() {
		case html.ErrorToken:
			return strings.Join(strings.Fields(words.String()), " ")
		case html.TextToken:
			words.WriteString(html.UnescapeString(string(tokens.Text())))
		case html.SelfClosingTagToken, html.StartTagToken, html.EndTagToken:
			if name, _ := tokens.TagName(); separating.Match(name) || slices.Contains(blocks, string(name)) {
				words.WriteByte(' ')
			}
		}
	}
}
