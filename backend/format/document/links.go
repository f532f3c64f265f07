package document

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/core/i18n"
)

const (
	// wikiScheme begins the address of a link by name: "wiki:page", "wiki:page|label" (Obsidian) or "wiki:label|page" (GitHub).
	wikiScheme = "wiki:"
	// fileName is the attribute with the name of a file that Confluence stores under a number.
	fileName = "data-linked-resource-default-alias"
)

var (
	webAddress = regexp.MustCompile(`(?i)^(https?://|mailto:|tel:)`)
	// otherAddress matches an address that a reader can use but not click: a network path, a drive, or a scheme such as ssh.
	otherAddress   = regexp.MustCompile(`(?i)^([a-z][a-z\d+.-]*:[/\\]|\\\\)`)
	confluenceLink = regexp.MustCompile(`(?:[?&]pageId=|/spaces/[^/]+/pages/)(\d+)`)
	shownPictures  = map[string]string{"image/png": ".png", "image/jpeg": ".jpg", "image/gif": ".gif", "image/webp": ".webp"}
)

// pictureExtension returns the extension for a picture that Holdfast can show, and "" for other content.
func pictureExtension(content []byte) string {
	if isSVG(content) {
		return ".svg"
	}
	return shownPictures[http.DetectContentType(content)]
}

// resolve finds a page's parent and files, and replaces its addresses with placeholders.
func (f *folder) resolve(d *draft) {
	d.Parent = f.parentOf(d)
	for _, address := range d.obsolete {
		f.used[f.locate(d, address).Path] = true
	}
	for _, link := range d.attachments {
		if found := f.follow(d, link, attribute(link, "href")); found.Path == "" {
			d.warn(found.explain(missingFile(attribute(link, fileName))))
		} else {
			d.embedded[attribute(link, "href")] = found.File // Other links to it may lack its name.
		}
	}
	for _, node := range findAll(d.body, "a img") {
		switch {
		case is(node, "a"):
			f.resolveLink(d, node)
		case d.applyCrop(f.bitmaps, attribute(node, "src")):
			f.resolvePicture(d, node)
		case is(node.Parent, "a") && node.PrevSibling == nil && node.NextSibling == nil:
			remove(node.Parent)
		default:
			remove(node)
		}
	}
}

// follow returns the target of a link or picture. If that is a file, it is attached to the page.
func (f *folder) follow(d *draft, node *html.Node, address string) (found target) {
	id := confluenceLink.FindStringSubmatch(address)
	switch name, isWiki := strings.CutPrefix(address, wikiScheme); {
	case d.embedded[address].Path != "":
		found.File = d.embedded[address]
	case strings.HasPrefix(address, "data:"):
		found.File = d.dataFile(address)
	case isWiki:
		found = f.byName(d, name)
	case d.isStorage && !webAddress.MatchString(address):
		found = f.nearest(d, cmp.Or(attribute(node, fileName), path.Base(address)))
	case d.fromConfluence && downloadLink.MatchString(address) && f.locate(d, address).Path == "":
		found = f.download(d, address)
	case id != nil && d.fromConfluence:
		found = f.byName(d, id[1])
	case !webAddress.MatchString(address) && !otherAddress.MatchString(address):
		found = f.locate(d, address)
		f.used[found.Path] = true
		if name := attribute(node, fileName); name != "" && found.Path != "" && found.page == nil {
			found.Path = within(found.Path, name)
		}
	}
	if found.Path == "" && is(node, "a") {
		found = f.savedAs(d.onWeb(address))
	}
	if found.Path == "" {
		found = f.guess(d, address, is(node, "img"))
		found.isGuess = found.Path != ""
	}
	if found.isGuess && found.Path != shortAddress(address) {
		d.warn(targetGuessed(shortAddress(address), found.Path))
	}
	if isPointer(found.Content) {
		return target{pointer: path.Base(found.Path)}
	}
	if found.Path != "" && found.page == nil {
		f.used[found.Path] = true
		width, height := number(attribute(node, "width"), 0), number(attribute(node, "height"), 0)
		if is(node, "img") {
			found.File = showableSVG(f.bitmaps.showable(found.File), width, height)
		}
		found.File = f.bitmaps.asIcon(found.File, width, height)
		d.attach(found.File)
	}
	return found
}

// explain returns the warning that a target is missing, or a better one if its file is only a pointer.
func (t target) explain(missing i18n.Text) i18n.Text {
	if t.pointer != "" {
		return onlyPointer(t.pointer)
	}
	return missing
}

// ordinalOf numbers the pictures that have no name, from 1. One that is repeated is stored once, and a corrected one keeps its name.
func (d *draft) ordinalOf(content []byte) int {
	sum := sha256.Sum256(content)
	d.ordinals[sum] = cmp.Or(d.ordinals[sum], len(d.ordinals)+1)
	return d.ordinals[sum]
}

// dataFile decodes a data: address.
func (d *draft) dataFile(address string) File {
	header, data, _ := strings.Cut(unescape(address), ",")
	content, err := []byte(data), error(nil)
	if strings.HasSuffix(header, ";base64") {
		content, err = base64.RawStdEncoding.DecodeString(strings.TrimRight(strings.Join(strings.Fields(data), ""), "="))
	}
	if err != nil || len(content) == 0 {
		return File{}
	}
	subtype := path.Base(header[:strings.IndexAny(header+";", ";+")])
	name := fmt.Sprintf("picture-%d%.12s", d.ordinalOf(content), cmp.Or(pictureExtension(content), "."+subtype))
	return File{within(d.Path, name), content}
}

