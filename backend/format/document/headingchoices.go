package document

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
)

// OutlineLine is a heading, or a short line in bold that may be meant as one.
type OutlineLine struct {
	Text  string
	Level int // 0 for a line in bold

	from, to int    // its bytes in the page's text
	content  string // its Markdown without the marks of a heading or of bold
}

var boldLine = regexp.MustCompile(`^\*\*((?:[^*\\]|\\.){1,120})\*\*:?$`)

// DoubtfulOutline returns the lines outside lists, tables and quotes that are or may be headings. It returns nil if the document's own
// headings leave no doubt, which means that none was inferred and no line is bold throughout.
func (p *Page) DoubtfulOutline() (lines []OutlineLine) {
	isDoubtful := slices.ContainsFunc(p.Warnings, func(warning i18n.Text) bool { return warning.ID() == headingsGuessed.ID() })
	for node := goldmark.DefaultParser().Parse(text.NewReader([]byte(p.text))).FirstChild(); node != nil; node = node.NextSibling() {
		if node.Lines().Len() != 1 {
			continue
		}
		at := node.Lines().At(0)
		line := OutlineLine{from: strings.LastIndexByte(p.text[:at.Start], '\n') + 1, content: p.text[at.Start:at.Stop]}
		whole, _, _ := strings.Cut(p.text[line.from:], "\n")
		if heading, isHeading := node.(*ast.Heading); isHeading {
			line.Level = heading.Level
		} else if node.Kind() == ast.KindParagraph && boldLine.MatchString(whole) {
			line.content, isDoubtful = strings.ReplaceAll(whole, "**", ""), true
		} else {
			continue
		}
		line.to, line.Text = line.from+len(whole), oneLine(markdown.PlainText("# "+line.content+" #"))
		lines = append(lines, line)
	}
	if !isDoubtful {
		return nil
	}
	return lines
}

// SetLevels rewrites the page's DoubtfulOutline with the levels that its lines now have.
func (p *Page) SetLevels(lines []OutlineLine) {
	var out strings.Builder
	at := 0
	for _, line := range lines {
		marks := strings.Repeat("#", line.Level)
		if old, _, _ := strings.Cut(p.text[line.from:line.to], " "); old == marks || marks == "" && old[0] != '#' {
			continue
		}
		out.WriteString(p.text[at:line.from])
		switch at = line.to; {
		case marks != "" && strings.HasSuffix(line.content, "#"): // It would be taken for the heading's closing mark.
			out.WriteString(marks + " " + line.content + " #")
		case marks != "":
			out.WriteString(marks + " " + line.content)
		case strings.Contains(line.content, "*"):
			out.WriteString(line.content)
		default:
			out.WriteString("**" + line.content + "**")
		}
	}
	p.text = out.String() + p.text[at:]
}
