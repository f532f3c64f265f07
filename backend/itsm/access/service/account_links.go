package service

import (
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people"
)

// MayLinkAccount reports whether a directory account, whose groups give it grants, may be linked to an existing person. Whoever entered
// the matching address or login has chosen who gets the grants, so they must gain nothing by it.
func MayLinkAccount(records *desk.RecordCache, account people.Entry, grants []identity.Grant, person *record.State) bool {
	if len(grants) == 0 {
		return true
	}
	address := "mailto:" + strings.ToLower(strings.TrimSpace(account.Texts[identity.FieldEmail]))
	for field, identifier := range map[string]string{
		identity.FieldEmail: address, identity.FieldOtherEmails: address,
		identity.FieldLogin: strings.ToLower(account.Texts[identity.FieldLogin]),
	} {
		if !slices.Contains(identifiersIn(field, person.Shown(field)), identifier) {
			continue
		}
		author := records.Get(person.Origin(field).Author)
		if author == nil || !slices.ContainsFunc(grants, func(grant identity.Grant) bool { return wouldGain(records, author, grant) }) {
			return true
		}
	}
	return false
}

// wouldGain reports whether a grant has a permission or restricted records that a person lacks and could not give themselves.
func wouldGain(records *desk.RecordCache, person *record.State, grant identity.Grant) bool {
	if hasAdministratorRole(records, person) {
		return false
	}
	if team := records.Get(grant.Team()); team != nil {
		return identity.IsConfidential(team) && !identity.BelongsTo(person, team)
	}
	return permissionOnlyIn(records.Desk(), []string{grant.Role()}, person.Texts(identity.FieldRoles)) != ""
}
