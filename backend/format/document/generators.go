package document

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	googleListLevel   = regexp.MustCompile(`\blst-kix_\w+-([1-8])\b`)
	backgroundPicture = regexp.MustCompile(`background(?:-image)?\s*:[^;]*url\(\s*["']?([^"')]+)`)
	tableRoles        = map[string]string{
		"table": "table", "grid": "table", "rowgroup": "tbody", "row": "tr", "cell": "td", "gridcell": "td", "columnheader": "th", "rowheader": "th",
	}
)

// restoreElements gives HTML's own elements to the lists, tables, code and pictures that generators build from classes and roles.
func (d *draft) restoreElements() {
	for _, node := range slices.Collect(d.body.Descendants()) {
		if len(node.Attr) == 0 && !is(node, "td") {
			continue
		}
		level := googleListLevel.FindStringSubmatch(attribute(node, "class"))
		restoreBackground(node)
		restoreCounter(node)
		switch name := tableRoles[attribute(node, "role")]; {
		case name != "" && is(node, "div span") && (name == "table" || is(node.Parent, "table tbody tr")):
			node.Data = name
		case level != nil && is(node, "ul ol"):
			nestList(node, number(level[1], 0))
		case is(node, "td") && holdsLineNumbers(node):
			d.omit(node)
		case matches(node, ".line .code-line"):
			restoreCodeLine(node)
		case matches(node, ".admonitionblock") && child(node, "table") != nil: // Asciidoctor puts an icon beside the note.
			setAttribute(child(node, "table"), "role", "presentation")
			if icon := find(find(node, ".icon"), "i"); icon != nil {
				icon.Data = "summary"
				addText(icon, attribute(icon, "title"))
			}
		case matches(node, ".checkbox-on .checkbox-off") && isBlank(node): // It is a task in Notion.
			node.Parent.InsertBefore(checkbox(matches(node, ".checkbox-on")), node)
			remove(node)
		case is(node, "span") && drawnBox.MatchString(attribute(node, "class")) && node.FirstChild == nil &&
			previousElement(node) == nil && is(node.Parent, "li div") && !isBlank(node.Parent) && find(node.Parent, "input") == nil:
			isDone := doneName.MatchString(attribute(node, "class") + " " + attribute(node.Parent, "class"))
			node.Parent.InsertBefore(checkbox(isDone), node)
			remove(node)
		}
	}
}

// holdsLineNumbers reports whether a cell only numbers the lines of the code beside it.
func holdsLineNumbers(cell *html.Node) bool {
	isBesideCode := previousElement(cell) == nil && find(cell, "pre") != nil && len(findAll(cell.Parent, "pre")) == 2
	return (isBesideCode || matches(cell, ".gutter")) && strings.Trim(oneLine(textOf(cell)), "0123456789 ") == ""
}

var (
	// drawnBox matches the class of an empty element that a style sheet draws as the box of a task.
	drawnBox = regexp.MustCompile(`^(checkbox|(ai|action|item|task|todo)[-_]+check(box)?)( |$)`)
	doneName = regexp.MustCompile(`(^| )(is-)?(done|checked|completed?)( |$)`)
)

// ornamentName matches the names of the elements and files that only decorate what is written on them.
var ornamentName = regexp.MustCompile(`(?i)hero|banner|masthead|jumbotron|parallax|overlay|pattern|texture|gradient|wallpaper|` +
	`cover|header|footer|background|(\b|_)(bg|cta)(\b|_|\d)`)

// restoreBackground adds the picture that an element shows as its background. Behind text, it may be the screenshot that a slide explains.
func restoreBackground(node *html.Node) {
	address := cmp.Or(attribute(node, "data-background-image"), attribute(node, "data-background"), attribute(node, "data-bg"))
	if !among(extension(address), ".png .jpg .jpeg .gif .webp .svg") { // It can also be a colour.
		address = ""
	}
	if found := backgroundPicture.FindStringSubmatch(attribute(node, "style")); found != nil {
		address = found[1]
	}
	if !is(node, media) {
		address = cmp.Or(address, attribute(node, "poster"), attribute(node, "data-poster"))
	}
	if address == "" || !is(node, "div span a figure section") && !strings.Contains(node.Data, "-") {
		return
	}
	isOrnament := is(node, "span a") || find(node, "h1 img") != nil || strings.HasPrefix(address, "data:") ||
		strings.Contains(strings.ReplaceAll(styleOf(node), "no-repeat", ""), "repeat") ||
		ornamentName.MatchString(attribute(node, "class")+" "+attribute(node, "id")+" "+path.Base(address))
	if showsNothing(node) {
		add(node, "img", "src", address, "alt", attribute(node, "aria-label"))
	} else if !isOrnament {
		add(add(node, "p"), "img", "src", address)
	}
}

var (
	counterStart = regexp.MustCompile(`^(\D{0,3}?)0(?:[.,]0+)?(\D{0,12})$`)
	counterValue = regexp.MustCompile(`^-?\d[\d.,]*$`)
)

// restoreCounter writes the value to which a script counts up from zero.
func restoreCounter(node *html.Node) {
	const keys = "data-count data-counter data-target data-to data-count-to data-countup data-end data-stop data-number data-num " +
		"data-value data-val data-to-value data-purecounter-end"
	for _, a := range node.Attr {
		if among(a.Key, keys) && counterValue.MatchString(a.Val) && isText(node.FirstChild) && !is(node, "option button li a") {
			if found := counterStart.FindStringSubmatch(strings.TrimSpace(node.FirstChild.Data)); found != nil {
				node.FirstChild.Data = attribute(node, "data-prefix") + found[1] + a.Val + cmp.Or(found[2], attribute(node, "data-suffix"))
				return
			}
		}
	}
}

// nestList moves a list into the one before it. Google Docs writes all levels side by side.
func nestList(list *html.Node, level int) {
	var item *html.Node
	for above := previousElement(list); level > 0 && is(above, "ul ol"); level-- {
		last := above.LastChild
		if isText(last) {
			last = previousElement(last)
		}
		if item = cmp.Or(last, item); last == nil {
			break
		}
		above = item.LastChild
	}
	if item != nil {
		remove(list)
		item.AppendChild(list)
	}
}

// restoreCodeLine ends a line of highlighted code that only a style sheet ends, and makes a code block of such lines.
func restoreCodeLine(line *html.Node) {
	switch {
	case is(line, "span") && is(line.Parent, "pre code") && is(line.NextSibling, "span") && matches(line.NextSibling, ".line .code-line") &&
		!strings.HasSuffix(textOf(line), "\n"):
		addText(line, "\n")
	case is(line, "div") && is(line.Parent, "div") && (child(line, "code") != nil && matches(line.Parent, ".container") ||
		matches(line.Parent, ".code .fragment")) && find(line.Parent, "p "+headings) == nil: // Prose may have been typed into pasted code.
		line.Parent.Data = "pre"
	}
}
