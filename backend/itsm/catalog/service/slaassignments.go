package service

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/itsm/catalog"
)

// SLAAssignments returns one line, with its id and SLA, for each service that names an SLA. Cached report data is recomputed when the
// result changes.
func SLAAssignments(tables *query.Tables) []string {
	var assignments []string
	services := tables.For(catalog.Service)
	for _, id := range services.Matching(nil) {
		if row, listed := services.Row(id); listed && !slices.Contains(services.Values(&row, catalog.FieldSLA), query.None) {
			assignments = append(assignments, fmt.Sprint(id, services.Values(&row, catalog.FieldSLA)))
		}
	}
	return assignments
}
