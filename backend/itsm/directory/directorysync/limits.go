package directorysync

import (
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/people"
)

// directoryLimits finds the changes of one sync that go beyond the directory's authority.
type directoryLimits struct {
	accessservice.Authority
	records *desk.RecordCache
}

// draftFor returns the start of an edit that concerns a person, which creates them if they are new.
func (l directoryLimits) draftFor(person record.ID) record.Draft {
	draft := record.Draft{Space: record.Organisation, Action: desk.ActionDirectory}
	if l.records.Get(person) == nil {
		draft.Mutations = []record.Mutation{{Op: record.OpCreate, Record: person, Kind: identity.Person}}
	}
	return draft
}

// heldFields returns the fields of an update that the directory may not write.
func (l directoryLimits) heldFields(update people.Update) (fields []string) {
	draft := l.draftFor(update.ID)
	for _, field := range slices.Sorted(maps.Keys(update.Fields)) {
		m := record.Mutation{Op: record.OpSet, Record: update.ID, Field: field, Value: update.Fields[field]}
		draft.Mutations = append(draft.Mutations, m)
	}
	_, held := l.Limit(draft)
	for _, m := range held {
		fields = append(fields, m.Field)
	}
	return fields
}

// holdsGrant reports whether only the directory's authority keeps it from giving or taking a role or team. No confirmation would let it
// demote the last administrator, which applyGroups reports.
func (l directoryLimits) holdsGrant(person *record.State, change people.GrantChange) bool {
	draft := l.draftFor(person.ID)
	_, mutations := change.Mutations(person, l.records.Get(change.Grant.Team()))
	draft.Mutations = append(draft.Mutations, mutations...)
	return !l.Allows(draft) && !fault.Is(l.records.Desk().CheckLocally("connector.holdsGrant", draft), desk.LastAdministrator)
}
