package document

import (
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"

	"holdfast/backend/format/markdown"
)

var (
	pageStart = regexp.MustCompile(`(?i)<!doctype html|<html[\s>]`)
	pageEnd   = regexp.MustCompile(`(?i)</html>`)
	pageTitle = regexp.MustCompile(`(?i)<title[\s>]|<script[\s>]`)
)

// quoteHTMLPages makes code of the whole HTML pages amid Markdown, which are samples or templates. One without a title or a script is left
// alone, because that is how other programs wrap what is pasted from them.
func quoteHTMLPages(source string) string {
	if !strings.Contains(source, "</html>") && !strings.Contains(source, "</HTML>") {
		return source
	}
	var quoted strings.Builder
	written, read := 0, 0
	for node := markdown.CommonMark.Parse([]byte(source)).FirstChild(); node != nil; node = node.NextSibling() {
		if node.Kind() != ast.KindHTMLBlock || node.Lines().Len() == 0 {
			continue
		}
		read = max(read, node.Lines().At(0).Start)
		for blockEnd := node.Lines().At(node.Lines().Len() - 1).Stop; read < blockEnd; {
			start := pageStart.FindStringIndex(source[read:blockEnd])
			if start == nil {
				break
			}
			from := read + start[0]
			end := pageEnd.FindStringIndex(source[from:])
			if end == nil {
				return quoted.String() + source[written:]
			}
			read = from + end[1]
			if page := source[from:read]; pageTitle.MatchString(page) && len(page) < len(strings.TrimSpace(source)) {
				// A blank line would end the block of HTML that holds the page.
				quoted.WriteString(source[written:from] + "<pre>" + strings.ReplaceAll(html.EscapeString(page), "\n", "&#10;") + "</pre>")
				written = read
			}
		}
	}
	return quoted.String() + source[written:]
}
