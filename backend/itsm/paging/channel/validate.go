package channel

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

var (
	twilioAccount = regexp.MustCompile(`^AC[0-9a-fA-F]{32}$`)
	// twilioService matches the SID of a Messaging Service, which Twilio accepts instead of a sender.
	twilioService = regexp.MustCompile(`^MG[0-9a-fA-F]{32}$`)
	senderName    = regexp.MustCompile(`^[A-Za-z0-9 ]{1,11}$`)
	shortCode     = regexp.MustCompile(`^[1-9][0-9]{2,7}$`)
	simPIN        = regexp.MustCompile(`^([0-9]{4,8})?$`)
	headerLine    = regexp.MustCompile(`^[A-Za-z0-9_-]+:[ -~]+$`)
	// serialPort admits only serial devices, because the record is replicated and another device opens the path.
	serialPort = regexp.MustCompile(
		`^(COM\d{1,3}|/dev/((tty[A-Za-z]+|rfcomm|pts/|wwan\d+at)\d+|(cu|tty)\.[\w.-]+|serial/by-(id|path)/\w[\w.:+-]*))$`,
	)
)

// invalid returns a fault.Invalid with advice on a channel setting that an administrator must correct.
func invalid(advice i18n.Text) error { return fault.New(fault.Invalid, "channel.Validate", advice) }

// isWebAddress reports whether text is an absolute http or https URL without a user name or password, which belong in the secret.
func isWebAddress(text string) bool {
	address, err := url.Parse(text)
	return err == nil && (address.Scheme == "https" || address.Scheme == "http") && address.Hostname() != "" && address.User == nil
}

// UsesMessagingService reports whether a Twilio channel's sender is the SID of a Messaging Service.
func (c Config) UsesMessagingService() bool {
	return c.Type == TwilioSMS && twilioService.MatchString(c.From)
}

// Validate returns a fault.Invalid that names the first setting with which the channel cannot send.
func (c Config) Validate() error {
	if c.AckURL != "" && (!isWebAddress(c.AckURL) || strings.ContainsAny(c.AckURL, "?#")) {
		return invalid(i18n.T(
			"channel.invalidAckURL", "Enter the address for acknowledgement links as a URL, such as https://holdfast.example.org.",
		))
	}
	if err := c.validateProvider(); err != nil {
		return err
	}
	if c.To != "" {
		_, err := c.Type.ParseAddress(c.To)
		return err
	}
	return nil
}

// validateProvider checks the settings that depend on the type of channel.
func (c Config) validateProvider() error {
	switch c.Type {
	case HTTPSMS, HTTPVoice:
		return c.validateRequest()
	case TwilioSMS, TwilioVoice:
		return cmp.Or(validateURL(c.URL), c.validateTwilio())
	case Ntfy:
		return validateURL(c.URL)
	case Modem:
		if !serialPort.MatchString(c.Port) || c.ModemDevice == (record.ID{}) {
			return invalid(i18n.T(
				"channel.invalidModem", "Select the device with the modem, and enter its serial port, such as /dev/ttyUSB0 or COM3.",
			))
		}
	case SMTP:
		if _, err := SMTP.ParseAddress(c.From); err != nil || c.URL == "" {
			return invalid(i18n.T(
				"channel.invalidSMTP", "Enter the SMTP server, such as smtp.example.org:587, and the sender's email address.",
			))
		}
	case Slack, Teams, Mattermost:
	default:
		return invalid(i18n.T("channel.unknownType", "This version of Holdfast does not know the channel's type. Select another type."))
	}
	return nil
}

// validateURL returns a fault.Invalid unless a provider's address is an absolute http or https URL without a user name or password.
func validateURL(address string) error {
	if !isWebAddress(address) {
		return invalid(i18n.T(
			"channel.invalidURL",
			"Enter the provider's address as a full URL that starts with https://, without a password or a placeholder in the host name.",
		))
	}
	return nil
}

