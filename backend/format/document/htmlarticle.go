package document

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	readability "codeberg.org/readeck/go-readability/v2"
	"golang.org/x/net/html"
)

const (
	breadcrumbs = "#breadcrumbs .breadcrumb .breadcrumbs"
	navigation  = "nav @navigation @search @banner @contentinfo " + breadcrumbs
	// menuLinksMin is the number of links to other pages that shows a site around an article.
	menuLinksMin = 3
)

// narrowToArticle leaves out the site around a saved page. Unless the page marks up its article, only a window's title and a menu show
// that there is a site. A main element that lacks the page's heading is only a part of the article.
func (d *draft) narrowToArticle(root *html.Node) {
	area, links := find(d.body, "main @main"), countLinks(d.body)
	isMarked := area != nil && !showsNothing(area) && (find(area, "h1") != nil || find(d.body, "h1") == nil)
	if !isMarked && (d.windowTitle == "" || links < menuLinksMin) {
		return
	}
	if area == nil {
		area = cmp.Or(readableArea(root), d.body)
	}
	if area = widened(area, d.body); !isMarked && links-countLinks(area) < menuLinksMin {
		return
	}
	for node := area; node != d.body; node = node.Parent {
		for other := range node.Parent.ChildNodes() {
			if other != node {
				d.omitAsSite(other)
			}
		}
	}
	d.body = area
}

// countLinks counts the links to other pages.
func countLinks(area *html.Node) (count int) {
	for _, link := range findAll(area, "a") {
		if address := attribute(link, "href"); address != "" && address[0] != '#' {
			count++
		}
	}
	return count
}

// readableArea returns the element in which Readability finds the article, or nil. Its own result is not used, because it lacks what
// instructions need: warnings in asides, checkboxes, comments in code, lists of links and the levels of headings.
func readableArea(root *html.Node) (area *html.Node) {
	const position, workMax = "data-position", 50_000_000
	if weight(root, 0) > workMax {
		return nil
	}
	sources := findAll(find(root, "body"), "table td pre ul ol blockquote "+blocks)
	for at, source := range sources {
		setAttribute(source, position, strconv.Itoa(at))
	}
	parser := readability.NewParser()
	parser.DisableJSONLD = true
	article, err := parser.ParseDocument(root, nil)
	if err != nil || article.Node == nil {
		return nil
	}
	for node := range article.Node.Descendants() {
		if at := number(attribute(node, position), -1); at >= 0 && at < len(sources) {
			for area = cmp.Or(area, sources[at]); !contains(area, sources[at]); {
				area = area.Parent
			}
		}
	}
	return area
}

// weight estimates the work of Readability, which measures each node once for every element around it.
func weight(node *html.Node, depth int) (work int) {
	const elementBytes = 50
	for inner := range node.ChildNodes() {
		if !is(inner, unseenInHTML) {
			work += depth*(elementBytes+len(inner.Data)) + weight(inner, depth+1)
		}
	}
	return work
}

// widened returns the nearest element around an area that holds the whole article, because Readability can settle on its longest
// section. That element has most of the page's prose and all its code, and no text continues beside it.
func widened(area, body *html.Node) *html.Node {
	all, code := prose(body), len(findAll(body, "pre"))
	for _, frame := range findAll(body, "header footer aside") {
		if matches(area, "main @main") && !contains(area, frame) && !contains(frame, area) {
			all -= prose(frame) // The page itself says that this is not the article.
		}
	}
	for area != body && (3*prose(area) < 2*all || len(findAll(area, "pre")) < code || isContinued(area)) {
		area = area.Parent
	}
	return area
}

// isContinued reports whether an area is only a part of a text, or has paragraphs, figures or another section of its kind beside it.
func isContinued(area *html.Node) bool {
	if matches(area, "main @main") {
		return false
	}
	for other := range area.Parent.ChildNodes() {
		isPeer := other.Data == area.Data && attribute(other, "class") == attribute(area, "class") && find(other, headings) != nil
		if other != area && (isPeer || is(other, "p ol dl blockquote "+headings)) && prose(other) > 0 || is(other, "figure") {
			return true
		}
	}
	return is(area, "p pre ul ol li dl dd section")
}

// prose returns the size of a node's visible text apart from links and controls.
func prose(node *html.Node) (size int) {
	if isText(node) {
		return len(strings.TrimSpace(node.Data))
	}
	for inner := range node.ChildNodes() {
		if !is(inner, "a nav button select svg "+unseenInHTML) && !isHidden(inner) {
			size += prose(inner)
		}
	}
	return size
}

// removeNavigation leaves out what the page marks as navigation, unless that holds its title or most of its text. Then the page is an
// index, or an end tag is missing.
func (d *draft) removeNavigation() {
	size, titles := len(oneLine(textOf(d.body))), len(findAll(d.body, "h1"))
	for _, node := range findAll(d.body, navigation) {
		holdsTitle := titles > 0 && len(findAll(node, "h1")) == titles
		isIndex := size-len(oneLine(textOf(node))) <= len(oneLine(textOf(find(d.body, "h1"))))+1
		if contains(d.body, node) && !holdsTitle && !isIndex && 2*prose(node) <= size && !is(node, "section "+headings) {
			d.omitAsSite(node)
			remove(node)
		}
	}
}

// removeButtons leaves out and quotes the buttons beside code and at the end of the article. Others can be examples, or name a tab.
func (d *draft) removeButtons() {
	for _, button := range findAll(d.body, "button") {
		next := button.NextSibling
		for next != nil && next.Type != html.ElementNode {
			next = next.NextSibling
		}
		isControl := is(previousElement(button), "pre") || is(next, "pre") || next == nil && is(button.Parent, "article main")
		if label := startOf(button); isControl && isAlone(button) && label != "" && find(button, "img pre") == nil {
			d.site = append(d.site, sitePart{label, len(label)})
			d.omit(button)
		}
	}
}

// readBreadcrumbs notes the addresses of the pages above this one.
func (d *draft) readBreadcrumbs() {
	trail := find(d.body, breadcrumbs)
	for _, menu := range slices.Backward(findAll(d.body, "nav")) {
		if strings.HasPrefix(fold(attribute(menu, "aria-label")), "breadcrumb") {
			trail = menu
		}
	}
	for _, link := range findAll(trail, "a") {
		if !among(attribute(link, "rel"), "next prev") {
			d.breadcrumbs = append(d.breadcrumbs, attribute(link, "href"))
		}
	}
}
