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
	// contentAreas are the elements in which wikis and site generators put a page's own text, the most specific first.
	contentAreas = "#main-content #mw-content-text #wiki-body #xwikicontent #dokuwiki__content .md-content__inner " +
		".theme-doc-markdown .td-content main @main"
	navigation = "nav @navigation @search @banner @contentinfo #sidebar #navigation #breadcrumbs .breadcrumb .breadcrumbs .navbar #footer " +
		".site-footer .sphinxsidebar .rst-versions"
	footers = "footer #footer .footer"
	// menus are navigation only if they consist of links.
	menus = ".sidebar .sidenav .topnav .menu #menu #nav #navbar .navigation .navheader .navfooter .trails .pagination .site-header #header " +
		".related"
	controls = ".mw-editsection .mw-jump-link .headerlink .hash-link .md-content__button .octicon " +
		".footnote-backref .aui-icon .expand-control-image .expand-control-icon .secedit .md-clipboard .copybtn " +
		".copy-button .copy-btn .anchor-heading .header-anchor .anchorjs-link .skip-link #skip-link .lnt .download-all-link " +
		".material-icons .material-icons-outlined .material-icons-round .material-symbols-outlined .material-symbols-rounded"
	longControls = ".mw-cite-backlink .printfooter .linenos .rouge-gutter .plugin_attachments_upload_container " +
		".CodeMirror-measure .CodeMirror-gutter-wrapper .cm-gutters .ace_gutter .ace_text-input .line-numbers-wrapper"
	tablesOfContents = "#toc #TOC #markdown-toc #dw__toc .toc-macro .MsoToc1 .MsoToc2 .MsoToc3 .MsoToc4"
)

func (d *draft) readHTML(f *folder, text string) error {
	text, err := d.readFrontMatter(text)
	if err != nil {
		return err
	}
	if d.isSitePage {
		text = d.expandTemplates(text)
	}
	root, err := parseHTML(escapeTagsInCode(text))
	if err != nil {
		return err
	}
	if d.body = find(root, "body"); d.body == nil {
		return invalid(empty)
	}
	for _, title := range findAll(root, "title") { // A stray element ends the head early.
		if title.Namespace == "" {
			d.windowTitle = cmp.Or(d.windowTitle, oneLine(textOf(title)))
		}
	}
	d.expect(d.body, unseenInHTML, "")
	d.reportColouredText()
	d.readOrigin(root, text)
	d.redirect = redirectOf(root)
	d.removeControls(root)
	d.Title = cmp.Or(d.Title, textOf(find(root, "#firstHeading #title-text .gh-header-title")))
	if d.isFromNotion() {
		d.Title = textOf(find(d.body, ".page-title"))
	}
	d.readConfluencePage(root)
	d.readOldConfluencePage()
	d.readWordPage()
	f.drawOverlays(d)
	d.Title = cmp.Or(d.Title, d.titleOnSite(root))
	sheets, hasScript := f.styleSheetsOf(d, root), find(root, "script") != nil
	if hasScript {
		d.revealContent()
	}
	var styled appearances
	if !d.fromConfluence {
		styled = appearancesIn(d.body, sheets)
		styled.readCodeBoxes(d.body)
	}
	d.removeCopyButtons()
	d.readBreadcrumbs()
	d.omitSiteHeading(root)
	d.readLogo()
	keepOnlyMenu(d.body)
	d.removeNavigation(f)
	d.unfold()
	d.restoreElements()
	if !d.fromConfluence {
		d.windowTitle = d.withoutSiteName(root)
		removeRepeatedLabels(d.body)
		d.writeCounters(styled)
		styled.readColumns(d.body)
		styled.markNumerals(d.body)
		styled.breakLines(d.body)
		styled.markBoxes(d.body)
		d.applyStyles(sheets, hasScript)
		removeScreenVariants(d.body)
		if hasScript {
			d.reportScripts(f.scriptsOf(d, root))
		}
		if d.Title == "" {
			d.Title = d.titleInHeading()
		}
		d.readStyledTitle()
		d.readOutline()
		d.reportVariables(d.body)
	}
	readMonospacedLines(d.body)
	readPreservedLines(d.body)
	continueItems(d.body)
	return nil
}

// keepOnlyMenu makes a menu ordinary content if the page has nothing else but its heading.
func keepOnlyMenu(body *html.Node) {
	if menu := find(body, "nav"); menu != nil && spelling(textOf(body)) == spelling(textOf(find(body, "h1"))+textOf(menu)) {
		menu.Data = "div"
	}
}

