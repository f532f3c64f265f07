package document

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

const (
	headings   = "h1 h2 h3 h4 h5 h6"
	keepsLines = "white-space:pre"
	emphases   = "strong em del"
	blocks     = "p div section article main header footer aside nav address center figure figcaption details dl dd form fieldset li"
	// panels are the boxes in which wikis and site generators show notes and warnings.
	panels = ".admonition .confluence-information-macro .aui-message .markdown-alert .callout .alert .admonitionblock .custom-block .panelMacro"
	titles = "dt summary legend .admonition-title .panelHeader .expand-control-text .markdown-alert-title"
)

var (
	hiddenStyle        = regexp.MustCompile(`display:none|visibility:hidden|mso-hide:all`)
	placeholderPicture = regexp.MustCompile(`^data:|(loading|blank|placeholder|spacer|lazy)\.\w+$`)
	codeLanguage       = regexp.MustCompile(`(?:\blang(?:uage)?-|brush: *|highlight-source-)([\w+#-]+)`)
	lastEmptyLines     = regexp.MustCompile(`\n\s*$`)
)

// tableRoles gives the elements for the roles with which a page can mark up a table.
var tableRoles = map[string]string{
	"table": "table", "grid": "table", "rowgroup": "tbody", "row": "tr", "cell": "td", "gridcell": "td", "columnheader": "th", "rowheader": "th",
}

// styleOf returns an element's inline style in lower case and without spaces.
func styleOf(node *html.Node) string {
	return strings.Join(strings.Fields(strings.ToLower(attribute(node, "style"))), "")
}

// styleValue returns one value of an element's style.
func styleValue(node *html.Node, name string) string {
	_, rest, _ := strings.Cut(";"+styleOf(node), ";"+name+":")
	text, _, _ := strings.Cut(rest, ";")
	return text
}

func isHidden(node *html.Node) bool {
	return hasAttribute(node, "hidden") || hiddenStyle.MatchString(styleOf(node)) || is(node, "dialog") && !hasAttribute(node, "open")
}

// removeHidden leaves out what the markup hides, and quotes it if it is long enough to be missed. What a click shows is kept.
func (d *draft) removeHidden(parent *html.Node) {
	const quotedBytesMin = 40
	for _, node := range slices.Collect(parent.ChildNodes()) {
		switch {
		case is(node, "svg"):
		case !isHidden(node) || matches(node, ".expand-content"):
			d.removeHidden(node)
		case matches(node, "@tabpanel .mw-collapsible-content"):
			d.warn(interactive)
			d.removeHidden(node)
		case showsNothing(node):
			remove(node)
		case len(startOf(node)) < quotedBytesMin:
			d.warn(hiddenText)
			d.omit(node)
		default:
			d.warn(hiddenPassage(startOf(node)))
			d.omit(node)
		}
	}
}

// simplify rebuilds the body from the few elements that Markdown has.
func (d *draft) simplify() {
	source := d.body
	d.removeHidden(source)
	d.body, d.anchors = element("body"), anchorsOf(source)
	d.copyChildren(d.body, source, format{})
}

func (d *draft) copyChildren(into, from *html.Node, f format) {
	for node := range from.ChildNodes() {
		d.copy(into, node, f)
	}
}

// copy appends the simple form of a node. Inline elements leave only their format, which is applied to each piece of text.
func (d *draft) copy(into, node *html.Node, f format) {
	switch {
	case isText(node) && f.keepsLines:
		for line := range strings.Lines(node.Data) {
			if f.addText(into, strings.TrimSuffix(line, "\n")); strings.HasSuffix(line, "\n") && isInline(into.LastChild) {
				add(into, "br")
			}
		}
	case isText(node):
		f.addText(into, node.Data)
	case node.Type == html.ElementNode && isScripted(node):
		d.copyScripted(into, node)
	case node.Type != html.ElementNode || is(node, unseenInHTML):
	case is(node, "svg") && isIcon(node):
		d.excuse(node)
		f.addText(into, d.iconText(node))
	case is(node, "del") && hasAttribute(node, "datetime") || matches(node, ".msoDel"):
		d.warn(trackedChanges)
		d.excuse(node)
	case hasAttribute(node, itemLevel):
		d.copyListParagraph(into, node, f)
	case matches(node, panels) && is(node, "blockquote "+blocks):
		d.copyChildren(add(into, "blockquote"), node, f)
	case is(node, "p div") && matches(node, "@heading"):
		node.Data = "h" + strconv.Itoa(min(max(number(attribute(node, "aria-level"), 2), 1), 6))
		d.copyElement(into, node, f)
	case tableRoles[attribute(node, "role")] != "" && is(node, "div span") &&
		(matches(node, "@table @grid") || is(node.Parent, "table tbody tr")):
		node.Data = tableRoles[attribute(node, "role")]
		d.copyElement(into, node, f)
	case matches(node, ".checkbox-on .checkbox-off") && isBlank(node): // It is a task in Notion.
		addCheckbox(into, matches(node, ".checkbox-on"))
	case matches(node, titles):
		f.bold = true
		d.copyChildren(add(into, "p"), node, f)
	default:
		d.copyElement(into, node, f.within(node))
	}
}

