package cluster

import (
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// Devices returns all devices of the cluster, sorted by name.
func (s *Service) Devices(context.Context) ([]operations.Device, error) {
	rows, err := s.replica.deviceRows()
	if err != nil {
		return nil, err
	}
	devices, lastSeen := make([]operations.Device, 0, len(rows)), s.lastExchanges()
	for _, row := range rows {
		state, err := s.replica.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		if state == nil { // the list may lag behind a parked creation
			continue
		}
		device := operations.Device{
			NamedID: site.NamedID{ID: record.DeviceID(row.ID).String(), Name: row.Title}, Role: state.Shown(identity.FieldRole).AsText(),
			Site: state.Shown(identity.FieldSite).AsText(), Enrolled: row.Created.Time(),
			Revoked:   revocationText(state.Shown(identity.FieldRevoked).AsText()),
			RevokedAs: state.Shown(identity.FieldRevokedAs).AsText(), Wipe: state.Shown(identity.FieldWipe).AsFlag(),
			Cloned: state.Shown(identity.FieldCopied).AsFlag(), Person: s.replica.PersonRef(state.Shown(identity.FieldPerson).AsRef()),
			LastSeen: lastSeen[record.DeviceID(row.ID)], LeftBehind: s.replica.leftBehindIn(record.DeviceID(row.ID)),
			ClockOffset: int(state.Shown(identity.FieldClockSkew).AsInteger()),
			Version:     s.versionOf(state), Outdated: s.isOutdated(state),
		}
		s.replica.describeAdmission(&device, state)
		committed, err := s.replica.Store.Committed(row.ID)
		if err != nil {
			return nil, err
		}
		device.RevocationPending = device.RevokedAs != "" && committed != nil && committed.Text(identity.FieldRevokedAs) != device.RevokedAs
		for _, person := range state.Refs(identity.FieldPeople) {
			if ref := s.replica.PersonRef(person); ref != nil {
				device.SharedWith = append(device.SharedWith, *ref)
			}
		}
		device.Sites = append([]string{}, state.Texts(identity.FieldSites)...)
		devices = append(devices, device)
	}
	return devices, nil
}

// deviceRows returns the list rows of all devices of the cluster, sorted by name.
func (r *Replica) deviceRows() ([]query.Row, error) {
	var all []query.Row
	for {
		page, err := r.Tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Offset: len(all), Limit: limit.PageRowsMax})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Rows...)
		if len(page.Rows) == 0 || len(all) >= page.Total {
			return all, nil
		}
	}
}

// deviceStates returns the records of all devices with their tentative edits, sorted by name.
func (r *Replica) deviceStates() ([]*record.State, error) {
	rows, err := r.deviceRows()
	if err != nil {
		return nil, err
	}
	states := make([]*record.State, 0, len(rows))
	for _, row := range rows {
		state, err := r.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		if state != nil { // the list may lag behind a parked creation
			states = append(states, state)
		}
	}
	return states, nil
}

// PersonRef returns an API reference to a person, or nil for the zero id.
func (r *Replica) PersonRef(id record.ID) *site.Ref {
	if id == (record.ID{}) {
		return nil
	}
	row, _ := r.Tables.Row(id)
	return &site.Ref{ID: id.String(), Title: row.Title, Kind: identity.Person}
}

// lastExchanges returns when each device last synced with this one, including those that have left the cluster.
func (s *Service) lastExchanges() map[record.DeviceID]*time.Time {
	times := map[record.DeviceID]*time.Time{}
	for _, peer := range s.syncer.Status().Peers {
		if !peer.LastExchange.IsZero() {
			times[peer.Device] = &peer.LastExchange
		}
	}
	return times
}

// Revoke saves the edit that revokes a device; it takes effect when committed, and for a provisional device at once. It fails for this
// device itself, or if the operator may not revoke devices.
func (s *Service) Revoke(ctx context.Context, id string, request operations.RevokeDeviceRequest) error {
	const op = "program.ShutOut"
	device, err := record.ParseDevice(id)
	if err != nil {
		return err
	}
	if device == s.replica.Trust.Identity().Device {
		return fault.New(
			fault.Invalid, op,
			i18n.T("cluster.revokeSelf", "You cannot revoke the device that you are using. Revoke it from another device."),
		)
	}
	if err := s.checkMayRevoke(ctx, op); err != nil {
		return err
	}
	return membership.Revoke(ctx, s.replica.Desk, s.replica.operator(ctx), device, membership.Revocation{
		Why: request.Why, As: cmp.Or(request.As, identity.Compromised), Wipe: request.Wipe,
	})
}

// Reinstate reinstates a revoked device. It takes effect when the edit is committed.
func (s *Service) Reinstate(ctx context.Context, id string) error {
	const op = "program.LetIn"
	device, err := record.ParseDevice(id)
	if err != nil {
		return err
	}
	if err := s.checkMayRevoke(ctx, op); err != nil {
		return err
	}
	return membership.Readmit(ctx, s.replica.Desk, s.replica.operator(ctx), device)
}

// checkMayRevoke fails with fault.Forbidden unless the operator may revoke devices. A node that belongs to no person always may.
func (s *Service) checkMayRevoke(ctx context.Context, op string) error {
	return s.checkMay(ctx, op, policy.DeviceRevoke, i18n.T(
		"cluster.revokeForbidden", "Your roles do not allow you to revoke or reinstate devices. Contact an administrator of your site.",
	))
}

// reasonRemoved is the stored reason for revoking a node that was removed from the cluster.
const reasonRemoved = "Removed from the cluster"

// revocationText makes the reasons that this or an earlier release generates translatable. One that a person typed stays as it is.
func revocationText(reason string) i18n.Text {
	if reason == reasonRemoved || reason == "Taken out of the group of nodes" {
		return i18n.T("cluster.revokedAsRemoved", "Removed from the cluster")
	}
	for _, prefix := range []string{"Rejoined as ", "It joined again as "} {
		if device, found := strings.CutPrefix(reason, prefix); found && !strings.Contains(device, " ") {
			return i18n.T("cluster.revokedAsRejoined", "Rejoined as {{.device}}", "device", device)
		}
	}
	for _, refusal := range enrol.AdmissionRefusals() {
		if refusal.String() == reason {
			return refusal
		}
	}
	return i18n.Verbatim(reason)
}
