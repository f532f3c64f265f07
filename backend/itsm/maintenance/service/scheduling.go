package service

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/scheduler"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// actionSchedule creates, cancels, reopens, reassigns or moves an inspection as its plan demands.
const actionSchedule = "schedule_inspection"

// SchedulingJob names the job that keeps the open inspections in line with the plans.
const SchedulingJob = "maintenance-plans"

// Jobs returns the area's background work.
func Jobs() []scheduler.Job {
	return []scheduler.Job{{
		Name: SchedulingJob, Label: i18n.T("maintenance.job", "Scheduling inspections"), Interval: time.Minute, AtStart: true,
		Run: scheduleInspections, OnChange: scheduleEditedPlans, Debounce: time.Second,
	}}
}

// schedulingInputs is everything on which a run depends. Days begin on a quarter of an hour in every time zone.
type schedulingInputs struct {
	plans, assets, inspections query.Version
	rules                      *desk.Rulebook
	quarter                    int64
}

// lastScheduling holds the inputs of the last successful run, which need not be repeated.
type lastScheduling struct {
	sync.Mutex
	inputs schedulingInputs
}

// scheduleEditedPlans lets somebody who activates a plan see its inspections without waiting for the next minute.
func scheduleEditedPlans(ctx context.Context, env *scheduler.Env) error {
	last := scheduler.State[lastScheduling](env)
	last.Lock()
	isEdited := last.inputs.plans != env.Tables.For(maintenance.KindPlan).Version()
	last.Unlock()
	if !isEdited {
		return nil
	}
	return scheduleInspections(ctx, env)
}

// scheduleInspections compares the inspections that should be open with those that are. It keeps no progress, so any leader continues.
func scheduleInspections(ctx context.Context, env *scheduler.Env) error {
	last := scheduler.State[lastScheduling](env)
	last.Lock()
	defer last.Unlock()
	env.CatchUp(ctx)
	plans := env.Tables.For(maintenance.KindPlan)
	if plans.Len() == 0 && env.Tables.For(maintenance.KindInspection).Len() == 0 {
		return nil
	}
	p := newPlanner(env.Desk.Records(), env.Tables, env.Now())
	inputs := schedulingInputs{plans.Version(), p.assets.Version(), p.inspections.Version(), env.Rulebook(), p.now.Unix() / 900}
	if inputs == last.inputs {
		return nil
	}
	run := schedulingRun{p, env.Proposals(), p.inspectionsByAsset(nil), map[record.ID]bool{}}
	for _, plan := range p.records.Find(maintenance.KindPlan, map[string][]string{trait.FieldStatus: {maintenance.Active}}) {
		if err := run.schedulePlan(ctx, plan); err != nil {
			return err
		}
	}
	if err := p.records.Err(); err != nil { // an unreadable plan must not cancel its inspections
		return err
	}
	err := errors.Join(run.withdrawUnwanted(ctx), run.proposals.Send(ctx), p.records.Err())
	if err == nil {
		last.inputs = inputs
	}
	return err
}

type schedulingRun struct {
	*planner
	proposals *scheduler.Proposals
	byAsset   map[record.ID][]query.Row
	wanted    map[record.ID]bool
}

