package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// RestrictionTeamUnknown is the code of a default restriction that names no team, or several.
const RestrictionTeamUnknown fault.Code = "restriction_team_unknown"

// DefaultRestriction returns the team to which the configuration restricts a new record with these fields, or zero. The restriction of a
// whole kind comes before what KindRules.DefaultRestriction finds. It fails if the team cannot be found, so that the record is never saved
// unrestricted. The kind may be organisation-wide (Kind.Shared with trait.Confidential): risks, data breaches, budgets and expenses are.
func (d *Desk) DefaultRestriction(r record.Reader, kind string, fields map[string]record.Value) (team record.ID, err error) {
	restrictions := d.restrictions()
	name := restrictions.Kinds[kind]
	if ofFields := d.RulesOf(kind).DefaultRestriction; name == "" && ofFields != nil {
		name = ofFields(restrictions, func(field string) record.Value { return fields[field] })
	}
	return d.restrictionTeam(r, name)
}

var noRestrictions config.Restrictions

// restrictions returns the default restrictions of the configuration in force. The result is never nil.
func (d *Desk) restrictions() *config.Restrictions {
	if configuration := d.Rulebook().Configuration; configuration != nil {
		return &configuration.Restrictions
	}
	return &noRestrictions
}

// restrictionTeam returns the one team that a name in config.FileRestrictions refers to, or zero for an empty name.
func (d *Desk) restrictionTeam(r record.Reader, name string) (record.ID, error) {
	if name == "" {
		return record.ID{}, nil
	}
	var teams []record.ID
	for _, id := range slices.Concat(d.Referenced(identity.Team, config.FileRestrictions, name), d.Having(identity.Team, nil)) {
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
