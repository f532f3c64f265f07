package channels

import (
	"context"
	"regexp"
	"strings"

	"holdfast/backend/itsm/paging/channel"
)

// mattermostBytesMax keeps a post below 4,000 characters, the smallest limit of a server. A longer post would be split, and its second
// part would be outside the code block.
const mattermostBytesMax = 3000

var (
	// mattermostMarkup matches what could end a code block or become a mention. The server rewrites <!channel> and <@id> even in code.
	mattermostMarkup = regexp.MustCompile("[`<]|\\B@")
	// slackStyleLink matches <address|label>, which the server rewrites as Markdown.
	slackStyleLink = regexp.MustCompile(`<[^\n>]*\|[^\n]*>`)
)

// mattermost posts to a Mattermost incoming webhook.
type mattermost struct{ endpoint }

// send posts a message to the channel's Mattermost webhook, with a mention of the recipient and an acknowledgement link if it has them. The
// title and text are shortened and put into a code block, because Mattermost has no plain text format.
func (c mattermost) send(ctx context.Context, m channel.Message) (string, error) {
	text := slackStyleLink.ReplaceAllStringFunc(shorten(join("\n", m.Title, m.Text), mattermostBytesMax), func(link string) string {
		return strings.ReplaceAll(link, "|", "¦")
	})
	text = shorten(mattermostMarkup.ReplaceAllString(text, "${0}"+zeroWidthSpace), mattermostBytesMax)
	var mention, link string
	if m.To != "" {
		mention = "@" + m.To
	}
	if m.AckLink != "" {
		link = "[" + acknowledgeLabel(m) + "](" + m.AckLink + ")"
	}
	return "", c.submit(ctx, jsonRequest(c.credential, object{"text": join("\n", mention, "```", text, "```", link)}), "")
}
