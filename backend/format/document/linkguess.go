package document

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	// repositoryFile matches the address of a file in a repository or its wiki, and captures its path there.
	repositoryFile = regexp.MustCompile(`^https?://(?:raw\.github(?:usercontent)?\.com/[^/]+/[^/]+/(?:refs/heads/)?[^/]+|` +
		`.+?/(?:blob|raw)/(?:refs/heads/)?[^/]+|github\.com/[^/]+/[^/]+/wiki)(/.+)`)
	// commonPictureName matches the names that unrelated pictures share.
	commonPictureName = regexp.MustCompile(`(?i)^(image|img|picture|screenshot|untitled|logo|icon|badge|default|)[-_ ]?\d{0,3}$`)
	titledLink        = regexp.MustCompile(`^(?:/\w+)?/display/\w+/([^/]+)$`)
)

// guess returns the only file or page that an address which leads nowhere can mean: a picture on a web server or the author's
// disk, or something that has moved together with its folder.
func (f *folder) guess(from *draft, address string, isPicture bool) target {
	address = strings.ReplaceAll(unescape(address[:strings.IndexAny(address+"#", "?#")]), `\`, "/")
	if title := titledLink.FindStringSubmatch(address); title != nil && from.fromConfluence {
		return f.byName(from, strings.ReplaceAll(title[1], "+", " "))
	}
	inRepository, isElsewhere := repositoryFile.FindStringSubmatch(address), otherAddress.MatchString(address)
	name, above := path.Base(address), fold(path.Base(path.Dir(address)))
	if from.fromConfluence || isElsewhere && !isPicture || among(fold(stem(name)), indexNames) {
		return target{}
	}
	return f.only(name, func(candidate target) bool {
		switch whole := "/" + candidate.Path; {
		case isPicture && candidate.page != nil || candidate.page == from:
			return false
		case isPicture && webAddress.MatchString(address) && path.Ext(name) != "" && !commonPictureName.MatchString(stem(name)):
			return true
		case inRepository != nil:
			return strings.HasSuffix(whole, inRepository[1]) || strings.HasSuffix(inRepository[1], whole)
		case webAddress.MatchString(address):
			return above != "" && strings.HasSuffix(fold(whole), "/"+above+"/"+fold(name))
		default:
			return isElsewhere || among(above, ". .. / wiki") || above == fold(path.Base(path.Dir(whole))) ||
				path.Dir(whole) == "/" && path.Dir(from.Path) == "." && !isPicture // The address may name the imported folder itself.
		}
	})
}

// only returns the file or page with a name that passes the test, unless there are several.
func (f *folder) only(name string, fits func(target) bool) (found target) {
	for _, candidate := range f.named[wikiName(name)] {
		if candidate = f.at(candidate.Path); fits(candidate) {
			if found.Path != "" && found.Path != candidate.Path {
				return target{}
			}
			found = candidate
		}
	}
	return found
}

// nearest returns the only file or page with a name: in a folder named after the page, or else in the nearest folder above the page.
func (f *folder) nearest(from *draft, name string) target {
	found := f.only(name, func(t target) bool { return slices.Contains(strings.Split(t.Path, "/"), stem(path.Base(from.Path))) })
	for above := from.Path; found.Path == "" && above != "."; {
		above = path.Dir(above)
		found = f.only(name, func(t target) bool { return above == "." || strings.HasPrefix(t.Path, above+"/") })
	}
	return found
}

// rootPage matches an address of the page that stands for the root of a wiki.
var rootPage = regexp.MustCompile(`(?i)^/((readme|_?index)(\.\w+)?)?$`)

// linksToRoot reports whether a README names the one at the root, which shows that it is not that one itself.
func (d *draft) linksToRoot() bool {
	return fold(path.Base(d.Path)) == "readme.md" && slices.ContainsFunc(findAll(d.body, "a"), func(link *html.Node) bool {
		return among(fold(attribute(link, "href")), "/readme.md ../readme.md")
	})
}

// judgeRoot checks what an address with only a name after its slash has found, because no folder in it confirms where the root is.
func (f *folder) judgeRoot(found target, address string) target {
	above := path.Dir(found.Path)
	if !strings.HasPrefix(address, "/") || strings.Contains(address[1:], "/") || above == "." || found.page == nil {
		return found
	}
	if rootPage.MatchString(address) && found.page.isBelowRoot {
		return target{}
	}
	holdsAll := strings.HasPrefix(f.drafts[0].Path, above+"/") && strings.HasPrefix(f.drafts[len(f.drafts)-1].Path, above+"/")
	found.isGuess = rootPage.MatchString(address) || !holdsAll && fold(path.Base(above)) != fold(address[1:])
	return found
}
