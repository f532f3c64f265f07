package service

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
)

// nearSteps is how far apart two assets may be in their relations for changes to them to get in each other's way.
const nearSteps = 2

// SurroundingsOf gives what a change that is done in a span of time, or later, is held against: the other planned ones, the times for maintenance and the
// blackouts, and how assets hang together.
func SurroundingsOf(d *desk.Desk, tables *query.Tables, rules *change.Rules, from time.Time) *change.Surroundings {
	around := &change.Surroundings{Near: impact.MemoizeByID(func(of record.ID) []record.ID { return near(tables, of) })}
	table := tables.For(change.Change)
	underWay := []string{string(workflow.Open), string(workflow.Paused)}
	for _, id := range table.Having(map[string][]string{query.FacetPhase: underWay}) {
		row, listed := table.Row(id)
		if listed && clock.TimeOrZero(table.Date(&row, trait.FieldEnd)).After(from) && !slices.Contains(table.Values(&row, trait.FieldStatus), change.Review) {
			around.Others = append(around.Others, PlannedRow(table, &row))
		}
	}
	around.Windows = WindowsOf(d, tables, rules)
	return around
}

// WindowsOf gives the periods of the configuration, in its order, with the assets that they are for.
func WindowsOf(d *desk.Desk, tables *query.Tables, rules *change.Rules) (windows []change.Window) {
	for i := range rules.Periods {
		period := &rules.Periods[i]
		window := change.Window{Label: period.Label, Blackout: period.Blackout, Times: period.Times}
		if !period.ForAll() {
			window.Fits = impact.MemoizeByID(func(id record.ID) bool { return inPeriod(d, tables, period, id) })
		}
		windows = append(windows, window)
	}
	return windows
}

// PlannedRow reads the schedule of a change from its list row.
func PlannedRow(table *query.Table, row *query.Row) change.Planned {
	planned := change.Planned{
		ID: row.ID, Start: clock.TimeOrZero(table.Date(row, trait.FieldStart)), End: clock.TimeOrZero(table.Date(row, trait.FieldEnd)),
		Emergency: slices.Contains(table.Values(row, change.FieldType), change.Emergency),
	}
	for _, key := range table.Values(row, change.FieldAssets) {
		if id, err := uuid.Parse(key); err == nil {
			planned.Assets = append(planned.Assets, id)
		}
	}
	for _, key := range table.Values(row, change.FieldImplementer) {
		if id, err := uuid.Parse(key); err == nil {
			planned.Implementer = id
		}
	}
	return planned
}

// near gives the assets and services that hang together with one.
func near(tables *query.Tables, of record.ID) []record.ID {
	var all []record.ID
	for _, direction := range []impact.Direction{impact.Breaks, impact.Needs} {
		graph := impact.Walk([]record.ID{of}, direction, tables.Relations, impact.Limits{Steps: nearSteps, Records: impact.RecordsMax})
		for _, node := range graph.Nodes {
			if node.ID != of {
				all = append(all, node.ID)
			}
		}
	}
	return all
}

// inPeriod reports whether an asset is one of those that a period is for.
func inPeriod(d *desk.Desk, tables *query.Tables, period *change.Period, id record.ID) bool {
	table := tables.For(asset.Asset)
	row, listed := table.Row(id)
	if !listed {
		return false
	}
	for _, class := range table.Values(&row, asset.FieldClass) {
		if slices.Contains(period.Classes, class) {
			return true
		}
	}
	shelf := d.Shelf()
	if len(period.Assets) > 0 && d.Refers(shelf.One(id), period.File, period.Assets...) {
		return true
	}
	if len(period.Services) == 0 {
		return false
	}
	graph := impact.Walk([]record.ID{id}, impact.Breaks, tables.Relations, impact.Limits{Steps: impact.DepthMax, Records: impact.RecordsMax})
	return slices.ContainsFunc(graph.Nodes, func(node impact.Node) bool {
		service, here := tables.Row(node.ID)
		return here && service.Kind == catalog.Service && d.Refers(shelf.One(node.ID), period.File, period.Services...)
	})
}
