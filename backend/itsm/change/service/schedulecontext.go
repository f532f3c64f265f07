package service

import (
	"cmp"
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

// conflictDistance is the largest number of relations between two assets at which changes to them conflict.
const conflictDistance = 2

// scheduleContextOf returns what a change is checked against for schedule conflicts: the open or paused changes that end after from and
// are not in review yet, the maintenance windows and blackouts, and the relations between assets.
func scheduleContextOf(d *desk.Desk, tables *query.Tables, rules *change.Rules, from time.Time) *change.Schedule {
	schedule := &change.Schedule{RelatedAssets: impact.MemoizeByID(func(of record.ID) []record.ID { return relatedItems(tables, of) })}
	table := tables.For(change.Change)
	underWay := []string{string(workflow.Open), string(workflow.Paused)}
	for _, id := range table.Matching(map[string][]string{query.FacetPhase: underWay}) {
		row, listed := table.Row(id)
		if listed && clock.TimeOrZero(table.Date(&row, trait.FieldEnd)).After(from) &&
			!slices.Contains(table.Values(&row, trait.FieldStatus), change.Review) {
			schedule.Others = append(schedule.Others, PlannedRow(table, &row))
		}
	}
	schedule.Windows = WindowsOf(d, tables, rules)
	return schedule
}

// WindowsOf returns the configured maintenance windows and blackouts, in order, each with a test for the assets that it applies to.
func WindowsOf(d *desk.Desk, tables *query.Tables, rules *change.Rules) (windows []change.Window) {
	for i := range rules.Periods {
		period := &rules.Periods[i]
		window := change.Window{Label: period.Label, Blackout: period.Blackout, Times: period.Times}
		if !period.AppliesToAll() {
			window.AssetFilter = impact.MemoizeByID(func(id record.ID) bool { return periodAppliesTo(d, tables, period, id) })
		}
		if len(period.Sites) > 0 {
			window.SiteFilter = func(code string) bool { return d.IsAmongSites(code, period.File, period.Sites) }
			window.SiteOf = func(id record.ID) string {
				row, _ := tables.Row(id)
				return row.Space.Site()
			}
		}
		windows = append(windows, window)
	}
	return windows
}

// PlannedRow reads the schedule of a change from its list row.
func PlannedRow(table *query.Table, row *query.Row) change.Planned {
	planned := change.Planned{
		ID: row.ID, Start: clock.TimeOrZero(table.Date(row, trait.FieldStart)), End: clock.TimeOrZero(table.Date(row, trait.FieldEnd)),
		Emergency: slices.Contains(table.Values(row, change.FieldType), change.Emergency), Site: row.Space.Site(),
	}
	refs := func(field string) (ids []record.ID) {
		for _, key := range table.Values(row, field) {
			if id, err := uuid.Parse(key); err == nil {
				ids = append(ids, id)
			}
		}
		return ids
	}
	planned.Assets, planned.Services = refs(change.FieldAssets), refs(change.FieldServices)
	planned.Implementer = cmp.Or(refs(change.FieldImplementer)...)
	return planned
}

// relatedItems returns the assets and services within conflictDistance relations of an item, both its dependants and its dependencies.
func relatedItems(tables *query.Tables, item record.ID) []record.ID {
	var all []record.ID
	for _, direction := range []impact.Direction{impact.Breaks, impact.Needs} {
		graph := impact.Walk([]record.ID{item}, direction, tables.Relations, impact.Limits{
			Steps: conflictDistance, Records: impact.RecordsMax,
		})
		for _, node := range graph.Nodes {
			if node.ID != item {
				all = append(all, node.ID)
			}
		}
	}
	return all
}

// periodAppliesTo reports whether a maintenance window or blackout applies to an asset or a service: by its class, its name, or a service
// that depends on it.
func periodAppliesTo(d *desk.Desk, tables *query.Tables, period *change.Period, id record.ID) bool {
	table, records := tables.For(asset.Asset), d.Records()
	if row, isAsset := table.Row(id); isAsset && (slices.Contains(period.Classes, cmp.Or(table.Values(&row, asset.FieldClass)...)) ||
		len(period.Assets) > 0 && d.Refers(records.Get(id), period.File, period.Assets...)) {
		return true
	}
	if len(period.Services) == 0 {
		return false
	}
	graph := impact.Walk([]record.ID{id}, impact.Breaks, tables.Relations, impact.Limits{
		Steps: impact.DepthMax, Records: impact.RecordsMax,
	})
	return slices.ContainsFunc(graph.Nodes, func(node impact.Node) bool {
		service, here := tables.Row(node.ID)
		return here && service.Kind == catalog.Service && d.Refers(records.Get(node.ID), period.File, period.Services...)
	})
}
