// Package identity defines the record kinds for people, teams, sites, locations, enrolled devices and used invites, and looks people up
// by address or name.
package identity

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The names of the kinds.
const (
	Person = "person"
	Team   = "team"
	Site   = "site"
	Device = "device"
	// Invite is an invite that was used. Its id is derived from the invite, so that the cluster admits only one device for each.
	Invite = "invite"
	// Location is a place within a site, as tickets name it: "Building 2, room 14".
	Location = "location"
)

// Names of the fields that rules and lists refer to.
const (
	FieldTitle     = "title"
	FieldLogin     = "login"
	FieldEmail     = "email"
	FieldPhone     = "phone"
	FieldRoles     = "roles"
	FieldActive    = "active"
	FieldTeam      = "team"
	FieldDeputy    = "deputy" // who may approve in this person's place
	FieldCode      = "code"
	FieldZone      = "zone" // of a site: its time zone
	FieldLead      = "team_lead"
	FieldCapacity  = "capacity_hours" // of a team: for its services
	FieldMembers   = "members"
	FieldPerson    = "person"   // of a device: who works on it
	FieldRole      = "role"     // of a device: RoleDesktop or RoleNode
	FieldKey       = "key"      // of a device: its Ed25519 public key
	FieldSite      = "site"     // of a device or person: the site's code
	FieldSites     = "sites"    // of a device: codes of further sites whose data it receives
	FieldDevice    = "device"   // of an invite: the id of the device that it admitted
	FieldAddress   = "address"  // of a device: "host:port" where others reach it
	FieldRevoked   = "revoked"  // of a device: why it was revoked, or empty
	FieldRevokedAs = "shut_out" // of a revoked device: Left or Compromised
	FieldCopied    = "copied"   // of a device: two copies of it wrote under one identity, and nobody has marked that as resolved
	FieldWipe      = "wipe"     // of a revoked device: its data is to be wiped at the next contact
	FieldVersion   = "runs"     // of a device: the program version that a sync node last saw; empty if it reported none
	// of a device: seconds that its clock is ahead of the sync nodes, negative if behind; empty if it agrees
	FieldClockSkew = "clock_off"
)

// Fields of a device that concern admission without a node.
const (
	FieldMayAdmit       = "may_admit"       // an administrator has authorised it to admit spare laptops
	FieldAdmissionGrant = "admission_grant" // the signed proof of that authorisation, in base64
	// The remaining fields are set only on a device that joined without a node.
	FieldAdmittedBy           = "admitted_by"           // the person who admitted it
	FieldAdmittedOn           = "admitted_on"           // the id of the device that admitted it
	FieldAdmittedWith         = "admitted_with"         // the method: "authorised_device" or "recovery_key"
	FieldAdmissionCertificate = "admission_certificate" // its provisional certificate, in base64, as evidence for auditors
)

// IsAdmissionEvidence reports whether a device's field holds its grant to admit spare laptops, or records how it was admitted without a
// node. No user may write these fields.
func IsAdmissionEvidence(field string) bool {
	switch field {
	case FieldAdmissionGrant, FieldAdmittedBy, FieldAdmittedOn, FieldAdmittedWith, FieldAdmissionCertificate:
		return true
	}
	return false
}

// FieldAssignmentMethod says how a team's tickets get their assignee. Empty means AssignManually.
const FieldAssignmentMethod = "assignment_method"

// The values of FieldAssignmentMethod.
const (
	AssignManually   = "manual"
	AssignRoundRobin = "round_robin"
	AssignByLoad     = "load_balancing"
)

// What a device is enrolled as.
const (
	RoleDesktop = "desktop"
	RoleNode    = "node"
)

// The reasons for revoking a device, which decide what happens to its uncommitted edits and to the credentials that it issued.
const (
	Left        = "left"        // the person or the device left in good order; the edits go to review
	Compromised = "compromised" // lost, stolen or broken into; the edits are quarantined, and the credentials revoked
)

// DeviceRecord returns the id of a device's record, which is the device id itself.
func DeviceRecord(device record.DeviceID) record.ID { return record.ID(device) }

// InviteRecord returns the record id of a used invite. It reveals nothing about the invite's secret.
func InviteRecord(invite [16]byte) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, append([]byte("holdfast:invite:"), invite[:]...))
}

// IsActive reports whether a person is neither archived nor marked as inactive.
func IsActive(person *record.State) bool {
	active := person.Shown(FieldActive)
	return !person.Archived && (len(active) == 0 || active.AsFlag())
}

// SitesOf returns the codes of the sites whose data a device receives, its own site first. It returns nil for a record that is not a
// device.
func SitesOf(device *record.State) []string {
	if device == nil || device.Kind != Device || device.Shown(FieldSite).AsText() == "" {
		return nil
	}
	sites := []string{device.Shown(FieldSite).AsText()}
	for _, element := range device.Fields[FieldSites].Elements {
		if code := element.Value.AsText(); code != "" && code != sites[0] {
			sites = append(sites, code)
		}
	}
	slices.Sort(sites[1:])
	return slices.Compact(sites)
}

