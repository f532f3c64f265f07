package channels

import (
	"context"
	"strings"

	"holdfast/backend/itsm/paging/channel"
)

// These limits keep a card below the 28 KB that Teams accepts.
const (
	teamsTitleBytesMax = 500
	teamsTextBytesMax  = 6000
	teamsLinesMax      = 50
)

// teamsEscaper breaks up date functions and mentions, which are interpreted even where Markdown is not.
var teamsEscaper = strings.NewReplacer("{{", "{"+zeroWidthSpace+"{", "<at", "<"+zeroWidthSpace+"at")

// teams posts an Adaptive Card to a Workflows webhook or an older connector webhook of Microsoft Teams.
type teams struct{ endpoint }

// send posts a message as an Adaptive Card to the channel's Microsoft Teams webhook.
func (t teams) send(ctx context.Context, m channel.Message) (string, error) {
	return "", t.submit(ctx, jsonRequest(t.credential, object{
		"type":        "message",
		"attachments": []object{{"contentType": "application/vnd.microsoft.card.adaptive", "content": adaptiveCard(m)}},
	}), "")
}

// adaptiveCard returns a message as a Microsoft Teams card, shortened, with a mention of the recipient and an acknowledge button if it has
// them. Each line is a TextRun, which unlike a TextBlock does not render Markdown.
func adaptiveCard(m channel.Message) object {
	body := []object{}
	addLine := func(text, weight string) {
		if strings.TrimSpace(text) != "" {
			body = append(body, object{"type": "RichTextBlock", "inlines": []object{{"type": "TextRun", "text": text, "weight": weight}}})
		}
	}
	addLine(shorten(teamsEscaper.Replace(m.Title), teamsTitleBytesMax), "bolder")
	for _, line := range strings.SplitN(shorten(teamsEscaper.Replace(m.Text), teamsTextBytesMax), "\n", teamsLinesMax) {
		addLine(line, "default")
	}
	card := object{"type": "AdaptiveCard", "$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "version": "1.2"}
	if m.To != "" {
		mention := "<at>" + m.To + "</at>"
		body = append(body, object{"type": "TextBlock", "text": mention, "wrap": true})
		card["msteams"] = object{"entities": []object{{"type": "mention", "text": mention, "mentioned": object{"id": m.To, "name": m.To}}}}
	}
	if m.AckLink != "" {
		card["actions"] = []object{{"type": "Action.OpenUrl", "title": acknowledgeLabel(m), "url": m.AckLink}}
	}
	card["body"] = body
	return card
}
