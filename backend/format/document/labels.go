package document

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
)

const labelElements = "span a b i em strong small mark kbd time font"

var (
	// gapStyle matches the declarations that put room beside an element.
	gapStyle = regexp.MustCompile(`(^|;)((margin|padding)(-left|-right|-inline[\w-]*)?:[^;]*[1-9]|float:(left|right))`)
	// labelClass matches the usual names of labels, and the classes with which Bootstrap and Tailwind put room beside an element.
	labelClass = regexp.MustCompile(`(?i)(\b|_)(tag|badge|label|chip|pill|lozenge|btn)(\b|_)|(^| )([mp][xrles]?-[1-9]|(d-)?(inline-)?block( |$))`)
	rowClass   = regexp.MustCompile(`(^| )(d-)?(inline-)?(flex|grid)( |$)`)
	rowStyle   = regexp.MustCompile(`display:(inline-)?(flex|grid)`)
)

// separateLabels puts a space between neighbours that only their style keeps apart, such as the tags of an article. If the style sheet
// is missing and they may be one word, it warns. It needs the styles that applyStyles has copied to the elements.
func (d *draft) separateLabels(parent *html.Node, sheets []styleSheet) {
	isRow := rowClass.MatchString(attribute(parent, "class")) || rowStyle.MatchString(styleOf(parent))
	for right := range parent.ChildNodes() {
		if !is(right, "pre code svg math "+unseenInHTML) && !isText(right) && !matches(right, ".katex .MathJax") && !isCodeBlock(right) {
			d.separateLabels(right, sheets)
		}
		left := right.PrevSibling
		if !isPhrase(left) || !isPhrase(right) || isText(left) && isText(right) {
			continue
		}
		before, after := textOf(left), textOf(right)
		last, _ := utf8.DecodeLastRuneInString(before)
		first, _ := utf8.DecodeRuneInString(after)
		if before == "" || after == "" || unicode.IsSpace(last) || unicode.IsSpace(first) {
			continue
		}
		isWord := unicode.In(last, unicode.L, unicode.N) && unicode.In(first, unicode.L, unicode.N)
		isUnknown := isWord && hasUnknownClass(left, sheets) && hasUnknownClass(right, sheets)
		isRepeated := attribute(left, "class") == attribute(right, "class")
		// Editors split words and numbers anywhere.
		mayContinue := unicode.IsLower(first) && unicode.IsLetter(last) || isRepeated && unicode.IsDigit(last) && unicode.IsDigit(first)
		switch {
		case isRow, isSetApart(left) && isSetApart(right), isWord && (isSetApart(left) || isSetApart(right)),
			isWord && (hasAttribute(left, ownBox) || hasAttribute(right, ownBox)),
			isWord && is(left, "a") && is(right, "a") && attribute(left, "href") != attribute(right, "href"),
			isUnknown && !mayContinue:
			parent.InsertBefore(textNode(" "), right)
		case isUnknown && !strings.Contains(before+after, " "):
			d.warn(labelsJoined(fmt.Sprintf("%.80s", oneLine(before+after))))
		}
	}
}

func isPhrase(node *html.Node) bool { return isText(node) || is(node, labelElements) }

func isSetApart(node *html.Node) bool {
	style := styleOf(node)
	return is(node, "kbd") || boxStyle.MatchString(style) || gapStyle.MatchString(style) || labelClass.MatchString(attribute(node, "class"))
}

// hasUnknownClass reports whether an element has classes, and no style sheet describes any of them.
func hasUnknownClass(node *html.Node, sheets []styleSheet) bool {
	classes := strings.Fields(attribute(node, "class"))
	for _, sheet := range sheets {
		for _, class := range classes {
			if _, isKnown := sheet["."+class]; isKnown {
				return false
			}
		}
	}
	return len(classes) > 0
}
