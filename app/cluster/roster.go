package cluster

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// roster knows the devices of the cluster: by their committed records, and by the certificates that they showed or that a peer brought along.
type Roster struct {
	store *store.Store
	trust *enrol.Credentials

	refounder func(record.DeviceID) bool
}

// certificatePrefix is where the certificates of other devices lie among the store's named values.
const certificatePrefix = "cert/"

// KeyOf gives a device's public key, or nil while the device is not known.
func (r *Roster) KeyOf(device record.DeviceID) ed25519.PublicKey {
	if own := r.trust.Device(); own.ID() == device {
		return own.PublicKey()
	}
	if state, err := r.store.Committed(identity.DeviceRecord(device)); err == nil && state != nil {
		if key, err := hex.DecodeString(state.Shown(identity.FieldKey).AsText()); err == nil && record.DeviceOf(key) == device {
			return key
		}
	}
	certificate, err := r.store.Meta(certificatePrefix + device.String())
	if err != nil || certificate == nil {
		return nil
	}
	key, err := enrol.PublicKeyIn(certificate)
	if err != nil || record.DeviceOf(key) != device {
		return nil
	}
	return key
}

// Introduce gives what a peer needs to admit a device.
func (r *Roster) Introduce(device record.DeviceID) (session.Device, bool) {
	certificate := r.trust.Membership().Certificate
	if r.trust.Device().ID() != device {
		held, err := r.store.Meta(certificatePrefix + device.String())
		if err != nil || held == nil {
			return session.Device{}, false
		}
		certificate = held
	}
	key := r.KeyOf(device)
	return session.Device{Key: key, Certificate: certificate}, key != nil
}

// Admit remembers a device whose certificate this cluster's authority signed.
func (r *Roster) Admit(ctx context.Context, device session.Device) error {
	const op = "program.Admit"
	identity, err := r.trust.Verify(device.Certificate)
	if err != nil {
		return err
	}
	key, err := enrol.PublicKeyIn(device.Certificate)
	if err != nil {
		return err
	}
	if identity.Device != record.DeviceOf(key) || !key.Equal(ed25519.PublicKey(device.Key)) {
		return fault.New(enrol.NotEnrolled, op, "A peer brought along a certificate that belongs to another device. It was not taken.")
	}
	return r.store.SetMeta(ctx, certificatePrefix+identity.Device.String(), device.Certificate)
}

// standing gives what the cluster has decided about a device.
func (r *Roster) standing(device record.DeviceID) enrol.Standing {
	state, err := r.store.Committed(identity.DeviceRecord(device))
	switch {
	case err != nil || state == nil:
		return enrol.Welcome
	case len(state.Shown(identity.FieldRevoked)) == 0:
		if r.ofInactivePerson(state) {
			return enrol.Inactive
		}
		return enrol.Welcome
	case state.Shown(identity.FieldWipe).AsFlag():
		return enrol.ToBeWiped
	}
	return enrol.ShutOut
}

// ofInactivePerson reports whether a device is the desktop of an inactive person. A node serves the site whoever it belongs to, and so
// does a desktop that has recovered the cluster.
func (r *Roster) ofInactivePerson(device *record.State) bool {
	if device.Text(identity.FieldRole) == identity.RoleNode {
		return false
	}
	person, err := r.store.Committed(device.Ref(identity.FieldPerson))
	return err == nil && person != nil && !identity.Works(person) && !r.refounder(record.DeviceID(device.ID))
}

// revoked reports whether a device may no longer receive data: it is revoked, or its person is inactive.
func (r *Roster) revoked(device record.DeviceID) bool { return r.standing(device) != enrol.Welcome }

// ReadersOf gives the keys of the devices that may read a space.
func (s *Replica) ReadersOf(space record.Space) []ed25519.PublicKey {
	var keys []ed25519.PublicKey
	devices := s.Tables.For(identity.Device)
	for offset := 0; ; offset += limit.PageRowsMax {
		page, err := devices.List(query.Request{Order: query.OrderTitle, Offset: offset, Limit: limit.PageRowsMax})
		if err != nil || len(page.Rows) == 0 {
			return keys
		}
		for _, row := range page.Rows {
			device := record.DeviceID(row.ID)
			if key := s.Roster.KeyOf(device); key != nil && s.MayRead(device, space) {
				keys = append(keys, key)
			}
		}
	}
}

// MayRead reports whether a device that the cluster knows may read a space: by its record, or by the certificate that it showed.
func (s *Replica) MayRead(device record.DeviceID, space record.Space) bool {
	if s.Roster.revoked(device) {
		return false
	}
	state, err := s.Store.Committed(identity.DeviceRecord(device))
	if err == nil && state != nil {
		site := state.Shown(identity.FieldSite).AsText()
		if space == record.Organisation || state.Shown(identity.FieldRole).AsText() == identity.RoleNode || site != "" && space == record.SiteSpace(site) {
			return true
		}
	}
	known, is := s.Roster.Introduce(device)
	if !is {
		return false
	}
	identity, err := s.Trust.Verify(known.Certificate)
	return err == nil && identity.MayRead(space)
}

// SitesOf gives the sites that the cluster says a device is for; none while it says nothing.
func (s *Replica) SitesOf(device record.DeviceID) []string {
	state, err := s.Store.Committed(identity.DeviceRecord(device))
	if err != nil {
		return nil
	}
	return identity.SitesOf(state)
}
