// Package channel defines notification channels (SMS, voice, push, chat and fallback email), the messages that they carry, and the order
// in which a person is paged through them. The clients that talk to the providers are in backend/remote/channels.
package channel

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
)

// Kind is the record kind of a notification channel.
const Kind = connection.KindChannel

// Fields of a channel, besides the URL, account, trusted certificate and paused flag that it shares with other connections.
const (
	FieldType         = connection.FieldChannelType
	FieldTemplate     = connection.FieldBodyTemplate
	FieldHeader       = "request_header"
	FieldContentType  = "content_type"
	FieldFrom         = "from_address"
	FieldTo           = "default_recipient"
	FieldPort         = "modem_port"
	FieldModemDevice  = "modem_device"
	FieldAckURL       = "ack_url"
	FieldMajorUpdates = "major_updates"
	FieldSenders      = "emergency_senders"
	FieldRate         = "messages_per_minute"
	// FieldFormerSenders is kept by the leader. It holds the devices that were once an emergency sender or had the modem.
	FieldFormerSenders = "former_senders"
)

// ConnectionFields returns the fields that decide, together with the secret, whether the provider takes a message.
func ConnectionFields() []string {
	return []string{
		FieldType, connection.FieldURL, connection.FieldUser, connection.FieldCertificate, FieldFrom, FieldTemplate, FieldHeader,
		FieldContentType, FieldPort, FieldModemDevice,
	}
}

// Definition returns the record kind of a channel. Like every connection, it is privileged and organisation-wide.
func Definition() record.Kind {
	text := func(name, label string, types ...Type) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: shownFor(types...)}
	}
	fields := []record.Definition{
		{Name: trait.FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
		{
			Name: FieldType, Label: "Channel type", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true,
			Choices: typeChoices(),
		},
		text(connection.FieldURL, "Address (URL)", HTTPSMS, HTTPVoice, TwilioSMS, TwilioVoice, Ntfy, SMTP),
		text(connection.FieldUser, "User name", HTTPSMS, HTTPVoice, TwilioSMS, TwilioVoice, Ntfy, SMTP),
		text(FieldFrom, "Sender address", HTTPSMS, HTTPVoice, TwilioSMS, TwilioVoice, SMTP),
		text(FieldTo, "Default recipient"),
		{
			Name: FieldContentType, Label: "Request format", Rule: record.RuleRegister, Type: record.TypeChoice,
			ShownWhen: shownFor(HTTPSMS, HTTPVoice),
			Choices:   []record.Choice{{Key: JSON, Label: "JSON"}, {Key: Form, Label: "URL-encoded form"}, {Key: XML, Label: "XML"}},
		},
		text(FieldTemplate, "Request body", HTTPSMS, HTTPVoice),
		text(FieldHeader, "Request header", HTTPSMS, HTTPVoice),
		text(FieldPort, "Serial port", Modem),
		{
			Name: FieldModemDevice, Label: "Device with the modem", Rule: record.RuleRegister, Type: record.TypeRef,
			Target: identity.Device, ShownWhen: shownFor(Modem),
		},
		text(FieldAckURL, "Address for acknowledgement links"),
		{Name: FieldMajorUpdates, Label: "Send major incident updates", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldRate, Label: "Messages per minute", Rule: record.RuleRegister, Type: record.TypeInteger, Appended: true},
		{Name: FieldSenders, Label: "Emergency senders", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Device},
		{Name: FieldFormerSenders, Label: "Former emergency senders", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Device},
		{Name: connection.FieldCertificate, Label: "Trusted certificate", Rule: record.RuleText, Type: record.TypeMarkdown},
		{Name: connection.FieldPaused, Label: "Paused", Rule: record.RuleRegister, Type: record.TypeFlag},
	}
	kind := record.Kind{Name: Kind, Label: "Notification channel", Shared: true, Title: trait.FieldTitle, Fields: fields}
	return trait.Compose(kind, trait.Titled, trait.Privileged)
}

// shownFor returns the condition that shows a field only for the given types of channel, or nil, which always shows it, if none is given.
func shownFor(types ...Type) []record.Condition {
	if len(types) == 0 {
		return nil
	}
	condition := record.Condition{Field: FieldType}
	for _, t := range types {
		condition.Values = append(condition.Values, string(t))
	}
	return []record.Condition{condition}
}

// typeChoices returns the types of channel with their labels.
func typeChoices() []record.Choice {
	return []record.Choice{
		{Key: string(TwilioSMS), Label: "SMS (Twilio)"},
		{Key: string(TwilioVoice), Label: "Voice call (Twilio)"},
		{Key: string(HTTPSMS), Label: "SMS (HTTP provider)"},
		{Key: string(HTTPVoice), Label: "Voice call (HTTP provider)"},
		{Key: string(Modem), Label: "SMS (GSM modem)"},
		{Key: string(Ntfy), Label: "ntfy"},
		{Key: string(Slack), Label: "Slack"},
		{Key: string(Teams), Label: "Microsoft Teams"},
		{Key: string(Mattermost), Label: "Mattermost"},
		{Key: string(SMTP), Label: "Fallback email (SMTP)"},
	}
}
