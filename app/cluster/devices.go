package cluster

import (
	"context"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// Devices gives all devices of the cluster, by name.
func (sh Admin) Devices(context.Context) ([]api.Device, error) {
	rows, err := sh.replica.everyDevice()
	if err != nil {
		return nil, err
	}
	devices, behind := make([]api.Device, 0, len(rows)), sh.replica.leftBehind()
	for _, row := range rows {
		state, err := sh.replica.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		device := api.Device{
			NamedID: api.NamedID{ID: record.DeviceID(row.ID).String(), Name: row.Title}, Role: state.Shown(identity.FieldRole).AsText(),
			Site: state.Shown(identity.FieldSite).AsText(), Enrolled: row.Created.Time(), Revoked: state.Shown(identity.FieldRevoked).AsText(),
			ShutOut: state.Shown(identity.FieldShutOut).AsText(), Wipe: state.Shown(identity.FieldWipe).AsFlag(), Copied: state.Shown(identity.FieldCopied).AsFlag(),
			Person: sh.replica.PersonRef(state.Shown(identity.FieldPerson).AsRef()), LastSeen: sh.lastSeen(record.DeviceID(row.ID)),
			LeftBehind: behind[record.DeviceID(row.ID)], ClockOff: int(state.Shown(identity.FieldClockOff).AsInteger()), Version: sh.versionOf(state),
		}
		device.Sites = []string{}
		for _, element := range state.Fields[identity.FieldSites].Elements {
			device.Sites = append(device.Sites, element.Value.AsText())
		}
		devices = append(devices, device)
	}
	return devices, nil
}

// everyDevice gives the rows of all devices of the cluster, by name.
func (s *Replica) everyDevice() ([]query.Row, error) {
	var all []query.Row
	for {
		page, err := s.Tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Offset: len(all), Limit: limit.PageRowsMax})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Rows...)
		if len(page.Rows) == 0 || len(all) >= page.Total {
			return all, nil
		}
	}
}

func (s *Replica) PersonRef(id record.ID) *api.Ref {
	if id == (record.ID{}) {
		return nil
	}
	row, _ := s.Tables.Row(id)
	return &api.Ref{ID: id.String(), Title: row.Title, Kind: identity.Person}
}

// lastSeen gives when a device was last in touch with this one, or nil.
func (sh Admin) lastSeen(device record.DeviceID) *time.Time {
	peers := sh.Status().Peers
	at := slices.IndexFunc(peers, func(p api.Peer) bool { return p.Device == device.String() })
	if at < 0 {
		return nil
	}
	return peers[at].LastExchange
}

// ShutOut shuts a device out of the cluster, from when that is agreed.
func (sh Admin) ShutOut(ctx context.Context, id string, wish api.ShutOutWish) error {
	const op = "program.ShutOut"
	device, err := record.ParseDevice(id)
	if err != nil {
		return err
	}
	if device == sh.replica.Trust.Identity().Device {
		return fault.New(fault.Invalid, op, "This is the device that you work on. Shut it out from another one.")
	}
	if err := sh.mayShutOut(op); err != nil {
		return err
	}
	return sh.replica.Desk.Cluster().Revoke(ctx, sh.replica.operator(), device, desk.Revocation{Why: wish.Why, As: wish.As, Wipe: wish.Wipe})
}

// LetIn lets a device that was shut out take part again, from when that is agreed.
func (sh Admin) LetIn(ctx context.Context, id string) error {
	const op = "program.LetIn"
	device, err := record.ParseDevice(id)
	if err != nil {
		return err
	}
	if err := sh.mayShutOut(op); err != nil {
		return err
	}
	return sh.replica.Desk.Cluster().LetIn(ctx, sh.replica.operator(), device)
}

// mayShutOut checks that the person of this device may say which devices take part. Nobody in particular works on a node, and may.
func (sh Admin) mayShutOut(op string) error {
	person := sh.replica.operator().Person
	if person == (record.ID{}) {
		return nil
	}
	may, err := sh.replica.Desk.May(person, []string{policy.DeviceRevoke})
	if err == nil && !may[policy.DeviceRevoke] {
		err = fault.New(fault.Forbidden, op, "Your roles do not allow you to shut devices out, or to let them in again. Ask an administrator of your site.")
	}
	return err
}
