package desk

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// guardAudience lets only the members of a team change who can read or hears of the records that are restricted to it.
func guardAudience(c *GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op == record.OpRemove || m.Op.Redacts() || c.RestoresHistory(m.Record) {
			continue
		}
		for _, pair := range m.Pairs() {
			team, err := teamExposedBy(c, m.Record, pair)
			if err != nil {
				return nil, err
			}
			if team != (record.ID{}) && !identity.IsMember(c.Reader, c.Author, team) {
				return Forbidden(i18n.T(
					"desk.audienceByMembers", "Only a member of its team can change who can read a restricted record or receives its messages.",
				)), nil
			}
		}
	}
	return nil, nil
}

// teamExposedBy returns the team whose restricted record may reach more people if the record id gets a value, or zero.
func teamExposedBy(c *GuardContext, id record.ID, pair record.Pair) (team record.ID, err error) {
	kind, known := c.Desk.Kinds().Kind(c.KindOf(id))
	state := c.Existing(id)
	if !known || state != nil && state.Shown(pair.Field).Equal(pair.Value) {
		return team, nil
	}
	if state != nil && state.RestrictedTo() != team && decidesAudience(kind, pair.Field) &&
		!identity.IsMember(c.Reader, pair.Value.AsRef(), state.RestrictedTo()) {
		return state.RestrictedTo(), nil
	}
	if len(pair.Value) == 0 || !c.Desk.RulesOf(kind.Name).IsTicket || !slices.Contains(kind.RestrictedWith, pair.Field) {
		return team, nil
	}
	// The requester of a merged ticket follows the remaining one, which may be in another space.
	target, err := c.Desk.store.Committed(pair.Value.AsRef())
	if target == nil {
		return team, err
	}
	return target.RestrictedTo(), nil
}

// decidesAudience reports whether a field decides who can read a restricted record or hears of it. An assignee outside the team does
// neither; see outsideAssigneeJob.
func decidesAudience(kind *record.Kind, field string) bool {
	definition, _ := kind.Field(field)
	return field == record.FieldRestrictedTo || field == trait.FieldCallerName || sitemove.IsMoveField(field) ||
		slices.Contains(kind.RestrictedWith, field) || definition.Target == identity.Person && field != trait.FieldAssignee
}
