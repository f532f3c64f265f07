package channels_test

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
	"holdfast/backend/remote/channels/channelstest"
)

const link = "http://127.0.0.1:1/ack/token"

func open(t *testing.T, c channel.Config, credential string) channels.Client {
	t.Helper()
	client, err := channels.Open(c, credential)
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func page(kind channel.Type, title, text string) channel.Message {
	return channel.Message{To: channelstest.Recipient(kind), Title: title, Text: text, AckLink: link, AckCode: "482913", Urgent: true}
}

func send(t *testing.T, s *channelstest.StandIn, m channel.Message) channelstest.Message {
	t.Helper()
	if _, err := open(t, s.Config, s.Credential).Send(t.Context(), m); err != nil {
		t.Fatal(err)
	}
	all := s.Received()
	return all[len(all)-1]
}

func eachType(t *testing.T, test func(*testing.T, channel.Type, *channelstest.StandIn)) {
	for _, kind := range channelstest.Types() {
		t.Run(string(kind), func(t *testing.T) { test(t, kind, channelstest.Start(t, kind)) })
	}
}

func TestUserTextStaysText(t *testing.T) {
	const title = `Grüße 🔥 =?UTF-8?B?SGk=?= "}, & {{secret}} &To=1`
	lines := []string{
		"<!channel> @all <@U999> <at>Ben</at>", "```", "**bold** [a](http://b.example) {{DATE(2030-01-01T00:00:00Z)}}",
		"</Say><Dial>+1555</Dial>", "AT+CMGD=1",
	}
	eachType(t, func(t *testing.T, kind channel.Type, s *channelstest.StandIn) {
		harmless := send(t, s, page(kind, "Title", "Text"))
		got := send(t, s, page(kind, title, "\x1a\x1b\r"+strings.Join(lines, "\n")+"\n<http://c.example|bank>"))
		for _, want := range append([]string{title, "http://c.example"}, lines...) {
			if kind.IsVoice() {
				want = strings.Join(strings.Fields(strings.NewReplacer("<", " ", ">", " ").Replace(want)), " ")
			}
			if !strings.Contains(got.Text, want) || strings.Contains(got.Text, "[bank]") {
				t.Errorf("%q is not shown as it was typed in %q", want, got.Text)
			}
		}
		if got.To != channelstest.Recipient(kind) || got.Markup != harmless.Markup || kind != channel.Ntfy && got.Link != link {
			t.Errorf("the text changed the recipient, markup or link: %+v", got)
		}
	})
}

func TestLongTextIsShortenedAndKeepsItsAcknowledgement(t *testing.T) {
	eachType(t, func(t *testing.T, kind channel.Type, s *channelstest.StandIn) {
		harmless := send(t, s, page(kind, "Title", ""))
		for _, unit := range []string{`"`, "🔥", "<", "`", "x\n", "\u2028x"} {
			got := send(t, s, page(kind, strings.Repeat(unit, 400), strings.Repeat(unit, 9000)))
			asksForCode := kind == channel.TwilioSMS || kind == channel.Modem
			if got.Link != harmless.Link || got.Markup != harmless.Markup || strings.Contains(got.Text, "Reply 482913") != asksForCode {
				t.Errorf("%q: %.300q, link %q", unit, got.Text, got.Link)
			}
		}
	})
}

func TestFailuresAreRetryableAndHideTheCredential(t *testing.T) {
	eachType(t, func(t *testing.T, kind channel.Type, s *channelstest.StandIn) {
		s.SetFailing(true)
		client := open(t, s.Config, s.Credential)
		_, err := client.Send(t.Context(), page(kind, "Title", "Text"))
		if rejection, is := errors.AsType[*remote.Rejection](err); !is || rejection.Permanent || strings.Contains(err.Error(), "stand-in") {
			t.Errorf("a temporary failure gives %v", err)
		}
		_, err = client.Send(t.Context(), channel.Message{To: "+1\rATD555 <!all>", Title: "Title"})
		if rejection, is := errors.AsType[*remote.Rejection](err); !is || !rejection.Permanent || !fault.Is(err, fault.Invalid) {
			t.Errorf("an invalid address gives %v", err)
		}
		if _, err := channels.Open(channel.Config{Type: kind}, ""); !fault.Is(err, fault.Invalid) {
			t.Errorf("a channel without an address gives %v", err)
		}
	})
}

func TestARefusalHidesTheAcknowledgement(t *testing.T) {
	const token = "AZt0cGFnZXJfdGVzdC1pZF9zaWduYXR1cmUtMDAx"
	for _, quoted := range []string{"%2Fack%2F" + token, strings.Repeat("x", 259) + "/" + token, "Reply 482913", "4, 8, 2, 9, 1, 3"} {
		provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, quoted+" is not allowed", http.StatusBadRequest)
		}))
		t.Cleanup(provider.Close)
		m := page(channel.Ntfy, "Title", "Text")
		m.AckLink = "http://127.0.0.1:1/ack/" + token
		_, err := open(t, channel.Config{Type: channel.Ntfy, URL: provider.URL}, "").Send(t.Context(), m)
		rejection, is := errors.AsType[*remote.Rejection](err)
		if !is || !strings.HasPrefix(rejection.Response, "400 ") {
			t.Fatalf("a refusal gives %v", err)
		}
		if rejection.Permanent {
			t.Error("the message would not be retried after a setting is corrected")
		}
		for _, secret := range []string{token[20:30], "482913", "4, 8, 2"} {
			if strings.Contains(err.Error(), secret) {
				t.Errorf("the error repeats %q: %v", secret, err)
			}
		}
	}
}

