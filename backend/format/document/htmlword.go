package document

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

var (
	wordListLevel = regexp.MustCompile(`mso-list:l\d+level(\d)`)
	// wordLabel matches the bullet or number that Word writes as text, followed by no-break spaces in place of a tab.
	wordLabel = regexp.MustCompile(`^[\s\x{a0}]*([^\s\x{a0}]{1,12})\s*\x{a0}[\s\x{a0}]*`)
)

// isSavedByWord is also true for Confluence's "Export to Word".
func isSavedByWord(root *html.Node) bool {
	return attribute(find(root, "html"), "xmlns:w") != "" || find(root, ".MsoNormal") != nil
}

// readWordPage recognises the title, comments and lists of a page that Word saved.
func (d *draft) readWordPage() {
	if title := find(d.body, ".MsoTitle"); title != nil {
		d.Title, title.Data = textOf(title), "h1"
	}
	for _, comment := range findAll(d.body, ".msocomtxt .MsoCommentReference .msocomoff") {
		d.warn(commentsRemoved)
		d.omit(comment)
	}
	for _, holder := range findAll(d.body, "span") { // Word saves an arrow on a screenshot as a picture of its own.
		if styleValue(holder, "mso-ignore") == "vglayout" && styleValue(holder, "position") == "absolute" {
			d.warn(markersMoved)
		}
	}
	for _, paragraph := range findAll(d.body, "p") {
		style := styleOf(paragraph)
		level := wordListLevel.FindStringSubmatch(style)
		if class := attribute(paragraph, "class"); level == nil && !strings.HasPrefix(class, "MsoList") &&
			!(strings.HasPrefix(class, "Mso") && strings.Contains(style, "text-indent:-")) {
			continue
		}
		label, found := takeWordLabel(paragraph)
		if !found && level == nil {
			continue
		}
		d.excuse(textNode(label))
		points := 36.0 // A filtered page only has the indentation, and omits that of the first level.
		if level != nil {
			points *= float64(number(level[1], 1))
		} else if margin := styleValue(paragraph, "margin-left"); margin != "" {
			points = lengthOf(margin)
		}
		if len([]rune(label)) == 1 && !decimalLabel.MatchString(label) {
			label = ""
		}
		setAttribute(paragraph, itemLevel, strconv.Itoa(int(points/9+0.5)))
		setAttribute(paragraph, itemLabel, label)
	}
}

// takeWordLabel removes the bullet or number from a list paragraph, and returns it.
func takeWordLabel(paragraph *html.Node) (label string, found bool) {
	for _, span := range findAll(paragraph, "span") {
		if strings.Contains(styleOf(span), "mso-list:ignore") {
			remove(span)
			return oneLine(textOf(span)), true
		}
	}
	match := wordLabel.FindStringSubmatch(textOf(paragraph))
	if match == nil || !strings.Contains(match[0], "\u00a0\u00a0") {
		return "", false
	}
	trimText(paragraph, match[0])
	return match[1], true
}

// trimText removes the beginning of a paragraph's text, which can span several elements.
func trimText(paragraph *html.Node, rest string) {
	for node := range paragraph.Descendants() {
		if isText(node) {
			if !strings.HasPrefix(rest, node.Data) {
				node.Data = strings.TrimPrefix(node.Data, rest)
				break
			}
			rest, node.Data = rest[len(node.Data):], ""
		}
	}
}
