package service

import (
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/projection"
)

// Lists returns what tickets add to the lists.
func Lists() projection.Module {
	return projection.Module{
		SharedTables: [][]string{{ticket.Incident, ticket.Request}},
		Related:      mergeTargets, Dependents: openTicketsOfService, SyncFirst: ticketsToSyncFirst,
	}
}

// openTicketsOfService returns the open tickets of a service, because the service's SLA determines when they are due.
// It returns nil for a record of any other kind.
func openTicketsOfService(tables *query.Tables, service *record.State) []record.ID {
	if service.Kind != catalog.Service {
		return nil
	}
	wanted := map[string][]string{trait.FieldService: {service.ID.String()}, query.FacetPhase: {string(workflow.Open)}}
	return tables.For(ticket.Incident).Matching(wanted)
}

// mergeTargets returns the tickets into which the changed ones are merged, or were until now. Their pages show the comments of all merged
// tickets, and whether their own merge is valid can depend on the others.
func mergeTargets(tables *query.Tables, changed []*record.State) []record.ID {
	var found []record.ID
	var follow func(id record.ID)
	note := func(into record.ID) {
		if into != (record.ID{}) && !slices.Contains(found, into) {
			found = append(found, into)
			follow(into)
		}
	}
	follow = func(id record.ID) { note(listedMergeTarget(tables, id)) }
	for _, state := range changed {
		if ticket.IsTicket(state.Kind) && state.Changed.Edit != state.Created.Edit {
			note(state.Shown(ticket.FieldMergedInto).AsRef())
			follow(state.ID)
		}
	}
	return found
}

// listedMergeTarget returns the ticket into which the lists last showed a ticket as merged, or the zero id.
func listedMergeTarget(tables *query.Tables, id record.ID) record.ID {
	table := tables.For(ticket.Incident)
	row, listed := table.Row(id)
	if !listed {
		return record.ID{}
	}
	return site.ListedRef(table, &row, ticket.FieldMergedInto)
}
