package document

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var exportedPageID = regexp.MustCompile(`(?:^|_)(\d+)\.html$`)

// readConfluencePage reads what Confluence's HTML export writes around a page: its place in the space, and its attachments.
func (d *draft) readConfluencePage(root *html.Node) {
	d.readMacroOutput(root)
	d.fromConfluence = find(root, "#title-text") != nil && find(root, "#main-header") != nil
	if !d.fromConfluence && strings.Contains(d.windowTitle, " : ") && matches(d.body, ".aui-theme-default") { // The header was removed.
		d.fromConfluence = find(root, "#main-content") != nil
		if _, title, _ := strings.Cut(d.windowTitle, " : "); d.fromConfluence {
			d.Title = d.windowTitle
		} else if d.Title == "" {
			d.Title = title
		}
	}
	if !d.fromConfluence {
		d.isSpaceIndex = path.Base(d.Path) == "index.html" && oneLine(textOf(find(root, ".pageSectionTitle"))) == "Available Pages:"
		return
	}
	d.omit(find(root, ".footer-body"))
	d.excuse(findAll(root, "#main-header #footer #attachments .greybox #labels-section .aui-label-split-main .comment-thread")...)
	var comments []*html.Node
	if content := find(root, "#main-content"); content != nil {
		for _, sibling := range slices.Collect(children(content.Parent, "div")) {
			if strings.HasPrefix(attribute(sibling, "id"), "main-content-") {
				remove(sibling)
				content.AppendChild(sibling)
			} else if sibling != content && find(sibling, "#comments") != nil {
				d.excuse(sibling)
				comments = append(comments, sibling)
			}
		}
	}
	keepByline(find(root, ".page-metadata"), find(root, "#main-content"))
	for _, section := range comments {
		d.keepComments(section, find(root, "#main-content"))
	}
	trail := findAll(find(root, "#breadcrumbs"), "a")
	if title, found := strings.CutPrefix(oneLine(d.Title), oneLine(textOf(find(find(root, "#breadcrumbs"), "a")))+" : "); found {
		d.Title = title
	} else if _, title, found := strings.Cut(oneLine(d.Title), " : "); found { // The trail can call the space by another name.
		d.Title = title
	}
	if len(trail) > 1 {
		d.parentAddress = attribute(trail[len(trail)-1], "href")
	}
	if d.isSpaceIndex = len(trail) == 0 && path.Base(d.Path) == "index.html"; d.isSpaceIndex {
		d.Title = cmp.Or(d.windowTitle, d.Title)
		if details := find(root, "#main-content"); details != nil && matches(details.Parent, "#content") { // The list of pages follows.
			setAttribute(details.Parent, "id", "main-content")
		}
		remove(slices.DeleteFunc(findAll(root, "img"), func(picture *html.Node) bool { // Each entry of the list has an icon.
			return !isWithin(picture, "li") || !strings.Contains(attribute(picture, "src"), "icons/")
		})...)
	}
	if found := exportedPageID.FindStringSubmatch(path.Base(d.Path)); found != nil {
		d.aliases = append(d.aliases, found[1])
	}
	d.readAttachments(root)
	for _, label := range findAll(root, ".aui-label-split-main") {
		d.Labels = append(d.Labels, oneLine(textOf(label)))
	}
	if find(root, ".comment-thread") != nil || find(root, "#comments") != nil && d.counts[commentsKept.ID()] == 0 {
		d.warn(commentsRemoved)
	}
}

// keepComments quotes the comments of an exported page at the end of its content. They often correct it.
func (d *draft) keepComments(section, content *html.Node) {
	for row := range children(find(section, "tbody"), "tr") {
		if cell := child(row, "td"); cell != nil {
			remove(slices.DeleteFunc(findAll(cell, "img"), func(picture *html.Node) bool {
				return !strings.Contains(attribute(picture, "src"), "icons/contenttypes/")
			})...)
			remove(cell)
			cell.Data, cell.Attr = "div", nil
			d.addComment(content).AppendChild(cell)
		}
	}
}

// addComment returns a new quote at the end of a page's content. A rule precedes the first.
func (d *draft) addComment(content *html.Node) *html.Node {
	if d.counts[commentsKept.ID()] == 0 {
		add(content, "hr")
		d.warn(commentsKept)
	}
	return add(content, "blockquote")
}

// keepByline moves the line with a page's author and date to the end, where it does not displace the page's first words in excerpts.
func keepByline(line, content *html.Node) {
	if text := oneLine(textOf(line)); text != "" && content != nil {
		remove(line)
		addText(add(add(content, "p"), "em"), text)
	}
}

