package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/site"
)

// LastMeterReading is what a form compares a new meter reading with.
type LastMeterReading struct {
	Reading     int64 `json:"reading"`
	MaxIncrease int64 `json:"maxIncrease" doc:"a form asks for confirmation of a larger increase, and of any decrease"`
}

// InspectionMeter is the meter of an inspection's asset.
type InspectionMeter struct {
	Last *LastMeterReading `json:"last,omitempty" doc:"missing if the plan has no meter interval, or the meter was never read"`
}

// GetInspectionMeter returns the last reading of the meter that an inspection's form asks for.
func GetInspectionMeter(_ context.Context, r *site.ReadContext, state *record.State) (InspectionMeter, error) {
	p := newPlanner(r.Cache, r.Tables, r.AsOf)
	return InspectionMeter{p.lastMeterReading(state.Ref(maintenance.FieldPlan), state.Ref(maintenance.FieldAsset))}, nil
}

// carriedOut returns the inspections of an asset that have results, the newest first.
func (p *planner) carriedOut(of record.ID) []query.Row {
	rows := rowsOf(p.inspections, p.inspections.Matching(map[string][]string{maintenance.FieldAsset: {of.String()}}))
	rows = slices.DeleteFunc(rows, func(row query.Row) bool { return p.inspections.Date(&row, maintenance.FieldInspectedAt) == 0 })
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Compare(p.inspections.Date(&b, maintenance.FieldInspectedAt), p.inspections.Date(&a, maintenance.FieldInspectedAt))
	})
	return rows
}

// lastInspected returns when an asset was last inspected under a plan, or zero.
func (p *planner) lastInspected(plan, of record.ID) time.Time {
	for _, row := range p.carriedOut(of) {
		if p.ref(&row, maintenance.FieldPlan) == plan {
			return p.inspections.Date(&row, maintenance.FieldInspectedAt).Time()
		}
	}
	return time.Time{}
}

// lastMeterReading returns the newest reading of an asset's meter, under whichever plan it was taken. It returns nil if there is none,
// or if this plan does not ask for one.
func (p *planner) lastMeterReading(planID, assetID record.ID) *LastMeterReading {
	plan := p.records.Get(planID)
	if !hasMeter(plan) {
		return nil
	}
	reading, readAt := p.meterOf(assetID, p.carriedOut(assetID))
	if readAt.IsZero() {
		return nil
	}
	return &LastMeterReading{reading, maintenance.PlausibleIntervals * plan.Integer(maintenance.FieldMeterInterval)}
}

// correctedMeter returns the reading of an asset's latest inspection, unless one that was entered on the asset corrects it. inspections
// are the asset's own, under any plan.
func (p *planner) correctedMeter(plan *record.State, of record.ID, latest *maintenance.Visit, inspections []query.Row) int64 {
	state := p.records.Get(of)
	if state == nil || state.Origin(asset.FieldMeter).When().Time().Before(latest.Ended) {
		return latest.Meter
	}
	var previous *int64
	var previousAt time.Time
	note := func(reading record.Value, at time.Time) {
		if len(reading) > 0 && at.Before(latest.Ended) && !at.Before(previousAt) {
			previous, previousAt = new(reading.AsInteger()), at
		}
	}
	for i := range inspections {
		if at, earlier := p.inspections.Date(&inspections[i], maintenance.FieldInspectedAt), p.records.Get(inspections[i].ID); at != 0 &&
			earlier != nil {
			note(earlier.Shown(asset.FieldMeter), at.Time())
		}
	}
	history, err := p.records.Desk().AppliedHistory(of)
	p.records.Fail(err)
	var later []maintenance.MeterReading
	for _, row := range history {
		if row.Field != asset.FieldMeter || len(row.To) == 0 {
			continue
		}
		if note(row.To, row.At.Time()); !row.At.Time().Before(latest.Ended) {
			later = append(later, maintenance.MeterReading{Value: row.To.AsInteger(), At: row.At.Time()})
		}
	}
	inspected := maintenance.MeterReading{Value: latest.Meter, At: latest.Ended}
	return maintenance.CorrectedMeter(previous, inspected, later, plan.Integer(maintenance.FieldMeterInterval))
}
