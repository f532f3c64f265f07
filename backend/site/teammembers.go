package site

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// shownField returns a record's field as people see it. A team's members include those who belong to it only through their primary team,
// as people from imports and from earlier releases do.
func (se *Services) shownField(state *record.State, name string) record.Field {
	field := state.Fields[name]
	if state.Kind != identity.Team || name != identity.FieldMembers {
		return field
	}
	field.Elements = slices.Clone(field.Elements)
	listed := map[record.ID]bool{}
	for _, member := range state.Refs(name) {
		listed[member] = true
	}
	for _, member := range se.Desk.Records().MembersOf(state.ID) {
		if !listed[member] {
			field.Elements = append(field.Elements, record.Element{Value: record.Ref(member)})
		}
	}
	return field
}

// listedMembers returns, for a list of people, the members that each team lists, so that the filter by team and its counts cover all of a
// person's teams. It returns nil for other kinds.
func (se *Services) listedMembers(kind string) *query.FurtherKeys {
	if kind != identity.Person {
		return nil
	}
	further := &query.FurtherKeys{Facet: identity.FieldTeam, Records: map[string][]record.ID{}}
	for _, team := range se.Desk.Records().Find(identity.Team, nil) {
		further.Records[team.ID.String()] = team.Refs(identity.FieldMembers)
	}
	return further
}
