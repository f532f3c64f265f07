package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/monitoring/alert"
)

// Credential is something that gives access, and outlives the person or the device that issued it.
type Credential struct {
	Holder *record.State // a token, an alert source, the cluster, a sign-in method or a device
	Issuer record.ID
	Person record.ID // whom it lets in; zero if it acts as nobody
	IsCode bool      // it is Person's sign-in code for the device, and not the device itself
}

// FindLeaverCredentials returns what inactive people issued and may be in use.
func FindLeaverCredentials(records *desk.RecordCache, now time.Time) (all []Credential) {
	for _, holder := range secretHolders(records) {
		if until := holder.Time(alert.FieldTokenUntil); (until.IsZero() || now.Before(until)) && !isUnused(records.Desk(), holder) {
			all = append(all, secretCredential(holder))
		}
	}
	for _, device := range records.Find(identity.Device, nil) {
		if device.Text(identity.FieldRevoked) == "" {
			inviter := cmp.Or(device.Ref(identity.FieldInvitedBy), device.Ref(identity.FieldAdmittedBy))
			codes := signInCodes(records, device)
			all = append(append(all, Credential{Holder: device, Issuer: inviter, Person: device.Ref(identity.FieldPerson)}), codes...)
		}
	}
	return slices.DeleteFunc(all, func(c Credential) bool { return !isLeaver(records.Get(c.Issuer)) })
}

// secretCredential returns the credential of a record that holds a token or link.
func secretCredential(holder *record.State) Credential {
	return Credential{
		Holder: holder, Issuer: holder.Origin(secretFields[holder.Kind]).Author,
		Person: cmp.Or(holder.Ref(access.FieldActsAs), holder.Ref(identity.FieldPerson)),
	}
}

// isLeaver reports whether a person is known and inactive.
func isLeaver(person *record.State) bool { return person != nil && !identity.IsActive(person) }

// signInCodes returns all of a device's sign-in codes, because only that device knows with which of them a PIN was chosen.
func signInCodes(records *desk.RecordCache, device *record.State) (codes []Credential) {
	for _, element := range device.Fields[identity.FieldSignInCodes].Elements {
		code := identity.SignInCodeFrom(element.Value)
		issuer := membership.CodeOrigin(records, device, code.Digest).Author
		codes = append(codes, Credential{Holder: device, Issuer: issuer, Person: code.Person, IsCode: true})
	}
	return codes
}

// Key identifies the credential in the API.
func (c Credential) Key() string {
	if c.IsCode {
		return c.Holder.ID.String() + "_" + c.Person.String()
	}
	return c.Holder.ID.String()
}

// IsSuspended reports whether the credential is refused, because the person whom it lets in is inactive too. A node or a shared computer
// works regardless of its owner.
func (c Credential) IsSuspended(records *desk.RecordCache) bool {
	servesOthers := c.Holder.Text(identity.FieldRole) == identity.RoleNode || len(c.Holder.Refs(identity.FieldPeople)) > 0
	return isLeaver(records.Get(c.Person)) && (c.IsCode || !servesOthers)
}

// RevokesDevice reports whether the credential can be revoked only with its whole device, whose owner cannot be removed from it.
func (c Credential) RevokesDevice() bool {
	return c.Holder.Kind == identity.Device && c.Person == c.Holder.Ref(identity.FieldPerson)
}

// Label returns the credential's type and name.
func (c Credential) Label() i18n.Text {
	switch name := c.Holder.Text(identity.FieldTitle); {
	case c.IsCode:
		return i18n.T("integration.credentialCode", "Sign-in code for {{.name}}", "name", name)
	case c.Holder.Kind == identity.Device:
		return i18n.T("integration.credentialDevice", "Invited device: {{.name}}", "name", name)
	case c.Holder.Kind == access.KindToken:
		return i18n.T("integration.credentialToken", "API token: {{.name}}", "name", name)
	case c.Holder.Kind == alert.KindSource:
		return i18n.T("integration.credentialSource", "Alert source token: {{.name}}", "name", name)
	case c.Holder.Kind == clusterrecovery.Cluster:
		return i18n.T("integration.credentialMetrics", "Metrics token")
	case access.IsPhone(c.Holder):
		return i18n.T("integration.credentialPhone", "Phone: {{.name}}", "name", name)
	case c.Holder.Text(access.FieldMethodType) == "" && access.IsPairingLink(c.Holder):
		return i18n.T("integration.credentialPairingLink", "Unused pairing link")
	case c.Holder.Text(access.FieldMethodType) == "":
		return i18n.T("integration.credentialSetupLink", "Unused setup link")
	default:
		return i18n.T("integration.credentialMethod", "Sign-in method: {{.name}}", "name", name)
	}
}

// DescribeCredentials returns the part of an offboarding request that lists a leaver's working credentials, or "".
func DescribeCredentials(records *desk.RecordCache, all []Credential, leaver record.ID) (lines string) {
	locale := records.Desk().LocaleFor(records.Get(leaver))
	for _, c := range all {
		if c.Issuer == leaver && !c.IsSuspended(records) {
			lines += "- " + markdown.Escape(locale.Text(c.Label())) + "\n"
		}
	}
	if lines == "" {
		return ""
	}
	heading := i18n.T("integration.credentialsOfLeaver", "Issued by this person, to be adopted or revoked:")
	return locale.Text(heading) + "\n\n" + lines + "\n"
}
