package service

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

var unfinishedPhases = []string{string(workflow.Open), string(workflow.Paused)}

// planner relates plans to their assets and inspections. It works on list rows where it can, because a plan may cover thousands.
type planner struct {
	records             *desk.RecordCache
	assets, inspections *query.Table
	now                 time.Time
	schedules           map[[2]string]*maintenance.Schedule // by plan and site
}

func newPlanner(records *desk.RecordCache, tables *query.Tables, now time.Time) *planner {
	return &planner{records, tables.For(asset.Asset), tables.For(maintenance.KindInspection), now, map[[2]string]*maintenance.Schedule{}}
}

func isActive(plan *record.State) bool {
	return plan != nil && !plan.Archived && plan.Text(trait.FieldStatus) == maintenance.Active
}

// rowsOf returns the rows of those records that a table lists.
func rowsOf(table *query.Table, ids []record.ID) (rows []query.Row) {
	for _, id := range ids {
		if row, isListed := table.Row(id); isListed {
			rows = append(rows, row)
		}
	}
	return rows
}

func hasValue(table *query.Table, row *query.Row, facet string, keys ...string) bool {
	return slices.ContainsFunc(table.Values(row, facet), func(key string) bool { return slices.Contains(keys, key) })
}

// classesOf returns the class of a plan with its subclasses.
func (p *planner) classesOf(plan *record.State) []string {
	return desk.Memoise(p.records, planClasses(plan.ID), func() []string {
		return asset.WithSubclasses(assetconfig.Classes(p.records.Desk().Rulebook().Configuration), plan.Text(asset.FieldClass))
	})
}

type planClasses record.ID

// isInScope reports whether an asset is at the plan's site, has been delivered, and has not been retired or moved away.
func (p *planner) isInScope(plan *record.State, row *query.Row) bool {
	only := plan.Ref(maintenance.FieldSite)
	if at := p.records.Get(only); only != (record.ID{}) && (at == nil || at.Text(identity.FieldCode) != row.Space.Site()) {
		return false
	}
	return hasValue(p.assets, row, query.FacetPhase, unfinishedPhases...) && !hasValue(p.assets, row, trait.FieldStatus, asset.Ordered)
}

func (p *planner) covers(plan *record.State, row *query.Row) bool {
	isNamed := slices.Contains(plan.Refs(trait.FieldAssets), row.ID) || hasValue(p.assets, row, asset.FieldClass, p.classesOf(plan)...)
	return isNamed && p.isInScope(plan, row)
}

// covered returns the assets to which a plan applies, whatever its status.
func (p *planner) covered(plan *record.State) []query.Row {
	ids := map[record.ID]bool{}
	named := plan.Refs(trait.FieldAssets)
	if classes := p.classesOf(plan); len(classes) > 0 {
		named = append(named, p.assets.Matching(map[string][]string{asset.FieldClass: classes})...)
	}
	for _, id := range named {
		ids[id] = true
	}
	sorted := slices.SortedFunc(maps.Keys(ids), compareIDs)
	return slices.DeleteFunc(rowsOf(p.assets, sorted), func(row query.Row) bool { return !p.isInScope(plan, &row) })
}

func (p *planner) scheduleAt(plan *record.State, space record.Space) *maintenance.Schedule {
	key := [2]string{plan.ID.String(), space.Site()}
	if p.schedules[key] == nil {
		schedule := maintenance.ScheduleOf(plan, p.now, p.records.ZoneOf(space))
		p.schedules[key] = &schedule
	}
	return p.schedules[key]
}

// day returns a date-only field of an inspection, or zero.
func (p *planner) day(row *query.Row, field string) sla.Date {
	if at := p.inspections.Date(row, field); at != 0 {
		return sla.DateFromStored(at.Time(), p.records.ZoneOf(row.Space))
	}
	return sla.Date{}
}

func (p *planner) isOpen(row *query.Row) bool {
	return hasValue(p.inspections, row, query.FacetPhase, unfinishedPhases...)
}

