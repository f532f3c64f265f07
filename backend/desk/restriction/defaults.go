package restriction

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// deriveDefaultRestriction applies the default restriction that an edit lacks, because its device has an earlier release or configuration,
// or because it is an import.
func deriveDefaultRestriction(c *desk.EffectContext) []record.Mutation {
	before, err := c.Reader.Committed(c.State.ID)
	if err != nil || c.State.RestrictedTo() != (record.ID{}) || c.State.IsPlaceholder() {
		return nil
	}
	// guardDefaultRestrictions reports an unknown team.
	team, _ := c.Desk.DefaultRestrictionAfterEdit(c.Reader, c.State.Kind, before, c.Edited)
	if team == (record.ID{}) {
		return nil
	}
	return []record.Mutation{c.State.SetMutation(record.FieldRestrictedTo, record.Ref(team))}
}

// guardDefaultRestrictions refuses an edit whose default restriction names an unknown team, and one that lifts or changes the restriction
// of a record whose whole kind is restricted.
func guardDefaultRestrictions(c *desk.GuardContext) (*record.Reason, error) {
	if all := c.Desk.DefaultRestrictions(); len(all.Kinds)+len(all.Forms)+len(all.Categories) == 0 {
		return nil, nil
	}
	values := desk.ValuesSetBy(c.Mutations)
	for i := range c.Mutations {
		m := &c.Mutations[i]
		edited, isFirst := values[m.Record]
		if !isFirst {
			continue
		}
		delete(values, m.Record)
		before, err := c.Reader.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		kind := m.Kind
		if before != nil {
			kind = before.Kind
		}
		if _, err := c.Desk.DefaultRestrictionAfterEdit(c.Reader, kind, before, edited); fault.Is(err, desk.RestrictionTeamUnknown) {
			return desk.RefusalFor(desk.RestrictionTeamUnknown, fault.MessageOf(err)), nil
		}
		team, isSet := edited[record.FieldRestrictedTo]
		if isSet && before != nil && leavesKindRestriction(c.Desk, c.Reader, before, team) {
			return desk.Forbidden(i18n.T(
				"desk.kindIsRestricted",
				"The configuration restricts all records of this type to one team. Ask an administrator to change the default restrictions.",
			)), nil
		}
	}
	return nil, nil
}

// leavesKindRestriction reports whether a record's whole kind is restricted and a new value of its restriction names another team, or none.
func leavesKindRestriction(d *desk.Desk, r record.Reader, state *record.State, team record.Value) bool {
	name := d.DefaultRestrictions().Kinds[state.Kind]
	if name == "" || team.AsRef() == state.RestrictedTo() {
		return false
	}
	configured, err := d.RestrictionTeam(r, name)
	return err != nil || configured != team.AsRef()
}

// actionRestrictKind is the action of the system edits that restrict the existing records of a kind.
const actionRestrictKind = "restrict_kind"

// RestrictedKinds returns the team for each kind that the configuration restricts as a whole. A kind whose team cannot be found is left
// out; whoever saves one of its records is told so.
func RestrictedKinds(d *desk.Desk) map[string]record.ID {
	teams := map[string]record.ID{}
	for kind, name := range d.DefaultRestrictions().Kinds {
		if team, err := d.RestrictionTeam(d.Store(), name); err == nil {
			teams[kind] = team
		}
	}
	return teams
}

// DefaultTeamEdits returns the system edits that mark the teams of all default restrictions as confidential, so that nobody can join them
// unchecked before their first record.
func DefaultTeamEdits(d *desk.Desk) (drafts []record.Draft, err error) {
	all, names := d.DefaultRestrictions(), map[string]bool{}
	for _, teams := range []map[string]string{all.Kinds, all.Forms, all.Categories} {
		for _, name := range teams {
			names[name] = true
		}
	}
	for name := range names {
		team, _ := d.RestrictionTeam(d.Store(), name) // whoever saves a record is told of an unknown team
		flagging, err := ConfidentialTeamEdits(d.Store(), team)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, flagging...)
	}
	return drafts, nil
}

// KindRestrictionEdit returns the system edit that restricts an existing record because its whole kind is restricted to team.
func KindRestrictionEdit(state *record.State, team record.ID) record.Draft {
	return desk.SystemDraft(
		state.Space, actionRestrictKind, []record.Mutation{state.SetMutation(record.FieldRestrictedTo, record.Ref(team))},
	)
}