// Kinds returns the kind definitions of this package.
func Kinds() []record.Kind {
	return []record.Kind{
		{Name: Person, Label: "Person", Plural: "People", Shared: true, Title: FieldTitle, Fields: append([]record.Definition{
			{Name: FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldLogin, Label: "Login", Rule: record.RuleUnique, Type: record.TypeText, Searchable: true},
			{Name: FieldEmail, Label: "Email", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldPhone, Label: "Phone", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{
				Name: FieldMobilePhone, Label: "Mobile phone", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true,
				Appended: true,
			},
			{Name: FieldSite, Label: "Site", Rule: record.RuleRegister, Type: record.TypeText, Facet: true},
			{Name: "team", Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: Team, Facet: true},
			{Name: FieldRoles, Label: "Roles", Rule: record.RuleSet, Type: record.TypeChoice, Facet: true},
			{Name: FieldActive, Label: "Active", Rule: record.RuleRegister, Type: record.TypeFlag, Filter: true, OnByDefault: true},
			{Name: FieldDeputy, Label: "Deputy", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person, Filter: true},
			{Name: FieldAbsences, Label: "Absences", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldPhoneArticles, Label: "Articles on the phone", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldWasInactive, Label: "Was inactive", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true},
			trait.IntendedWork(),
			{Name: FieldEmergencyPhone, Label: "Emergency phone", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldConfirmedAt, Label: "Contact details confirmed", Rule: record.RuleRegister, Type: record.TypeInstant},
		}, slices.Concat(contactFields(), subscriptionFields(), employmentFields())...)},
		{Name: Team, Label: "Team", Shared: true, Title: FieldTitle, Fields: []record.Definition{
			{Name: FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: "description", Label: "Description", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: FieldLead, Label: "Team lead", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person},
			{Name: FieldCapacity, Label: "Capacity (hours per month)", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldMembers, Label: "Members", Rule: record.RuleSet, Type: record.TypeRef, Target: Person},
			{Name: FieldSite, Label: "Site", Rule: record.RuleRegister, Type: record.TypeText, Facet: true},
			{
				Name: FieldHoldsRestricted, Label: "Has records that only its members can read", Rule: record.RuleRegister,
				Type: record.TypeFlag, Filter: true,
			},
			{
				Name: FieldAssignmentMethod, Label: "Automatic assignment", Rule: record.RuleRegister, Type: record.TypeChoice,
				Filter: true, Choices: []record.Choice{
					{Key: AssignManually, Label: "Off (manual)"}, {Key: AssignRoundRobin, Label: "Round robin"},
					{Key: AssignByLoad, Label: "Load balancing"},
				},
			},
			directoryGrantsField(),
			{Name: FieldLiftedRestrictions, Label: "Lifted restrictions", Rule: record.RuleList, Type: record.TypeEntry, Hidden: true},
		}},
		{Name: Site, Label: "Site", Shared: true, Title: FieldTitle, Fields: siteFields()},
		{Name: Location, Label: "Location", Title: FieldTitle, Fields: locationFields()},
		{Name: Device, Label: "Device", Shared: true, Title: FieldTitle, Fields: []record.Definition{
			{Name: FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldPerson, Label: "Person", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person},
			{Name: FieldPeople, Label: "Shared with", Rule: record.RuleSet, Type: record.TypeRef, Target: Person},
			{Name: FieldSignInCodes, Label: "Sign-in codes", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldRole, Label: "Device type", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: RoleDesktop, Label: "Desktop"}, {Key: RoleNode, Label: "Sync node"},
			}},
			{Name: FieldSite, Label: "Site", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldSites, Label: "Additional sites", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldKey, Label: "Public key", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAddress, Label: "Address", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldRevoked, Label: "Revoked", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldRevokedAs, Label: "Revocation details", Rule: record.RuleRegister, Type: record.TypeChoice},
			{Name: FieldWipe, Label: "Wipe requested", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldCopied, Label: "Copy detected", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldVersion, Label: "Holdfast version", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldClockSkew, Label: "Clock offset (seconds)", Rule: record.RuleRegister, Type: record.TypeInteger, Signed: true},
			{Name: FieldMayAdmit, Label: "May admit spare laptops", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldAdmissionGrant, Label: "Admission grant", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAdmittedBy, Label: "Admitted by", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person},
			{Name: FieldInvitedBy, Label: "Invited by", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person, Hidden: true},
			{Name: FieldAdmittedOn, Label: "Admitting device", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAdmittedWith, Label: "Admission method", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAdmissionCertificate, Label: "Provisional certificate", Rule: record.RuleRegister, Type: record.TypeText},
		}},
		{Name: Invite, Label: "Used invitation", Shared: true, Title: FieldTitle, Fields: []record.Definition{
			{Name: FieldTitle, Label: "Issued to", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldDevice, Label: "Device", Rule: record.RuleRegister, Type: record.TypeText},
		}},
	}
}
