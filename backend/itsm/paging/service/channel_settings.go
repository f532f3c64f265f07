package service

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/site"
)

// ChannelSettings is what an administrator enters for a notification channel, apart from its secret.
type ChannelSettings struct {
	Name         string   `json:"name" minLength:"1" maxLength:"200"`
	Type         string   `json:"type" enum:"twilio_sms,twilio_voice,http_sms,http_voice,modem,ntfy,slack,teams,mattermost,smtp"`
	URL          string   `json:"url,omitempty" doc:"the provider's address; for SMTP, host and port"`
	Account      string   `json:"account,omitempty" doc:"the user name, or Twilio's account SID"`
	From         string   `json:"from,omitempty"`
	To           string   `json:"to,omitempty" doc:"the recipient of major incident updates and rule posts"`
	ContentType  string   `json:"contentType,omitempty" enum:"json,form,xml"`
	Template     string   `json:"template,omitempty" doc:"an HTTP provider's request body; without one, the request is a GET"`
	Header       string   `json:"header,omitempty" doc:"such as X-Api-Key: {{secret}}"`
	Port         string   `json:"port,omitempty" doc:"a modem's serial port"`
	ModemDevice  string   `json:"modemDevice,omitempty" doc:"the id of the device with the modem"`
	AckURL       string   `json:"ackUrl,omitempty" doc:"where phones reach a gateway, for acknowledgement links"`
	Certificate  string   `json:"certificate,omitempty" doc:"a certificate to trust, in PEM"`
	MajorUpdates bool     `json:"majorUpdates,omitempty"`
	PerMinute    int      `json:"perMinute,omitempty" minimum:"0" maximum:"60000" doc:"the provider's limit, which staff alerts obey; by default 60, and 10 for a modem"`
	Paused       bool     `json:"paused,omitempty"`
	Senders      []string `json:"senders,omitempty" maxItems:"50" doc:"the ids of the devices that are emergency senders"`
}

// channelSettingsOf returns the settings in a channel record.
func channelSettingsOf(state *record.State) ChannelSettings {
	c := channel.ConfigOf(state)
	settings := ChannelSettings{
		Name: c.Name, Type: string(c.Type), URL: c.URL, Account: c.Account, From: c.From, To: c.To, ContentType: c.ContentType,
		Template: c.Template, Header: c.Header, Port: c.Port, AckURL: c.AckURL, Certificate: c.Certificate, MajorUpdates: c.MajorUpdates,
		Paused: state.Shown(connection.FieldPaused).AsFlag(), PerMinute: c.PerMinute,
	}
	settings.ModemDevice = site.IDOrEmpty(c.ModemDevice)
	for _, sender := range c.Senders {
		settings.Senders = append(settings.Senders, sender.String())
	}
	return settings
}

// config converts the entered settings to a channel.Config, trimming surrounding spaces. It leaves the id, the emergency senders and the
// modem's device unset.
func (s *ChannelSettings) config() channel.Config {
	trim := strings.TrimSpace
	return channel.Config{
		Name: trim(s.Name), Type: channel.Type(s.Type), URL: trim(s.URL), Account: trim(s.Account), From: trim(s.From), To: trim(s.To),
		ContentType: s.ContentType, Template: trim(s.Template), Header: trim(s.Header), Port: trim(s.Port), AckURL: trim(s.AckURL),
		Certificate: trim(s.Certificate), MajorUpdates: s.MajorUpdates, PerMinute: s.PerMinute,
	}
}

// channelFields returns the values of a channel's fields, except for its senders. An empty setting has the empty value.
func channelFields(c channel.Config, paused bool) map[string]record.Value {
	var rate record.Value
	if c.PerMinute > 0 {
		rate = record.Integer(int64(c.PerMinute))
	}
	return map[string]record.Value{
		trait.FieldTitle: record.Text(c.Name), channel.FieldType: record.Text(string(c.Type)), connection.FieldURL: record.Text(c.URL),
		connection.FieldUser: record.Text(c.Account), channel.FieldFrom: record.Text(c.From), channel.FieldTo: record.Text(c.To),
		channel.FieldContentType: record.Text(c.ContentType), channel.FieldTemplate: record.Text(c.Template),
		channel.FieldHeader: record.Text(c.Header), channel.FieldPort: record.Text(c.Port), channel.FieldAckURL: record.Text(c.AckURL),
		channel.FieldModemDevice: record.Ref(c.ModemDevice), connection.FieldCertificate: record.Text(c.Certificate),
		channel.FieldMajorUpdates: record.Flag(c.MajorUpdates), connection.FieldPaused: record.Flag(paused), channel.FieldRate: rate,
	}
}

// channelMutations returns the mutations that set an existing channel's fields to the given values and make senders its only emergency
// senders. What is unchanged gets none.
func channelMutations(state *record.State, fields map[string]record.Value, senders []record.ID) (mutations []record.Mutation) {
	for _, field := range channel.Definition().Fields {
		if value, isSetting := fields[field.Name]; isSetting && !value.Equal(state.Shown(field.Name)) {
			mutations = append(mutations, state.SetMutation(field.Name, value))
		}
	}
	before := state.Refs(channel.FieldSenders)
	for _, device := range slices.Concat(before, senders) {
		if had, has := slices.Contains(before, device), slices.Contains(senders, device); had != has {
			m := record.Mutation{Op: record.OpAdd, Record: state.ID, Field: channel.FieldSenders, Value: record.Ref(device)}
			if had {
				m.Op = record.OpRemove
				state.FillSeen(&m)
			}
			mutations = append(mutations, m)
		}
	}
	return mutations
}