func (p *planner) ref(row *query.Row, field string) record.ID {
	return site.ListedRef(p.inspections, row, field)
}

// inspectionsByAsset returns the rows of the inspections that match.
func (p *planner) inspectionsByAsset(wanted map[string][]string) map[record.ID][]query.Row {
	byAsset := map[record.ID][]query.Row{}
	for _, row := range rowsOf(p.inspections, p.inspections.Matching(wanted)) {
		of := p.ref(&row, maintenance.FieldAsset)
		byAsset[of] = append(byAsset[of], row)
	}
	return byAsset
}

func hasMeter(plan *record.State) bool {
	return plan != nil && plan.Integer(maintenance.FieldMeterInterval) > 0
}

// subject describes an asset to a plan's schedule. inspections are the asset's own, under any plan.
func (p *planner) subject(plan *record.State, of *query.Row, inspections []query.Row) *maintenance.Subject {
	zone := p.records.ZoneOf(of.Space)
	subject := &maintenance.Subject{Asset: of.ID}
	if of.Created > plan.Created.When() {
		subject.AddedOn = sla.DateOf(of.Created.Time().In(zone))
	}
	var latest *maintenance.Visit
	for i := range inspections {
		if p.ref(&inspections[i], maintenance.FieldPlan) != plan.ID {
			continue
		}
		visit := p.visit(&inspections[i], zone)
		if subject.Visits = append(subject.Visits, visit); visit.IsDone && (latest == nil || visit.Ended.After(latest.Ended)) {
			latest = &visit
		}
	}
	if !hasMeter(plan) {
		return subject
	}
	reading, readAt := p.meterOf(of.ID, inspections)
	subject.Meter, subject.ReadOn = reading, sla.DateOf(readAt.In(zone))
	for i := range subject.Visits {
		visit := &subject.Visits[i]
		isLatest := latest != nil && visit.ID == latest.ID
		if (isLatest || !visit.IsDone && visit.Trigger == maintenance.ByMeter) && p.records.Get(visit.ID) != nil {
			visit.Meter = p.records.Get(visit.ID).Integer(asset.FieldMeter)
		}
		if isLatest {
			visit.Meter = p.correctedMeter(plan, of.ID, visit, inspections)
		}
	}
	return subject
}

// meterOf returns the newest reading of an asset's one meter: its own, or that of an inspection under any plan.
func (p *planner) meterOf(of record.ID, inspections []query.Row) (reading int64, at time.Time) {
	if state := p.records.Get(of); state != nil {
		reading, at = asset.MeterOf(state)
	}
	var newest record.ID
	newestAt := at
	for i := range inspections {
		row := &inspections[i]
		ended := p.inspections.Date(row, maintenance.FieldInspectedAt)
		if ended != 0 && !ended.Time().Before(newestAt) && hasMeter(p.records.Get(p.ref(row, maintenance.FieldPlan))) {
			newest, newestAt = row.ID, ended.Time()
		}
	}
	if state := p.records.Get(newest); state != nil && len(state.Shown(asset.FieldMeter)) > 0 {
		return state.Integer(asset.FieldMeter), newestAt
	}
	return reading, at
}

func (p *planner) visit(row *query.Row, zone *time.Location) maintenance.Visit {
	visit := maintenance.Visit{ID: row.ID, Planned: p.day(row, maintenance.FieldPlannedOn), IsOpen: p.isOpen(row)}
	if triggers := p.inspections.Values(row, maintenance.FieldTrigger); len(triggers) > 0 && triggers[0] != query.None {
		visit.Trigger = triggers[0]
	}
	if at := p.inspections.Date(row, maintenance.FieldInspectedAt); at != 0 && !visit.IsOpen {
		visit.IsDone, visit.Ended = true, at.Time().In(zone)
	} else if !visit.IsOpen {
		if state := p.records.Get(row.ID); state != nil && !maintenance.IsWithdrawn(state) {
			visit.IsSkipped, visit.Ended = true, state.Origin(trait.FieldStatus).When().Time().In(zone)
		}
	}
	return visit
}
