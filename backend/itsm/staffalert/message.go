package staffalert

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
)

// AddressOf returns a person's own address for a channel, or "" if they have none, are inactive or nil. A chat has none, and neither
// has ntfy unless they have entered their topic.
func AddressOf(person *record.State, c channel.Config) string {
	if person == nil || !identity.IsActive(person) || c.Type.IsChat() {
		return ""
	}
	var candidates []string
	for _, route := range channel.ChosenRoutes(person) {
		if route.Channel == c.ID {
			candidates = append(candidates, route.Address)
		}
	}
	if c.Type != channel.Ntfy {
		candidates = append(candidates, channel.DefaultAddress(person, c))
	}
	for _, candidate := range candidates {
		if address, err := c.Type.ParseAddress(candidate); err == nil {
			return address
		}
	}
	return ""
}

// NoRecord is the address mark of a message that failed because the sending device lacks the person's record.
const NoRecord = "none"

// AddressMark returns what the log keeps of an address: enough to notice a correction, and too little to recover the address.
func AddressMark(address string) string {
	sum := sha256.Sum256([]byte(address))
	return hex.EncodeToString(sum[:2])
}

// ReceivesSMS reports whether recipients can answer a channel's message with an SMS.
func ReceivesSMS(c channel.Config) bool {
	isTwilio := c.Type == channel.TwilioSMS || c.Type == channel.TwilioVoice
	return c.Type == channel.Modem || isTwilio && (channel.PhoneNumber(c.From) != "" || c.UsesMessagingService())
}

// Heading returns the title as recipients see it.
func (a *Alert) Heading(locale i18n.Locale) string {
	if a.IsExercise {
		return locale.Text(i18n.T("staffAlert.exerciseTitle", "EXERCISE: {{.title}}", "title", a.Title))
	}
	return a.Title
}

// Compose returns the message for one recipient, without its id and address. link leads to the page on which they answer, and may be
// empty. code identifies them when they press a button in ntfy.
func (a *Alert) Compose(c channel.Config, locale i18n.Locale, link, code string) channel.Message {
	m := channel.Message{Title: a.Heading(locale), Text: a.Message, Language: locale.Tag(), Urgent: !a.IsExercise}
	var choices []string
	for _, option := range Options {
		label := locale.Text(option.Label)
		choices = append(choices, locale.Text(i18n.T(
			"staffAlert.option", "{{.digit}} for \"{{.answer}}\"", "digit", option.Digit, "answer", label,
		)))
		if c.Type == channel.Ntfy {
			m.Buttons = append(m.Buttons, channel.Button{Label: label, Reply: code + ButtonSeparator + option.Digit})
		}
	}
	var prompt i18n.Text
	switch offered := strings.Join(choices, ", "); {
	case c.Type.IsChat() || c.Type == channel.Ntfy:
	case c.Type.IsVoice() && link != "":
		m.AckLink, prompt = link, i18n.T("staffAlert.answerByKey", "Press {{.choices}}.", "choices", offered)
	case c.Type.IsVoice() && ReceivesSMS(c):
		prompt = i18n.T("staffAlert.answerByText", "Send a text message to this number: {{.choices}}.", "choices", offered)
	case ReceivesSMS(c): // a link would add a part to every SMS
		prompt = i18n.T("staffAlert.answerByReply", "Reply {{.choices}}.", "choices", offered)
	case link != "":
		m.AckLink, prompt = link, i18n.T("staffAlert.answerByLink", "Please answer here: {{.link}}", "link", link)
	}
	if !prompt.IsZero() {
		m.Prompt = locale.Text(prompt)
	}
	return m
}

// ButtonSeparator stands between the code and the digit in what a button of ntfy sends.
const ButtonSeparator = ":"
