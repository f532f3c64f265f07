package channel

import (
	"regexp"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
)

var (
	phoneSeparators     = strings.NewReplacer("(0)", "", " ", "", "\u00a0", "", "-", "", "/", "", ".", "", "(", "", ")", "")
	phonePattern        = regexp.MustCompile(`^\+?[0-9]{3,15}$`)
	internationalNumber = regexp.MustCompile(`^\+[1-9][0-9]{6,14}$`)
	ntfyTopic           = regexp.MustCompile(`^[-_A-Za-z0-9]{1,64}$`)
	slackMember         = regexp.MustCompile(`^[UW][A-Z0-9]{2,20}$`)
	mattermostUser      = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{0,63}$`)
)

// PhoneNumber removes the spaces and punctuation from a phone number, and writes a leading 00 as +. It returns "" if what remains is not
// 3 to 15 digits.
func PhoneNumber(written string) string {
	number := strings.TrimSpace(written)
	if !strings.HasPrefix(number, "+") && !strings.HasPrefix(number, "00") {
		number = strings.Replace(number, "(0)", "0", 1) // only an international number drops the trunk prefix
	}
	number = phoneSeparators.Replace(number)
	if rest, found := strings.CutPrefix(number, "00"); found {
		number = "+" + rest
	}
	if !phonePattern.MatchString(number) {
		return ""
	}
	return number
}

// SameAddress reports whether two addresses are the same. Phone numbers are compared without punctuation, and a national number of at least
// seven digits matches the end of an international one, because networks report senders with their country code. Anything else must be
// equal and not empty.
func SameAddress(a, b string) bool {
	first, second := PhoneNumber(a), PhoneNumber(b)
	if first == "" || second == "" {
		return a != "" && a == b
	}
	if strings.HasPrefix(first, "+") {
		first, second = second, first
	}
	national := strings.TrimPrefix(first, "0")
	return first == second || !strings.HasPrefix(first, "+") && len(national) >= 7 && strings.HasSuffix(second, national)
}

// ParseAddress returns a recipient's address in the form that the channel's provider expects. A chat needs none, so there it may be empty.
// The error is a fault.Invalid that says what to enter.
func (t Type) ParseAddress(written string) (string, error) {
	address := strings.TrimSpace(written)
	var valid bool
	var advice i18n.Text
	switch {
	case t.IsChat() && address == "":
		return "", nil
	case t == TwilioSMS || t == TwilioVoice:
		address = PhoneNumber(address)
		valid = internationalNumber.MatchString(address)
		advice = i18n.T("channel.internationalNumber", "Enter the phone number with its country code, such as +44 7700 900123.")
	case t.IsSMS() || t.IsVoice():
		address = PhoneNumber(address)
		valid, advice = address != "", i18n.T("channel.phoneNumber", "Enter a phone number, such as +44 7700 900123.")
	case t == Ntfy:
		valid = ntfyTopic.MatchString(address)
		advice = i18n.T("channel.ntfyTopic", "Enter an ntfy topic of up to 64 letters, digits, hyphens and underscores.")
	case t == Slack:
		valid = slackMember.MatchString(address)
		advice = i18n.T("channel.slackMember", "Enter the member ID from the Slack profile, such as U012AB3CD.")
	case t == Mattermost:
		address = strings.ToLower(strings.TrimPrefix(address, "@"))
		valid = mattermostUser.MatchString(address)
		advice = i18n.T("channel.mattermostUser", "Enter a Mattermost user name, such as jane.doe.")
	default:
		parsed := mail.Addresses(address)
		valid = len(parsed) == 1 && strings.EqualFold(parsed[0].Email, address)
		advice = i18n.T("channel.emailAddress", "Enter one email address, such as jane.doe@example.org.")
	}
	if !valid {
		return "", fault.New(fault.Invalid, "channel.ParseAddress", advice)
	}
	return address, nil
}