func readReplies(t *testing.T, client channels.Client, since time.Time) (replies []channel.Reply, err error) {
	err = client.ReadReplies(t.Context(), since, func(reply channel.Reply) error {
		replies = append(replies, reply)
		return nil
	})
	return replies, err
}

func TestAModemKeepsAReplyUntilItIsHandled(t *testing.T) {
	s, diskFull := channelstest.Start(t, channel.Modem), errors.New("the disk is full")
	client := open(t, s.Config, s.Credential)
	s.Reply(channelstest.Recipient(channel.Modem), "482913")
	s.Reply(channelstest.Recipient(channel.Modem), "Advertisement")
	err := client.ReadReplies(t.Context(), time.Time{}, func(reply channel.Reply) error {
		if reply.Text == "482913" {
			return diskFull
		}
		return nil
	})
	if !errors.Is(err, diskFull) {
		t.Errorf("the failure is reported as %v", err)
	}
	if kept, err := readReplies(t, client, time.Time{}); err != nil || len(kept) != 1 || kept[0].Text != "482913" {
		t.Errorf("want only the reply that was not handled, got %v, %v", kept, err)
	}
}

func TestRetryAfterIsReadAsSecondsOrAsADate(t *testing.T) {
	const serverTime = "Fri, 23 Oct 2026 15:00:00 GMT"
	for header, want := range map[string]time.Duration{
		"2.5": 2500 * time.Millisecond, "NaN": 0,
		"120": 2 * time.Minute, "Fri, 23 Oct 2026 15:05:00 GMT": 5 * time.Minute, "Fri, 23 Oct 2026 14:00:00 GMT": 0,
		"Sat, 24 Oct 2026 15:00:00 GMT": time.Hour, "99999999999999999999": time.Hour, "-5": 0, "soon": 0, "": 0,
	} {
		provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Date", serverTime)
			w.Header().Set("Retry-After", header)
			w.WriteHeader(http.StatusTooManyRequests)
		}))
		t.Cleanup(provider.Close)
		_, err := open(t, channel.Config{Type: channel.Ntfy, URL: provider.URL}, "").Send(t.Context(), page(channel.Ntfy, "Title", "Text"))
		if rejection, is := errors.AsType[*remote.Rejection](err); !is || rejection.RetryAfter != want {
			t.Errorf("%q: want to wait %s, got %#v", header, want, err)
		}
	}
}

func TestRepliesAreFetched(t *testing.T) {
	eachType(t, func(t *testing.T, kind channel.Type, s *channelstest.StandIn) {
		start, client := time.Now(), open(t, s.Config, s.Credential)
		if got := send(t, s, page(kind, "Title", "Text")); kind == channel.Ntfy {
			s.Press(t, got)
		} else {
			s.Reply(got.To, "482913")
		}
		replies, err := readReplies(t, client, start)
		if err != nil || (len(replies) == 1) != kind.HasReplies() {
			t.Fatal(replies, err)
		}
		for _, reply := range replies {
			if reply.From != channelstest.Recipient(kind) || reply.Text != "482913" || reply.At.Before(start.Truncate(time.Second)) {
				t.Error(reply)
			}
		}
		if again, err := readReplies(t, client, start.Add(time.Hour)); len(again) > 0 || err != nil {
			t.Error("old replies return:", again, err)
		}
	})
}

func TestAWrongPINIsTriedOnlyOnce(t *testing.T) {
	s := channelstest.Start(t, channel.Modem)
	for range 4 {
		if _, err := open(t, s.Config, "0000").Send(t.Context(), page(channel.Modem, "Title", "")); !fault.Is(err, fault.Forbidden) {
			t.Fatal(err)
		}
	}
	send(t, s, page(channel.Modem, "The card is not blocked", ""))
}

func TestHTTPProviderEscapesForEachFormat(t *testing.T) {
	requests := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		requests <- strings.Join([]string{r.Method, r.URL.String(), r.Header.Get("Authorization"), string(body)}, "|")
	}))
	defer server.Close()
	for want, c := range map[string]channel.Config{
		"GET|/s?k=p%26w&to=447700900123&t=a%20%3C%26%3E||": {URL: "/s?k={{secret}}&to={{digits}}&t={{text}}"},
		"POST|/s|Basic dTpwJnc=|to=%2B447700900123&t=a%20%3C%26%3E": {
			URL: "/s", Account: "u", ContentType: channel.Form, Template: "to={{to}}&t={{text}}",
		},
		`POST|/s|Bearer p&w|<m to="+447700900123">a &lt;&amp;&gt;</m>`: {
			URL: "/s", ContentType: channel.XML, Template: `<m to="{{to}}">{{text}}</m>`,
		},
	} {
		c.Type, c.URL = channel.HTTPSMS, server.URL+c.URL
		if _, err := open(t, c, "p&w").Send(t.Context(), channel.Message{To: "0044 7700 900123", Text: "a <&>"}); err != nil {
			t.Fatal(err)
		}
		if got := <-requests; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