func (d *draft) copyElement(into, node *html.Node, f format) {
	switch {
	case is(node, verbatim):
		addText(add(into, verbatim), textOf(node))
	case is(node, "br hr"):
		add(into, node.Data)
	case is(node, "img"):
		address := pictureAddress(node)
		add(f.container(into), "img", "src", address, "alt", oneLine(attribute(node, "alt")), fileName, attribute(node, fileName),
			wholePicture, attribute(node, wholePicture), "width", shownSize(node, "width"), "height", shownSize(node, "height"))
	case is(node, "a area") && isBlank(node):
		d.copyChildren(into, node, f)
		if !f.inHeading || !strings.Contains(attribute(node, "href"), "#") {
			copyWordlessLink(into, node)
		}
	case is(node, "pre textarea xmp") || isCodeBlock(node):
		d.copyCode(into, node)
	case is(node, "i span") && isBlank(node) && iconSign(node) != "":
		addText(into, iconSign(node))
	case is(node, "math"):
		d.warn(formulas)
		d.excuse(node)
		f.addText(into, cmp.Or(attribute(node, "alttext"), textOf(find(node, "annotation")), textOf(node)))
	case is(node, "input"):
		if kind := attribute(node, "type"); among(kind, "checkbox radio") {
			addCheckbox(into, hasAttribute(node, "checked"))
		} else if !among(kind, "hidden password submit") {
			f.addText(into, attribute(node, "value"))
		}
	case is(node, media):
		d.copyMedia(into, node, f)
	case is(node, "sup sub") && find(node, "a img") == nil:
		f.addText(into, shifted(node.Data, textOf(node)))
	case is(node, "button label") || matches(node, ".confluence-embedded-file"): // A box sets them apart.
		gap := f
		if f.link == node {
			gap.link = nil
		}
		gap.addText(into, " ")
		d.copyChildren(into, node, f)
		gap.addText(into, " ")
	case is(node, "optgroup"):
		label := f
		label.bold = true
		label.addText(add(into, "p"), attribute(node, "label"))
		d.copyChildren(into, node, f)
	case is(node, "q"):
		f.addText(into, "“")
		d.copyChildren(into, node, f)
		f.addText(into, "”")
	case is(node, "ul ol"):
		d.copyList(into, node, f)
	case is(node, "li"): // A browser gives it a bullet even outside a list.
		d.copyItem(into, node, f, "")
	case is(node, "table tr td th caption"):
		d.reportColours(node)
		d.copyChildren(add(into, node.Data, "colspan", attribute(node, "colspan"), "rowspan", attribute(node, "rowspan"),
			"role", tableRole(node)), node, f)
	case is(node, headings+" blockquote option "+blocks):
		block := add(into, "div")
		if is(node, headings+" blockquote") {
			block.Data, f.inHeading = node.Data, is(node, headings)
		}
		d.copyChildren(block, node, f)
		if isBlank(block) && find(block, "hr") == nil && !isInline(block.PrevSibling) { // After text, it ends the line.
			remove(block)
		}
	default:
		d.copyChildren(into, node, f)
	}
}

