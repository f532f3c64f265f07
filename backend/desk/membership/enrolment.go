// Package membership founds a cluster, admits and revokes its devices, lets people share a device, and keeps the data for a recovery.
package membership

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"regexp"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// The initial roles: the first person of a cluster is an administrator, and all others are technicians.
const (
	RoleAdministrator = "administrator"
	RoleTechnician    = "technician"
)

// newSiteCodePattern matches the code of a new site, which appears in ticket numbers.
var newSiteCodePattern = regexp.MustCompile(`^[A-Z][A-Z0-9]{1,5}$`)

// CheckSiteCode fails with fault.Invalid if a site cannot be given a code, whether or not another has it.
func CheckSiteCode(code string) error {
	if newSiteCodePattern.MatchString(code) {
		return nil
	}
	return fault.New(fault.Invalid, "desk.Found", i18n.T(
		"desk.siteCodeInvalid", "The site code must have two to six capital letters or digits and start with a letter, such as LYO.",
	))
}

// Founding describes the first site, person and device of a new cluster.
type Founding struct {
	SiteName   string
	SiteCode   string    // two to six capital letters or digits, a letter first
	SiteZone   string    // an IANA time zone
	Person     record.ID // the founder; zero if a node without a person founds the cluster
	PersonName string
	DeviceName string
	Address    string            // where other devices reach the founding one
	Device     ed25519.PublicKey // of the founding device, which may also make system edits
}

// Check returns fault.Invalid if the site has no name, the site code is malformed, or the founder has no name.
func (f *Founding) Check() error {
	const op = "desk.Found"
	switch {
	case f.SiteName == "":
		return fault.New(fault.Invalid, op, i18n.T("desk.siteNameMissing", "The site needs a name, such as Lyon office."))
	case CheckSiteCode(f.SiteCode) != nil:
		return CheckSiteCode(f.SiteCode)
	case f.Person != (record.ID{}) && f.PersonName == "":
		return fault.New(fault.Invalid, op, i18n.T("desk.personNameMissing", "Enter your name, so that others can see who did what."))
	}
	return nil
}

// Found saves the first edit of a new cluster, which creates its site, its first person, the device and the record of the configuration
// repository, and returns the edit's id.
func Found(ctx context.Context, d *desk.Desk, f Founding) (record.EditID, error) {
	if err := f.Check(); err != nil {
		return record.EditID{}, err
	}
	site, err := d.NewID()
	if err != nil {
		return record.EditID{}, err
	}
	creations := []desk.Creation{
		{ID: desk.RepositoryID, Kind: desk.Repository, Fields: map[string]record.Value{"title": record.Text("Configuration")}},
		{ID: site, Kind: identity.Site, Fields: map[string]record.Value{
			identity.FieldTitle: record.Text(f.SiteName), identity.FieldCode: record.Text(f.SiteCode),
			identity.FieldZone: record.Text(f.SiteZone),
		}},
		deviceCreation(DeviceInfo{
			Key: f.Device, Name: f.DeviceName, Role: identity.RoleNode, Site: f.SiteCode, Person: f.Person, Address: f.Address,
		}),
	}
	if f.Person != (record.ID{}) {
		creations = append(creations, personCreation(f.Person, f.PersonName, f.SiteCode, RoleAdministrator))
	}
	return appendCreations(ctx, d, desk.ActionFound, creations)
}

// appendCreations saves one system edit that performs all creations.
func appendCreations(ctx context.Context, d *desk.Desk, action string, creations []desk.Creation) (record.EditID, error) {
	draft := record.Draft{Space: record.Organisation, Action: action}
	for _, creation := range creations {
		part, _, err := d.CreationDraft(desk.Actor{}, creation)
		if err != nil {
			return record.EditID{}, err
		}
		draft.Mutations = append(draft.Mutations, part.Mutations...)
	}
	return AppendOne(ctx, d.Store(), draft)
}

