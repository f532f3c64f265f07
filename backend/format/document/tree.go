package document

import (
	"encoding/xml"
	"errors"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
)

// The functions that read a tree accept nil for a missing node, so that they can be chained.

// among reports whether a word is in a list separated by spaces.
func among(word, list string) bool {
	for word != "" && strings.Contains(list, word) {
		var first string
		if first, list, _ = strings.Cut(list, " "); first == word {
			return true
		}
	}
	return false
}

// is reports whether a node is an element with one of the names, which are separated by spaces.
func is(node *html.Node, names string) bool {
	return node != nil && node.Type == html.ElementNode && among(node.Data, names)
}

func isText(node *html.Node) bool { return node != nil && node.Type == html.TextNode }

func attribute(node *html.Node, name string) string {
	if node != nil {
		for _, a := range node.Attr {
			if a.Key == name {
				return a.Val
			}
		}
	}
	return ""
}

func hasAttribute(node *html.Node, name string) bool {
	return slices.ContainsFunc(node.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func setAttribute(node *html.Node, name, value string) {
	node.Attr = slices.DeleteFunc(node.Attr, func(a html.Attribute) bool { return a.Key == name })
	node.Attr = append(node.Attr, html.Attribute{Key: name, Val: value})
}

// number parses an integer of at most nine digits, which is what a Markdown list allows.
func number(text string, otherwise int) int {
	if n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 30); err == nil {
		return int(n)
	}
	return otherwise
}

// children yields the child elements that have one of the names.
func children(node *html.Node, names string) iter.Seq[*html.Node] {
	return func(yield func(*html.Node) bool) {
		if node == nil {
			return
		}
		for inner := range node.ChildNodes() {
			if is(inner, names) && !yield(inner) {
				return
			}
		}
	}
}

func child(node *html.Node, names string) *html.Node {
	for inner := range children(node, names) {
		return inner
	}
	return nil
}

func previousElement(node *html.Node) *html.Node {
	for node = node.PrevSibling; node != nil && node.Type != html.ElementNode; {
		node = node.PrevSibling
	}
	return node
}

func contains(outer, node *html.Node) bool {
	for node != nil && node != outer {
		node = node.Parent
	}
	return node != nil
}

func isWithin(node *html.Node, names string) bool {
	for node != nil && !is(node, names) {
		node = node.Parent
	}
	return node != nil
}

// matches reports whether an element fits one of the selectors, which are separated by spaces: name, #id, .class or @role.
func matches(node *html.Node, selectors string) bool {
	if node.Type != html.ElementNode {
		return false
	}
	if len(node.Attr) == 0 {
		return among(node.Data, selectors)
	}
	id, classes, role := attribute(node, "id"), attribute(node, "class"), attribute(node, "role")
	for selector := range strings.FieldsSeq(selectors) {
		if sign, name := selector[0], selector[1:]; selector == node.Data ||
			sign == '#' && name == id || sign == '@' && name == role || sign == '.' && among(name, classes) {
			return true
		}
	}
	return false
}

// findAll returns the descendants that match, in the order of the document.
func findAll(node *html.Node, selectors string) (found []*html.Node) {
	if node != nil {
		for inner := range node.Descendants() {
			if matches(inner, selectors) {
				found = append(found, inner)
			}
		}
	}
	return found
}

func find(node *html.Node, selectors string) *html.Node {
	if node != nil {
		for inner := range node.Descendants() {
			if matches(inner, selectors) {
				return inner
			}
		}
	}
	return nil
}

// textOf returns the text in a node, with a line for each break and block.
func textOf(node *html.Node) string {
	if node == nil {
		return ""
	}
	if isText(node) {
		return node.Data
	}
	var text strings.Builder
	for inner := range node.Descendants() {
		followsLine := is(inner.PrevSibling, lineElements) && !isBlank(inner) && !strings.HasPrefix(inner.Data, "\n")
		beginsLine := followsLine || is(inner, lineElements)
		if is(inner, "br") || beginsLine && text.Len() > 0 && !strings.HasSuffix(text.String(), "\n") {
			text.WriteByte('\n')
		}
		if isText(inner) {
			text.WriteString(inner.Data)
		}
	}
	return text.String()
}

// lineElements stand on lines of their own. Editors and highlighters use them for the lines of code.
const lineElements = "div p li pre tr dt dd section " + headings

func oneLine(text string) string { return strings.Join(strings.Fields(printable(text)), " ") }

// isBlank reports whether a node has neither words nor pictures.
func isBlank(node *html.Node) bool {
	for inner := range node.ChildNodes() {
		if !isBlank(inner) {
			return false
		}
	}
	return !is(node, "img") && (!isText(node) || strings.TrimSpace(node.Data) == "")
}

// element returns a new element. attributes alternates names and values.
func element(name string, attributes ...string) *html.Node {
	node := &html.Node{Type: html.ElementNode, Data: name}
	for pair := range slices.Chunk(attributes, 2) {
		setAttribute(node, pair[0], pair[1])
	}
	return node
}

func textNode(text string) *html.Node { return &html.Node{Type: html.TextNode, Data: text} }

// add appends a new element to the parent and returns it.
func add(parent *html.Node, name string, attributes ...string) *html.Node {
	parent.AppendChild(element(name, attributes...))
	return parent.LastChild
}

// addText appends a text unless it is empty, which html-to-markdown does not expect.
func addText(parent *html.Node, text string) {
	if text != "" {
		parent.AppendChild(textNode(text))
	}
}

func setText(node *html.Node, text string) {
	node.FirstChild, node.LastChild = nil, nil
	addText(node, text)
}

func remove(nodes ...*html.Node) {
	for _, node := range nodes {
		if node != nil && node.Parent != nil {
			node.Parent.RemoveChild(node)
		}
	}
}

// unwrap replaces an element with its content.
func unwrap(node *html.Node) {
	for inner := node.FirstChild; inner != nil; inner = node.FirstChild {
		remove(inner)
		node.Parent.InsertBefore(inner, node)
	}
	remove(node)
}

func isDeeperThan(node *html.Node, levels int) bool {
	for inner := range node.ChildNodes() {
		if levels == 0 || isDeeperThan(inner, levels-1) {
			return true
		}
	}
	return false
}

func isTooLarge(markup string) bool {
	const attributesMax = 3 * ElementsMax
	return len(markup) > MarkupBytesMax || strings.Count(markup, "<") > ElementsMax || strings.Count(markup, "=") > attributesMax
}

func parseHTML(text string) (*html.Node, error) {
	if isTooLarge(text) {
		return nil, invalid(documentTooLarge)
	}
	text = closeEmptyElements(text)
	root, fits := parseWithinNesting(text)
	if !fits {
		root, fits = parseWithinNesting(withoutDeepWrappers(text))
	}
	if !fits {
		return nil, invalid(tooDeep)
	}
	return root, nil
}

func parseWithinNesting(text string) (root *html.Node, fits bool) {
	root, err := budget.ParseHTML(text, html.ParseOptionEnableScripting(false))
	return root, err == nil && !isDeeperThan(root, NestingMax) // The parser fails only at its own limit of nesting.
}

// parseXML returns the root element of decoded XML in the same kind of tree as HTML, with names that have no prefix.
func parseXML(text string) (*html.Node, error) {
	if isTooLarge(text) {
		return nil, invalid(documentTooLarge)
	}
	decoder := xml.NewDecoder(strings.NewReader(text))
	decoder.Strict, decoder.Entity, decoder.AutoClose = false, xml.HTMLEntity, []string{"br", "hr", "img", "col"}
	decoder.CharsetReader = func(_ string, from io.Reader) (io.Reader, error) { return from, nil }
	top, skipped := element(""), 0
	for current, depth := top, 0; depth <= NestingMax; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) && top.FirstChild != nil {
			return top.FirstChild, nil
		} else if err != nil {
			return nil, invalid(damaged)
		}
		switch token := token.(type) {
		case xml.StartElement:
			if depth > 2*wrappersNestingMax && among(token.Name.Local, wrappers) {
				skipped++
				continue
			}
			current, depth = add(current, token.Name.Local), depth+1
			for _, a := range token.Attr {
				current.Attr = append(current.Attr, html.Attribute{Key: a.Name.Local, Val: a.Value})
			}
		case xml.EndElement:
			if skipped > 0 && among(token.Name.Local, wrappers) {
				skipped--
				continue
			}
			current, depth = current.Parent, depth-1
		case xml.CharData:
			if depth > 0 {
				addText(current, string(token))
			}
		}
	}
	return nil, invalid(tooDeep)
}

func copyOf(node *html.Node) *html.Node {
	copied := &html.Node{Type: node.Type, Data: node.Data, Attr: slices.Clone(node.Attr)}
	for inner := range node.ChildNodes() {
		copied.AppendChild(copyOf(inner))
	}
	return copied
}
