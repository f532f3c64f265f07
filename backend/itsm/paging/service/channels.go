package service

import (
	"cmp"
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels"
	"holdfast/backend/site"
)

// ChannelList holds the notification channels, and the devices that can send through them.
type ChannelList struct {
	Channels []ChannelView   `json:"channels"`
	Devices  []ChannelDevice `json:"devices" doc:"the nodes and the desktops of agents, without revoked ones"`
}

// ChannelView is a notification channel. Its secret is never returned.
type ChannelView struct {
	ID       string          `json:"id"`
	Settings ChannelSettings `json:"settings"`
	Warning  i18n.Text       `json:"warning,omitzero" doc:"what an administrator must correct"`
}

// ChannelDevice is a device that can be an emergency sender or have a modem.
type ChannelDevice struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Person string `json:"person,omitempty"`
	IsNode bool   `json:"isNode"`
}

// SaveChannelRequest creates a channel or replaces its settings.
type SaveChannelRequest struct {
	Settings ChannelSettings `json:"settings"`
	Secret   *string         `json:"secret,omitempty" nullable:"false" maxLength:"16384" doc:"the password, token, webhook URL or PIN, which may be empty; omit it to keep the stored one"`
}

// ListChannels returns the notification channels that are not archived, without their secrets, and the devices that could be their
// emergency senders: unrevoked nodes and agents' desktops.
func ListChannels(_ context.Context, r *site.ReadContext) (ChannelList, error) {
	list := ChannelList{Channels: []ChannelView{}, Devices: []ChannelDevice{}}
	for _, state := range r.Cache.Find(channel.Kind, nil) {
		list.Channels = append(list.Channels, BuildChannelView(r.Cache, state))
	}
	for _, device := range r.Cache.Find(identity.Device, nil) {
		if CanSend(r.Desk, device) {
			list.Devices = append(list.Devices, ChannelDevice{
				ID: device.ID.String(), Name: device.Text(trait.FieldTitle), Person: r.Ref(device.Ref(identity.FieldPerson)).TitleOrEmpty(),
				IsNode: device.Text(identity.FieldRole) == identity.RoleNode,
			})
		}
	}
	return list, nil
}

// BuildChannelView returns a channel's settings, with a warning if they are invalid, its secret is missing or exposed, or its pages
// offer no way to acknowledge them.
func BuildChannelView(records *desk.RecordCache, state *record.State) ChannelView {
	view := ChannelView{ID: state.ID.String(), Settings: channelSettingsOf(state)}
	secret := records.Get(connection.SecretID(state.ID))
	config := channel.ConfigOf(state)
	switch err := config.Validate(); {
	case err != nil:
		view.Warning = fault.MessageOf(err)
	case secret == nil:
		view.Warning = connection.SecretMissing
	case connection.IsExposed(secret):
		view.Warning = connection.SenderRemoved
	case config.AckURL == "" && !config.Type.HasReplies():
		view.Warning = i18n.T(
			"channel.missingAckURL",
			"Pages from a sync node have no acknowledgement link. To page through this channel, enter the address for these links.",
		)
	}
	return view
}

// sendingDevices parses the ids of the devices chosen to send through a channel, and drops duplicates. It fails with fault.Invalid unless
// each is an unrevoked node or agent's desktop.
func sendingDevices(r *site.ReadContext, ids ...string) (devices []record.ID, err error) {
	for _, text := range ids {
		id, err := site.ParseID(text)
		if err != nil || !CanSend(r.Desk, r.Cache.Get(id)) {
			return nil, fault.New(fault.Invalid, "api.saveChannel", i18n.T(
				"channel.invalidDevice", "One of the selected devices is revoked or does not belong to an agent. Select another device.",
			))
		}
		if !slices.Contains(devices, id) {
			devices = append(devices, id)
		}
	}
	return devices, nil
}