// readAttachments keeps the current version of each file, which the export lists last, and no automatic backups of diagrams.
func (d *draft) readAttachments(page *html.Node) {
	seen := map[string]bool{}
	for _, link := range slices.Backward(findAll(find(page, ".greybox"), "a")) {
		name, address := oneLine(textOf(link)), attribute(link, "href")
		if seen[name] || strings.HasPrefix(name, "~") && extension(name) == ".tmp" {
			if d.obsolete = append(d.obsolete, address); seen[name] && extension(name) != ".tmp" {
				d.warn(earlierVersionsRemoved)
			}
		} else {
			d.attachments = append(d.attachments, element("a", "href", address, fileName, name))
		}
		seen[name] = true
	}
	slices.Reverse(d.attachments)
}

// readOldConfluencePage reads the HTML export of Confluence before version 4, which lays a page out as a table above a footer.
func (d *draft) readOldConfluencePage() {
	content := find(find(d.body, ".pagecontent"), ".pagebody")
	if content == nil || !strings.Contains(textOf(d.body), "Document generated ") {
		return
	}
	_, d.Title, _ = strings.Cut(oneLine(textOf(find(content, ".pagetitle"))), " : ")
	d.body, d.fromConfluence, d.isSpaceIndex = content, true, d.Title == "" && path.Base(d.Path) == "index.html"
	if d.isSpaceIndex {
		d.Title = d.windowTitle
	}
	d.readAttachments(content)
	d.excuseAround(content)
	keepByline(find(content, ".pagesubheading"), content)
	d.omit(findAll(content, ".pageheader .rendericon")...)
	for _, picture := range findAll(content, "img") {
		if among(path.Base(attribute(picture, "src")), "bullet_blue.gif linkext7.gif mail_small.gif spacer.gif home_16.gif") {
			remove(picture)
		}
	}
}

// readMacroOutput gives HTML's own elements to what macros write, and removes the parts that only work on the server.
func (d *draft) readMacroOutput(root *html.Node) {
	readEmoticons(root)
	d.readAttachmentViews(root)
	d.omit(findAll(root, ".waiting-image .more-link-container .create-from-template-button")...)
	d.omit(findAll(root, ".update-item-profile .update-item-changes .collapse-source")...)
	readScriptedCode(root)
	for _, tree := range findAll(root, ".plugin_pagetree") { // The server fills it in.
		query := url.Values{}
		for _, setting := range findAll(tree, "input") {
			if attribute(setting, "name") == "rootPageId" {
				query.Set("root", attribute(setting, "value"))
			}
		}
		tree.Parent.InsertBefore(pageList("pagetree", query), tree)
		d.omit(tree)
	}
	d.readJiraIssues(root)
	d.readUnknownMacros(root)
	for _, status := range findAll(root, ".aui-lozenge") {
		if text := oneLine(textOf(status)); text != "" && find(status, "a") == nil {
			setText(status, statusText(text))
		}
	}
	for _, list := range findAll(root, ".inline-task-list") {
		for task := range children(list, "li") {
			if !isBlank(task) {
				task.InsertBefore(checkbox(matches(task, ".checked")), task.FirstChild)
			}
		}
	}
	readPanels(root)
}

// readJiraIssues keeps what the export says about issues, without the signs that more is loading.
func (d *draft) readJiraIssues(root *html.Node) {
	for _, issue := range findAll(root, ".jira-issue") {
		d.omit(findAll(issue, ".icon")...)
		if key := child(issue, "a"); key != nil && find(issue, ".issue-placeholder") != nil {
			for key.NextSibling != nil {
				d.omit(key.NextSibling)
			}
		}
	}
	for _, table := range findAll(root, ".jira-table") {
		d.omit(findAll(table, ".refresh-action-group .icon")...)
		if first := find(table, "tr"); first != nil && isBlank(first) { // The header follows it.
			remove(first)
		}
	}
}

// readUnknownMacros replaces the picture that stands for a macro which the export could not render. In a link, it is the link's preview.
func (d *draft) readUnknownMacros(root *html.Node) {
	for _, picture := range findAll(root, ".wysiwyg-unknown-macro") {
		if picture.Data = "span"; is(picture.Parent, "a") {
			addText(picture, attribute(picture.Parent, "href"))
			continue
		}
		_, encoded, _ := strings.Cut(attribute(picture, "src"), "?")
		query, _ := url.ParseQuery(encoded) // Most exports leave the name out.
		d.warn(macroRemoved(cmp.Or(query.Get("name"), "unknown-macro")))
	}
}

// statusText sets a status apart from the words around it, as its coloured box does. In bold, it could turn its row into a header.
func statusText(status string) string { return " [" + status + "] " }

var codeWrapper = regexp.MustCompile(`^\s*<!\[CDATA\[|\]\]>\s*$`)

