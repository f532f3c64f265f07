package document

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

var continuesSentence = regexp.MustCompile(`^\s*([,.;:=—–)]\s|\.$|\p{Ll})`)

// ownBox is the attribute of an inline element that is laid out as a box, so that its words do not run into those beside it.
const ownBox = "data-own-box"

// breakLines ends the lines around an inline element that its style makes a block, such as the label of a note.
func (all appearances) breakLines(body *html.Node) {
	for _, node := range findAll(body, "code label "+labelElements) {
		a, around := all[node], all[node.Parent]
		isLine := around.stacksChildren() || among(a["display"], "block flex grid") && !around.arrangesChildren()
		if (isLine || around.arrangesChildren()) && !a.has("float") {
			setAttribute(node, ownBox, "")
		}
		if !isLine || a.has("float") || a.has("position") || isHidden(node) ||
			!longWord.MatchString(textOf(node)) || isWithin(node, "pre") {
			continue
		}
		if is(node, "b strong") && isText(node.NextSibling) && continuesSentence.MatchString(node.NextSibling.Data) {
			continue // The rule is meant for a label, and catches this emphasis by accident.
		}
		if sharesLine(node, func(node *html.Node) *html.Node { return node.PrevSibling }) {
			node.Parent.InsertBefore(element("br"), node)
		}
		if sharesLine(node, func(node *html.Node) *html.Node { return node.NextSibling }) {
			node.Parent.InsertBefore(element("br"), node.NextSibling)
		}
	}
}

func isWithin(node *html.Node, names string) bool {
	for node != nil && !is(node, names) {
		node = node.Parent
	}
	return node != nil
}

// sharesLine reports whether words stand beside a node in one direction. A number or symbol alone belongs to the node.
func sharesLine(node *html.Node, step func(*html.Node) *html.Node) bool {
	for node = step(node); node != nil && (isPhrase(node) || is(node, "code label") || node.Type == html.CommentNode); node = step(node) {
		if strings.ContainsFunc(textOf(node), isPlainLetter) {
			return true
		}
	}
	return false
}

var (
	titleName = regexp.MustCompile(`\b(title|heading|headline|titel|titre|titulo)\b`)
	noteName  = regexp.MustCompile(`(?i)(^| )(note|notice|warn(ing)?|tip|hint|info|important|caution|danger|success)([-_]?(box|block))?( |$)`)
)

// markBoxes makes a quote of a coloured note, and a bold paragraph of the title of a card or step, which may then become a heading.
func (all appearances) markBoxes(body *html.Node) {
	for _, node := range findAll(body, "div p") {
		a := all[node]
		switch {
		case a == nil || isWithin(node, "pre td th"):
		case noteName.MatchString(attribute(node, "class")) && (a.has("background") || a.has("border-left")) ||
			matches(node, ".border-l-4") && a.has("background"):
			if !strings.HasPrefix(a["display"], "inline") && !matches(node, panels) && find(node, "h1 h2") == nil {
				setAttribute(node, "class", attribute(node, "class")+" callout")
			}
		case a.isBold() && find(node, "ul ol table pre "+blocks+" "+headings) == nil && hasHeadingWords(oneLine(textOf(node))):
			if matches(node, ".section-title .section-heading .section-header") && !precedesHeading(node) {
				node.Data = "h2"
				continue
			}
			style := attribute(node, "style") + ";font-weight:bold"
			if points := lengthOf(a["font-size"]); titleName.MatchString(namesOf(node)) && points > 0 {
				node.Data, style = "p", style+";font-size:"+strconv.FormatFloat(points, 'f', 1, 64)+"pt"
			}
			setAttribute(node, "style", style)
		}
	}
}

// precedesHeading reports whether the next words are a heading. A line above one is only its kicker.
func precedesHeading(node *html.Node) bool {
	for ; node != nil; node = node.Parent {
		for next := node.NextSibling; next != nil; next = next.NextSibling {
			if !isBlank(next) {
				return is(next, "h1 h2")
			}
		}
	}
	return false
}
