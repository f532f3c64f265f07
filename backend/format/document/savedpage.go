package document

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/html"
)

var (
	savedFrom        = regexp.MustCompile(`saved from url=\(\d+\)(\S+)`)
	confluenceServer = regexp.MustCompile(`data-base-url="(https?://[^/"]+)`)
	pageOnServer     = regexp.MustCompile(`^(/[\w-]+)?/(display|pages|spaces|x)/`)
)

// readOrigin finds the address that a page was saved from. A foreign one is stale if the page mentions its site nowhere else.
func (d *draft) readOrigin(root *html.Node, source string) {
	var address string
	for _, link := range findAll(root, "link") {
		if attribute(link, "rel") == "canonical" {
			address = attribute(link, "href")
		}
	}
	if found := savedFrom.FindStringSubmatch(source[:min(len(source), 4096)]); found != nil {
		address = found[1]
	}
	if origin, err := url.Parse(cmp.Or(address, metadata(root, "og:url"))); err == nil && among(origin.Scheme, "http https") {
		d.origin = origin
	}
	if found := confluenceServer.FindStringSubmatch(source); found != nil {
		d.server = found[1]
	}
	d.isOriginStale = d.hasForeignOrigin() && strings.Count(source, d.origin.Host) == 1 && !savedFrom.MatchString(source)
}

// hasForeignOrigin reports whether the page's address has nothing in common with its names, as if a template had left it there.
func (d *draft) hasForeignOrigin() bool {
	if d.origin == nil {
		return false
	}
	shared, all := sharedWords(titleOfFile(d.Path)+" "+d.windowTitle, unescape(d.origin.String()))
	return shared == 0 && all > 0
}

func metadata(root *html.Node, property string) string {
	for _, meta := range findAll(root, "meta") {
		if attribute(meta, "property") == property {
			return oneLine(attribute(meta, "content"))
		}
	}
	return ""
}

// onWeb returns the full address that a link had on the page's site, or "" if that is unknown.
func (d *draft) onWeb(address string) string {
	if d.server != "" && pageOnServer.MatchString(address) {
		return d.server + address
	}
	if d.origin != nil && !d.isOriginStale && !webAddress.MatchString(address) && !companionFolder.MatchString(fold(address)) {
		if whole, err := d.origin.Parse(address); err == nil {
			address = whole.String()
			if d.hasForeignOrigin() {
				d.warn(foreignOrigin(shortAddress(d.origin.String())))
			}
		}
	}
	if !webAddress.MatchString(address) {
		return ""
	}
	return address
}

// originKey reduces an address to what identifies a page.
func originKey(address string) string {
	_, address, _ = strings.Cut(address, "://")
	address, _, _ = strings.Cut(address, "#")
	return strings.TrimSuffix(unescape(address), "/")
}

// savedAs returns the one page that was saved from an address.
func (f *folder) savedAs(address string) target {
	if pages := f.origins[originKey(address)]; len(pages) == 1 {
		return pages[0]
	}
	return target{}
}