// validateTwilio returns a fault.Invalid unless a Twilio channel has a well-formed account SID and an international number as its sender.
// An SMS may also come from a name, a short code or a Messaging Service.
func (c Config) validateTwilio() error {
	if !twilioAccount.MatchString(c.Account) {
		return invalid(i18n.T("channel.invalidTwilioAccount", "Enter Twilio's account SID, which starts with AC and has 34 characters."))
	}
	isName := c.Type == TwilioSMS && (senderName.MatchString(c.From) && PhoneNumber(c.From) == "" || shortCode.MatchString(c.From))
	if _, err := c.Type.ParseAddress(c.From); err != nil && !isName && !c.UsesMessagingService() {
		return invalid(i18n.T("channel.invalidTwilioSender", "Enter your Twilio phone number with its country code as the sender."))
	}
	return nil
}

// validateRequest returns a fault.Invalid unless an HTTP provider's URL, header and body are well-formed, use only known placeholders, and
// place both the recipient and the text. Braces are not valid in a host name, so no placeholder can choose the server.
func (c Config) validateRequest() error {
	if err := validateURL(c.URL); err != nil {
		return err
	}
	used := c.UsedPlaceholders()
	if at := slices.IndexFunc(used, func(name string) bool { return !slices.Contains(Placeholders(), name) }); at >= 0 {
		return invalid(i18n.T(
			"channel.unknownPlaceholder", "“{{.name}}” is not a placeholder. Use one of: {{.available}}.", "name", used[at],
			"available", strings.Join(Placeholders(), ", "),
		))
	}
	if !slices.Contains(used, "text") || !slices.Contains(used, "to") && !slices.Contains(used, "digits") {
		return invalid(i18n.T(
			"channel.missingPlaceholder", "The address or the request body must contain the placeholders {{.to}} and {{.text}}.",
			"to", "{{to}}", "text", "{{text}}",
		))
	}
	if c.Header != "" && (!headerLine.MatchString(c.Header) || slices.Contains(Config{Header: c.Header}.UsedPlaceholders(), "text")) {
		return invalid(i18n.T(
			"channel.invalidHeader", "Enter the request header as one line without the message's text, such as {{.example}}.",
			"example", "X-Api-Key: {{secret}}",
		))
	}
	if c.Template != "" && !isWellFormed(c.Template, cmp.Or(c.ContentType, JSON)) {
		return invalid(i18n.T(
			"channel.invalidBody",
			"The request body does not match the request format. Check its syntax, and in JSON put each placeholder in quotation marks.",
		))
	}
	return nil
}

// isWellFormed reports whether a request body template, filled with sample values, is valid in its format: JSON, XML or Form. In JSON, a
// placeholder outside a string fails, except for the digits of a phone number.
func isWellFormed(template, format string) bool {
	sample := Values{}
	for _, name := range Placeholders() {
		sample[name] = "a b"
	}
	sample["digits"] = "1"
	body := sample.Expand(template, format)
	switch format {
	case JSON:
		return json.Valid([]byte(body))
	case XML:
		return xml.Unmarshal([]byte(body), new(struct{})) == nil
	}
	_, err := url.ParseQuery(body)
	return format == Form && err == nil && !strings.ContainsAny(body, "\n{")
}

// ValidateCredential returns a fault.Invalid if a credential cannot be right for the type of channel. The error never repeats it.
func (t Type) ValidateCredential(credential string) error {
	switch {
	case t.IsChat() && !isWebAddress(credential):
		return invalid(i18n.T("channel.invalidWebhook", "Enter the full URL of the incoming webhook, starting with https://."))
	case t == Modem && !simPIN.MatchString(credential):
		return invalid(i18n.T("channel.invalidPIN", "Enter the SIM card's PIN as 4 to 8 digits, or leave it empty if the card has none."))
	case (t == TwilioSMS || t == TwilioVoice) && credential == "":
		return invalid(i18n.T("channel.missingTwilioToken", "Enter Twilio's auth token."))
	case strings.ContainsFunc(credential, unicode.IsControl):
		return invalid(i18n.T("channel.invalidCredential", "Enter the password or token as a single line."))
	}
	return nil
}
