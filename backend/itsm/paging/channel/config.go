package channel

import (
	"bytes"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
)

// Type says which provider or protocol a channel uses.
type Type string

// The types of channel.
const (
	HTTPSMS     Type = "http_sms"
	HTTPVoice   Type = "http_voice"
	TwilioSMS   Type = "twilio_sms"
	TwilioVoice Type = "twilio_voice"
	Modem       Type = connection.ModemChannel
	Ntfy        Type = "ntfy"
	Slack       Type = "slack"
	Teams       Type = "teams"
	Mattermost  Type = "mattermost"
	SMTP        Type = "smtp"
)

// IsSMS reports whether the channel sends text messages to phones.
func (t Type) IsSMS() bool { return t == HTTPSMS || t == TwilioSMS || t == Modem }

// IsVoice reports whether the channel calls phones.
func (t Type) IsVoice() bool { return t == HTTPVoice || t == TwilioVoice }

// IsChat reports whether the channel posts to a chat room through an incoming webhook, whose URL is its credential.
func (t Type) IsChat() bool { return t == Slack || t == Teams || t == Mattermost }

// HasReplies reports whether the channel's client can fetch replies.
func (t Type) HasReplies() bool { return t == TwilioSMS || t == TwilioVoice || t == Modem || t == Ntfy }

// Formats of an HTTP provider's request body.
const (
	JSON = "json"
	Form = "form"
	XML  = "xml"
)

// Config is a channel's settings, without its secret.
type Config struct {
	ID   record.ID
	Name string
	Type Type
	// URL is the provider's endpoint, the base URL of Twilio or an ntfy server, or an SMTP server as host and port.
	URL         string
	Account     string // the user name, or Twilio's account SID
	From        string // the sender's phone number, name or email address
	To          string // the recipient of a message that names none, such as a major incident update
	Template    string // an HTTP provider's request body; if it is empty, the request is a GET
	ContentType string // JSON, Form or XML; empty means JSON
	Header      string // one more header for an HTTP provider, as "Name: value"
	Certificate string // PEM
	Port        string // a modem's serial port
	ModemDevice record.ID
	AckURL      string // the base URL at which phones reach Holdfast's acknowledgement links
	// MajorUpdates says that the channel also carries the updates of major incidents.
	MajorUpdates bool
	Senders      []record.ID // the device records of the emergency senders, sorted
	PerMinute    int         // the provider's limit, or zero for the default
}

// Rate returns how many messages a minute the provider accepts.
func (c Config) Rate() int {
	switch {
	case c.PerMinute > 0:
		return min(c.PerMinute, 60_000)
	case c.Type == Modem:
		return 10
	}
	return 60
}

// ConfigOf returns the settings in a channel record.
func ConfigOf(state *record.State) Config {
	senders := state.Refs(FieldSenders)
	slices.SortFunc(senders, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	return Config{
		ID: state.ID, Name: state.Text(trait.FieldTitle), Type: Type(state.Text(FieldType)), URL: state.Text(connection.FieldURL),
		Account: state.Text(connection.FieldUser), From: state.Text(FieldFrom), To: state.Text(FieldTo),
		Template: state.Text(FieldTemplate), ContentType: state.Text(FieldContentType), Header: state.Text(FieldHeader),
		Certificate: state.Text(connection.FieldCertificate), Port: state.Text(FieldPort), ModemDevice: state.Ref(FieldModemDevice),
		AckURL: state.Text(FieldAckURL), MajorUpdates: state.Shown(FieldMajorUpdates).AsFlag(), Senders: senders,
		PerMinute: int(state.Integer(FieldRate)),
	}
}

// Active returns the settings of those channel records that are neither archived nor paused, in the order given.
func Active(states []*record.State) (active []Config) {
	for _, state := range states {
		if connection.IsActive(state) {
			active = append(active, ConfigOf(state))
		}
	}
	return active
}
