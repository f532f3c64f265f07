package channels

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/itsm/paging/channel"
)

// httpProvider sends an SMS or starts a call with a request that an administrator has written as a template.
type httpProvider struct{ endpoint }

var contentTypes = map[string]string{
	channel.JSON: "application/json", channel.Form: "application/x-www-form-urlencoded", channel.XML: "application/xml; charset=utf-8",
}

// send sends an SMS or starts a call through a generic HTTP provider, by filling the message into the channel's URL, header and body
// templates. If none of them places the secret, it goes into the Authorization header.
func (p httpProvider) send(ctx context.Context, m channel.Message) (string, error) {
	c := p.config
	values := channel.Values{
		"to": m.To, "digits": strings.TrimPrefix(m.To, "+"), "from": c.From, "text": smsText(m, false), "link": m.AckLink,
		"language": SpeechLanguage(m.Language), "id": m.ID.String(), "account": c.Account, "secret": p.credential,
	}
	if c.Type.IsVoice() {
		values["text"] = join(" ", spokenText(m), m.Prompt)
	}
	format := cmp.Or(c.ContentType, channel.JSON)
	r := request{
		url: values.Expand(c.URL, channel.Form), contentType: contentTypes[format], body: values.Expand(c.Template, format),
		header: http.Header{},
	}
	if !slices.Contains(c.UsedPlaceholders(), "secret") {
		r.header = p.authorization()
	}
	if name, value, found := strings.Cut(c.Header, ":"); found {
		r.header.Set(name, strings.TrimSpace(values.Expand(value, "")))
	}
	return "", p.submit(ctx, r, values["text"])
}
