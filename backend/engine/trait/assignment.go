package trait

import (
	"slices"

	"holdfast/backend/engine/record"
)

// FieldAssignmentLog lists a ticket's automatic assignments with their reasons. Each entry is added by the edit that sets the assignee.
const FieldAssignmentLog = "assignment_log"

// AutomaticAssignment returns the log entry that gave a record its assignee. It reports false if there is no assignee, or if a person or
// an automation rule chose them.
func AutomaticAssignment(state *record.State) (record.Item, bool) {
	log, edit := state.Fields[FieldAssignmentLog].Items, state.Origin(FieldAssignee).Edit
	at := slices.IndexFunc(log, func(entry record.Item) bool { return entry.Edit == edit })
	if at < 0 {
		return record.Item{}, false
	}
	return log[at], true
}
