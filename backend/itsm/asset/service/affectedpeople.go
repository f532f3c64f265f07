package service

import (
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// AffectedPeople returns the ids of the users of everything that fails with an asset or service, and of the requesters of the open
// tickets about those.
func AffectedPeople(v *site.Services, id record.ID) map[string]bool {
	affected := map[string]bool{}
	for _, reached := range impact.Reach([]record.ID{id}, impact.Breaks, relationsWithUplinks(v.Tables)) {
		if row, here := v.Tables.Row(reached); here {
			for _, related := range append(openWorkOn(v, row.Kind, row), row) {
				addPeople(v, affected, &related)
			}
		}
	}
	return affected
}
