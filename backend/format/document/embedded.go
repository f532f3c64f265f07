package document

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

const media = "iframe video audio embed object applet svg canvas"

var (
	// drawingArea matches the names of elements that a script draws in.
	drawingArea = regexp.MustCompile(`(?i)chart|diagram|mxgraph|drawio|gliffy|mermaid|plantuml|plotly|asciinema|youtube|vimeo|swagger|` +
		`(\b|_)(graph|plot|map|embed|video|player|viewer)(\b|_)`)
	embeddingScript = regexp.MustCompile(`//gist\.|//asciinema\.org/|/embed[/_]`)
	diagramName     = regexp.MustCompile(`[?&]diagramName=([^&"]+)|gliffy[^"]*[?&]name=([^&"]+)|diagramName\s*[=:]\s*[\w(]*['"]([^'"]+)`)
	diagramOwner    = regexp.MustCompile(`[?&]owningPageId=(\d+)`)
	macroAddress    = regexp.MustCompile(`(?i)"productCtx".*?\\"\w*(?:ur[il]|link|src)\\":\\"(https?:[^"\s]+)`)
	appKey          = regexp.MustCompile(`(?:^|[\s{,])["']?key["']?\s*:\s*["']([^"']{1,100})["']`)
)

// showsNothing reports whether a node has no words, pictures or media until a script runs.
func showsNothing(node *html.Node) bool {
	if is(node, unseenInHTML) {
		return true
	}
	for inner := range node.ChildNodes() {
		if !showsNothing(inner) {
			return false
		}
	}
	return !is(node, "img hr "+media) && (!isText(node) || isBlank(node))
}

// isEmptyFrame excludes a wrapper around apps, because each of those is converted by itself.
func isEmptyFrame(node *html.Node) bool {
	return showsNothing(node) && find(node, ".ap-container") == nil
}

// isScripted reports whether an element stands for content that only a script would show.
func isScripted(node *html.Node) bool {
	switch macro := attribute(node, "data-macro-name"); {
	case is(node, "script"):
		return embeddingScript.MatchString(attribute(node, "src")) || strings.HasPrefix(attribute(node, "type"), "math/")
	case matches(node, ".ap-container .plugin_pagetree") || macro != "" && !among(macro, "anchor excerpt section column code noformat"):
		return isEmptyFrame(node)
	case is(node, "div figure section") || strings.Contains(node.Data, "-"):
		names := node.Data + " " + attribute(node, "id") + " " + attribute(node, "class")
		return !strings.Contains(names, "icon") &&
			(drawingArea.MatchString(names) || attribute(node, "data-src")+attribute(node, "src") != "") && isEmptyFrame(node)
	}
	return false
}

var iconName = regexp.MustCompile(`\b(?:fa|bi|mdi|icon|glyphicon|lucide|feather)-(?:(check|ok)|times|xmark|x|close|remove)\b`)

var warningIcon = regexp.MustCompile(`-(exclamation-triangle|triangle-exclamation)\b`)

// iconSign returns the sign of a warning, and the tick or cross that an icon font draws in a table, where it is the answer.
func iconSign(icon *html.Node) string {
	if warningIcon.MatchString(attribute(icon, "class")) && !isWithin(icon, "a button "+headings) {
		return "⚠ "
	}
	found := iconName.FindStringSubmatch(attribute(icon, "class"))
	switch {
	case found == nil || !is(icon.Parent, "td") && !is(icon.Parent.Parent, "td"):
		return ""
	case found[1] != "":
		return "✓"
	}
	return "✗"
}

// copyScripted shows the picture that Confluence attaches for a diagram, and reports anything else. The address of what an app
// embeds is kept.
func (d *draft) copyScripted(into, node *html.Node) {
	script, macro := textOf(node), attribute(node, "data-macro-name")
	if key := appKey.FindStringSubmatch(script); key != nil {
		macro = key[1]
	}
	switch found := diagramName.FindStringSubmatch(script); {
	case found != nil:
		name := unescape(strings.ReplaceAll(found[1]+found[2], "+", " ") + found[3])
		address := ""
		if at := slices.IndexFunc(d.attachments, func(link *html.Node) bool { return attribute(link, fileName) == name+".png" }); at >= 0 {
			address = attribute(d.attachments[at], "href")
		} else if owner := diagramOwner.FindStringSubmatch(script); owner != nil {
			address = "/download/attachments/" + owner[1] + "/" + name + ".png"
		}
		add(add(into, "p"), "img", "src", address, "alt", oneLine(name), fileName, oneLine(name)+".png")
	case macro != "":
		d.warn(macroRemoved(macro))
		if shown := macroAddress.FindStringSubmatch(script); shown != nil {
			address := strings.ReplaceAll(shown[1], `\`, "")
			format{link: element("a", "href", address)}.addText(add(into, "p"), shortAddress(address))
		}
	default:
		d.copyMedia(into, node, format{})
	}
}

// copyMedia reports what cannot be shown, and keeps its address and its substitute pictures. A drawing becomes a picture.
func (d *draft) copyMedia(into, node *html.Node, f format) {
	if address := cmp.Or(attribute(node, "data"), attribute(node, "src")); is(node, "object embed") && extension(address) == ".svg" {
		d.excuse(node)
		add(add(into, "p"), "img", "src", cleanAddress(address), "alt", oneLine(cmp.Or(attribute(node, "title"), textOf(node))))
		return
	}
	if d.excuse(node); is(node, "svg") && node.FirstChild != nil {
		d.copyDrawing(into, node)
	} else {
		d.warn(embeddedObjects)
	}
	if address := cmp.Or(pictureAddress(node), attribute(node, "data"), attribute(child(node, "source"), "src")); address != "" {
		format{link: element("a", "href", address)}.addText(add(into, "p"), shortAddress(address))
	}
	if poster := cleanAddress(attribute(node, "poster")); poster != "" {
		add(add(into, "p"), "img", "src", poster)
	}
	for _, picture := range findAll(node, "img") {
		d.copy(add(into, "p"), picture, f)
	}
	if !is(node, "svg") {
		for _, drawing := range findAll(node, "svg") {
			d.copy(into, drawing, f)
		}
	}
}
