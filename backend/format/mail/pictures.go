package mail

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Pictures in records are addressed by paths of the local API, which mean nothing to a mail's recipient.
var (
	markdownPicture = regexp.MustCompile(`!\[((?:\\.|[^\]\\])*)\]\(/api/v1/[^)]*\)`)
	htmlPicture     = regexp.MustCompile(`<img src="(/api/v1/[^"]*)"(?: alt="([^"]*)")?[^>]*>`)
)

// withEmbeddedPictures returns the mail's text and HTML as they are sent, and the Content-IDs of the embedded files by their index. A
// picture that is not among the files is reduced to its description.
func (o *Outgoing) withEmbeddedPictures() (text, html string, contentIDs map[int]string) {
	contentIDs = map[int]string{}
	html = htmlPicture.ReplaceAllStringFunc(o.HTML, func(tag string) string {
		found := htmlPicture.FindStringSubmatch(tag)
		at := slices.IndexFunc(o.Files, func(f File) bool { return f.Placeholder != "" && strings.HasSuffix(found[1], f.Placeholder) })
		if at < 0 {
			return "[" + found[2] + "]"
		}
		contentIDs[at] = fmt.Sprintf("picture%d.%s", at+1, o.ID)
		return fmt.Sprintf(`<img src="cid:%s" alt="%s" style="max-width:100%%">`, contentIDs[at], found[2])
	})
	return markdownPicture.ReplaceAllString(o.Text, "[$1]"), html, contentIDs
}