// resolveLink points a link at its target, or leaves its text.
func (f *folder) resolveLink(d *draft, link *html.Node) {
	f.splitWikiLink(d, link)
	address := attribute(link, "href")
	if strings.HasPrefix(strings.TrimPrefix(address, wikiScheme), "#") || strings.Contains(address, "#") && f.savedAs(address).page == d {
		_, anchor, _ := strings.Cut(address, "#")
		name, isExact := d.sectionFor(unescape(anchor), textOf(link))
		if !isExact {
			d.warn(sectionLinks)
		}
		if name != "" {
			setAttribute(link, "href", d.refer(reference{address: "#" + name}))
		} else {
			unwrap(link)
		}
		return
	}
	switch found := f.follow(d, link, address); {
	case found.page != nil:
		to := reference{page: found.Path}
		if _, anchor, _ := strings.Cut(address, "#"); anchor != "" {
			var isExact bool
			if to.section, isExact = found.page.sectionFor(unescape(anchor), textOf(link)); !isExact {
				d.warn(otherSections)
			}
		}
		setAttribute(link, "href", d.refer(to))
	case found.Path != "":
		setAttribute(link, "href", d.refer(reference{file: found.Path}))
	case strings.HasPrefix(address, "www."):
		setAttribute(link, "href", d.refer(reference{address: "https://" + address}))
	case d.onWeb(address) != "":
		setAttribute(link, "href", d.refer(reference{address: d.onWeb(address)}))
	default:
		d.warn(found.explain(missingTarget(shortAddress(address))))
		plain := strings.TrimPrefix(unescape(address), "file:///")
		if otherAddress.MatchString(unescape(address)) && !strings.Contains(textOf(link), plain) {
			addText(link, " ("+printable(plain)+")")
		}
		unwrap(link)
	}
}

// resolvePicture points a picture at its file. One that cannot be shown becomes a link, or else its description.
func (f *folder) resolvePicture(d *draft, picture *html.Node) {
	address := f.original(d, picture)
	label := cmp.Or(attribute(picture, "alt"), attribute(picture, fileName))
	if strings.EqualFold(label, "alt text") { // Editors insert this for the author to replace.
		label = ""
	}
	var to reference
	switch found := f.follow(d, picture, address); {
	case isSVG(found.Content):
		d.showSVG(picture, found.Path, label)
		return
	case pictureExtension(found.Content) != "":
		setAttribute(picture, "src", d.refer(reference{file: found.Path}))
		return
	case found.page != nil:
		to.page, label = found.Path, cmp.Or(label, found.page.Title)
		d.warn(includedPage(found.page.Title))
	case found.Path != "":
		to.file, label = found.Path, cmp.Or(label, path.Base(found.Path))
		d.warn(pictureAttached(path.Base(found.Path)))
	case webAddress.MatchString(address):
		to.address, label = address, d.remoteLabel(label, address)
		d.firstRemote = cmp.Or(d.firstRemote, shortAddress(address))
		d.warn(remotePicture(d.firstRemote))
	default:
		d.warn(found.explain(missingFile(cmp.Or(attribute(picture, fileName), shortAddress(address)))))
		if label == "" && address != "" {
			label = "[" + printable(path.Base(shortAddress(address))) + "]"
		}
	}
	if label != "" && is(picture.NextSibling, "img") {
		label += " "
	}
	setText(picture, label)
	if to == (reference{}) || is(picture.Parent, "a") {
		unwrap(picture)
		return
	}
	picture.Data = "a"
	setAttribute(picture, "href", d.refer(to))
}

// generatedLabel matches the alternative texts that editors make up for a pasted picture: an id, a file's name or a word for "picture".
var generatedLabel = regexp.MustCompile(`(?i)^\{?[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}\}?$|\.(png|jpe?g|gif|webp|svg|bmp)$|` +
	`^(image[mn]?|img|picture|grafik|bild|screen ?shot|pasted image|图片)([\d\s_.:()-]|at|[ap]m)*$`)

// remoteLabel returns the label of the link that stands for a picture on a web server.
func (d *draft) remoteLabel(label, address string) string {
	d.remotePictures++
	if parsed, err := url.Parse(address); err == nil && generatedLabel.MatchString(label) {
		return fmt.Sprintf("Picture %d (%s)", d.remotePictures, parsed.Hostname())
	}
	return cmp.Or(label, address)
}

// showSVG points a picture at an SVG file. PDFs, emails and older releases show only its description, so it always has one, and links to
// its file.
func (d *draft) showSVG(picture *html.Node, file, label string) {
	address := d.refer(reference{file: file})
	setAttribute(picture, "src", address)
	setAttribute(picture, "alt", cmp.Or(label, path.Base(file)))
	if !is(picture.Parent, "a") {
		link := element("a", "href", address)
		picture.Parent.InsertBefore(link, picture)
		remove(picture)
		link.AppendChild(picture)
	}
}

func shortAddress(address string) string {
	return fmt.Sprintf("%.200s", unescape(strings.TrimPrefix(address, wikiScheme)))
}
