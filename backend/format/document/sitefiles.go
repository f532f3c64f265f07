package document

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	// layoutFile matches the frames and forms of Jekyll and GitHub, and the file that proves to Google who owns a site.
	layoutFile = regexp.MustCompile(`(?i)(^|/)((_includes|_layouts)/.*\.html|google[0-9a-f]{16}\.html|` +
		`\.github/(issue_template/.*|(issue|pull_request)_template\.md))$`)
	// themeFile matches the folders of Hugo, MkDocs and Sphinx for frames. Authors also use these names.
	themeFile = regexp.MustCompile(`(^|/)((layouts|overrides|partials|_templates)/.*\.html|archetypes/.*\.md)$`)
)

// isTemplate reports whether a site generator builds pages with a file instead of showing it.
func isTemplate(file File) bool {
	return layoutFile.MatchString(file.Path) ||
		themeFile.MatchString(file.Path) && (bytes.Contains(file.Content, []byte("{{")) || bytes.Contains(file.Content, []byte("{%")))
}

// removeSitePages takes the pages out of a folder that only serve the site or export around the others.
func (r *reader) removeSitePages(f *folder) {
	const noticeBytesMax = 300
	for _, d := range slices.Clone(f.drafts) {
		switch name := path.Base(d.Path); {
		case d.isSpaceIndex && !hasOwnContent(d.body):
			r.skip(d.Path, invalid(spaceIndex))
		case among(strings.ToLower(name), "_sidebar.md _navbar.md") && !hasOwnContent(d.body),
			name == "SUMMARY.md" && len(f.drafts) > 1 && !hasOwnContent(d.body) && 2*prose(d.body) < len(oneLine(textOf(d.body))):
			f.readMenu(d)
			r.skip(d.Path, invalid(siteMenu))
		case (among(name, "404.html 404.md") || d.redirect != "") && len(f.drafts) > 1 && len(oneLine(textOf(d.body))) < noticeBytesMax &&
			find(d.body, "pre") == nil:
			r.skip(d.Path, invalid(siteTemplate))
		default:
			continue
		}
		f.removePage(d)
		if moved := f.locate(d, d.redirect); d.redirect != "" && moved.page != nil {
			f.targets[fold(d.Path)] = moved
		}
	}
}

var refreshAddress = regexp.MustCompile(`(?i)url *= *['"]?([^'"]+)`)

// redirectOf returns the address to which a page sends its reader, or "".
func redirectOf(root *html.Node) string {
	for _, meta := range findAll(root, "meta") {
		found := refreshAddress.FindStringSubmatch(attribute(meta, "content"))
		if found != nil && strings.EqualFold(attribute(meta, "http-equiv"), "refresh") && !isWithin(meta, "noscript") {
			return found[1]
		}
	}
	return ""
}

// readMenu gives each page in a nested list the page of the item around it as its parent.
func (f *folder) readMenu(menu *draft) {
	for _, link := range findAll(menu.body, "a") {
		page := f.locate(menu, attribute(link, "href")).page
		for item := range link.Ancestors() {
			if first := find(item, "a"); page != nil && page.menuParent == nil && is(item, "li") && first != link &&
				!contains(child(item, "ul ol"), first) {
				page.menuParent = f.locate(menu, attribute(first, "href")).page
			}
		}
	}
}
