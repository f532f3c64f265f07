package identity

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// FieldDirectoryGrants is the set of what directory groups have given: a person's role keys, or the ids of a team's members. Only the
// system writes it.
const FieldDirectoryGrants = "directory_grants"

// directoryGrantsField defines FieldDirectoryGrants.
func directoryGrantsField() record.Definition {
	return record.Definition{Name: FieldDirectoryGrants, Label: "Granted by directory groups", Rule: record.RuleSet, Type: record.TypeText}
}

// Grant names a role or the membership of a team.
type Grant string

const roleGrantPrefix, teamGrantPrefix = "role:", "team:"

// RoleGrant returns the grant of the role with a key.
func RoleGrant(key string) Grant { return Grant(roleGrantPrefix + key) }

// TeamGrant returns the grant of a team's membership.
func TeamGrant(team record.ID) Grant { return Grant(teamGrantPrefix + team.String()) }

// Role returns the key of the granted role, or "" if the grant is not of a role.
func (g Grant) Role() string {
	if key, isRole := strings.CutPrefix(string(g), roleGrantPrefix); isRole {
		return key
	}
	return ""
}

// Team returns the granted team, or zero if the grant is not of a team.
func (g Grant) Team() record.ID {
	text, isTeam := strings.CutPrefix(string(g), teamGrantPrefix)
	if id, err := uuid.Parse(text); isTeam && err == nil {
		return id
	}
	return record.ID{}
}

// Storage returns where a person's grant is stored: the record, which is person or team, its set, and the element. marker is the element
// of that record's FieldDirectoryGrants. team is the granted team's record, and may be nil.
func (g Grant) Storage(person, team *record.State) (holder *record.State, field string, element, marker record.Value) {
	if role := g.Role(); role != "" {
		return person, FieldRoles, record.Text(role), record.Text(role)
	}
	return team, FieldMembers, record.Ref(person.ID), record.Text(person.ID.String())
}

// Origins returns the edits by which a person has a role or is listed in a team, split into those of the directory sync and all others.
// The sync adds the marker in the edit that gives the grant, so the two elements share that edit's id.
func (g Grant) Origins(person, team *record.State) (directory, manual []record.EditID) {
	holder, field, element, marker := g.Storage(person, team)
	given, synced := addsOf(holder, field, element), addsOf(holder, FieldDirectoryGrants, marker)
	for _, edit := range given {
		if slices.Contains(synced, edit) {
			directory = append(directory, edit)
		} else {
			manual = append(manual, edit)
		}
	}
	return directory, manual
}

// addsOf returns the edits that put a value into a set of a record, which may be nil.
func addsOf(state *record.State, field string, value record.Value) []record.EditID {
	if state == nil {
		return nil
	}
	for _, element := range state.Fields[field].Elements {
		if element.Value.Equal(value) {
			return element.Adds
		}
	}
	return nil
}
