package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// ActiveDrills returns the drills of the active exercises, oldest first, including those that have ended.
func ActiveDrills(records *desk.RecordCache) (all []*plan.Drill) {
	for _, event := range records.Find(plan.KindEvent, map[string][]string{trait.FieldStatus: {plan.Active}}) {
		if drill := plan.DrillOf(records, event); drill != nil {
			all = append(all, drill)
		}
	}
	return all
}

// RunningDrills returns the drills that have not ended, oldest first.
func RunningDrills(records *desk.RecordCache) []*plan.Drill {
	return slices.DeleteFunc(ActiveDrills(records), func(drill *plan.Drill) bool { return !drill.Ended.IsZero() })
}

// CompletedDrills returns the exercises with a drill that count as evidence, oldest first. At least one laptop must have taken part.
func CompletedDrills(records *desk.RecordCache) []*record.State {
	return slices.DeleteFunc(records.Find(plan.KindEvent, nil), func(event *record.State) bool {
		drill := plan.DrillOf(records, event)
		return drill == nil || len(drill.Laptops) == 0 || !plan.CountsAsExercise(plan.RecordsOf(records, event))
	})
}

// HasRealEmergency reports whether a plan is activated for a real emergency or, after the record since was created, a major incident has
// been proposed, accepted or reopened and is ongoing. since may be nil.
func HasRealEmergency(records *desk.RecordCache, since *record.State) bool {
	real := records.Find(plan.KindEvent, map[string][]string{trait.FieldStatus: {plan.Active}, plan.FieldOccasion: {plan.Real}})
	if slices.ContainsFunc(real, func(event *record.State) bool { return plan.EndOf(plan.RecordsOf(records, event)).IsZero() }) {
		return true
	}
	majors := records.Find(major.Kind, map[string][]string{trait.FieldStatus: {major.Candidate, major.Active}})
	return slices.ContainsFunc(majors, func(state *record.State) bool {
		status := state.Origin(trait.FieldStatus)
		return state.Text(trait.FieldStatus) == major.Active || since != nil && !status.At.Time().Before(since.Created.At.Time())
	})
}

// DrillProposal says what a drill of a plan would do.
type DrillProposal struct {
	Minutes    int        `json:"minutes" doc:"the suggested duration"`
	Responders []site.Ref `json:"responders"`
	Obstacle   i18n.Text  `json:"obstacle,omitzero" doc:"why it cannot start now"`
}

// ProposeDrill returns who would take part in a drill of a plan. It suggests the longer of the RTO and the planned recovery time.
func ProposeDrill(_ context.Context, r *site.ReadContext, recoveryPlan *record.State) (DrillProposal, error) {
	const minutesMin = 15
	steps, _ := plan.ExpandSteps(r.Cache, recoveryPlan)
	forecast, _ := plan.Validate(r.Cache, recoveryPlan)
	rto := plan.RTO(recoveryPlan, plan.RestoredServices(steps), RecoveryObjectives(r.Cache))
	responders := RespondersOf(r.Cache, recoveryPlan, steps).People
	return DrillProposal{
		Minutes: min(max(rto, forecast.RecoveryMinutes(), minutesMin), plan.MaxDrillMinutes), Responders: r.Refs(responders),
		Obstacle: drillObstacle(r, recoveryPlan, responders),
	}, r.Cache.Err()
}

// drillObstacle returns why a drill cannot start now, or the zero Text.
func drillObstacle(r *site.ReadContext, recoveryPlan *record.State, responders []record.ID) i18n.Text {
	events := plan.GroupEventRecords(r.Cache.Referring(plan.KindEvent, plan.FieldPlan, recoveryPlan.ID))
	switch {
	case len(responders) == 0:
		return i18n.T("drill.noResponders", "Nobody would take part. Give the plan's steps emergency roles that have a role holder.")
	case HasRealEmergency(r.Cache, nil):
		return i18n.T("drill.duringEmergency", "A real emergency or major incident is in progress. Start the drill when it is over.")
	case len(RunningDrills(r.Cache)) > 0:
		return i18n.T("drill.alreadyRunning", "Another drill is in progress. Start this one when it has ended.")
	case slices.ContainsFunc(events, func(event []*record.State) bool { return plan.EndOf(event).IsZero() }):
		return i18n.T("drill.exerciseOpen", "An exercise of this plan is still open. Mark it as restored or cancel it first.")
	case r.IsOutage():
		return i18n.T("drill.needsNode", "A drill reaches the laptops through the sync nodes. Start it when a node is reachable.")
	}
	return i18n.Text{}
}

