package desk

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// guardConfidentialTeams refuses to change who belongs to a confidential team, or that team's lead, name or archiving, unless the
// responsible person may grant roles or is the team's lead. It also keeps people from writing the fields in which the system records who
// has access.
func guardConfidentialTeams(c *GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Writes(identity.FieldHoldsRestricted) || m.Writes(identity.FieldDirectoryGrants) {
			restores := c.Action == ActionImport &&
				(c.Existing(m.Record) == nil || c.IsAdministrator && (m.Op == record.OpAdd || m.Value.AsFlag()))
			if !restores && !c.IsAutomated {
				message := i18n.T("desk.accessFieldBySystem", "This field is maintained by the sync nodes and cannot be edited.")
				return Forbidden(message), nil
			}
		}
		if c.IsAdministrator {
			continue
		}
		for _, team := range teamsAffectedBy(c.Records, m, c.KindOf(m.Record)) {
			if identity.IsConfidential(team) && (team.Ref(identity.FieldLead) != c.Author || IsInactive(c.Reader, c.Author)) {
				return Forbidden(i18n.T(
					"desk.confidentialTeam",
					"The team “{{.team}}” has restricted records. Only its lead or a person who may grant roles can change its members, lead or name, or archive it. Ask one of them.",
					"team", team.Text(identity.FieldTitle),
				)), nil
			}
		}
	}
	return nil, nil
}

// teamsAffectedBy returns the teams whose members, lead, name or existence a mutation may change; some may be nil. kind is that of
// the mutation's record.
func teamsAffectedBy(records *RecordCache, m *record.Mutation, kind string) (teams []*record.State) {
	wholeRecord := m.Op == record.OpArchive || m.Op == record.OpRestore || m.Op.Redacts()
	guarded := []string{identity.FieldMembers, identity.FieldLead, identity.FieldTitle, record.FieldArchived}
	if wholeRecord || m.Writes(guarded...) {
		teams = append(teams, records.Get(m.Record))
	}
	if kind != identity.Person || !m.Writes(identity.FieldTeam) {
		return teams
	}
	person := records.Get(m.Record)
	for _, pair := range m.Pairs() {
		if pair.Field != identity.FieldTeam {
			continue
		}
		joined := pair.Value.AsRef()
		if team := records.Get(joined); team != nil && (person == nil || !identity.BelongsTo(person, team)) {
			teams = append(teams, team)
		}
		for _, left := range primaryTeams(person) {
			if left != joined {
				teams = append(teams, records.Get(left))
			}
		}
	}
	return teams
}
