package channels

import (
	"context"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"time"

	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
)

// replyPagesMax bounds one poll at 20,000 messages.
const replyPagesMax = 100

// twilioMessage is an SMS in the account's list, which has those of all its numbers and applications.
type twilioMessage struct {
	From, To, Body, Direction string
	Service                   string `json:"messaging_service_sid"`
	Created                   string `json:"date_created"`
}

// replies fetches the SMS that the channel's own numbers have received at or after since. Twilio lists the newest first, so it reads pages
// until one reaches back that far. It returns nil if the sender cannot be answered.
func (t twilio) replies(ctx context.Context, since time.Time) (replies []channel.Reply, err error) {
	if !t.receivesReplies() {
		return nil, nil
	}
	filter := url.Values{"DateSent>": {since.UTC().Format(time.DateOnly)}, "PageSize": {"200"}}
	if !t.config.UsesMessagingService() {
		filter.Set("To", channel.PhoneNumber(t.config.From))
	}
	services := map[string]string{}
	for query, pages := filter.Encode(), 0; query != "" && pages < replyPagesMax; pages++ {
		var messages []twilioMessage
		if messages, query, err = t.listMessages(ctx, query); err != nil {
			return replies, err
		}
		for _, message := range messages {
			switch at, err := time.Parse(time.RFC1123Z, message.Created); {
			case err != nil || message.Direction != "inbound":
			case at.Before(since):
				query = ""
			default:
				if isOwn, err := t.isToOwnNumber(ctx, message, services); err != nil {
					return replies, err
				} else if isOwn {
					replies = append(replies, channel.Reply{From: message.From, Text: message.Body, At: at})
				}
			}
		}
	}
	slices.Reverse(replies) // replies within one second differ only in their order
	return replies, nil
}

// isToOwnNumber reports whether an incoming message was sent to the channel. Twilio cannot filter by Messaging Service. A number belongs to
// at most one, so if the message names none, the latest that the number has sent for decides. services caches that by number.
func (t twilio) isToOwnNumber(ctx context.Context, message twilioMessage, services map[string]string) (bool, error) {
	if !t.config.UsesMessagingService() {
		return true, nil // The list was filtered by the number.
	}
	if message.Service != "" {
		return strings.EqualFold(message.Service, t.config.From), nil
	}
	if _, isKnown := services[message.To]; !isKnown {
		sent, _, err := t.listMessages(ctx, url.Values{"From": {message.To}, "PageSize": {"50"}}.Encode())
		if err != nil {
			return false, err
		}
		services[message.To] = ""
		if at := slices.IndexFunc(sent, func(m twilioMessage) bool { return m.From == message.To && m.Service != "" }); at >= 0 {
			services[message.To] = sent[at].Service
		}
	}
	return strings.EqualFold(services[message.To], t.config.From), nil
}

// listMessages returns one page of the account's messages, and the query for the next page, if any.
func (t twilio) listMessages(ctx context.Context, query string) (_ []twilioMessage, next string, err error) {
	body, err := t.do(ctx, request{url: t.resource("Messages") + "?" + query, header: t.authorization()})
	if err != nil {
		return nil, "", err
	}
	var page struct {
		Messages []twilioMessage
		Next     string `json:"next_page_uri"`
	}
	if err := json.Unmarshal(body, &page); err != nil {
		return nil, "", remote.NetworkFault(err)
	}
	_, next, _ = strings.Cut(page.Next, "?") // only its query is used, so that the credential goes nowhere else
	return page.Messages, next, nil
}
