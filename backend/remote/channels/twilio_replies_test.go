package channels_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
)

func TestTwilioReturnsOnlyTheTextsToTheChannelsOwnNumbers(t *testing.T) {
	const first, second, shop, loose, phone = "+15005550001", "+15005550002", "+15005550003", "+15005550004", "+447700900123"
	ours, theirs := "MG"+strings.Repeat("a", 32), "MG"+strings.Repeat("b", 32)
	now := time.Date(2026, 3, 4, 12, 0, 0, 0, time.UTC)
	message := func(direction, from, to string, service any, body string, at time.Time) map[string]any {
		return map[string]any{
			"direction": direction, "from": from, "to": to, "messaging_service_sid": service, "body": body,
			"date_created": at.Format(time.RFC1123Z),
		}
	}
	account := []map[string]any{
		message("inbound", phone, loose, nil, "to a number without a service", now),
		message("inbound", phone, shop, theirs, "to another service", now),
		message("inbound", phone, shop, nil, "to another service's number", now),
		message("inbound", phone, second, nil, "second", now),
		message("inbound", phone, first, ours, "first", now),
		message("outbound-api", shop, phone, theirs, "Your parcel is here", now.Add(-time.Hour)),
		message("outbound-api", second, phone, ours, "Office closed", now.Add(-time.Hour)),
		message("outbound-api", shop, phone, ours, "Sent before the number changed hands", now.Add(-2*time.Hour)),
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		listed := slices.DeleteFunc(slices.Clone(account), func(m map[string]any) bool {
			from, to := r.FormValue("From"), r.FormValue("To")
			return from != "" && m["from"] != from || to != "" && m["to"] != to
		})
		if err := json.NewEncoder(w).Encode(map[string]any{"messages": listed}); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	s := channelstest.Start(t, channel.TwilioSMS)
	for sender, want := range map[string][]string{ours: {"first", "second"}, first: {"first"}} {
		s.Config.URL, s.Config.From = server.URL, sender
		replies, err := readReplies(t, open(t, s.Config, s.Credential), now.Add(-time.Minute))
		var got []string
		for _, reply := range replies {
			got = append(got, reply.Text)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: the replies are %q (%v), want %q", sender, got, err, want)
		}
	}
}
