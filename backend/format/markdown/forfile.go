package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
)

// ForFile rewrites a record's Markdown so that it reads the same in a file. There, single line breaks, words in angle brackets and the
// first backslash of a network path would not be shown.
func ForFile(source string) string {
	insertions, done := map[int]string{}, 0
	_ = ast.Walk(RecordDialect.Parse([]byte(source)), func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		words, isText := node.(*ast.Text)
		switch {
		case !entering:
		case node.Type() == ast.TypeBlock && node.Lines().Len() > 0:
			done = node.Lines().At(0).Start
		case node.Kind() == ast.KindString && strings.Contains(source[done:], `\\`): // see networkPathParser
			done += strings.Index(source[done:], `\\`) + len(`\\`)
			insertions[done] = `\\`
		case isText:
			done = words.Segment.Stop
			for at := words.Segment.Start; at < done && !words.IsRaw(); at++ {
				if source[at] == '<' && (at-len(strings.TrimRight(source[:at], `\`)))%2 == 0 {
					insertions[at] = `\`
				}
			}
			if words.SoftLineBreak() {
				insertions[done] = "  "
			}
		}
		return ast.WalkContinue, nil
	})
	var out strings.Builder
	for at := range len(source) {
		out.WriteString(insertions[at])
		out.WriteByte(source[at])
	}
	return out.String()
}