// copyLabel matches the buttons beside code. Other buttons stay, because instructions show them as examples.
var copyLabel = regexp.MustCompile(`(?i)^\PL*(copy( code| command| to clipboard)?|copied|` +
	`(code )?kopieren|copier|copia(r( código)?)?|kopiëren|копировать|复制|複製|コピー|복사)\PL*$`)

var copyName = regexp.MustCompile(`(?i)copy|clipboard`)

// isCopyButton recognises a button beside code, or in a bar with a short caption above it.
func isCopyButton(node *html.Node) bool {
	const captionBytesMax = 120
	if is(node, "button") && is(node.Parent, "pre") && find(node, "code") == nil {
		return true // Whatever its language, it is not part of the code.
	}
	if !is(node, "button") && !copyName.MatchString(attribute(node, "class")+attribute(node, "onclick")) ||
		find(node, "pre code") != nil || !copyLabel.MatchString(oneLine(textOf(node))) {
		return false
	}
	for holder := range node.Ancestors() {
		if is(holder, "pre") || find(holder, "pre") != nil || is(node, "button") && holder == node.Parent && find(holder, "code") != nil {
			return true
		}
		if !is(holder, "div span header figcaption") || len(oneLine(textOf(holder))) > captionBytesMax {
			break
		}
	}
	return false
}

func (d *draft) removeCopyButtons() {
	for _, button := range findAll(d.body, "button a span div") {
		if isCopyButton(button) {
			d.omit(button)
		}
	}
}

// removeControls removes buttons and the anchors beside headings. Some themes put a heading's words inside its anchor, and those stay.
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
	d.omit(findAll(root, longControls)...)
	for _, control := range findAll(root, controls) {
		if len(oneLine(textOf(control))) <= labelBytesMax || is(control.Parent, headings) { // More than a label is reported as missing.
			d.excuse(control)
		}
		remove(control)
	}
	for _, icon := range findAll(root, "svg") {
		for holder := range icon.Ancestors() {
			if isBlank(icon) && (is(holder, "button") || attribute(holder, "aria-hidden") == "true") {
				setAttribute(icon, "aria-hidden", "true")
			}
		}
	}
	for _, fallback := range findAll(root, "noscript") {
		if lazy := previousElement(fallback); is(lazy, "img") && pictureAddress(lazy) == attribute(child(fallback, "img"), "src") {
			remove(lazy) // The fallback repeats this picture, which a script loads.
		} else if text := fold(textOf(fallback)); strings.Contains(text, "javascript") && strings.Contains(text, "comments") {
			d.omit(fallback)
		}
	}
}

func isMostlyLinks(node *html.Node) bool {
	links, linked := findAll(node, "a"), 0
	for _, link := range links {
		if isTab(link) {
			return false
		}
		linked += len(oneLine(textOf(link))) + 1
	}
	return len(links) > 1 && find(node, "h1") == nil && 3*linked > 2*len(oneLine(textOf(node)))
}

var breadcrumbName = regexp.MustCompile(`(?i)bread-?crumb|brotkrume|fil-?d?-?ariane`)

// isBreadcrumb recognises a trail under any theme's name for it, but not a wrapper that also holds content.
func isBreadcrumb(node *html.Node) bool {
	const bytesMax = 200
	return breadcrumbName.MatchString(attribute(node, "class")+" "+attribute(node, "id")+" "+attribute(node, "aria-label")) &&
		find(node, "a") != nil && find(node, "p "+headings) == nil && len(oneLine(textOf(node))) <= bytesMax
}

// readBreadcrumbs notes the addresses of the pages above this one.
func (d *draft) readBreadcrumbs() {
	for _, bar := range findAll(d.body, "#breadcrumbs .breadcrumb .breadcrumbs") { // Themes put the page's heading beside the trail.
		heading := find(bar, "h1 h2")
		if heading != nil && !hasAttribute(heading, "class") && find(heading, "a") == nil && !breadcrumbName.MatchString(textOf(heading)) {
			remove(heading)
			bar.Parent.InsertBefore(heading, bar)
		}
	}
	for _, trail := range findAll(d.body, "nav ul ol div p") {
		if isBreadcrumb(trail) {
			for _, link := range findAll(trail, "a") {
				if !among(attribute(link, "rel"), "next prev") && !stepLabel.MatchString(oneLine(textOf(link))) {
					d.breadcrumbs = append(d.breadcrumbs, attribute(link, "href"))
				}
			}
			return
		}
	}
}

