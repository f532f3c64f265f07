package document

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// kickerBytes is how much text can stand above a title, such as a category, a version or a logo's description.
const kickerBytes = 120

// openingHeadings returns the headings before which a page has no more than a kicker.
func openingHeadings(body *html.Node) (found []*html.Node) {
	passed := 0
	for node := range body.Descendants() {
		if is(node, headings) && !isBlank(node) && !isHidden(node) {
			found = append(found, node)
		} else if isText(node) && !is(node.Parent, unseenInHTML) {
			passed += len(oneLine(node.Data))
		}
		if passed > kickerBytes || is(node, "pre li") {
			break
		}
	}
	return found
}

var slogan = regexp.MustCompile(`[.!]$`)

// titleInHeading returns the main heading that opens a page, or "" if that may be a section, a slogan or the name of the site.
func (d *draft) titleInHeading() string {
	opening := openingHeadings(d.body)
	if len(opening) == 0 || !is(opening[0], "h1") || d.windowTitle == "" {
		return ""
	}
	first, words := opening[0], oneLine(textOf(opening[0]))
	if parts := titleSeparator.Split(d.windowTitle, -1); len(parts) == 2 && strings.EqualFold(parts[1], words) {
		inPage, _ := sharedWords(titleOfFile(d.Path), parts[0])
		if inSite, _ := sharedWords(titleOfFile(d.Path), words); inPage > 0 && inSite == 0 {
			d.omit(first)
			return parts[0]
		}
	}
	if strings.Contains(fold(d.windowTitle), fold(words)) {
		return "" // The window's title says as much or more.
	}
	looks := func(heading *html.Node) string {
		return attribute(heading, "class") + "|" + attribute(heading.Parent, "class")
	}
	others := slices.DeleteFunc(findAll(d.body, "h1"), func(other *html.Node) bool { return other == first })
	isUnique := !slices.ContainsFunc(others, func(other *html.Node) bool { return looks(other) == looks(first) })
	shared, all := sharedWords(d.windowTitle, words)
	_, own := sharedWords(words, "")
	agrees := shared > 0 && 2*shared >= min(all, own) && (len(others) == 0 || shared == all)
	if !isUnique || !agrees || slogan.MatchString(words) || sectionName.MatchString(words) || sectionNumber.MatchString(words) {
		return ""
	}
	return words
}

// omitRepeatedTitle removes the headings and the bold line at the top of a web page that only say its title again. A heading in a table
// stays, because it shows that the table is a layout.
func (d *draft) omitRepeatedTitle() {
	lines, first := openingHeadings(d.body), d.body.FirstChild
	for is(first, "div") && is(first.FirstChild, "div") {
		first = first.FirstChild
	}
	if is(first, "div") && standsOut(first) && find(first, headings) == nil {
		lines = append(lines, first)
	}
	mayAbridge := len(findAll(d.body, "h1")) == 1 && !d.fromConfluence // There, a main heading is a section.
	for _, line := range lines {
		words := oneLine(textOf(line))
		isRepeated := spelling(fold(words)) == spelling(fold(d.Title)) ||
			mayAbridge && is(line, "h1") && strings.Contains(fold(d.Title), fold(words))
		isSection := is(line, headings) && sectionNumber.MatchString(words)
		if isRepeated && find(line, "img a") == nil && !isSection && !isWithin(line, "table") {
			d.omit(line)
		}
	}
}

// distinguishTitles names the pages of a site after their first headings, if their windows have the same title and the pages do not
// show it. The heading must be the page's own, and cover all of it or agree with the file's name.
func (f *folder) distinguishTitles() {
	titles, openings, firsts := map[string]int{}, map[[2]string]int{}, map[*draft]*html.Node{}
	for _, d := range f.drafts {
		if titles[d.Title]++; d.Title != d.windowTitle || d.fromConfluence || among(fold(stem(path.Base(d.Path))), indexNames) {
			continue
		}
		if opening := openingHeadings(d.body); opening != nil {
			firsts[d] = opening[0]
			openings[[2]string{d.Title, oneLine(textOf(opening[0]))}]++
		}
	}
	for d, heading := range firsts {
		words := oneLine(textOf(heading))
		if titles[d.Title] < 2 || openings[[2]string{d.Title, words}] > 1 ||
			slices.ContainsFunc(d.omitted, func(text string) bool { return spelling(fold(text)) == spelling(fold(d.Title)) }) {
			continue
		}
		shared, _ := sharedWords(titleOfFile(d.Path), words)
		if (shared > 0 || !hasPeersIn(d.body, heading)) && mayBeTitle(words) &&
			find(heading, "img a") == nil && !isWithin(heading, "table") {
			if d.Title = words; !hasPeersIn(d.body, heading) {
				d.omit(heading)
			} else if hasNamesake(d.body, heading, titleOfFile(d.Path)) {
				d.Title = titleOfFile(d.Path)
			}
		}
	}
}

