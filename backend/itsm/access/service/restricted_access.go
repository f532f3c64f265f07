package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
)

// checkRestrictedAccess refuses a mutation through which somebody other than an administrator could receive the restricted records of a
// team that they do not belong to. state is nil if the edit creates the record, which is of the given kind.
func checkRestrictedAccess(c *desk.GuardContext, kind string, state *record.State, m *record.Mutation) *record.Reason {
	var message i18n.Text
	switch {
	case kind == identity.Person && state != nil && reactivates(state, m) && belongsToConfidentialTeam(c.Records, state):
		message = i18n.T(
			"integration.memberAddressTrusted",
			"This person belongs to a team with restricted records, so only an administrator can change their addresses or reactivate them.",
		)
	case kind == access.KindToken && readsAsOther(c, state, m.Record):
		message = i18n.T(
			"integration.restrictedTokenOfOther",
			"Only an administrator can manage an API token that includes restricted records and acts as another person.",
		)
	}
	return desk.Forbidden(message)
}

// belongsToConfidentialTeam reports whether a person, active or not, is in a team whose membership gives access to restricted records.
func belongsToConfidentialTeam(records *desk.RecordCache, person *record.State) bool {
	return slices.ContainsFunc(records.Find(identity.Team, nil), func(team *record.State) bool {
		return identity.IsConfidential(team) && identity.BelongsTo(person, team)
	})
}

// readsAsOther reports whether the API token id includes restricted records and acts as somebody other than the edit's author, once the
// edit is applied. token is its state before, or nil.
func readsAsOther(c *desk.GuardContext, token *record.State, id record.ID) bool {
	edited := c.Values()[id]
	after := func(field string) record.Value {
		if value, isSet := edited[field]; isSet || token == nil {
			return value
		}
		return token.Shown(field)
	}
	// Of conflicting values, the one that is not shown may win later.
	hasConflict := token != nil &&
		(len(token.Fields[access.FieldSeesRestricted].Values) > 1 || len(token.Fields[access.FieldActsAs].Values) > 1)
	return hasConflict || after(access.FieldSeesRestricted).AsFlag() && after(access.FieldActsAs).AsRef() != c.Author
}
