package mail

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/exchange/markup"
)

const pageBytesMax = 4 << 20

var (
	unseen    = regexp.MustCompile(`(?i)display\s*:\s*none|visibility\s*:\s*hidden|mso-hide\s*:\s*all`)
	historyIn = regexp.MustCompile(`(?i)gmail_quote|yahoo_quoted|moz-cite-prefix|divRplyFwdMsg|appendonsend|border-top:\s*solid #(E1E1E1|B5C4DF)|type=cite`)
)

// fromHTML gives what a reader sees of a page, as Markdown, with a rule above its history; "" where it cannot be read. Only pictures that came along are shown.
func fromHTML(page string, places map[string]string) string {
	root, err := html.Parse(strings.NewReader(cut(page, pageBytesMax)))
	if err != nil {
		return ""
	}
	ruled := false
	for _, node := range slices.Collect(root.Descendants()) {
		if node.Type == html.TextNode {
			node.Data = Escaped(node.Data)
		}
		var said, source string
		for _, a := range node.Attr {
			said += a.Key + "=" + a.Val + " "
			if a.Key == "src" {
				source, _ = url.PathUnescape(strings.TrimPrefix(a.Val, "cid:")) // a bad one names no picture
			}
		}
		switch {
		case unseen.MatchString(said):
			node.Parent.RemoveChild(node)
		case node.Data == "img" && places[source] != "":
			node.Attr = []html.Attribute{{Key: "alt", Val: "![](" + places[source] + ")"}}
		case !ruled && historyIn.MatchString(said):
			rule := &html.Node{Type: html.ElementNode, Data: "p"}
			rule.AppendChild(&html.Node{Type: html.TextNode, Data: historyRule})
			node.Parent.InsertBefore(rule, node)
			ruled = true
		}
	}
	var cleaned strings.Builder
	if html.Render(&cleaned, root) != nil {
		return ""
	}
	return markup.FromHTML(cleaned.String())
}
