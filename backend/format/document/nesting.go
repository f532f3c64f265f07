package document

import (
	"strings"

	"golang.org/x/net/html"
)

const (
	// wrappers only format text. Old editors put one more around it with each change, so that hundreds can be nested.
	wrappers           = "span font"
	wrappersNestingMax = NestingMax / 4
)

// withoutDeepWrappers leaves out the tags of the wrappers that lie within too many others, and keeps their content.
func withoutDeepWrappers(text string) string {
	var kept strings.Builder
	open, tokens := 0, html.NewTokenizer(strings.NewReader(text))
	for kind := tokens.Next(); kind != html.ErrorToken; kind = tokens.Next() {
		raw := string(tokens.Raw())
		if name, _ := tokens.TagName(); among(string(name), wrappers) {
			if kind == html.StartTagToken {
				open++
			}
			if open > wrappersNestingMax {
				raw = ""
			}
			if kind == html.EndTagToken {
				open = max(open-1, 0)
			}
		}
		kept.WriteString(raw)
	}
	return kept.String()
}
