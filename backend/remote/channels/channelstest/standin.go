// Package channelstest runs loopback stand-ins for the providers of notification channels. Each refuses what its provider is known to
// refuse, and records what a person would see. None forwards anything to a real provider.
package channelstest

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/paging/channel"
)

// Message is a notification as its recipient gets it.
type Message struct {
	To   string // the phone number, topic or email address; in a chat, the person who is mentioned
	Text string // the title and text as they are shown or spoken
	Link string // where the acknowledgement link, button or key press leads
	// Markup is the part that the provider would interpret, such as Markdown and mentions.
	Markup     string
	buttonBody string
}

// StandIn is one running provider. It is safe for concurrent use.
type StandIn struct {
	// Config and Credential make a channel use the stand-in. For a modem, replace Config.ModemDevice with the device that opens it.
	Config     channel.Config
	Credential string

	mu             sync.Mutex
	received       []Message
	replies        []channel.Reply
	failing        bool
	outcomes       map[int]string // by position in received
	statusRequests int
}

// Types returns every type of notification channel. Start has a fake provider for each.
func Types() []channel.Type {
	return []channel.Type{
		channel.HTTPSMS, channel.HTTPVoice, channel.TwilioSMS, channel.TwilioVoice, channel.Modem, channel.Ntfy, channel.Slack,
		channel.Teams, channel.Mattermost, channel.SMTP,
	}
}

// Recipient returns a valid address for a type of channel.
func Recipient(kind channel.Type) string {
	switch {
	case kind.IsSMS() || kind.IsVoice():
		return "+447700900123"
	case kind == channel.Slack:
		return "U012AB3CD"
	case kind == channel.Ntfy || kind == channel.Mattermost:
		return "ana"
	}
	return "ana@northlake.example"
}

// Start starts a fake provider for a type of channel until the test ends, and returns it with the settings that reach it. The modem needs
// pseudo-terminals, which Windows lacks.
func Start(t testing.TB, kind channel.Type) *StandIn {
	t.Helper()
	s := &StandIn{Config: channel.Config{ID: uuid.New(), Name: string(kind), Type: kind}, Credential: "stand-in-secret"}
	s.outcomes = map[int]string{}
	switch {
	case kind == channel.Modem:
		s.startModem(t)
	case kind == channel.SMTP:
		s.startSMTP(t)
	case kind.IsChat():
		s.startChat(t)
	case kind == channel.Ntfy:
		s.startNtfy(t)
	case kind == channel.TwilioSMS || kind == channel.TwilioVoice:
		s.startTwilio(t)
	default:
		s.startHTTPProvider(t)
	}
	return s
}

// SaveRequest returns the body for PUT /channels/{id} that creates a channel to this fake provider. senders are the ids of the devices that
// are to be its emergency senders.
func (s *StandIn) SaveRequest(senders ...string) map[string]any {
	c := s.Config
	settings := map[string]any{
		"name": c.Name, "type": c.Type, "url": c.URL, "account": c.Account, "from": c.From, "to": c.To, "template": c.Template,
		"header": c.Header, "port": c.Port, "ackUrl": c.AckURL, "majorUpdates": c.MajorUpdates, "senders": append([]string{}, senders...),
	}
	if c.Type == channel.Modem {
		settings["modemDevice"] = c.ModemDevice.String()
	}
	return map[string]any{"settings": settings, "secret": s.Credential}
}

// Received returns the messages accepted so far, oldest first.
func (s *StandIn) Received() []Message {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.received)
}

// WaitFor waits until the fake provider has accepted at least count messages, and returns all. It fails the test on a timeout.
func (s *StandIn) WaitFor(t testing.TB, count int) []Message {
	t.Helper()
	waittest.For(t, "messages through "+s.Config.Name, func() (int, bool) { return len(s.Received()), len(s.Received()) >= count })
	return s.Received()
}

// SetFailing makes the provider answer with a temporary error, or work again.
func (s *StandIn) SetFailing(failing bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failing = failing
}

// isFailing reports whether the fake provider is set to answer with a temporary error.
func (s *StandIn) isFailing() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failing
}

// Report sets the outcome of the message at a position in Received: a status of Twilio's, or for the modem a TP-Status in hexadecimal.
// Until then, the message is on its way.
func (s *StandIn) Report(position int, status string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.outcomes[position] = status
}

// outcome returns what Report has set for a message, and counts the request.
func (s *StandIn) outcome(position int) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.statusRequests++
	return s.outcomes[position]
}

// StatusRequests returns how often the outcome of a message has been looked up.
func (s *StandIn) StatusRequests() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.statusRequests
}

// Reply stores an incoming message for the channel's client to fetch. from is a phone number or, for ntfy, a topic. For the modem, text may
// have up to 70 characters.
func (s *StandIn) Reply(from, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.replies = append(s.replies, channel.Reply{From: from, Text: text, At: time.Now().Truncate(time.Second)})
}

// storedReplies returns a copy of all incoming messages that the fake provider holds, oldest first.
func (s *StandIn) storedReplies() []channel.Reply {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.replies)
}

// Press acknowledges a page as its recipient would, with the button of an ntfy message or the key 1 during a call, by posting to the
// message's link. It fails the test unless the link is on loopback and answers 200.
func (s *StandIn) Press(t testing.TB, m Message) {
	t.Helper()
	if link, err := url.Parse(m.Link); err != nil || !net.ParseIP(link.Hostname()).IsLoopback() {
		t.Fatalf("the link %q is not on loopback", m.Link)
	}
	response, err := http.Post(m.Link, "application/x-www-form-urlencoded", strings.NewReader(m.buttonBody))
	if err != nil {
		t.Fatal(err)
	}
	if response.Body.Close(); response.StatusCode != http.StatusOK {
		t.Fatalf("pressing gives %s", response.Status)
	}
}

var lastLineLink = regexp.MustCompile(`https?://\S+$`)

// accept adds a message to those that the fake provider has received, without zero-width spaces. For an SMS or email, it takes the link
// from the URL at the end of the text.
func (s *StandIn) accept(m Message) (position int) {
	m.Text = strings.TrimSpace(strings.ReplaceAll(m.Text, "\u200b", ""))
	if s.Config.Type.IsSMS() || s.Config.Type == channel.SMTP {
		m.Link = lastLineLink.FindString(m.Text)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received = append(s.received, m)
	return len(s.received) - 1
}

// handler answers a request with a status and a body.
type handler func(*http.Request) (status int, body string)

// serve starts an HTTP server with handlers by ServeMux pattern until the test ends, and returns its URL. While the fake provider is set to
// fail, it answers 503 and echoes the request's URL and credential.
func (s *StandIn) serve(t testing.TB, handlers map[string]handler) string {
	mux := http.NewServeMux()
	for pattern, handle := range handlers {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			status, body := http.StatusServiceUnavailable, "unavailable: "+r.URL.String()+" "+r.Header.Get("Authorization")
			if !s.isFailing() {
				status, body = handle(r)
			}
			w.WriteHeader(status)
			_, _ = w.Write([]byte(body)) // the client may have gone
		})
	}
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL
}
