package document

import "golang.org/x/net/html"

// isSavedByWord is also true for Confluence's "Export to Word".
func isSavedByWord(root *html.Node) bool {
	return attribute(find(root, "html"), "xmlns:w") != "" || find(root, ".MsoNormal") != nil
}

// readWordPage recognises the title, comments and overlays of a page that Word saved.
func (d *draft) readWordPage() {
	if title := find(d.body, ".MsoTitle"); title != nil {
		d.Title, title.Data = textOf(title), "h1"
	}
	for _, comment := range findAll(d.body, ".msocomtxt .MsoCommentReference .msocomoff") {
		d.warn(commentsRemoved)
		d.omit(comment)
	}
	for _, holder := range findAll(d.body, "span") { // Word saves an arrow on a screenshot as a picture of its own.
		if styleValue(holder, "mso-ignore") == "vglayout" && styleValue(holder, "position") == "absolute" {
			d.warn(markersMoved)
		}
	}
}
