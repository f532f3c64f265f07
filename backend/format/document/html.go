package document

import (
	"cmp"
	"regexp"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/wordmarkup"
)

const (
	// controls are the buttons and icons that wikis and site generators put into the text.
	controls = ".mw-editsection .headerlink .hash-link .md-content__button .octicon .footnote-backref .aui-icon .expand-control-image " +
		".expand-control-icon .secedit .copybtn .copy-button .copy-btn .header-anchor .anchorjs-link .download-all-link"
	// gutters hold the line numbers of code, and what else serves only the screen, however long it is.
	gutters = ".linenos .lnt .rouge-gutter .line-numbers-wrapper .CodeMirror-measure .CodeMirror-gutter-wrapper .mw-cite-backlink " +
		".plugin_attachments_upload_container"
	tablesOfContents = "#toc #TOC #markdown-toc #dw__toc .toc-macro .MsoToc1 .MsoToc2 .MsoToc3 .MsoToc4"
)

// readHTML reads what a page's elements and their own attributes say. It reads only the style rules that hide, and runs no script.
func (d *draft) readHTML(f *folder, text string) error {
	text, err := d.readFrontMatter(text)
	if err != nil {
		return err
	}
	root, err := parseHTML(escapeTagsInCode(text))
	if err != nil {
		return err
	}
	if d.body = find(root, "body"); d.body == nil {
		return invalid(empty)
	}
	if !wordmarkup.Normalise(d.body) {
		d.warn(unknownSymbols)
	}
	d.expect(d.body, unseenInHTML, "")
	d.readHead(f, root)
	d.markHiddenByRules(root)
	d.readOrigin(root, text)
	d.removeControls(root)
	d.Title = cmp.Or(d.Title, textOf(find(root, "#firstHeading #title-text .gh-header-title")))
	if d.isFromNotion() {
		d.Title = textOf(find(d.body, ".page-title"))
	}
	d.readConfluencePage(root)
	d.readOldConfluencePage()
	d.readWordPage()
	d.omitCovered(f, root)
	if d.fromConfluence {
		d.body = cmp.Or(find(d.body, "#main-content"), d.body)
	} else {
		d.readWebPage(root)
	}
	for _, contents := range findAll(d.body, tablesOfContents) {
		d.omitContents(contents)
	}
	if !d.fromConfluence {
		d.Title = cmp.Or(d.Title, d.titleInHeading())
	}
	return nil
}

// readHead notes the window's title and a redirect. The page's style sheets count as used, because nobody misses them.
func (d *draft) readHead(f *folder, root *html.Node) {
	for _, node := range findAll(root, "title link") { // A stray element ends the head early.
		if is(node, "title") && node.Namespace == "" {
			d.windowTitle = cmp.Or(d.windowTitle, oneLine(textOf(node)))
		} else if attribute(node, "rel") == "stylesheet" {
			f.used[f.locate(d, attribute(node, "href")).Path] = true
		}
	}
	d.redirect = redirectOf(root)
}

// readWebPage separates a page from its site, and reports what only the site could fill in.
func (d *draft) readWebPage(root *html.Node) {
	d.Title = cmp.Or(d.Title, d.titleOnSite(root))
	d.readBreadcrumbs()
	d.readLogo()
	if !d.isSpaceIndex && !d.isFromNotion() && !isSavedByWord(root) { // The others are all article.
		d.narrowToArticle(root)
		d.removeButtons()
		d.Title = cmp.Or(d.Title, d.titleAboveArticle(root))
	}
	d.removeNavigation()
	d.windowTitle = d.withoutSiteName(root)
	if find(root, "script") != nil {
		d.reportScripts()
	}
	if d.isSitePage {
		d.reportSyntax(d.body)
	}
}

// reportScripts warns of a script that writes into the text, and of an empty place that a script can fill.
func (d *draft) reportScripts() {
	for _, node := range findAll(d.body, "script div tbody ul ol") {
		if is(node, "script") && strings.Contains(textOf(node), "document.write") ||
			!is(node, "script") && hasAttribute(node, "id") && showsNothing(node) && !isScripted(node) {
			d.warn(scriptedContent)
		}
	}
}

// removeControls removes buttons, line numbers and the anchors beside headings. Some themes put a heading's words inside its anchor,
// and those stay.
func (d *draft) removeControls(root *html.Node) {
	const labelBytesMax = 40
	for _, heading := range findAll(root, headings) {
		for _, link := range findAll(heading, "a") {
			switch text := oneLine(textOf(link)); {
			case !strings.HasPrefix(attribute(link, "href"), "#") && !matches(link, controls):
			case among(text, "# ¶ § 🔗"):
				remove(link)
			case 2*len(text) > len(oneLine(textOf(heading))) && !strings.Contains(fold(text), "permalink"):
				unwrap(link)
			}
		}
	}
	d.omit(findAll(root, gutters)...)
	for _, cell := range findAll(root, "td") {
		if holdsLineNumbers(cell) {
			d.omit(cell)
		}
	}
	for _, control := range findAll(root, controls+" button") {
		if !matches(control, controls) && (!isWithin(control, "pre") || find(control, "code") != nil) {
			continue // Instructions show buttons as examples.
		}
		if len(oneLine(textOf(control))) <= labelBytesMax || is(control.Parent, headings) { // More than a label is reported as missing.
			d.excuse(control)
		}
		remove(control)
	}
	for _, fallback := range findAll(root, "noscript") {
		if lazy := previousElement(fallback); is(lazy, "img") && pictureAddress(lazy) == attribute(child(fallback, "img"), "src") {
			remove(lazy) // The fallback repeats this picture, which a script loads.
		}
	}
}

// holdsLineNumbers reports whether a cell only numbers the lines of the code beside it.
func holdsLineNumbers(cell *html.Node) bool {
	isBesideCode := previousElement(cell) == nil && find(cell, "pre") != nil && len(findAll(cell.Parent, "pre")) == 2
	return (isBesideCode || matches(cell, ".gutter")) && strings.Trim(oneLine(textOf(cell)), "0123456789 ") == ""
}

var contentsTitle = regexp.MustCompile(`(?i)^[^\pL\d]*((table of )?contents?|(on|in) this (page|article)|inhalt(sverzeichnis)?):?$`)

// omitContents removes a generated table of contents together with the heading above it.
func (d *draft) omitContents(contents *html.Node) {
	d.warn(contentsRemoved)
	above := previousElement(contents)
	for ; is(above, "style") || is(above, "p") && isBlank(above); above = previousElement(contents) {
		remove(above)
	}
	if is(above, "p "+headings) && contentsTitle.MatchString(oneLine(textOf(above))) {
		d.omit(above)
	}
	d.omit(contents)
}
