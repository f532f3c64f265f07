// Package wordmarkup reads what is peculiar to Word, whether it has written a document, a web page or an email in Outlook: characters in
// symbol fonts, and lists that are only paragraphs.
package wordmarkup

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Normalise rewrites Word's HTML as ordinary HTML: symbol fonts become Unicode, and list paragraphs become nested lists. It reports
// whether every symbol was known.
func Normalise(root *html.Node) (isComplete bool) {
	isComplete = convertSymbols(root, "")
	nestLists(root)
	return isComplete
}

var fontFamily = regexp.MustCompile(`(?i)(?:^|;)\s*font-family\s*:\s*["']?([^;,"'!]*)`)

// convertSymbols converts the texts in a node, which inherits a font.
func convertSymbols(node *html.Node, font string) (isComplete bool) {
	isComplete = true
	if found := fontFamily.FindStringSubmatch(attribute(node, "style")); found != nil {
		font = strings.TrimSpace(found[1])
	} else if face, _, _ := strings.Cut(attribute(node, "face"), ","); face != "" {
		font = strings.Trim(face, `"' `)
	}
	if node.Type == html.TextNode && symbolFonts[strings.ToLower(font)] != nil { // Icon fonts use the same private codes.
		node.Data, isComplete = Symbols(font, node.Data)
	}
	for inner := range node.ChildNodes() {
		isComplete = convertSymbols(inner, font) && isComplete
	}
	return isComplete
}

func attribute(node *html.Node, name string) string {
	if at := slices.IndexFunc(node.Attr, func(a html.Attribute) bool { return a.Key == name }); at >= 0 {
		return node.Attr[at].Val
	}
	return ""
}

// styleOf returns an element's inline style in lower case and without spaces.
func styleOf(node *html.Node) string {
	return strings.Join(strings.Fields(strings.ToLower(attribute(node, "style"))), "")
}

func is(node *html.Node, names ...string) bool {
	return node != nil && node.Type == html.ElementNode && slices.Contains(names, node.Data)
}

func textOf(node *html.Node) string {
	var text strings.Builder
	for inner := range node.Descendants() {
		if inner.Type == html.TextNode {
			text.WriteString(inner.Data)
		}
	}
	return text.String()
}

func move(node, into *html.Node) {
	node.Parent.RemoveChild(node)
	into.AppendChild(node)
}
