package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/service/approval"
)

// requesterRole is the key of the role that never opens the full interface, whatever it has been allowed.
const requesterRole = "requester"

// ActiveBrowserAccess returns the settings of browser access, or nil if it is not set up or is paused.
func ActiveBrowserAccess(records *desk.RecordCache) *record.State {
	return cmp.Or(slices.DeleteFunc(records.Find(connection.KindBrowserAccess, nil), func(settings *record.State) bool {
		return !connection.IsActive(settings) || access.BrowserOrigin(settings.Text(connection.FieldURL)) == nil
	})...)
}

// ConfiguredBrowserAccess is like ActiveBrowserAccess, but falls back to settings that are paused.
func ConfiguredBrowserAccess(records *desk.RecordCache) *record.State {
	if active := ActiveBrowserAccess(records); active != nil {
		return active
	}
	return cmp.Or(slices.DeleteFunc(records.Find(connection.KindBrowserAccess, nil), func(settings *record.State) bool {
		return access.BrowserOrigin(settings.Text(connection.FieldURL)) == nil
	})...)
}

// MayUseBrowser reports whether a person, who may be nil, is active and has an agent or approver role.
func MayUseBrowser(d *desk.Desk, person *record.State) bool {
	return person != nil && person.Kind == identity.Person && identity.IsActive(person) && HasAgentOrApproverRole(d.Rulebook(), person)
}

// HasAgentOrApproverRole reports whether one of a person's roles permits more than creating records, or is asked for approvals.
func HasAgentOrApproverRole(rules *desk.Rulebook, person *record.State) bool {
	isBeyondCreating := func(action string) bool { // every role is given the permission to read notes when a site first names it
		return !strings.HasSuffix(action, "."+policy.Create) && policy.AreaOf(action) != policy.AreaOf(policy.NoteRead)
	}
	held := person.Texts(identity.FieldRoles)
	return slices.ContainsFunc(rules.Policy.Roles(), func(role policy.Role) bool {
		return role.Key != requesterRole && slices.Contains(held, role.Key) &&
			(slices.ContainsFunc(role.May, isBeyondCreating) || isApproverRole(rules, role.Key))
	})
}

// isApproverRole reports whether the approval policy of any kind or request form asks the holders of a role.
func isApproverRole(rules *desk.Rulebook, role string) bool {
	return slices.ContainsFunc(approverGroups(rules), func(group approval.GroupRule) bool { return group.Role == role })
}

// IsAdministrator reports whether a person is active and may grant roles, and can therefore give themselves anybody's permissions.
func IsAdministrator(records *desk.RecordCache, person record.ID) bool {
	return records.Desk().IsAdministrator(records.Reader(), person)
}

// matchedFields are the fields of a person by which an account is matched to them, at sign-in or by the directory sync.
var matchedFields = []string{
	identity.FieldEmail, identity.FieldOtherEmails, identity.FieldLogin, identity.FieldDirectoryID, identity.FieldSignInID,
}

// IsSafeToMatch reports whether an account may be matched to a person by their fields. That is not so for an administrator with a field
// that somebody of lower rank wrote, which can happen before browser access is set up or before the person is promoted.
func IsSafeToMatch(records *desk.RecordCache, person *record.State) bool {
	return !IsAdministrator(records, person.ID) || !slices.ContainsFunc(matchedFields, func(field string) bool {
		author := person.Origin(field).Author
		return author != (record.ID{}) && !IsAdministrator(records, author)
	})
}

// FindSignInMethods returns a person's passkeys, linked accounts, phones and links, oldest first.
func FindSignInMethods(records *desk.RecordCache, person record.ID) []*record.State {
	return slices.DeleteFunc(records.Referring(access.KindSignInMethod, identity.FieldPerson, person), func(method *record.State) bool {
		return method.Ref(identity.FieldPerson) != person // the query tables include tentative edits
	})
}
