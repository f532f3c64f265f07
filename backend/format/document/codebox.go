package document

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	// codeName matches the classes that name a box for code even if its style sheet is missing, and codeWord those that suggest one.
	codeName    = regexp.MustCompile(`(?i)(^| )(code[-_]?(block|box|snippet)|(command|cmd|terminal)[-_]?(block|box)|comm?and[eo]|codigo)( |$)`)
	codeWord    = regexp.MustCompile(`\b(code(block|box)?|cmd|command|terminal|console|shell|snippet|output|(file)?tree)\b`)
	captionName = regexp.MustCompile(`\b(head(er|ing)?|title(bar)?|label|lang(uage)?|caption|(tool)?bar|filename|desc(ription)?)\b`)
	treeSigns   = regexp.MustCompile(`[├└│┌]`)
)

// readCodeBoxes makes a pre element of each box that only its style or name shows to be code.
func (all appearances) readCodeBoxes(parent *html.Node) {
	for _, node := range slices.Collect(parent.ChildNodes()) {
		switch {
		case node.Type != html.ElementNode || is(node, "pre svg td th "+headings+" "+unseenInHTML) && !isLayoutCell(node):
		case all.isCodeBox(node):
			all.makeCode(node)
		default:
			all.readCodeBoxes(node)
		}
	}
}

// isLayoutCell is false for a cell of data, whose table would be taken apart for a block of code.
func isLayoutCell(node *html.Node) bool { return is(node, "td") && find(node, headings) != nil }

func (all appearances) isCodeBox(node *html.Node) bool {
	a := all[node]
	if !is(node, "div p") && !(is(node, "code span") && a["display"] == "block" && !is(node.Parent, "p li a")) ||
		strings.HasPrefix(a["display"], "inline") && !(is(node, "div") && readsAsCode(oneLine(textOf(node)))) || a.has("text-transform") {
		return false
	}
	isDiagramSource := matches(node, ".mermaid") && find(node, "svg") == nil
	isNamed, isMonospaced := isDiagramSource || codeName.MatchString(attribute(node, "class")), a.isMonospaced() || is(node, "code")
	if !isNamed && !isMonospaced || isBlank(node) || find(node, "pre img table ul ol input select textarea "+headings) != nil {
		return false
	}
	names := namesOf(node)
	if captionName.MatchString(names) || a.arrangesChildren() && !a.stacksChildren() && !isNamed && find(node, "button") == nil {
		return false // It is a caption or a row of labels.
	}
	if !isMonospaced { // With paragraphs or inline code, the box also holds an explanation.
		code := find(node, "code")
		return find(node, "p") == nil && (code == nil || isAlone(code) &&
			len(findAll(node, "code")) == 1 && find(node, "div strong b") == nil)
	}
	text := textOf(node)
	if isNamed || codeWord.MatchString(names) || treeSigns.MatchString(text) {
		return true
	}
	isLabel := a["text-align"] == "center" || all[node.Parent].arrangesChildren() && !all[node.Parent].stacksChildren() // as in a diagram
	return !is(node, "p") && (strings.HasPrefix(a["white-space"], "pre") && strings.Contains(text, "\n") ||
		(a.has("background") || a.has("overflow")) && !isLabel && len(findAll(node, "a")) < 2 &&
			!sentence.MatchString(codeRemark.ReplaceAllString(oneLine(text), "")))
}

// readsAsCode tells a command, path or setting from the words of a badge.
func readsAsCode(text string) bool { return isCodeLine(text) || strings.HasPrefix(text, "/") }

// makeCode keeps the lines that a browser shows. Where it would show only one, those of the source are what the author meant.
func (all appearances) makeCode(box *html.Node) {
	for _, part := range slices.Collect(children(box, "div span button")) {
		if is(part, "button") || captionName.MatchString(namesOf(part)) && part == firstContent(box) {
			remove(part)
			box.Parent.InsertBefore(part, box)
		}
	}
	keepsSpaces := strings.HasPrefix(all[box]["white-space"], "pre")
	for _, inner := range findAll(box, "span code div") {
		if all[inner]["display"] == "block" && is(inner, "span") {
			inner.Data = "div"
		}
		if around := all[inner.Parent]; is(inner, "span") && is(inner.NextSibling, "span") && around.arrangesChildren() ||
			all[inner].has("margin-right") && !strings.HasPrefix(textOf(inner.NextSibling), " ") {
			addText(inner, " ") // Only the style separates a prompt from its command.
		}
		keepsSpaces = keepsSpaces || strings.HasPrefix(all[inner]["white-space"], "pre")
	}
	switch lines := findAll(box, "br div p"); {
	case keepsSpaces:
	case len(lines) > 1 || len(lines) == 1 && (is(lines[0], "br") || oneLine(textOf(lines[0])) != oneLine(textOf(box))):
		collapseSourceLines(box)
	default:
		removeSourceIndentation(box)
	}
	box.Data = "pre"
}

var sourceLine = regexp.MustCompile(`[ \t]*\n\s*`)

// collapseSourceLines removes the line breaks and indentation of the source from code that marks its lines with elements.
func collapseSourceLines(box *html.Node) {
	atStart := true
	for _, node := range slices.Collect(box.Descendants()) {
		atStart = atStart || is(node, "br div p") || is(node.PrevSibling, "div p")
		if !isText(node) {
			continue
		}
		if at := sourceLine.FindStringIndex(node.Data); at != nil && at[0] == 0 && atStart {
			node.Data = node.Data[at[1]:]
		}
		node.Data = sourceLine.ReplaceAllString(node.Data, " ")
		if node.NextSibling == nil && is(node.Parent, "div p") || is(node.NextSibling, "br div p") {
			node.Data = strings.TrimRight(node.Data, " ")
		}
		if atStart = atStart && node.Data == ""; atStart {
			remove(node)
		}
	}
}

// removeSourceIndentation removes the spaces that all lines begin with, if the code starts on a line of its own.
func removeSourceIndentation(box *html.Node) {
	text, common := textOf(box), "\n"
	if first, rest, _ := strings.Cut(text, "\n"); strings.TrimSpace(first) == "" {
		lines := slices.DeleteFunc(strings.Split(rest, "\n"), func(line string) bool { return strings.TrimSpace(line) == "" })
		for at, line := range lines {
			if own := "\n" + line[:len(line)-len(strings.TrimLeft(line, " \t"))]; at == 0 || len(own) < len(common) {
				common = own
			}
		}
	}
	for node := range box.Descendants() {
		if isText(node) {
			node.Data = strings.ReplaceAll(node.Data, common, "\n")
		}
	}
}
