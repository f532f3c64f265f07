package document

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/html"
)

var (
	wikiLink       = regexp.MustCompile(`^(!?)\[\[([^\[\]\n]{1,300})\]\]`)
	pictureOptions = regexp.MustCompile(`(^|\|) *\d+(x\d+)? *$|\|? *(width|height|align) *= *\w+%?|alt=`)
	// shellTest matches what stands between the brackets of a condition such as [[ -f $file ]], or of an empty pair.
	shellTest = regexp.MustCompile(`^\s+($|[-!]|.*([$]|\s[=!<>]=?~?\s|\|\||&&))`)
)

// wikiLinkParser reads [[page]], [[page|label]] and ![[picture]].
type wikiLinkParser struct{ page *draft }

func (wikiLinkParser) Trigger() []byte { return []byte("![") }

func (p wikiLinkParser) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	line, _ := block.PeekLine()
	found := wikiLink.FindSubmatch(line)
	if found == nil || bytes.HasPrefix(line[len(found[0]):], []byte("(")) || shellTest.Match(found[2]) {
		return nil
	}
	if len(found[1]) == 0 && block.PrecendingCharacter() == '[' && bytes.HasPrefix(line[len(found[0]):], []byte("]")) {
		return nil // More than two brackets are an ornament.
	}
	block.Advance(len(found[0]))
	content := html.EscapeString(strings.ReplaceAll(strings.TrimSpace(string(found[2])), `\|`, "|"))
	name, label, _ := strings.Cut(content, "|")
	name, label = strings.TrimSpace(name), strings.TrimSpace(label)
	link := func(address, label string) ast.Node { return markup(`<a href="` + address + `">` + label + `</a>`) }
	switch {
	case among(name, "_TOC_ _TOSP_ toc TOC"):
		p.page.warn(contentsRemoved)
		return markup("")
	case webAddress.MatchString(label):
		return link(label, name)
	case len(found[1]) > 0 || among(extension(name), ".png .jpg .jpeg .gif .webp .svg"):
		if !webAddress.MatchString(name) {
			name = wikiScheme + name
		}
		return markup(`<img src="` + name + `" alt="` + pictureOptions.ReplaceAllString(label, "") + `">`)
	case webAddress.MatchString(name):
		return link(name, cmp.Or(label, name))
	}
	return link(wikiScheme+content, cmp.Or(label, name))
}

// splitWikiLink decides whether a link is [[page|label]] as in Obsidian or [[label|page]] as on GitHub, by the half that names a page.
// If both or neither do, the kind of wiki decides, or else the text shows both.
func (f *folder) splitWikiLink(d *draft, link *html.Node) {
	name, isWiki := strings.CutPrefix(attribute(link, "href"), wikiScheme)
	page, label, hasLabel := strings.Cut(name, "|")
	if !isWiki || !hasLabel {
		return
	}
	page, label = strings.TrimSpace(page), strings.TrimSpace(label)
	isOnGitHub := f.at(path.Join(path.Dir(d.Path), "Home.md")).page != nil
	switch order := f.targetLikeness(d, label) - f.targetLikeness(d, page); {
	case f.isVault:
	case order > 0 || order == 0 && isOnGitHub:
		page, label = label, page
	case order == 0 && wikiName(page) != wikiName(label):
		label = page + " (" + label + ")"
	}
	setAttribute(link, "href", wikiScheme+page)
	for link.FirstChild != nil && !isText(link.FirstChild) {
		link = link.FirstChild
	}
	d.excuse(link) // It may have been the target.
	setText(link, label)
}

// targetLikeness is 2 for the name of a file, 1 for a title or what names a section, and otherwise 0.
func (f *folder) targetLikeness(from *draft, name string) int {
	page, section, _ := strings.Cut(name, "#")
	switch found := f.byName(from, name); {
	case found.Path != "" && strings.Contains(wikiName(found.Path), wikiName(page)):
		return 2
	case found.Path != "" || section != "" && section[0] != ' ':
		return 1
	}
	return 0
}
