package channels_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
)

func TestEveryStatusOfAProviderIsUnderstood(t *testing.T) {
	for kind, states := range map[channel.Type]map[channel.DeliveryState]string{
		channel.TwilioSMS: {
			channel.Accepted: "accepted scheduled queued sending sent", channel.Delivered: "delivered read",
			channel.Undelivered: "failed undelivered partially_delivered canceled",
		},
		channel.TwilioVoice: {
			channel.Accepted: "queued ringing", channel.Delivered: "in-progress completed",
			channel.Undelivered: "busy failed no-answer canceled",
		},
		channel.Modem: {channel.Accepted: "01 21 30", channel.Delivered: "00", channel.Undelivered: "41 46 62"},
	} {
		s := channelstest.Start(t, kind)
		client := open(t, s.Config, s.Credential)
		s.Reply(channelstest.Recipient(kind), "482913")
		for want, words := range states {
			for word := range strings.FieldsSeq(words) {
				receipt, err := client.Send(t.Context(), page(kind, "Title", strings.Repeat("Text ", 50)))
				if got, statusErr := client.Status(t.Context(), receipt); err != nil || got.State != channel.Accepted {
					t.Fatal(kind, got, err, statusErr)
				}
				s.Report(len(s.Received())-1, word)
				got, err := open(t, s.Config, s.Credential).Status(t.Context(), receipt)
				if err != nil || got.State != want || got.Reason.IsZero() == (want == channel.Undelivered) {
					t.Errorf("%s, %s: got %v and %v, want %s", kind, word, got, err, want)
				}
			}
		}
		if replies, err := readReplies(t, client, time.Time{}); len(replies) != 1 {
			t.Errorf("%s: reading reports lost the reply: %v", kind, err)
		}
		if _, err := client.Status(t.Context(), "not a receipt"); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: a malformed receipt gives %v", kind, err)
		}
	}
}

func TestTwilioSendsFromEveryKindOfSender(t *testing.T) {
	for _, from := range []string{"Northlake", "894546", "MG" + strings.Repeat("a", 32)} {
		s := channelstest.Start(t, channel.TwilioSMS)
		s.Config.From = from
		send(t, s, page(channel.TwilioSMS, "Title", "Text"))
		if replies, err := readReplies(t, open(t, s.Config, s.Credential), time.Time{}); len(replies) > 0 || err != nil {
			t.Errorf("%s: the page counts as a reply: %v, %v", from, replies, err)
		}
	}
}

func TestACardWithoutTextMatchesTheSchema(t *testing.T) {
	if got := send(t, channelstest.Start(t, channel.Teams), channel.Message{AckLink: link}); got.Link != link {
		t.Errorf("got %+v", got)
	}
}