// personCreation returns the creation of an active person with one role.
func personCreation(id record.ID, name, site, role string) desk.Creation {
	return desk.Creation{
		ID: id, Kind: identity.Person,
		Fields: map[string]record.Value{
			identity.FieldTitle: record.Text(name), identity.FieldSite: record.Text(site), identity.FieldActive: record.Flag(true),
		},
		Elements: map[string][]record.Value{identity.FieldRoles: {record.Text(role)}},
	}
}

// DeviceInfo is what the cluster knows about a device.
type DeviceInfo struct {
	Key     ed25519.PublicKey
	Name    string
	Role    string // identity.RoleDesktop or identity.RoleNode
	Site    string
	Person  record.ID // zero if the device belongs to nobody
	Address string
	Invite  record.ID // the record of the invite that it joined with, or zero
	Inviter record.ID // who created that invite, or zero
}

// deviceCreation returns the creation of a device's record.
func deviceCreation(f DeviceInfo) desk.Creation {
	return desk.Creation{
		ID: identity.DeviceRecord(record.DeviceOf(f.Key)), Kind: identity.Device,
		Fields: map[string]record.Value{
			identity.FieldTitle: record.Text(f.Name), identity.FieldRole: record.Text(f.Role), identity.FieldSite: record.Text(f.Site),
			identity.FieldPerson: record.Ref(f.Person), identity.FieldKey: record.Text(hex.EncodeToString(f.Key)),
			identity.FieldAddress: record.Text(f.Address),
		},
	}
}

// Admit enrols a device. A new person is created with personName (or else the device's name) as a technician or, if first is set, as the
// administrator. A known person without a role, such as an imported one, becomes a technician. The enrolling edit uses up the invite, and
// has no effect if another device has used it by the time it is decided. Admit returns that edit's id, or zero if all records exist; the
// device may work once it is committed and the invite's record names it. It fails with fault.Conflict if the invite has admitted another.
func Admit(ctx context.Context, d *desk.Desk, f DeviceInfo, personName string, first bool) (record.EditID, error) {
	var creations []desk.Creation
	person, err := d.Store().View(f.Person)
	if err != nil {
		return record.EditID{}, err
	}
	if f.Person != (record.ID{}) && person == nil {
		role := RoleTechnician
		if first {
			role = RoleAdministrator
		}
		creations = append(creations, personCreation(f.Person, cmp.Or(personName, f.Name), f.Site, role))
	}
	device, err := d.Store().View(identity.DeviceRecord(record.DeviceOf(f.Key)))
	if err != nil {
		return record.EditID{}, err
	}
	if device == nil {
		creation := deviceCreation(f)
		if f.Inviter != (record.ID{}) {
			creation.Fields[identity.FieldInvitedBy] = record.Ref(f.Inviter)
		}
		creations = append(creations, creation)
	}
	if f.Invite != (record.ID{}) {
		used, err := d.Store().View(f.Invite)
		if err != nil {
			return record.EditID{}, err
		}
		switch {
		case used == nil:
			creations = append(creations, inviteCreation(f))
		case used.Shown(identity.FieldDevice).AsText() != record.DeviceOf(f.Key).String():
			return record.EditID{}, fault.New(
				fault.Conflict,
				"desk.Admit",
				i18n.T(
					"desk.invitationUsed",
					"This invitation was used by another device. Each invitation is valid for one device; ask for a new one.",
				),
			)
		}
	}
	var admission record.EditID
	if len(creations) > 0 {
		if admission, err = appendCreations(ctx, d, desk.ActionAdmit, creations); err != nil {
			return record.EditID{}, err
		}
	}
	return admission, grantDefaultRole(ctx, d, person)
}

// grantDefaultRole makes an active person without any role a technician.
func grantDefaultRole(ctx context.Context, d *desk.Desk, person *record.State) error {
	if person == nil || person.Kind != identity.Person || !identity.IsActive(person) ||
		len(person.Fields[identity.FieldRoles].Elements) > 0 {
		return nil
	}
	_, err := AppendOne(ctx, d.Store(), record.Draft{Space: person.Space, Action: desk.ActionAdmit, Mutations: []record.Mutation{
		{Op: record.OpAdd, Record: person.ID, Field: identity.FieldRoles, Value: record.Text(RoleTechnician)},
	}})
	return err
}