// StartDrill creates an exercise of a plan in which the responders' laptops ignore the nodes for some minutes. It fails with
// fault.Conflict, fault.Invalid or fault.Forbidden.
func StartDrill(ctx context.Context, r *site.ReadContext, recoveryPlan *record.State, minutes int) (site.RecordView, error) {
	steps, _ := plan.ExpandSteps(r.Cache, recoveryPlan)
	event, err := EventCreation(r.Cache, recoveryPlan, steps, plan.Exercise, r.AsOf)
	if err != nil {
		return site.RecordView{}, err
	}
	start := plan.DrillEntry{What: plan.DrillStarted, Minutes: minutes, Responders: RespondersOf(r.Cache, recoveryPlan, steps).People}
	if why := drillObstacle(r, recoveryPlan, start.Responders); !why.IsZero() {
		return site.RecordView{}, fault.New(fault.Conflict, "continuity.StartDrill", why)
	}
	event.Items[plan.FieldDrill] = []record.Value{start.Value()}
	return r.RecordResponse(r.Desk.Create(ctx, r.Actor, event))
}

// EndDrill ends a drill for everybody. Only its organiser may do so. The exercise stays open.
func EndDrill(ctx context.Context, r *site.ReadContext, event *record.State) (EventView, error) {
	drill := plan.DrillOf(r.Cache, event)
	isDue := drill != nil && drill.Ended.IsZero()
	return addDrillEntry(ctx, r, event, isDue, plan.DrillEntry{What: plan.DrillEnded, Reason: plan.EndedByOrganiser})
}

// LeaveDrill makes this laptop sync with the nodes again.
func LeaveDrill(ctx context.Context, r *site.ReadContext, event *record.State) (EventView, error) {
	drill, device := plan.DrillOf(r.Cache, event), identity.DeviceRecord(r.Device)
	isDue := drill != nil && drill.Laptop(device).IsOffline()
	return addDrillEntry(ctx, r, event, isDue, plan.DrillEntry{What: plan.DrillLeft, Reason: plan.EndedByChoice, Device: device})
}

// addDrillEntry saves an entry if it is due, so that repeating a request changes nothing, and returns the event.
func addDrillEntry(ctx context.Context, r *site.ReadContext, event *record.State, isDue bool, entry plan.DrillEntry) (EventView, error) {
	if isDue {
		mutations := []record.Mutation{entry.Mutation(event.ID, record.ID{})}
		if _, err := r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: event.ID, Action: plan.DrillAction, Mutations: mutations}); err != nil {
			return EventView{}, err
		}
		*r = *r.Services.NewReadContext()
	}
	return GetEvent(ctx, r, event.ID.String())
}

// guardDrill lets a drill start only by hand and with a new event. It cuts other people's laptops off, so it takes the permission to edit
// events, while any requester may create one. Only the organiser ends it, and only a laptop's own people report on that laptop.
func guardDrill(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Field != plan.FieldDrill || m.Op.Redacts() || c.KindOf(m.Record) != plan.KindEvent || c.RestoresHistory(m.Record) {
			continue
		}
		entry, event := plan.DecodeDrillEntry(m.Value), c.Existing(m.Record)
		device := cmp.Or(c.Records.Get(entry.Device), &record.State{})
		switch {
		case c.IsAutomated, c.Action == desk.ActionImport, m.Op != record.OpAppend, (entry.What == plan.DrillStarted) != (event == nil):
			return desk.Forbidden(i18n.T("drill.onlyByHand", "A drill can only be started on the page of its plan.")), nil
		case event == nil:
			if decision := c.Desk.Rulebook().Policy.May(c.Roles, plan.KindEvent+"."+policy.Edit); !decision.Allowed {
				return desk.Forbidden(decision.Reason), nil
			}
		case entry.What == plan.DrillEnded && event.Created.Author != c.Author:
			return desk.Forbidden(i18n.T(
				"drill.onlyOrganiser", "Only the person who started the drill can end it. Leave the drill, or cancel the exercise.",
			)), nil
		case entry.What != plan.DrillEnded && !slices.Contains(identity.PeopleOf(device), c.Author):
			return desk.Forbidden(i18n.T("drill.onlyOwnLaptop", "You can record only your own laptop's part in a drill.")), nil
		}
	}
	return nil, nil
}
