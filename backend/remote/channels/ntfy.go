package channels

import (
	"bytes"
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/itsm/paging/channel"
)

// ntfy turns a message of 4096 bytes into an attachment and refuses a request of more than 8192. These limits leave room for escaping.
const (
	ntfyTitleBytesMax = 250
	ntfyTextBytesMax  = 3000
	ntfyMaxPriority   = 5
)

// ntfy publishes to a topic on an ntfy server. Its button publishes the code to a reply topic, so a page can be acknowledged even when
// the phone cannot reach Holdfast.
type ntfy struct{ endpoint }

// replyURL returns the URL of the ntfy topic to which a page's acknowledge button posts. The button carries no credential, so everyone must
// be allowed to write there.
func (n ntfy) replyURL() string {
	return strings.TrimRight(n.config.URL, "/") + "/holdfast-ack-" + n.config.ID.String()
}

// send publishes a message as plain text to the recipient's ntfy topic, shortened to ntfy's limits and with top priority if it is urgent. A
// page gets a button that acknowledges it.
func (n ntfy) send(ctx context.Context, m channel.Message) (string, error) {
	title := withoutEncodedWords(m.Title)
	payload := object{"topic": m.To, "title": shorten(title, ntfyTitleBytesMax), "message": shorten(m.Text, ntfyTextBytesMax)}
	if m.Text == "" { // ntfy would show the word "triggered"
		payload["title"], payload["message"] = "", shorten(m.Title, ntfyTextBytesMax)
	}
	if m.Urgent {
		payload["priority"] = ntfyMaxPriority
	}
	if len(m.Buttons) > 0 {
		var actions []object
		for _, button := range m.Buttons {
			actions = append(actions, object{
				"action": "http", "label": button.Label, "url": n.replyURL(), "body": m.To + " " + button.Reply, "clear": true,
			})
		}
		payload["actions"] = actions
	} else if m.AckCode != "" {
		payload["actions"] = []object{
			{"action": "http", "label": acknowledgeLabel(m), "url": n.replyURL(), "body": m.To + " " + m.AckCode, "clear": true},
		}
	} else if m.AckLink != "" {
		payload["actions"] = []object{{"action": "view", "label": acknowledgeLabel(m), "url": m.AckLink}}
	}
	r := jsonRequest(strings.TrimRight(n.config.URL, "/")+"/", payload)
	r.header = n.authorization()
	return "", n.submit(ctx, r, "")
}

// replies fetches the presses of acknowledge buttons since a time from the channel's ntfy reply topic. In each reply, From is the
// recipient's topic and Text is the acknowledgement code.
func (n ntfy) replies(ctx context.Context, since time.Time) (replies []channel.Reply, err error) {
	address := n.replyURL() + "/json?poll=1&since=" + strconv.FormatInt(max(since.Unix(), 1), 10)
	body, err := n.do(ctx, request{url: address, header: n.authorization()})
	for line := range bytes.Lines(body) {
		var event struct {
			Event, Message string
			Time           int64
		}
		if json.Unmarshal(line, &event) == nil && event.Event == "message" {
			topic, code, _ := strings.Cut(event.Message, " ")
			replies = append(replies, channel.Reply{From: topic, Text: code, At: time.Unix(event.Time, 0)})
		}
	}
	return replies, err
}
