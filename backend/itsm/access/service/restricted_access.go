package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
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
	case kind == connection.KindToken && readsAsOther(c, state, m.Record):
		message = i18n.T(
			"integration.restrictedTokenOfOther",
			"Only an administrator can manage an API token that includes restricted records and acts as another person.",
		)
	case kind == connection.KindWebhook && reportsOtherTeam(c, state, m):
		message = i18n.T(
			"integration.restrictedHookOfOther",
			"Only a member of the team or an administrator can manage a webhook that includes a team’s restricted records.",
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
		(len(token.Fields[connection.FieldSeesRestricted].Values) > 1 || len(token.Fields[connection.FieldActsAs].Values) > 1)
	return hasConflict || after(connection.FieldSeesRestricted).AsFlag() && after(connection.FieldActsAs).AsRef() != c.Author
}

// reportsOtherTeam reports whether a webhook, which is nil if it is new, includes or gains the restricted records of a team that the edit's
// author does not belong to.
func reportsOtherTeam(c *desk.GuardContext, hook *record.State, m *record.Mutation) bool {
	var teams []record.ID
	if hook != nil {
		teams = hook.Refs(connection.FieldHookTeams)
	}
	if m.Field == connection.FieldHookTeams && m.Op == record.OpAdd {
		teams = append(teams, m.Value.AsRef())
	}
	return slices.ContainsFunc(teams, func(team record.ID) bool { return !identity.IsMember(c.Reader, c.Author, team) })
}

// mailboxTeamJob marks a team as confidential as soon as a mailbox restricts its tickets to it, so that nobody can join the team unchecked
// before the first mail arrives.
func mailboxTeamJob() desk.Job {
	restricts := func(_ *desk.Desk, state *record.State) bool {
		return state.Kind == connection.KindMailbox && state.Ref(connection.FieldRestrictTo) != record.ID{}
	}
	return desk.Job{MayHaveWork: restricts, Propose: func(c *desk.JobContext) ([]record.Draft, error) {
		if !restricts(c.Desk, c.State) {
			return nil, nil
		}
		return desk.ConfidentialTeamEdits(c.Reader, c.State.Ref(connection.FieldRestrictTo))
	}}
}
