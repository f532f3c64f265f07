package channels

import (
	"context"
	"strings"

	"holdfast/backend/itsm/paging/channel"
)

// Slack's limits for the text of a header block and of a section block.
const (
	slackHeaderMax  = 150
	slackSectionMax = 3000
)

// slackEscaper escapes the three characters with which Slack writes mentions and links.
var slackEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// slack posts to a Slack incoming webhook.
type slack struct{ endpoint }

// send posts a message to the channel's Slack webhook. The title and text go into plain_text blocks, which Slack does not parse; only the
// mention of the recipient and the acknowledgement link are markup.
func (s slack) send(ctx context.Context, m channel.Message) (string, error) {
	var blocks []object
	addPlain := func(block, text string) {
		if text != "" {
			plain := object{"type": "plain_text", "text": shorten(text, slackSectionMax), "emoji": false}
			blocks = append(blocks, object{"type": block, "text": plain})
		}
	}
	if len(m.Title) <= slackHeaderMax {
		addPlain("header", m.Title)
	} else {
		addPlain("section", m.Title)
	}
	addPlain("section", m.Text)
	var mention, link string
	if m.To != "" {
		mention = "<@" + m.To + ">"
	}
	if m.AckLink != "" { // a button would need an app that receives interactions
		link = "<" + slackEscaper.Replace(m.AckLink) + "|" + slackEscaper.Replace(acknowledgeLabel(m)) + ">"
	}
	if line := join(" ", mention, link); line != "" {
		blocks = append(blocks, object{"type": "section", "text": object{"type": "mrkdwn", "text": line, "verbatim": true}})
	}
	preview := slackEscaper.Replace(shorten(join("\n", m.Title, m.Text), smsBytesMax)) // push notifications show it
	return "", s.submit(ctx, jsonRequest(s.credential, object{
		"text": join(" ", mention, preview), "mrkdwn": false, "blocks": blocks, "unfurl_links": false, "unfurl_media": false,
	}), "")
}
