package pdf

import (
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	tables "github.com/yuin/goldmark/extension/ast"

	"holdfast/backend/format/budget"
	"holdfast/backend/format/markdown"
)

// Markdown renders Markdown. If breaks is true, it is text typed into a record, whose line breaks and angle brackets are kept.
func (d *Document) Markdown(source string, breaks bool) {
	d.MarkdownWithPictures(source, breaks, func(string) *Picture { return nil })
}

// MarkdownWithPictures is like Markdown, and draws each picture where it stands, or below the table or heading that contains it. load
// returns the picture at an address, or nil if its description is to be printed instead.
func (d *Document) MarkdownWithPictures(source string, breaks bool, load func(address string) *Picture) {
	m := markdownWriter{Document: d, source: []byte(source), breaks: breaks, load: load}
	d.links = budget.Repeated(len(source))
	defer func() { d.links = nil }()
	dialect := markdown.FileDialect
	if breaks {
		dialect = markdown.RecordDialect
	}
	m.writeBlocks(dialect.Parse(m.source))
}

// markdownWriter draws the syntax tree of one Markdown text.
type markdownWriter struct {
	*Document
	source []byte
	breaks bool
	load   func(address string) *Picture
}

// writeBlocks draws each child block of parent.
func (m *markdownWriter) writeBlocks(parent ast.Node) {
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		m.writeBlock(node)
	}
}

var headingSizes = []float64{14, 12, 10.5}

// writeBlock draws one block: a heading, paragraph, list, code block, quote, rule or table. Raw HTML is dropped.
func (m *markdownWriter) writeBlock(node ast.Node) {
	switch node := node.(type) {
	case *ast.Heading:
		size := headingSizes[min(node.Level, len(headingSizes))-1]
		runs := m.inlineRuns(node, run{})
		m.writeHeading(plainText(runs), size)
		m.writePictures(runs)
	case *ast.Paragraph, *ast.TextBlock:
		m.writeAroundPictures(m.inlineRuns(node, run{}))
		if node.Kind() == ast.KindParagraph {
			m.advance(blockGap)
		}
	case *ast.List:
		m.writeList(node)
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		m.writeCode(node)
	case *ast.Blockquote:
		m.indented(5, func() { m.writeBlocks(node) })
	case *ast.ThematicBreak:
		m.ensureSpace(4)
		m.advance(1)
		m.drawRule()
		m.advance(3)
	case *tables.Table:
		m.writeTable(node)
	case *ast.HTMLBlock: // raw HTML is never shown
	default:
		m.writeBlocks(node)
	}
}

// writeAroundPictures draws a paragraph, and interrupts it for each picture.
func (m *markdownWriter) writeAroundPictures(runs []run) {
	isBlank := func(r run) bool { return r.picture == nil && strings.Trim(r.text, " \n") == "" }
	for len(runs) > 0 {
		at := slices.IndexFunc(runs, func(r run) bool { return r.picture != nil })
		if at < 0 {
			m.writeParagraph(runs)
			return
		}
		before := runs[:at]
		for len(before) > 0 && isBlank(before[len(before)-1]) {
			before = before[:len(before)-1]
		}
		if len(before) > 0 {
			m.writeParagraph(before)
		}
		m.writePictures(runs[at : at+1])
		for runs = runs[at+1:]; len(runs) > 0 && isBlank(runs[0]); {
			runs = runs[1:]
		}
	}
}

// writePictures draws the pictures among runs, one to a row, so that a screenshot stays legible.
func (m *markdownWriter) writePictures(runs []run) {
	for _, r := range runs {
		if r.picture != nil {
			m.pictureRow([]Picture{*r.picture}, m.availableWidth())
		}
	}
}

// indented calls write with the left edge moved right by the given millimetres, unless that leaves no room for words.
func (m *markdownWriter) indented(by float64, write func()) {
	const widthMin = 60
	if m.availableWidth()-by < widthMin {
		by = 0
	}
	m.left += by
	write()
	m.left -= by
}

// startsWithCheckBox reports whether a list item is a task, such as "- [ ] Call the supplier".
func startsWithCheckBox(item ast.Node) bool {
	block := item.FirstChild()
	return block != nil && block.FirstChild() != nil && block.FirstChild().Kind() == tables.KindTaskCheckBox
}

