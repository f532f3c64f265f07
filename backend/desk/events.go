package desk

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/plan"
)

// Objectives gives how soon each service and asset has to be back.
func (s *Shelf) Objectives() map[record.ID]bia.Objective {
	if s.objectives == nil {
		s.objectives = bia.Objectives(s.All(bia.Kind, nil), s.All(catalog.Service, nil))
	}
	return s.objectives
}

// StartEvent starts a plan for an outage that began at an instant, or gives the event of that occasion that runs already. Whatever is wrong with the plan,
// it starts as long as it has a step: that is no time for putting it right. Faults: fault.Invalid, fault.Forbidden.
func (d *Desk) StartEvent(ctx context.Context, actor Actor, of *record.State, occasion string, start time.Time) (*record.State, error) {
	shelf := d.Shelf()
	for _, event := range plan.Together(shelf.Naming(plan.KindEvent, plan.FieldPlan, of.ID)) {
		if plan.EndOf(event).IsZero() && event[0].Shown(plan.FieldOccasion).AsText() == occasion {
			return event[slices.IndexFunc(event, func(one *record.State) bool { return plan.EndOf([]*record.State{one}).IsZero() })], nil
		}
	}
	steps, _ := plan.Course(shelf, of)
	services, objectives := plan.Services(steps), shelf.Objectives()
	if shelf.Err() != nil {
		return nil, shelf.Err()
	}
	if len(steps) == 0 {
		return nil, fault.New(fault.Invalid, "desk.StartEvent", plan.NoSteps)
	}
	event := Creation{
		Kind: plan.KindEvent, Items: map[string][]record.Value{plan.FieldCourse: plan.CourseEntries(steps)},
		Fields: map[string]record.Value{
			trait.FieldTitle: of.Shown(trait.FieldTitle), plan.FieldPlan: record.Ref(of.ID), plan.FieldOccasion: record.Text(occasion),
			trait.FieldStart: record.Instant(clock.At(start)), plan.FieldTakeUpMinutes: of.Shown(plan.FieldTakeUpMinutes),
			trait.FieldDescription: of.Shown(trait.FieldDescription), bia.FieldRTO: record.Integer(int64(plan.RTO(of, services, objectives))),
		},
	}
	for _, service := range services {
		event.Items[plan.FieldObjectives] = append(event.Items[plan.FieldObjectives], plan.ObjectiveEntry(service, objectives[service]))
	}
	return d.Create(ctx, actor, event)
}

// Tick adds a line to the timeline of an event, also after its end: what was done on paper is written down late. One with an id that is there changes nothing.
// Faults: fault.Invalid, fault.Forbidden.
func (d *Desk) Tick(ctx context.Context, actor Actor, event *plan.Event, tick plan.Tick, now time.Time) error {
	if slices.ContainsFunc(event.Ticks, func(known plan.Tick) bool { return known.ID == tick.ID }) {
		return nil
	}
	tick.Text = strings.TrimSpace(tick.Text)
	if why := event.Complete(&tick, now); why != "" {
		return fault.New(fault.Invalid, "desk.Tick", why)
	}
	_, err := d.Change(ctx, actor, Intent{
		Record: event.Records[0].ID, Action: "tick", Mutations: []record.Mutation{{Op: record.OpAppend, Field: plan.FieldTicks, Item: tick.ID, Value: tick.Value()}},
	})
	return err
}

// stepTogether gives the edits with which the other records of an event follow one into its next state.
func (d *Desk) stepTogether(actor Actor, state *record.State, mutations []record.Mutation) (drafts []record.Draft, err error) {
	shelf := d.Shelf()
	given := givenIn(mutations)[state.ID]
	for _, other := range plan.RecordsOf(shelf, state) {
		if other.ID == state.ID || !other.Shown(trait.FieldStatus).Equal(state.Shown(trait.FieldStatus)) {
			continue
		}
		step := record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: given[trait.FieldStatus]}
		if step.Value.AsText() == plan.Closed && len(other.Shown(plan.FieldResult)) == 0 {
			result := cmp.Or(given[plan.FieldResult].AsText(), state.Shown(plan.FieldResult).AsText())
			step.With = []record.Pair{{Field: plan.FieldResult, Value: record.Text(result)}}
		}
		fitting, err := d.fitted(other, actor.Person, "edit", []record.Mutation{step})
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, record.Draft{Space: other.Space, Author: actor.Person, Action: "edit", Mutations: fitting})
	}
	return drafts, shelf.Err()
}
