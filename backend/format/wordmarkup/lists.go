package wordmarkup

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	levelsMax   = 9  // as in Word
	levelPoints = 36 // the indentation of one level, which Word does not state for the first
	slipPoints  = 5  // Lists whose indentation differs by less are not nested.
)

var (
	listLevel  = regexp.MustCompile(`mso-list:(l\d+)level(\d)`)
	leftMargin = regexp.MustCompile(`margin-left:([\d.]+)(pt|in|cm|mm|px)`)
	unitPoints = map[string]float64{"pt": 1, "in": 72, "cm": 28.35, "mm": 2.835, "px": 0.75}
	// spacedLabel matches a bullet or number that is followed by no-break spaces in place of a tab.
	spacedLabel  = regexp.MustCompile(`^[\s\x{a0}]*([^\s\x{a0}]{1,12})\s*\x{a0}\x{a0}[\s\x{a0}]*`)
	decimalLabel = regexp.MustCompile(`^\(?(\d{1,8})[.)]?$`)
)

// item is one of Word's list paragraphs.
type item struct {
	node   *html.Node
	list   string // Word's name for its list; a page that was saved as "filtered" has none
	level  int
	indent float64 // in points
	label  string  // such as "3." or "b)"; empty for a bullet
}

func (i item) isBelow(other item) bool {
	if i.list != "" && i.list == other.list {
		return i.level > other.level
	}
	return i.indent >= other.indent+slipPoints
}

// nestLists turns the list paragraphs below a node into lists.
func nestLists(parent *html.Node) {
	var open []item         // the last item and those that it is nested in
	var lastItem *html.Node // if the parent is a list already
	for node, next := parent.FirstChild, parent; node != nil; node = next {
		next = node.NextSibling
		nestLists(node)
		current, isItem := takeItem(node)
		switch {
		case isItem:
			open = place(current, open)
		case is(node, "li"):
			open, lastItem = nil, node
		case is(node, "ul", "ol") && lastItem != nil: // Outlook puts an inner list beside its item.
			move(node, lastItem)
		case node.Type != html.ElementNode && node.Type != html.TextNode || open == nil || isBlank(node):
		case is(node, "p") && strings.Contains(attribute(node, "class"), "MsoList"): // It continues the item.
			move(node, open[len(open)-1].node)
		default:
			open = nil
		}
	}
}

func isBlank(node *html.Node) bool {
	for inner := range node.ChildNodes() {
		if !isBlank(inner) {
			return false
		}
	}
	return !is(node, "img", "hr") && (node.Type != html.TextNode || strings.TrimSpace(node.Data) == "")
}

// takeItem recognises a list paragraph, and removes the bullet or number that Word has written into its text.
func takeItem(node *html.Node) (_ item, isItem bool) {
	if !is(node, "p") {
		return item{}, false
	}
	style, class := styleOf(node), attribute(node, "class")
	found := item{node: node, level: 1}
	if level := listLevel.FindStringSubmatch(style); level != nil {
		found.list, found.level = level[1], int(level[2][0]-'0')
	} else if !strings.Contains(class, "MsoList") && !(strings.Contains(class, "Mso") && strings.Contains(style, "text-indent:-")) {
		return item{}, false
	}
	found.indent = float64(found.level * levelPoints)
	if margin := leftMargin.FindStringSubmatch(style); margin != nil {
		length, _ := strconv.ParseFloat(margin[1], 64) // It is zero if malformed.
		found.indent = length * unitPoints[margin[2]]
	}
	label, hasLabel := takeLabel(node)
	if len([]rune(label)) > 1 || strings.ContainsAny(label, "☐☑☒") ||
		label != "o" && strings.ContainsFunc(label, func(sign rune) bool { return unicode.In(sign, unicode.L, unicode.N) }) {
		found.label = label
	}
	return found, hasLabel || found.list != ""
}

func takeLabel(paragraph *html.Node) (label string, found bool) {
	for node := range paragraph.Descendants() {
		if strings.Contains(styleOf(node), "mso-list:ignore") {
			node.Parent.RemoveChild(node)
			return strings.Join(strings.Fields(textOf(node)), " "), true
		}
	}
	match := spacedLabel.FindStringSubmatch(textOf(paragraph))
	if match == nil {
		return "", false
	}
	rest := len(match[0])
	for node := range paragraph.Descendants() {
		if node.Type == html.TextNode {
			taken := min(rest, len(node.Data))
			node.Data, rest = node.Data[taken:], rest-taken
		}
	}
	return match[1], true
}

// place puts an item below the last open one that is indented less, and returns the items that are then open. HTML's lists count in
// digits, so a label such as "b)" or "2.1" stays in the text.
func place(current item, open []item) []item {
	var sibling *html.Node
	for len(open) == levelsMax || len(open) > 0 && !current.isBelow(open[len(open)-1]) {
		sibling, open = open[len(open)-1].node, open[:len(open)-1]
	}
	node, list := current.node, &html.Node{Type: html.ElementNode, Data: "ul", DataAtom: atom.Ul}
	node.Data, node.DataAtom = "li", atom.Li
	if digits := decimalLabel.FindStringSubmatch(current.label); digits != nil {
		list.Data, list.DataAtom = "ol", atom.Ol
		node.Attr = append(node.Attr, html.Attribute{Key: "value", Val: digits[1]})
	} else if current.label != "" {
		node.InsertBefore(&html.Node{Type: html.TextNode, Data: current.label + " "}, node.FirstChild)
	}
	switch {
	case sibling != nil && sibling.Parent.Data == list.Data:
		list = sibling.Parent
	case len(open) > 0:
		open[len(open)-1].node.AppendChild(list)
	default:
		node.Parent.InsertBefore(list, node)
	}
	move(node, list)
	return append(open, current)
}
