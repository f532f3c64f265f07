package readiness

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// devicesByPerson returns the devices on which each person works, except revoked ones and those that report being a server.
func devicesByPerson(records *desk.RecordCache, reports map[record.ID]*signedReport) map[record.ID][]*record.State {
	devices := map[record.ID][]*record.State{}
	for _, device := range records.Find(identity.Device, nil) {
		if known := reports[device.ID]; device.Text(identity.FieldRevoked) != "" || known != nil && known.content.IsServer {
			continue
		}
		for _, person := range identity.PeopleOf(device) {
			devices[person] = append(devices[person], device)
		}
	}
	return devices
}

// devices returns the devices of the responders, each once.
func (c *content) devices(byPerson map[record.ID][]*record.State) (devices []*record.State) {
	for _, person := range c.People {
		for _, device := range byPerson[person] {
			if !slices.Contains(devices, device) {
				devices = append(devices, device)
			}
		}
	}
	return devices
}
