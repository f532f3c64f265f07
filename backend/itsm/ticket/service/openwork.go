package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/task"
)

// maxWorkPerKind limits the tickets or tasks whose links are read.
const maxWorkPerKind = 200

// LinkedToOpenWork returns the records of a kind that are linked with a person's newest unresolved tickets and tasks, or with the records
// that those tasks belong to. They come oldest first.
func LinkedToOpenWork(records *desk.RecordCache, person record.ID, kind string) []*record.State {
	assigned := map[string][]string{
		trait.FieldAssignee: {person.String()}, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)},
	}
	var linked []record.ID
	for _, workKind := range []string{ticket.Incident, ticket.Request, task.Task} {
		work := records.Find(workKind, assigned)
		for _, state := range work[max(len(work)-maxWorkPerKind, 0):] {
			linked = append(linked, records.LinkedAs("", state.ID)...)
			linked = append(linked, records.LinkedAs("", state.Ref(task.FieldFor))...)
		}
	}
	return slices.Compact(records.OfKind(kind, linked))
}