// hasNamesake reports whether another heading of the same level also agrees with a file's name, so that neither is the page's title.
func hasNamesake(body, heading *html.Node, name string) bool {
	return slices.ContainsFunc(findAll(body, heading.Data), func(other *html.Node) bool {
		shared, _ := sharedWords(name, textOf(other))
		return other != heading && shared > 0
	})
}

// titleOnSite returns the title of a page whose first heading is the name of its site: another heading that the window's title begins or
// ends with, or the only other one if it agrees with the file's name. It returns "" for other pages.
func (d *draft) titleOnSite(root *html.Node) string {
	first := find(root, "h1")
	site := oneLine(textOf(first))
	if others := findAll(root, "h2"); site != "" && is(first.Parent, "header") && site == d.windowTitle && len(others) == 1 {
		inSite, _ := sharedWords(titleOfFile(d.Path), site)
		if inOther, _ := sharedWords(titleOfFile(d.Path), textOf(others[0])); inSite == 0 && inOther > 0 {
			return oneLine(textOf(others[0]))
		}
	}
	if name := titleOfFile(d.Path); d.windowTitle != "" && len(findAll(root, "h1")) == 1 {
		inFirst, _ := sharedWords(site, name)
		if inWindow, _ := sharedWords(d.windowTitle, name); inFirst > 0 && inWindow == 0 && !strings.Contains(d.windowTitle, site) &&
			spelling(textOf(find(root, "h1 h2 h3"))) == spelling(d.windowTitle) {
			return site // The site is named in a lesser heading above.
		}
	}
	if first == nil || find(first, "a") == nil && !is(first.Parent, "a") && !standsBesideMenu(first) {
		return ""
	}
	for _, heading := range findAll(root, "h1 h2 h3") {
		words := oneLine(textOf(heading))
		if words != site && words != "" && (strings.HasPrefix(d.windowTitle, words) && !strings.HasPrefix(d.windowTitle, site) ||
			strings.HasSuffix(d.windowTitle, words) && len(words) > len(site)) {
			return words
		}
	}
	return ""
}

func standsBesideMenu(heading *html.Node) bool {
	for banner := range heading.Ancestors() {
		if matches(banner, "header nav #header .header @banner") && len(findAll(banner, "a")) > 1 {
			return true
		}
	}
	return false
}

// withoutSiteName removes the name of the site from the window's title, if the page shows which part that is.
func (d *draft) withoutSiteName(root *html.Node) string {
	separators := titleSeparator.FindAllStringIndex(d.windowTitle, -1)
	if separators == nil {
		return d.windowTitle
	}
	last := separators[len(separators)-1]
	page, site := d.windowTitle[:last[0]], d.windowTitle[last[1]:]
	isSite := site == metadata(root, "og:site_name") || page == metadata(root, "og:title")
	for _, heading := range findAll(root, "h1") {
		words := oneLine(textOf(heading))
		isSite = isSite || words == page || words == site && !contains(d.body, heading)
	}
	if inPage, _ := sharedWords(titleOfFile(d.Path), page); inPage > 0 && d.banner != "" {
		inSite, _ := sharedWords(titleOfFile(d.Path), site)
		isSite = isSite || inSite == 0 && strings.Contains(d.banner, spelling(fold(site)))
	}
	if isSite || d.logo != "" && spelling(site) == spelling(d.logo) {
		return page
	}
	return d.windowTitle
}

var logoName = regexp.MustCompile(`(?i)logo|brand`)

// readLogo notes the words of the site's logo and frame, before they are removed with the navigation.
func (d *draft) readLogo() {
	for _, selector := range []string{"header", "nav", "footer"} {
		d.banner += spelling(fold(textOf(find(d.body, selector))))
	}
	for _, node := range findAll(d.body, "a div span") {
		if d.logo == "" && logoName.MatchString(attribute(node, "class")) {
			d.logo = oneLine(textOf(node))
		}
	}
}

// titleAboveArticle returns the main heading outside the article if the window's title begins with it, or if only the file's name agrees
// with it, because the window's title was copied from another page. Otherwise it returns "".
func (d *draft) titleAboveArticle(root *html.Node) string {
	heading := oneLine(textOf(find(root, "h1")))
	inWindow, _ := sharedWords(titleOfFile(d.Path), d.windowTitle)
	inHeading, all := sharedWords(titleOfFile(d.Path), heading)
	if find(d.body, "h1") == nil && (inWindow == 0 && all > 0 && inHeading == all || strings.HasPrefix(d.windowTitle, heading) &&
		!strings.HasSuffix(d.windowTitle, " "+oneLine(textOf(find(d.body, headings))))) {
		return heading
	}
	return ""
}
