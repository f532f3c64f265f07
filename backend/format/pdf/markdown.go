package pdf

import (
	"bufio"
	"bytes"
	"html"
	"strconv"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	tables "github.com/yuin/goldmark/extension/ast"
	rendered "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
)

var markdown = goldmark.New(goldmark.WithExtensions(extension.GFM))

// Markdown writes a text as people see it. With breaks, a new line in the source is one on paper, as in what people type into records.
func (p *Paper) Markdown(source string, breaks bool) {
	m := marked{p, []byte(source), breaks}
	m.blocks(markdown.Parser().Parse(text.NewReader(m.source)))
}

type marked struct {
	*Paper
	source []byte
	breaks bool
}

func (m *marked) blocks(parent ast.Node) {
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		m.block(node)
	}
}

var headingSizes = []float64{14, 12, 10.5}

func (m *marked) block(node ast.Node) {
	switch node := node.(type) {
	case *ast.Heading:
		size := headingSizes[min(node.Level, len(headingSizes))-1]
		m.heading(plainText(m.inline(node, run{})), size)
	case *ast.Paragraph, *ast.TextBlock:
		m.paragraph(m.inline(node, run{}))
		if node.Kind() == ast.KindParagraph {
			m.gap(blockGap)
		}
	case *ast.List:
		m.list(node)
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		m.code(node)
	case *ast.Blockquote:
		m.indented(5, func() { m.blocks(node) })
	case *ast.ThematicBreak:
		m.need(4)
		m.gap(1)
		m.ruler()
		m.gap(3)
	case *tables.Table:
		m.table(node)
	case *ast.HTMLBlock: // never shown anywhere
	default:
		m.blocks(node)
	}
}

func (m *marked) indented(by float64, write func()) {
	m.left += by
	write()
	m.left -= by
}

func (m *marked) list(list *ast.List) {
	number := list.Start
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		mark := "•"
		if list.IsOrdered() {
			mark = strconv.Itoa(number) + "."
			number++
		}
		height := m.textSize * pointMM * lineFactor
		m.need(height)
		m.draw(m.left+1, m.pdf.GetY(), height, []run{{text: mark, colour: quiet}})
		m.indented(7, func() { m.blocks(item) })
	}
	if list.Parent().Kind() != ast.KindListItem {
		m.gap(blockGap)
	}
}

func (m *marked) code(node ast.Node) {
	var code strings.Builder
	for i := range node.Lines().Len() {
		segment := node.Lines().At(i)
		code.Write(segment.Value(m.source))
	}
	height := m.textSize * pointMM * lineFactor
	m.left += 2
	lines := m.broken([]run{{text: strings.TrimRight(strings.ReplaceAll(code.String(), "\t", "    "), "\n"), style: mono}}, m.room()-2)
	for _, line := range lines {
		m.need(height)
		m.pdf.SetFillColor(shade.r, shade.g, shade.b)
		m.pdf.Rect(m.left-2, m.pdf.GetY(), m.room()+2, height, "F")
		m.draw(m.left, m.pdf.GetY(), height, line)
		m.gap(height)
	}
	m.left -= 2
	m.gap(blockGap)
}

func (m *marked) table(node *tables.Table) {
	var table Table
	for row := node.FirstChild(); row != nil; row = row.NextSibling() {
		var cells []string
		for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
			cells = append(cells, plainText(m.inline(cell, run{})))
		}
		if row.Kind() == tables.KindTableHeader {
			table.Headings = cells
		} else {
			table.Rows = append(table.Rows, cells)
		}
	}
	m.Table(table)
}

// inline gives the runs of a block's text; as is how they look until something within says otherwise.
func (m *marked) inline(parent ast.Node, as run) []run {
	var runs []run
	say := func(words string, look run) {
		look.text = words
		runs = append(runs, look)
	}
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		look := as
		switch node := node.(type) {
		case *ast.Text:
			say(m.textOf(node), look)
			if node.HardLineBreak() || node.SoftLineBreak() && m.breaks {
				say("\n", look)
			} else if node.SoftLineBreak() {
				say(" ", look)
			}
			continue
		case *ast.String:
			say(string(node.Value), look)
			continue
		case *ast.AutoLink:
			look.link, look.colour = string(node.URL(m.source)), accent
			say(string(node.Label(m.source)), look)
			continue
		case *tables.TaskCheckBox:
			say(map[bool]string{true: "☑ ", false: "☐ "}[node.IsChecked], look)
			continue
		case *ast.RawHTML:
			continue
		case *ast.Emphasis:
			look.style = map[bool]face{true: bold, false: oblique}[node.Level > 1]
		case *ast.CodeSpan:
			look.style = mono
		case *ast.Link:
			look.link, look.colour = string(node.Destination), accent
		case *tables.Strikethrough:
			look.struck = true
		}
		runs = append(runs, m.inline(node, look)...)
	}
	return runs
}

// textOf resolves backslash escapes and character references, as the HTML renderer does outside code.
func (m *marked) textOf(node *ast.Text) string {
	source := node.Segment.Value(m.source)
	if node.IsRaw() || !bytes.ContainsAny(source, `\&`) {
		return string(source)
	}
	var resolved strings.Builder
	out := bufio.NewWriter(&resolved)
	rendered.DefaultWriter.Write(out, source)
	_ = out.Flush() // a strings.Builder never fails
	return html.UnescapeString(resolved.String())
}

func plainText(runs []run) string {
	var all strings.Builder
	for _, r := range runs {
		all.WriteString(r.text)
	}
	return all.String()
}
