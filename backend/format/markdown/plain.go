package markdown

import (
	"bufio"
	"bytes"
	"html"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	gfm "github.com/yuin/goldmark/extension/ast"
	rendered "github.com/yuin/goldmark/renderer/html"
)

// PlainText returns what a record's Markdown says, for places that cannot format it, such as an SMS or a table cell. It keeps line breaks,
// the markers of lists and quotations, and the address of each link. A picture becomes its description.
func PlainText(source string) string {
	return plainWriter{source: []byte(source), hasMarks: true}.document()
}

// Words returns the words of a record's Markdown on one line, without any markers or addresses, for an excerpt.
func Words(source string) string {
	return strings.Join(strings.Fields(plainWriter{source: []byte(source)}.document()), " ")
}

// Matches reports whether test accepts a record's Markdown as it is stored, or as people see it.
func Matches(source string, test func(text string) bool) bool {
	return test(source) || strings.ContainsAny(source, "\\&*_~`[<"+noBreakSpace) && test(Words(source))
}

// TextOf resolves a node's backslash escapes and character references, as the HTML renderer does outside code.
func TextOf(node *ast.Text, source []byte) string {
	written := node.Segment.Value(source)
	if node.IsRaw() || !bytes.ContainsAny(written, `\&`) {
		return string(written)
	}
	var resolved strings.Builder
	out := bufio.NewWriterSize(&resolved, len(written))
	rendered.DefaultWriter.Write(out, written)
	_ = out.Flush() // a strings.Builder never fails
	return html.UnescapeString(resolved.String())
}

// plainWriter converts the syntax tree of one text to plain text.
type plainWriter struct {
	source   []byte
	hasMarks bool
}

func (w plainWriter) document() string {
	all := w.children(RecordDialect.Parse(w.source), "\n\n")
	return strings.ReplaceAll(all, noBreakSpace, " ")
}

func (w plainWriter) children(parent ast.Node, separator string) string {
	var parts []string
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		parts = append(parts, w.node(node))
	}
	return strings.Join(parts, separator)
}

func (w plainWriter) node(node ast.Node) string {
	switch node := node.(type) {
	case *ast.Text:
		if node.SoftLineBreak() || node.HardLineBreak() {
			return TextOf(node, w.source) + "\n"
		}
		return TextOf(node, w.source)
	case *ast.String:
		return string(node.Value)
	case *ast.AutoLink:
		return string(node.Label(w.source))
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		return strings.TrimRight(string(node.Lines().Value(w.source)), "\n")
	}
	switch {
	case w.hasMarks:
		return w.marked(node)
	case node.HasChildren() && node.FirstChild().Type() == ast.TypeBlock:
		return w.children(node, " ")
	}
	return w.children(node, "")
}

// marked returns the text of a node with the marks that stand in for its formatting.
func (w plainWriter) marked(node ast.Node) string {
	switch node := node.(type) {
	case *ast.Link:
		label, address := w.children(node, ""), strings.TrimPrefix(Unescape(string(node.Destination)), "mailto:")
		if label == address || "http://"+label == address || strings.IndexAny(address, "/#") == 0 {
			return label // A local link leads nowhere from outside.
		}
		return label + " (" + address + ")"
	case *ast.List:
		return w.list(node)
	case *ast.Blockquote:
		return "> " + strings.ReplaceAll(w.children(node, "\n\n"), "\n", "\n> ")
	case *ast.ThematicBreak:
		return "---"
	case *gfm.Table:
		return w.children(node, "\n")
	case *gfm.TableHeader, *gfm.TableRow:
		return strings.ReplaceAll(w.children(node, " | "), "\n", "\n  ") // Indented, a cell's next line does not read as a row.
	case *gfm.TaskCheckBox:
		if node.IsChecked {
			return "[x] "
		}
		return "[ ] "
	case *gfm.Strikethrough:
		return "~" + w.children(node, "") + "~" // without a mark, withdrawn words would read as valid
	}
	return w.children(node, "")
}

func (w plainWriter) list(list *ast.List) string {
	var items []string
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		marker := "- "
		if list.IsOrdered() {
			marker = strconv.Itoa(list.Start+len(items)) + ". "
		}
		items = append(items, marker+strings.ReplaceAll(w.children(item, "\n"), "\n", "\n"+strings.Repeat(" ", len(marker))))
	}
	return strings.Join(items, "\n")
}