// writeList draws the items of a list indented, each with its bullet or number. A checkbox takes the place of a bullet.
func (m *markdownWriter) writeList(list *ast.List) {
	number := list.Start
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		mark := "•"
		if list.IsOrdered() {
			mark = strconv.Itoa(number) + "."
			number++
		} else if startsWithCheckBox(item) {
			m.indented(1, func() { m.writeBlocks(item) })
			continue
		}
		height := m.textSize * pointMM * lineFactor
		m.ensureSpace(height)
		m.draw(m.left+1, m.pdf.GetY(), height, []run{{text: mark, colour: muted}})
		m.indented(7, func() { m.writeBlocks(item) })
	}
	if list.Parent().Kind() != ast.KindListItem {
		m.advance(blockGap)
	}
}

// writeCode draws a code block in monospace on a shaded background, wrapping long lines.
func (m *markdownWriter) writeCode(node ast.Node) {
	var code strings.Builder
	for i := range node.Lines().Len() {
		segment := node.Lines().At(i)
		code.Write(segment.Value(m.source))
	}
	height := m.textSize * pointMM * lineFactor
	m.left += 2
	lines := m.wrap(
		[]run{{text: strings.TrimRight(strings.ReplaceAll(code.String(), "\t", "    "), "\n"), style: mono}}, m.availableWidth()-2,
	)
	for _, line := range lines {
		m.ensureSpace(height)
		m.pdf.SetFillColor(shade.r, shade.g, shade.b)
		m.pdf.Rect(m.left-2, m.pdf.GetY(), m.availableWidth()+2, height, "F")
		m.draw(m.left, m.pdf.GetY(), height, line)
		m.advance(height)
	}
	m.left -= 2
	m.advance(blockGap)
}

// writeTable draws a Markdown table with its cells reduced to plain text.
func (m *markdownWriter) writeTable(node *tables.Table) {
	table := Table{Unabridged: true}
	var all []run
	for row := node.FirstChild(); row != nil; row = row.NextSibling() {
		var cells []string
		for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
			runs := m.inlineRuns(cell, run{})
			cells, all = append(cells, plainText(runs)), append(all, runs...)
		}
		if row.Kind() == tables.KindTableHeader {
			table.Headings = cells
		} else {
			table.Rows = append(table.Rows, cells)
		}
	}
	m.Table(table)
	m.writePictures(all)
}

// inlineRuns returns the styled runs of a block's text. base is the style that nested markup modifies.
func (m *markdownWriter) inlineRuns(parent ast.Node, base run) []run {
	var runs []run
	emit := func(words string, look run) {
		look.text = words
		runs = append(runs, look)
	}
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		look := base
		switch node := node.(type) {
		case *ast.Text:
			emit(markdown.TextOf(node, m.source), look)
			if node.HardLineBreak() || node.SoftLineBreak() && m.breaks {
				emit("\n", look)
			} else if node.SoftLineBreak() {
				emit(" ", look)
			}
			continue
		case *ast.String:
			emit(string(node.Value), look)
			continue
		case *ast.AutoLink:
			look.link, look.colour = string(node.URL(m.source)), defaultAccent
			emit(string(node.Label(m.source)), look)
			continue
		case *tables.TaskCheckBox:
			emit(map[bool]string{true: "☑ ", false: "☐ "}[node.IsChecked], look)
			continue
		case *ast.Image:
			if look.picture = m.load(string(node.Destination)); look.picture != nil {
				emit(look.picture.Caption, look)
				continue
			}
		case *ast.RawHTML:
			continue
		case *ast.Emphasis:
			look.style = map[bool]face{true: bold, false: oblique}[node.Level > 1]
		case *ast.CodeSpan:
			look.style = mono
		case *ast.Link:
			look.link, look.colour = string(node.Destination), defaultAccent
		case *tables.Strikethrough:
			look.struck = true
		}
		runs = append(runs, m.inlineRuns(node, look)...)
	}
	return runs
}

// plainText joins pieces of styled text into one string without their formatting.
func plainText(runs []run) string {
	var all strings.Builder
	for _, r := range runs {
		all.WriteString(r.text)
	}
	return all.String()
}
