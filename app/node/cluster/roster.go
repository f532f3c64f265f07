package cluster

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// Roster knows the devices of the cluster from their committed records, and from the certificates that they presented or a peer
// forwarded.
type Roster struct {
	store *store.Store
	trust *enrol.Credentials

	isLatestFounder func(record.DeviceID) bool
}

// certificatePrefix starts the metadata keys of other devices' certificates.
const certificatePrefix = "cert/"

// KeyOf returns a device's public key from its committed record or else its saved certificate, or nil if the device is unknown.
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

// Introduce returns the key and certificate that a peer needs to admit a device, or false if either is unknown.
func (r *Roster) Introduce(device record.DeviceID) (session.Device, bool) {
	certificate := r.trust.Membership().Certificate
	if r.trust.Device().ID() != device {
		saved, err := r.store.Meta(certificatePrefix + device.String())
		if err != nil || saved == nil {
			return session.Device{}, false
		}
		certificate = saved
	}
	key := r.KeyOf(device)
	return session.Device{Key: key, Certificate: certificate}, key != nil
}

// Admit saves a device's certificate after checking that it belongs to this cluster.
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
		return fault.New(
			enrol.NotEnrolled, op,
			i18n.T("cluster.foreignCertificate", "Another device sent a certificate for the wrong device. The certificate was rejected."),
		)
	}
	return r.store.SetMeta(ctx, certificatePrefix+identity.Device.String(), device.Certificate)
}

// statusOf returns a device's status according to the committed records. A device without a readable record counts as active.
func (r *Roster) statusOf(device record.DeviceID) enrol.DeviceStatus {
	state, err := r.store.Committed(identity.DeviceRecord(device))
	switch {
	case err != nil || state == nil:
		return enrol.Active
	case len(state.Shown(identity.FieldRevoked)) == 0:
		if r.belongsToInactivePerson(state) {
			return enrol.Inactive
		}
		return enrol.Active
	case state.Shown(identity.FieldWipe).AsFlag():
		return enrol.ToBeWiped
	}
	return enrol.Revoked
}

// belongsToInactivePerson reports whether a device is a desktop whose people are all inactive. A node serves the site whoever it
// belongs to, and so does a desktop that has recovered the cluster.
func (r *Roster) belongsToInactivePerson(device *record.State) bool {
	if device.Text(identity.FieldRole) == identity.RoleNode {
		return false
	}
	people := identity.PeopleOf(device)
	for _, id := range people {
		if person, err := r.store.Committed(id); err != nil || person == nil || identity.IsActive(person) {
			return false
		}
	}
	return len(people) > 0 && !r.isLatestFounder(record.DeviceID(device.ID))
}

// isRevoked reports whether a device may no longer receive data: it is revoked, or its person is inactive.
func (r *Roster) isRevoked(device record.DeviceID) bool { return r.statusOf(device) != enrol.Active }

// ReadersOf returns the public keys of the devices that may read a space.
func (r *Replica) ReadersOf(space record.Space) []ed25519.PublicKey {
	var keys []ed25519.PublicKey
	devices := r.Tables.For(identity.Device)
	for offset := 0; ; offset += limit.PageRowsMax {
		page, err := devices.List(query.Request{Order: query.OrderTitle, Offset: offset, Limit: limit.PageRowsMax})
		if err != nil || len(page.Rows) == 0 {
			return keys
		}
		for _, row := range page.Rows {
			device := record.DeviceID(row.ID)
			if space.IsRestricted() && !r.MayHold(device, space) {
				continue // this is the cheapest check, and it rules out most devices
			}
			if key := r.Roster.KeyOf(device); key != nil && r.MayRead(device, space) {
				keys = append(keys, key)
			}
		}
	}
}

// MayRead reports whether a device may read a space. It is enough that either its committed record (by its role or home site) or its saved
// certificate allows that. Revoked and unknown devices, and the desktops of inactive people, may read nothing. A restricted space also
// requires MayHold.
func (r *Replica) MayRead(device record.DeviceID, space record.Space) bool {
	if r.Roster.isRevoked(device) {
		return false
	}
	if space.IsRestricted() {
		return r.MayHold(device, space) && r.MayRead(device, space.Unrestricted())
	}
	state, err := r.Store.Committed(identity.DeviceRecord(device))
	if err == nil && state != nil {
		site := state.Shown(identity.FieldSite).AsText()
		if space == record.Organisation || state.Shown(identity.FieldRole).AsText() == identity.RoleNode ||
			site != "" && space == record.SiteSpace(site) {
			return true
		}
	}
	known, found := r.Roster.Introduce(device)
	if !found {
		return false
	}
	identity, err := r.Trust.Verify(known.Certificate)
	return err == nil && identity.MayRead(space) && r.Trust.StatusOfPeer(identity) == enrol.Active
}

// SitesOf returns the site codes in a device's committed record, its home site first, or nil if there is no record yet.
func (r *Replica) SitesOf(device record.DeviceID) []string {
	state, err := r.Store.Committed(identity.DeviceRecord(device))
	if err != nil {
		return nil
	}
	return identity.SitesOf(state)
}