// readScriptedCode restores the code blocks that versions 3.5 to 5 export as scripts, with the text escaped within a CDATA section.
func readScriptedCode(root *html.Node) {
	for _, script := range findAll(root, "script") {
		if attribute(script, "type") == "syntaxhighlighter" {
			script.Data = "pre"
			setText(script, html.UnescapeString(codeWrapper.ReplaceAllString(textOf(script), "")))
		}
	}
}

// readPanels keeps the frames, titles and warning signs of panels.
func readPanels(root *html.Node) {
	for _, content := range findAll(root, ".panelContent") {
		if matches(content.Parent, ".panel") && !matches(content.Parent, ".code .preformatted") && !isBlank(content.Parent) {
			content.Parent.Data = "blockquote"
		}
	}
	for _, panel := range findAll(root, ".confluence-information-macro .information-macro") {
		if title := child(panel, "p"); title != nil && matches(title, ".title") {
			title.Data = "summary"
		}
		if matches(panel, ".confluence-information-macro-note .confluence-information-macro-warning .warning .problem") {
			first := find(panel, "summary p pre ul ol table "+headings)
			if !is(first, "summary p") {
				first = panel
			}
			first.InsertBefore(textNode(emoticons["warning"]+" "), first.FirstChild)
		}
	}
}

// readAttachmentViews reduces the list of attachments and the previews of files, which need the server, to links.
func (d *draft) readAttachmentViews(root *html.Node) {
	for _, list := range findAll(root, ".plugin_attachments_container") {
		d.omit(findAll(list, ".attachment-summary .attachment-summary-toggle")...)
		for _, sorting := range findAll(find(list, "thead"), "a") {
			unwrap(sorting)
		}
	}
	for _, link := range findAll(root, ".confluence-embedded-file") {
		if name := attribute(link, fileName); name != "" && is(link, "a") {
			d.excuse(link)
			setText(link, name)
		}
	}
}

var downloadLink = regexp.MustCompile(`(?:^|/)download/(?:attachments|thumbnails)/(\d+)/([^?#]+)`)

// download returns the exported attachment for its address on the server, unless only its own page is restricted.
func (f *folder) download(from *draft, address string) target {
	parts := downloadLink.FindStringSubmatch(address)
	if owner := f.byName(from, parts[1]).page; owner != nil && (!owner.Restricted || from.Restricted) {
		for _, link := range owner.attachments {
			if name := attribute(link, fileName); name == unescape(parts[2]) || name == unescape(strings.ReplaceAll(parts[2], "+", " ")) {
				if found := f.locate(owner, attribute(link, "href")); found.Path != "" && found.page == nil {
					return target{File: File{within(found.Path, name), found.Content}}
				}
			}
		}
	}
	return target{}
}

var thumbnail = regexp.MustCompile(`^attachments/thumbnails/(\d+/\d+)$`)

// wholePicture is the attribute with the address of the picture that a thumbnail stands for.
const wholePicture = "data-image-src"

// original returns the address of the picture of which an export shows a thumbnail, or else the picture's own address.
func (f *folder) original(d *draft, picture *html.Node) string {
	address, candidates := attribute(picture, "src"), []string{attribute(picture, wholePicture)}
	if found := thumbnail.FindStringSubmatch(address); found != nil {
		for _, ending := range []string{".png", ".jpg", ".jpeg", ".gif", ""} {
			candidates = append(candidates, "attachments/"+found[1]+ending)
		}
	}
	for _, whole := range candidates {
		if whole != "" && pictureExtension(f.locate(d, whole).Content) != "" {
			f.used[f.locate(d, address).Path] = true
			return whole
		}
	}
	return address
}

// hasOwnContent reports whether a space's index has more than headings, the list of pages and a table of short details.
func hasOwnContent(node *html.Node) bool {
	const detailBytesMax = 200
	if is(node, "td th") {
		return len(oneLine(textOf(node))) > detailBytesMax
	}
	if is(node, "ul "+headings) {
		return false
	}
	return isText(node) && !isBlank(node) || slices.ContainsFunc(slices.Collect(node.ChildNodes()), hasOwnContent)
}

// readHierarchy takes from the index of a space its key, the order of its pages, and the parents of those without breadcrumbs.
func (f *folder) readHierarchy() {
	for _, index := range f.drafts {
		if !index.isSpaceIndex {
			continue
		}
		key := oneLine(textOf(find(index.body, "td")))
		for at, item := range findAll(index.body, "li") {
			page, above := f.locate(index, attribute(child(item, "a"), "href")).page, item.Parent.Parent
			if page == nil {
				continue
			}
			f.positions[page.Path], f.spaceKeys[page.Path] = at, key
			if page.parentAddress == "" && is(above, "li") {
				page.parentAddress = attribute(child(above, "a"), "href")
			}
		}
	}
}