// keepClosingRemarks moves a footer with the author's own words into the area that the body was narrowed to.
func (d *draft) keepClosingRemarks(whole *html.Node) {
	for _, footer := range findAll(whole, footers) {
		if !contains(d.body, footer) && !contains(footer, d.body) && contains(footer.Parent, d.body) && hasOwnProse(footer) {
			remove(footer)
			d.body.AppendChild(footer)
		}
	}
}

// keepOpeningRemarks moves the title of an article's own header, and what follows it, into the area that the body was narrowed to. A short
// line needs a title that agrees with the window's or the file's, because it may be the motto of the site.
func (d *draft) keepOpeningRemarks(whole *html.Node) {
	title := find(whole, "h1")
	if title == nil || contains(d.body, title) || contains(title.Parent, d.body) || find(d.body, "h1") != nil ||
		find(title, "a") != nil || isWithin(title, "nav aside a") {
		return
	}
	for _, menu := range findAll(title.Parent, "nav form") {
		if is(menu, "form") || slices.ContainsFunc(findAll(menu, "a"), func(link *html.Node) bool {
			return !strings.HasPrefix(attribute(link, "href"), "#")
		}) {
			return
		}
		d.omitContents(menu)
	}
	size := prose(title.Parent) - prose(title)
	shared, all := sharedWords(textOf(title), titleSeparator.Split(d.windowTitle, 2)[0])
	isLong := isWithin(title, "header") && hasOwnProse(title.Parent) && size > passageBytesMin
	inFile, _ := sharedWords(titleOfFile(d.Path), textOf(title))
	if !isLong && (size == 0 || 2*shared <= all && inFile == 0 || len(findAll(title.Parent, "a")) > 1) {
		return
	}
	for header := title.Parent; title.Parent == header; {
		last := header.LastChild
		remove(last)
		d.body.InsertBefore(last, d.body.FirstChild)
	}
}

// keepOpeningHeadings moves the headings between a site's last link and the area that the body was narrowed to into that area, unless
// it has a main heading or the window's title repeats theirs. The name of a site is a link, or stands above the menu.
func (d *draft) keepOpeningHeadings(whole *html.Node) {
	if d.body == whole || find(d.body, "h1") != nil {
		return
	}
	var above []*html.Node
	for node := range whole.Descendants() {
		if node == d.body {
			break
		} else if is(node, "a") && hasAttribute(node, "href") {
			above = nil
		} else if is(node, "h1 h2 h3") && !isHidden(node) && !isWithin(node, "a aside") && !contains(node, d.body) &&
			!logoName.MatchString(namesOf(node)+" "+namesOf(node.Parent)) {
			if is(node, "h1") {
				above = nil
			}
			above = append(above, node)
		}
	}
	if len(above) == 0 || !is(above[0], "h1") || strings.Contains(spelling(fold(d.windowTitle)), spelling(fold(textOf(above[0])))) {
		return
	}
	for _, heading := range slices.Backward(above) {
		remove(heading)
		d.body.InsertBefore(heading, d.body.FirstChild)
	}
}

