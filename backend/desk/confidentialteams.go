package desk

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// protectConfidentialTeams refuses a person's edit or import that changes who belongs to a confidential team, or that team's lead, name or
// archiving, unless its author may grant roles or is the team's lead. roles are the author's. It also refuses to write the fields in which
// the system records who has access.
func (d Permissions) protectConfidentialTeams(
	r record.Reader, author record.ID, roles []string, action string, mutations []record.Mutation,
) (*record.Reason, error) {
	records, mayGrant, created := d.RecordsFrom(r), d.includesAdministrator(roles), map[record.ID]string{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			created[m.Record] = m.Kind
		}
		restores := action == ActionImport && (created[m.Record] != "" || mayGrant && (m.Op == record.OpAdd || m.Value.AsFlag()))
		if (setsField(m, identity.FieldHoldsRestricted) || setsField(m, identity.FieldDirectoryGrants)) && !restores {
			return Forbidden(i18n.T("desk.accessFieldBySystem", "This field is maintained by the sync nodes and cannot be edited.")), nil
		}
		if mayGrant {
			continue
		}
		for _, team := range teamsAffectedBy(records, m, created[m.Record]) {
			if identity.IsConfidential(team) && team.Ref(identity.FieldLead) != author {
				return Forbidden(i18n.T(
					"desk.confidentialTeam",
					"The team “{{.team}}” has restricted records. Only its lead or a person who may grant roles can change its members, lead or name, or archive it. Ask one of them.",
					"team", team.Text(identity.FieldTitle),
				)), nil
			}
		}
	}
	return nil, records.Err()
}

// teamsAffectedBy returns the teams whose members, lead, name or existence a mutation may change; some may be nil. createdKind is the kind
// of the mutation's record if the same edit creates it.
func teamsAffectedBy(records *RecordCache, m *record.Mutation, createdKind string) (teams []*record.State) {
	wholeRecord := m.Op == record.OpArchive || m.Op == record.OpRestore || m.Op.Redacts()
	guarded := []string{identity.FieldMembers, identity.FieldLead, identity.FieldTitle, record.FieldArchived}
	if wholeRecord || slices.ContainsFunc(guarded, func(field string) bool { return setsField(m, field) }) {
		teams = append(teams, records.Get(m.Record))
	}
	if !setsField(m, identity.FieldTeam) {
		return teams
	}
	person := records.Get(m.Record)
	if createdKind != identity.Person && (person == nil || person.Kind != identity.Person) {
		return teams
	}
	for _, pair := range append(slices.Clip(m.With), record.Pair{Field: m.Field, Value: m.Value}) {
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