func (r *schedulingRun) schedulePlan(ctx context.Context, plan *record.State) error {
	for _, of := range r.covered(plan) {
		subject := r.subject(plan, &of, r.byAsset[of.ID])
		for _, slot := range r.scheduleAt(plan, of.Space).Slots(subject) {
			r.wanted[slot.ID] = true
			mutations, err := r.fill(plan, &of, slot, subject.Meter)
			if err == nil && len(mutations) > 0 {
				space := of.Space
				if mutations[0].Op != record.OpCreate {
					space = r.records.Get(slot.ID).Space
				}
				err = r.proposals.Add(ctx, desk.SystemDraft(space, actionSchedule, mutations))
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// staffing returns who should inspect an asset. Without a team in the plan, it is the asset's.
func (r *schedulingRun) staffing(plan *record.State, of *query.Row) map[string]record.ID {
	return map[string]record.ID{
		trait.FieldAssignee: r.ifInUse(plan.Ref(trait.FieldAssignee)),
		trait.FieldTeam:     cmp.Or(r.ifInUse(plan.Ref(trait.FieldTeam)), r.ifInUse(site.ListedRef(r.assets, of, trait.FieldTeam))),
	}
}

type usableRecord record.ID

// ifInUse returns the id of a team or person, or zero if they are archived or inactive.
func (r *schedulingRun) ifInUse(id record.ID) record.ID {
	return desk.Memoise(r.records, usableRecord(id), func() record.ID {
		if state := r.records.Get(id); state == nil || state.Archived || state.Kind == identity.Person && !identity.IsActive(state) {
			return record.ID{}
		}
		return id
	})
}

// fill returns the mutations that give a slot its open inspection.
func (r *schedulingRun) fill(plan *record.State, of *query.Row, slot maintenance.Slot, meter int64) ([]record.Mutation, error) {
	staffing := r.staffing(plan, of)
	if row, isListed := r.inspections.Row(slot.ID); isListed && r.isOpen(&row) {
		return append(r.restaff(&row, staffing), r.redate(&row, slot)...), nil
	}
	fields := map[string]record.Value{
		trait.FieldDueOn: r.dayValue(of.Space, slot.Due), maintenance.FieldPlannedOn: r.dayValue(of.Space, slot.Planned),
	}
	if slot.Trigger == maintenance.ByMeter {
		fields[asset.FieldMeter] = record.Integer(meter)
	}
	switch state := r.records.Get(slot.ID); {
	case state == nil:
	case exists(state) && state.Archived && slot.Trigger == maintenance.ByMeter: // it would otherwise hold up all later ones
		restoration := record.Mutation{Op: record.OpRestore, Record: state.ID}
		state.FillSeen(&restoration)
		return []record.Mutation{restoration}, nil
	case !state.Archived && maintenance.IsWithdrawn(state):
		fields[trait.FieldCancelReason] = nil
		return []record.Mutation{transition(state, maintenance.Open, fields)}, nil
	default:
		return nil, nil
	}
	for field, id := range staffing {
		fields[field] = record.Ref(id)
	}
	fields[trait.FieldTitle] = record.Text(plan.Text(trait.FieldTitle) + ": " + of.Title)
	fields[maintenance.FieldPlan], fields[maintenance.FieldAsset] = record.Ref(plan.ID), record.Ref(of.ID)
	fields[maintenance.FieldTrigger] = record.Text(slot.Trigger)
	if of.Space.IsRestricted() {
		state := r.records.Get(of.ID)
		if state == nil || state.IsInTransit() {
			return nil, nil
		}
		fields[record.FieldRestrictedTo] = record.Ref(state.RestrictedTo())
	}
	draft, _, err := r.records.Desk().CreationDraft(
		desk.Actor{Site: of.Space.Site()}, desk.Creation{ID: slot.ID, Kind: maintenance.KindInspection, Fields: fields},
	)
	return draft.Mutations, err
}

// restaff passes a change of the plan's team or assignee on to an open inspection, unless somebody or a rule has assigned that.
func (r *schedulingRun) restaff(row *query.Row, staffing map[string]record.ID) (mutations []record.Mutation) {
	for _, field := range []string{trait.FieldAssignee, trait.FieldTeam} {
		if r.ref(row, field) == staffing[field] {
			continue
		}
		state := r.records.Get(row.ID)
		if state == nil || state.Ref(field) == staffing[field] {
			continue
		}
		if r.isAsScheduled(state, field) {
			mutations = append(mutations, state.SetMutation(field, record.Ref(staffing[field])))
		}
	}
	return mutations
}

// redate brings an open inspection forward when its meter reaches the interval, and back when that reading is corrected. A due date that
// somebody or a rule has moved stays.
func (r *schedulingRun) redate(row *query.Row, slot maintenance.Slot) []record.Mutation {
	if slot.Trigger != maintenance.ByMeter || r.day(row, maintenance.FieldPlannedOn).IsZero() == slot.Planned.IsZero() {
		return nil
	}
	state := r.records.Get(row.ID)
	if state == nil || state.Time(maintenance.FieldPlannedOn).IsZero() == slot.Planned.IsZero() {
		return nil
	}
	mutations := []record.Mutation{state.SetMutation(maintenance.FieldPlannedOn, r.dayValue(row.Space, slot.Planned))}
	if (slot.Planned.IsZero() || slot.Due.Before(r.day(row, trait.FieldDueOn))) && r.isAsScheduled(state, trait.FieldDueOn) {
		mutations = append(mutations, state.SetMutation(trait.FieldDueOn, r.dayValue(row.Space, slot.Due)))
	}
	return mutations
}

// dayValue returns the value of a date-only field, which is empty for the zero day.
func (r *schedulingRun) dayValue(space record.Space, day sla.Date) record.Value {
	if day.IsZero() {
		return nil
	}
	return record.Instant(clock.At(day.Stored(r.records.ZoneOf(space))))
}

// isAsScheduled reports whether nobody but the plan has set a field of an inspection.
func (r *schedulingRun) isAsScheduled(state *record.State, field string) bool {
	by := state.Origin(field).Edit
	if by.IsZero() || by == state.Created.Edit {
		return true
	}
	history, _ := r.records.Desk().History(state.ID) // without it, the value stays
	return slices.ContainsFunc(history, func(row record.Change) bool { return row.Edit == by && row.Action == actionSchedule })
}

// withdrawUnwanted cancels the open inspections that a plan has created and no longer calls for.
func (r *schedulingRun) withdrawUnwanted(ctx context.Context) error {
	for _, id := range r.inspections.Matching(map[string][]string{
		query.FacetPhase: unfinishedPhases, maintenance.FieldTrigger: {maintenance.ByInterval, maintenance.ByMeter},
	}) {
		if r.wanted[id] {
			continue
		}
		state := r.records.Get(id)
		if !exists(state) || !r.records.Desk().IsActive(state) || len(maintenance.ResultsOf(state)) > 0 {
			continue
		}
		cancellation := transition(state, maintenance.Cancelled, map[string]record.Value{
			trait.FieldCancelReason: record.Text(r.records.Desk().Locale().Text(r.whyUnwanted(state))),
		})
		mutations := []record.Mutation{cancellation, state.SetMutation(maintenance.FieldWithdrawn, record.Flag(true))}
		if err := r.proposals.Add(ctx, desk.SystemDraft(state.Space, actionSchedule, mutations)); err != nil {
			return err
		}
	}
	return nil
}

func (r *schedulingRun) whyUnwanted(state *record.State) i18n.Text {
	plan := r.records.Get(state.Ref(maintenance.FieldPlan))
	if !isActive(plan) {
		return i18n.T("maintenance.planInactive", "The maintenance plan was paused, ended or archived.")
	}
	if of, isListed := r.assets.Row(state.Ref(maintenance.FieldAsset)); !isListed || !r.covers(plan, &of) {
		return i18n.T("maintenance.assetGone", "The asset was retired, moved or merged, or is no longer part of the plan.")
	}
	return i18n.T("maintenance.superseded", "Another inspection has replaced this one, or it is no longer due.")
}

// isSchedulingObsolete recognises an edit that another leader has made already, or that a technician's work has overtaken.
func isSchedulingObsolete(c *desk.ProposalContext) (bool, error) {
	first := &c.Edit.Mutations[0]
	switch {
	case first.Op == record.OpCreate:
		return exists(c.State), nil
	case !exists(c.State):
		return true, nil
	case first.Op == record.OpRestore:
		return !c.State.Archived, nil
	case first.Op == record.OpTransition:
		return c.State.Text(trait.FieldStatus) != first.From || len(maintenance.ResultsOf(c.State)) > 0, nil
	}
	return isOvertaken(c), nil
}

// isOvertaken reports whether a field that a proposal sets has been set since.
func isOvertaken(c *desk.ProposalContext) bool {
	return slices.ContainsFunc(c.Edit.Mutations, func(m record.Mutation) bool {
		by := c.State.Origin(m.Field).Edit
		return !by.IsZero() && !slices.Contains(m.Seen, by)
	})
}

// transition returns the mutation that changes an inspection's status together with other fields.
func transition(state *record.State, to string, with map[string]record.Value) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: state.Text(trait.FieldStatus), Value: record.Text(to),
	}
	for _, field := range slices.Sorted(maps.Keys(with)) {
		m.With = append(m.With, record.Pair{Field: field, Value: with[field]})
	}
	state.FillSeen(&m)
	return m
}
