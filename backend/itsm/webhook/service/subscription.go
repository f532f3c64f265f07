package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/webhook"
)

// isSubscribed reports whether a webhook wants events for a kind. A webhook that lists no kinds gets those of tickets.
func isSubscribed(d *desk.Desk, hook *record.State, kindName string) bool {
	kind, known := d.Kinds().Kind(kindName)
	wanted := hook.Texts(webhook.FieldKinds)
	return len(wanted) == 0 && ticket.IsTicket(kindName) ||
		known && slices.ContainsFunc(wanted, func(word string) bool { return webhook.MatchesKind(word, kind) })
}

// mayReport reports whether a webhook may be told about a record: it is unrestricted, or the webhook lists its team.
func mayReport(hook, state *record.State) bool {
	team := state.RestrictedTo()
	return !state.IsPlaceholder() && (team == record.ID{} || slices.Contains(hook.Refs(webhook.FieldHookTeams), team))
}

// guardTeams refuses an edit through which somebody other than an administrator could have a webhook report the restricted records of a
// team that they do not belong to.
func guardTeams(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if c.IsAdministrator || m.Op.Redacts() || c.KindOf(m.Record) != connection.KindWebhook {
			continue
		}
		if reportsOtherTeam(c, c.Existing(m.Record), m) {
			return desk.Forbidden(i18n.T(
				"integration.restrictedHookOfOther",
				"Only a member of the team or an administrator can manage a webhook that includes a team’s restricted records.",
			)), nil
		}
	}
	return nil, nil
}

// reportsOtherTeam reports whether a webhook, which is nil if it is new, includes or gains the restricted records of a team that the edit's
// author does not belong to.
func reportsOtherTeam(c *desk.GuardContext, hook *record.State, m *record.Mutation) bool {
	var teams []record.ID
	if hook != nil {
		teams = hook.Refs(webhook.FieldHookTeams)
	}
	if m.Field == webhook.FieldHookTeams && m.Op == record.OpAdd {
		teams = append(teams, m.Value.AsRef())
	}
	return slices.ContainsFunc(teams, func(team record.ID) bool { return !identity.IsMember(c.Reader, c.Author, team) })
}
