package channelstest

import (
	"encoding/json"
	"io"
	"mime"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var ntfyTopic = regexp.MustCompile(`^[-_A-Za-z0-9]{1,64}$`)

// startNtfy starts a fake ntfy server until the test ends, and sets the channel's URL to it. It requires the credential, except for writing
// to a reply topic. Its refusals are those of ntfy 2.21.
func (s *StandIn) startNtfy(t testing.TB) {
	authorization := "Bearer " + s.Credential
	const forbidden = `{"code":40301,"http":403,"error":"forbidden"}`
	signedIn := func(next handler) handler {
		return func(r *http.Request) (int, string) {
			if r.Header.Get("Authorization") != authorization {
				return http.StatusForbidden, forbidden
			}
			return next(r)
		}
	}
	s.Config.URL = s.serve(t, map[string]handler{
		"POST /{$}": signedIn(s.publish), "GET /{topic}/json": signedIn(s.poll),
		"POST /{topic}": func(r *http.Request) (int, string) {
			if !strings.HasPrefix(r.PathValue("topic"), "holdfast-ack-") || !ntfyTopic.MatchString(r.PathValue("topic")) {
				return http.StatusForbidden, forbidden
			}
			body, _ := io.ReadAll(r.Body) // a broken request is stored as far as it came
			s.Reply(r.PathValue("topic"), string(body))
			return http.StatusOK, "{}"
		},
	})
}

// publish handles a JSON post to the fake ntfy server. It records the message, or refuses one that is too large, malformed or has an
// invalid topic.
func (s *StandIn) publish(r *http.Request) (int, string) {
	var m struct {
		Topic, Title, Message string
		Markdown              bool
		Actions               []struct{ URL, Body string }
	}
	switch {
	case r.ContentLength > 8192:
		return http.StatusRequestEntityTooLarge, `{"code":41303,"http":413,"error":"JSON body too large"}`
	case json.NewDecoder(r.Body).Decode(&m) != nil:
		return http.StatusBadRequest, `{"code":40024,"http":400,"error":"invalid request: request body must be valid JSON"}`
	case !ntfyTopic.MatchString(m.Topic):
		return http.StatusBadRequest, `{"code":40009,"http":400,"error":"invalid request: topic invalid"}`
	case len(m.Message) >= 4096:
		return http.StatusBadRequest, `{"code":40014,"http":400,"error":"invalid request: attachments not allowed"}`
	}
	if decoded, err := new(mime.WordDecoder).DecodeHeader(m.Title); err == nil {
		m.Title = decoded
	}
	shown := Message{To: m.Topic, Text: m.Title + "\n" + m.Message}
	if m.Markdown {
		shown.Markup = m.Message
	}
	if len(m.Actions) > 0 {
		shown.Link, shown.buttonBody = m.Actions[0].URL, m.Actions[0].Body
	}
	s.accept(shown)
	return http.StatusOK, "{}"
}

// poll answers a poll of the fake ntfy server with a topic's replies since the Unix time in the query, one JSON object a line.
func (s *StandIn) poll(r *http.Request) (int, string) {
	since, _ := strconv.ParseInt(r.FormValue("since"), 10, 64) // without it, ntfy lists everything
	var lines strings.Builder
	for _, reply := range s.storedReplies() {
		if reply.From == r.PathValue("topic") && reply.At.Unix() >= since {
			_ = json.NewEncoder(&lines).Encode(map[string]any{"event": "message", "time": reply.At.Unix(), "message": reply.Text})
		}
	}
	return http.StatusOK, lines.String()
}