// RequestedConfig validates a request to save a notification channel and returns its settings. before is the existing record, or nil. The
// request must include the secret if the channel is new, or if a setting changes to which the secret is bound.
func RequestedConfig(r *site.ReadContext, request *SaveChannelRequest, before *record.State) (c channel.Config, err error) {
	c = request.Settings.config()
	if c.Senders, err = sendingDevices(r, request.Settings.Senders...); err != nil {
		return c, err
	}
	if request.Settings.ModemDevice != "" {
		devices, err := sendingDevices(r, request.Settings.ModemDevice)
		if err != nil {
			return c, err
		}
		c.ModemDevice = devices[0]
	}
	if request.Secret != nil {
		_, err := channels.Open(c, strings.TrimSpace(*request.Secret))
		return c, err
	}
	if before != nil && connection.SecretAudience(before) == connection.SecretAudience(PlannedChannel(before.ID, c)) {
		return c, c.Validate()
	}
	return c, fault.New(fault.Invalid, "api.saveChannel", i18n.T(
		"channel.secretNeeded", "The channel is new, or its address, request body or certificate has changed. Enter its secret as well.",
	))
}

// ChannelDrafts returns the drafts that create the channel if before is nil, and otherwise edit what has changed.
func ChannelDrafts(r *site.ReadContext, id record.ID, before *record.State, c channel.Config, paused bool) ([]record.Draft, error) {
	fields := channelFields(c, paused)
	if before != nil {
		mutations := channelMutations(before, fields, c.Senders)
		if len(mutations) == 0 {
			return nil, nil
		}
		return r.Desk.EditDrafts(r.Actor, desk.Intent{Record: id, Action: "edit", Mutations: mutations})
	}
	maps.DeleteFunc(fields, func(_ string, value record.Value) bool { return len(value) == 0 })
	senders := map[string][]record.Value{}
	for _, device := range c.Senders {
		senders[channel.FieldSenders] = append(senders[channel.FieldSenders], record.Ref(device))
	}
	draft, _, err := r.Desk.CreationDraft(r.Actor, desk.Creation{ID: id, Kind: channel.Kind, Fields: fields, Elements: senders})
	return []record.Draft{draft}, err
}

// PlannedChannel returns the record that a channel will have once the settings c are saved, as far as encrypting its secret needs it.
func PlannedChannel(id record.ID, c channel.Config) *record.State {
	state := &record.State{ID: id, Kind: channel.Kind, Fields: map[string]record.Field{}}
	for name, value := range channelFields(c, false) {
		state.Fields[name] = record.Field{Values: []record.Held{{Value: value}}}
	}
	var senders record.Field
	for _, device := range c.Senders {
		senders.Elements = append(senders.Elements, record.Element{Value: record.Ref(device)})
	}
	state.Fields[channel.FieldSenders] = senders
	return state
}

// NewChannelSecret pairs a credential with a new key for acknowledgements, which voids the links and codes sent so far.
func NewChannelSecret(credential string) channel.Secret {
	secret := channel.Secret{Credential: strings.TrimSpace(credential), AckKey: make([]byte, channel.AckKeyBytes)}
	rand.Read(secret.AckKey)
	return secret
}

// SaveChannel creates the notification channel with the id or replaces its settings, after checking them, and returns it. A secret in the
// request replaces the stored one and voids earlier acknowledgement links. Settings and secret are saved in one edit, because new settings
// can make the old secret unusable.
func SaveChannel(
	ctx context.Context, r *site.ReadContext, recordID string, in *SaveChannelRequest,
) (ChannelView, error) {
	id, err := site.ParseID(recordID)
	state := r.Cache.Get(id)
	if state != nil {
		_, err = r.Find(ctx, channel.Kind, recordID)
	}
	c, configErr := RequestedConfig(r, in, state)
	if err := cmp.Or(err, configErr); err != nil {
		return ChannelView{}, err
	}
	drafts, err := ChannelDrafts(r, id, state, c, in.Settings.Paused)
	if err != nil {
		return ChannelView{}, err
	}
	if in.Secret != nil {
		secret, err := connectionservice.SecretDrafts(
			r, PlannedChannel(id, c), NewChannelSecret(*in.Secret).Encode(),
		)
		if err != nil {
			return ChannelView{}, err
		}
		drafts = append(drafts, secret...)
	}
	if err := connectionservice.SaveAsOneEdit(ctx, r, drafts); err != nil {
		return ChannelView{}, err
	}
	if state, err = r.Desk.Find("api.saveChannel", id); err != nil {
		return ChannelView{}, err
	}
	return BuildChannelView(r.Desk.Records(), state), nil
}
