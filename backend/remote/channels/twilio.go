package channels

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"

	"golang.org/x/text/language"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/channel"
)

// twilio uses the Messages and Calls resources of Twilio's REST API, version 2010-04-01.
type twilio struct{ endpoint }

// resource returns the URL of a resource of the Twilio account, such as "Messages" or "Calls".
func (t twilio) resource(name string) string {
	return strings.TrimRight(t.config.URL, "/") + "/2010-04-01/Accounts/" + t.config.Account + "/" + name + ".json"
}

// receivesReplies reports whether people can answer an SMS from this Twilio channel: its sender is a phone number or a Messaging Service,
// not only a name.
func (t twilio) receivesReplies() bool {
	return channel.PhoneNumber(t.config.From) != "" || t.config.UsesMessagingService()
}

// send asks Twilio to send a message as an SMS or, on a voice channel, to read it out in a call.
func (t twilio) send(ctx context.Context, m channel.Message) (string, error) {
	form, resource := url.Values{"To": {m.To}}, "Messages"
	if t.config.UsesMessagingService() {
		form.Set("MessagingServiceSid", t.config.From)
	} else {
		form.Set("From", cmp.Or(channel.PhoneNumber(t.config.From), t.config.From))
	}
	if t.config.Type.IsVoice() {
		resource = "Calls"
		form.Set("Twiml", twiML(m))
	} else {
		form.Set("Body", smsText(m, t.receivesReplies()))
	}
	body, err := t.do(ctx, request{
		url: t.resource(resource), contentType: contentTypes[channel.Form], body: form.Encode(), header: t.authorization(),
	})
	var created struct{ SID string }
	if err != nil || json.Unmarshal(body, &created) != nil || !twilioSID.MatchString(created.SID) {
		return "", err // an accepted message must not be repeated only because the response is unreadable
	}
	return created.SID, nil
}

// twiML returns the instructions for a call: say the message three times, and post a key press to the acknowledgement link.
func twiML(m channel.Message) string {
	locale := i18n.For(m.Language)
	var press, reply string
	if m.AckLink != "" {
		press = locale.Text(i18n.T("channel.acknowledgeByKey", "Press 1 to acknowledge."))
	}
	if m.AckCode != "" {
		reply = locale.Text(i18n.T(
			"channel.acknowledgeByText", "You can acknowledge by sending the code {{.code}} to this number in a text message.",
			"code", spokenCode(m.AckCode),
		))
	}
	speech := join(" ", strings.TrimSuffix(spokenText(m), ".")+".", cmp.Or(m.Prompt, press), reply)
	verbs := fmt.Sprintf(`<Say language="%s" loop="3">%s</Say>`, SpeechLanguage(m.Language), channel.Escape(speech, channel.XML))
	if m.AckLink != "" {
		verbs = fmt.Sprintf(`<Gather numDigits="1" method="POST" action="%s">%s</Gather>`, channel.Escape(m.AckLink, channel.XML), verbs)
	}
	return "<Response>" + verbs + "</Response>"
}

// SpeechLanguage returns the language and region, such as de-DE, in which to read out a message whose language tag is preference. English,
// and any language that Holdfast is not translated into, gives en-GB.
func SpeechLanguage(preference string) string {
	tag := language.Make(i18n.For(preference).Tag())
	base, _ := tag.Base()
	region, _ := tag.Region()
	if base.String() == "en" {
		return "en-GB"
	}
	return base.String() + "-" + region.String()
}