// removeNavigation narrows the body to the page's own text.
func (d *draft) removeNavigation(f *folder) {
	whole, size := d.body, len(oneLine(textOf(d.body)))
	for selector := range strings.FieldsSeq(contentAreas) {
		if area := find(whole, selector); area != nil && (d.fromConfluence || holdsOwnText(area, whole) && !cutsOffTitle(area, whole)) {
			d.body = area
			break
		}
	}
	if !d.fromConfluence {
		d.narrowToArticle()
		d.keepOpeningRemarks(whole)
		d.keepOpeningHeadings(whole)
		d.keepClosingRemarks(whole)
		d.excuseAround(d.body)
	}
	if !d.fromConfluence && d.body != whole {
		passages, _ := passagesAround(whole, d.body)
		for _, passage := range passages {
			d.noteGuess(passage)
		}
	}
	heading := oneLine(textOf(find(whole, "h1")))
	inWindow, _ := sharedWords(titleOfFile(d.Path), d.windowTitle)
	inHeading, all := sharedWords(titleOfFile(d.Path), heading)
	isWindowStale := inWindow == 0 && all > 0 && inHeading == all // It was copied from another page.
	if d.Title == "" && find(d.body, "h1") == nil && (isWindowStale || strings.HasPrefix(d.windowTitle, heading) &&
		!strings.HasSuffix(d.windowTitle, " "+oneLine(textOf(find(d.body, headings))))) {
		d.Title = heading
	}
	surroundings := findAll(d.body, navigation)
	for _, trail := range findAll(d.body, "ul ol div p") {
		if isBreadcrumb(trail) {
			d.omit(trail)
		}
	}
	for _, menu := range findAll(d.body, menus) {
		if isMostlyLinks(menu) && 2*len(oneLine(textOf(menu))) < size {
			d.omit(menu)
		}
	}
	if len(surroundings) > 0 { // The page is part of a site, to which these belong.
		surroundings = slices.AppendSeq(surroundings, children(whole, "header footer aside"))
	}
	titleCount, own := len(findAll(d.body, "h1")), titledArea(d.body)
	for _, node := range surroundings {
		holdsText := find(node, "p") != nil && 2*len(oneLine(textOf(node))) > size && !isMostlyLinks(node) // Its end tag is missing.
		isRemark := !d.fromConfluence && (matches(node, "aside "+footers) || own != nil && contains(own, node)) && hasOwnProse(node)
		namesSite := is(node, "nav") && len(findAll(node, "a")) > 2 && len(findAll(node, "h1")) < titleCount
		holdsTitle := find(node, "h1") != nil && !namesSite
		if holdsTitle || find(node, "@tab") != nil || isRemark || holdsText || isSection(node) || node.Parent == nil {
			continue
		}
		if prose(node) > passageBytesMin && !d.fromConfluence {
			d.noteGuess(node)
		}
		d.omit(withCaption(node, d.body))
	}
	if len(oneLine(textOf(d.body))) < size && !d.fromConfluence {
		d.warn(navigationRemoved)
	}
	for _, node := range findAll(d.body, tablesOfContents) {
		d.omitContents(node)
	}
	if !d.fromConfluence && !d.isFromNotion() && find(d.body, ".MsoNormal") == nil { // An editor adds no frame to a document.
		d.removeSiteFrame(f, d.body != whole)
	}
	d.reportGuesses()
}

// withCaption returns the wrapper that holds only a menu and a minor heading above it, or else the menu.
func withCaption(menu, body *html.Node) *html.Node {
	words := spelling(textOf(menu))
	for wrapper := menu.Parent; is(menu, "nav") && wrapper != nil && wrapper != body; wrapper = wrapper.Parent {
		if all := spelling(textOf(wrapper)); all != words {
			if all == spelling(textOf(find(wrapper, "h3 h4 h5 h6")))+words && find(wrapper, "img") == nil {
				return wrapper
			}
			break
		}
	}
	return menu
}

// holdsOwnText is false for an area that is empty, or that a page closes before most of its text or before code,
// which no site's frame has.
func holdsOwnText(area, whole *html.Node) bool {
	passages, around := passagesAround(whole, area)
	return !isBlank(area) && around <= len(oneLine(textOf(area))) &&
		!slices.ContainsFunc(passages, func(passage *html.Node) bool { return is(passage, "pre") && !isBlank(passage) })
}

// cutsOffTitle reports whether an area leaves out prose that stands with the main heading in the main or article element around it.
func cutsOffTitle(area, whole *html.Node) bool {
	own := titledArea(whole)
	return own != nil && contains(own, area) && find(area, "h1") == nil && !matches(area, "#mw-content-text #wiki-body #xwikicontent") &&
		slices.ContainsFunc(findAll(own, "p"), func(paragraph *html.Node) bool {
			return !contains(area, paragraph) && hasOwnProse(paragraph)
		})
}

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

func checkbox(checked bool) *html.Node {
	if checked {
		return element("input", "type", "checkbox", "checked", "")
	}
	return element("input", "type", "checkbox")
}

var (
	wordListLevel = regexp.MustCompile(`mso-list:l\d+level(\d)`)
	// wordLabel matches the bullet or number that Word writes as text, followed by no-break spaces in place of a tab.
	wordLabel = regexp.MustCompile(`^[\s\x{a0}]*([^\s\x{a0}]{1,12})\s*\x{a0}[\s\x{a0}]*`)
)

// readWordPage recognises the title, comments and lists of a page that Word saved.
func (d *draft) readWordPage() {
	if title := find(d.body, ".MsoTitle"); title != nil {
		d.Title, title.Data = textOf(title), "h1"
	}
	for _, comment := range findAll(d.body, ".msocomtxt .MsoCommentReference .msocomoff") {
		d.warn(commentsRemoved)
		d.omit(comment)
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
		} else if leftSpace.MatchString(style) {
			points = leftMarginOf(paragraph)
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
