package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
)

// SendersOf returns the device records that send through a channel without being the leader, in order of precedence: the device with
// the modem, or else the emergency senders. It leaves out revoked devices, and desktops whose person is not an active agent, because
// the leader would not accept their log entries.
func SendersOf(records *desk.RecordCache, c channel.Config) (devices []*record.State) {
	named := c.Senders
	if c.Type == channel.Modem {
		named = []record.ID{c.ModemDevice}
	}
	for _, id := range named {
		if device := records.Get(id); CanSend(records.Desk(), device) {
			devices = append(devices, device)
		}
	}
	return devices
}

// CanSend reports whether a record, which may be nil, is a node or an agent's desktop that is not revoked.
func CanSend(d *desk.Desk, device *record.State) bool {
	return device != nil && device.Kind == identity.Device && device.Text(identity.FieldRevoked) == "" &&
		(device.Text(identity.FieldRole) == identity.RoleNode || d.IsAgent(device.Ref(identity.FieldPerson)))
}