// inviteCreation returns the creation of the record that marks a device's invite as used by that device.
func inviteCreation(f DeviceInfo) desk.Creation {
	return desk.Creation{ID: f.Invite, Kind: identity.Invite, Fields: map[string]record.Value{
		identity.FieldTitle: record.Text(f.Name), identity.FieldDevice: record.Text(record.DeviceOf(f.Key).String()),
	}}
}

// Revocation says why and how a device is revoked.
type Revocation struct {
	Why  string // shown to people; required
	As   string // identity.Left or identity.Compromised
	Wipe bool   // erase its data at the next contact
}

// Revoke revokes a device's access to the cluster. It takes effect when the edit is committed. A lost device stays lost
// until it is reinstated, and one that turns out to be lost keeps its pending wipe.
func Revoke(ctx context.Context, d *desk.Desk, actor desk.Actor, device record.DeviceID, r Revocation) error {
	const op = "desk.Revoke"
	switch {
	case strings.TrimSpace(r.Why) == "":
		return fault.New(fault.Invalid, op, i18n.T("desk.revocationReason", "Enter a reason for revoking the device."))
	case r.As != identity.Left && r.As != identity.Compromised:
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.revocationType", "A device can be revoked as “{{.left}}” or “{{.compromised}}”, not as “{{.value}}”.", "left",
				identity.Left, "compromised", identity.Compromised, "value", r.As,
			),
		)
	}
	state, err := d.Find(op, identity.DeviceRecord(device))
	if err != nil {
		return err
	}
	if LostBy(state) != nil {
		r.As = identity.Compromised
	} else if r.As == identity.Compromised {
		r.Wipe = r.Wipe || state.Shown(identity.FieldWipe).AsFlag()
	}
	return setRevocation(ctx, d, actor, device, "revoke", r)
}

// Readmit undoes the revocation of a desktop, for example when a lost one is found. Once that is committed, the edits that wait on the
// device are decided as usual. It fails with fault.Conflict for a device that is not revoked, and for a node, which has to rejoin.
func Readmit(ctx context.Context, d *desk.Desk, actor desk.Actor, device record.DeviceID) error {
	const op = "desk.LetIn"
	state, err := d.Find(op, identity.DeviceRecord(device))
	switch {
	case err != nil:
		return err
	case len(state.Shown(identity.FieldRevoked)) == 0:
		return fault.New(fault.Conflict, op, i18n.T("desk.notRevoked", "This device is not revoked. Nothing was changed."))
	case state.Shown(identity.FieldRole).AsText() == identity.RoleNode:
		return fault.New(
			fault.Conflict,
			op,
			i18n.T(
				"desk.revokedNode",
				"A revoked node cannot be readmitted with its old data, because the cluster has continued without it. Run holdfast rejoin on that node, with an invitation for a node.",
			),
		)
	}
	return setRevocation(ctx, d, actor, device, actionReinstate, Revocation{})
}

// setRevocation stores a revocation on a device's record. The zero Revocation clears it.
func setRevocation(ctx context.Context, d *desk.Desk, actor desk.Actor, device record.DeviceID, action string, r Revocation) error {
	id := identity.DeviceRecord(device)
	state, err := d.Find("desk."+action, id)
	if err != nil {
		return err
	}
	set := func(field string, value record.Value) record.Mutation {
		current := state.Fields[field]
		return record.Mutation{Op: record.OpSet, Field: field, Value: value, Seen: current.Seen()}
	}
	_, err = d.Edit(ctx, actor, desk.Intent{Record: id, Action: action, Mutations: []record.Mutation{
		set(identity.FieldRevoked, record.Text(strings.TrimSpace(r.Why))),
		set(identity.FieldRevokedAs, record.Text(r.As)),
		set(identity.FieldWipe, record.Flag(r.Wipe)),
	}})
	return err
}
