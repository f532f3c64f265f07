package desk

import (
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// checkAssigneeIsMember refuses to assign a restricted record to somebody outside its team. state may be a new record that has only an id.
func (d *Desk) checkAssigneeIsMember(state *record.State, mutations []record.Mutation) error {
	edited := ValuesSetBy(mutations)[state.ID]
	assignee, team := edited[trait.FieldAssignee].AsRef(), state.RestrictedTo()
	if assignee == (record.ID{}) || assignee == state.Ref(trait.FieldAssignee) {
		return nil
	}
	if value, isSet := edited[record.FieldRestrictedTo]; isSet {
		team = value.AsRef()
	} else if team == (record.ID{}) && len(mutations) > 0 && mutations[0].Op == record.OpCreate {
		// guardDefaultRestrictions reports an unknown team.
		team, _ = d.DefaultRestriction(d.Views(), mutations[0].Kind, edited)
	}
	if team == (record.ID{}) || identity.IsMember(d.Views(), assignee, team) {
		return nil
	}
	return fault.New(fault.Invalid, "desk.Change", i18n.T(
		"desk.assigneeNotMember", "{{.name}} cannot read this record, because it is restricted to {{.team}}. Assign it to a member of that team.",
		"name", d.NameOf(assignee), "team", d.NameOf(team),
	))
}

// locksOutAssignee reports whether drafts restrict an unfinished record to a team that its assignee is not in, so that the leader will
// unassign it.
func (d *Desk) locksOutAssignee(state *record.State, drafts []record.Draft) bool {
	assignee := state.Ref(trait.FieldAssignee)
	if assignee == (record.ID{}) || state.Archived || !d.IsActive(state) {
		return false
	}
	return slices.ContainsFunc(drafts, func(draft record.Draft) bool {
		edited := ValuesSetBy(draft.Mutations)[state.ID]
		_, reassigns := edited[trait.FieldAssignee]
		team := edited[record.FieldRestrictedTo].AsRef()
		people := d.Views()
		return team != record.ID{} && !reassigns && !identity.IsMember(people, assignee, team) && !IsInactive(people, assignee)
	})
}

// RestrictionTeamUnknown is the code of a default restriction that names no team, or several.
const RestrictionTeamUnknown fault.Code = "restriction_team_unknown"

// DefaultRestriction returns the team to which the configuration restricts a new record with these fields, or zero. The restriction of a
// whole kind comes before what KindRules.DefaultRestriction finds. It fails if the team cannot be found, so that the record is never saved
// unrestricted. The kind may be organisation-wide (Kind.Shared with trait.Confidential): risks, data breaches, budgets and expenses are.
func (d *Desk) DefaultRestriction(r record.Reader, kind string, fields map[string]record.Value) (team record.ID, err error) {
	restrictions := d.DefaultRestrictions()
	name := restrictions.Kinds[kind]
	if ofFields := d.RulesOf(kind).DefaultRestriction; name == "" && ofFields != nil {
		name = ofFields(restrictions, func(field string) record.Value { return fields[field] })
	}
	return d.RestrictionTeam(r, name)
}

var noRestrictions config.Restrictions

// DefaultRestrictions returns the default restrictions of the configuration in force. The result is never nil.
func (d *Desk) DefaultRestrictions() *config.Restrictions {
	if configuration := d.Rulebook().Configuration; configuration != nil {
		return &configuration.Restrictions
	}
	return &noRestrictions
}

// RestrictionTeam returns the one team that a name in config.FileRestrictions refers to, or zero for an empty name.
func (d *Desk) RestrictionTeam(r record.Reader, name string) (record.ID, error) {
	if name == "" {
		return record.ID{}, nil
	}
	var teams []record.ID
	named := d.Referenced(identity.Team, config.FileRestrictions, name)
	for _, id := range slices.Concat(named, d.Having(identity.Team, nil)) {
		team, err := r.Committed(id)
		if err != nil {
			return record.ID{}, err
		}
		if team != nil && !team.Archived && !slices.Contains(teams, id) && d.Refers(team, config.FileRestrictions, name) {
			teams = append(teams, id)
		}
	}
	if len(teams) != 1 {
		return record.ID{}, fault.New(RestrictionTeamUnknown, "desk.DefaultRestriction", i18n.T(
			"desk.restrictionTeamUnknown",
			"This record must be restricted to the team “{{.team}}”, but no team or more than one has that name. "+
				"Ask an administrator to correct the default restrictions in the configuration.",
			"team", name,
		))
	}
	return teams[0], nil
}

// DefaultRestrictionAfterEdit returns the team to which an edit restricts a record by default, for example by choosing a category, or zero.
// before is nil for a new record. Only changed values count, so that a restriction which a member has lifted does not come back.
func (d *Desk) DefaultRestrictionAfterEdit(
	r record.Reader, kind string, before *record.State, edited map[string]record.Value,
) (record.ID, error) {
	if edited[record.FieldRestrictedTo].AsRef() != (record.ID{}) || before != nil && before.RestrictedTo() != (record.ID{}) {
		return record.ID{}, nil
	}
	if before != nil {
		edited = maps.Clone(edited)
		maps.DeleteFunc(edited, func(field string, value record.Value) bool { return before.Shown(field).Equal(value) })
	}
	return d.DefaultRestriction(r, kind, edited)
}

// withDefaultRestriction adds to an edit of a record the restriction that its new values call for, so that it applies offline too.
func (d *Desk) withDefaultRestriction(state *record.State, mutations []record.Mutation) ([]record.Mutation, error) {
	if d.RulesOf(state.Kind).DefaultRestriction == nil {
		return mutations, nil
	}
	team, err := d.DefaultRestrictionAfterEdit(d.Views(), state.Kind, state, ValuesSetBy(mutations)[state.ID])
	if team == (record.ID{}) {
		return mutations, err
	}
	return append(mutations, state.SetMutation(record.FieldRestrictedTo, record.Ref(team))), nil
}

// PredictDefault returns the team to which the configuration would restrict a new or existing record because of the mutations, or nil.
func (d *Desk) PredictDefault(id record.ID, kind string, mutations []record.Mutation) (*record.State, error) {
	if all := d.DefaultRestrictions(); len(all.Kinds)+len(all.Forms)+len(all.Categories) == 0 {
		return nil, nil
	}
	before, err := d.Store().View(id)
	if err != nil {
		return nil, err
	}
	teamID, err := d.DefaultRestrictionAfterEdit(d.Views(), kind, before, ValuesOf(id, mutations))
	if teamID == (record.ID{}) {
		return nil, err
	}
	return d.Store().View(teamID)
}