func (d *draft) copyCode(into, node *html.Node) {
	for _, line := range findAll(node, ".line .code-line") { // Some highlighters leave it to their style sheet to end a line.
		if is(line, "span") && is(line.NextSibling, "span") && !strings.HasSuffix(textOf(line), "\n") {
			addText(line, "\n")
		}
	}
	if text := strings.TrimLeft(lastEmptyLines.ReplaceAllString(printable(textOf(node)), ""), "\n"); strings.TrimSpace(text) != "" {
		code := add(add(into, "pre"), "code")
		hints := []string{attribute(child(node, "code"), "class"), attribute(node, "class"),
			attribute(node, "data-syntaxhighlighter-params"), attribute(node.Parent, "class"), "lang-" + attribute(node, "data-lang")}
		if found := codeLanguage.FindStringSubmatch(strings.Join(hints, " ")); found != nil {
			setAttribute(code, "class", "language-"+found[1])
		}
		addText(code, text)
	}
	for _, picture := range findAll(node, "img") {
		d.copy(into, picture, format{})
	}
	for _, link := range findAll(node, "a") { // Code cannot hold links, so they follow it unless it spells them out.
		address := strings.TrimPrefix(strings.TrimSuffix(attribute(link, "href"), "/"), "mailto:")
		// An editor has made the link from the text itself, as with "arn:aws:…".
		isAutomatic := webAddress.MatchString(address) &&
			spelling(webAddress.ReplaceAllString(unescape(address), "")) == spelling(webAddress.ReplaceAllString(textOf(link), ""))
		if !strings.Contains(textOf(link), address) && !isAutomatic && !isBlank(link) && !strings.HasPrefix(address, "#") {
			format{link: link}.addText(add(into, "p"), textOf(link))
		}
	}
}

// isCodeBlock reports whether an element other than pre shows several lines of code.
func isCodeBlock(node *html.Node) bool {
	style := styleOf(node)
	isCode := is(node, "code") && (strings.Contains(style, keepsLines) || is(node.Parent, "body div section") && isAlone(node)) ||
		is(node, "div p") && strings.Contains(style, keepsLines) && monospace.MatchString(style) && find(node, headings+" table pre") == nil
	return isCode && find(node, "br") == nil && strings.Contains(strings.TrimSpace(textOf(node)), "\n")
}

// isAlone reports whether no words stand directly beside an element.
func isAlone(node *html.Node) bool {
	return (!isText(node.PrevSibling) || isBlank(node.PrevSibling)) && (!isText(node.NextSibling) || isBlank(node.NextSibling))
}

// copyWordlessLink writes a link that is an icon or a part of a picture, with its description or else its address.
func copyWordlessLink(into, link *html.Node) {
	address := attribute(link, "href")
	if address != "" && address[0] != '#' && !strings.HasPrefix(address, "javascript:") && !is(link.Parent, headings) &&
		(is(link, "area") || find(link, "svg") != nil || attribute(child(link, "i span"), "class") != "") {
		label := cmp.Or(attribute(link, "aria-label"), attribute(link, "title"), attribute(link, "alt"), shortAddress(address))
		format{link: link}.addText(into, label)
		addText(into, " ")
	}
}

// pictureAddress prefers the address that a script or the browser would put in place of a placeholder.
func pictureAddress(picture *html.Node) string {
	address := cleanAddress(attribute(picture, "src"))
	if address == "" || placeholderPicture.MatchString(address) {
		first, _, _ := strings.Cut(strings.TrimSpace(attribute(picture, "srcset")), " ")
		return cleanAddress(cmp.Or(attribute(picture, "data-src"), attribute(picture, "data-lazy-src"), attribute(picture, "data-original"),
			address, strings.TrimSuffix(first, ",")))
	}
	return address
}

func cleanAddress(address string) string {
	if address = strings.TrimSpace(printable(address)); strings.HasPrefix(address, "//") {
		return "https:" + address
	}
	return address
}

// printable removes control characters, and U+F002, which html-to-markdown reserves. A no-break space becomes an ordinary one, because
// editors insert them unasked and they break copied commands.
func printable(text string) string {
	return strings.Map(func(char rune) rune {
		switch {
		case char == '\u00a0' || char == '\f' || char == '\v':
			return ' '
		case char < ' ' && char != '\n' && char != '\t', char == '\u00ad', char == '\ufeff', char == '\uf002':
			return -1
		}
		return char
	}, text)
}
