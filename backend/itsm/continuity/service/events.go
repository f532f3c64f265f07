package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// RecoveryObjectives returns the recovery objectives of each service and asset. The result is computed once for each cache.
func RecoveryObjectives(s *desk.RecordCache) map[record.ID]bia.Objective {
	return desk.Memoise(s, objectivesKey{}, func() map[record.ID]bia.Objective {
		return bia.Objectives(s.Find(bia.Kind, nil), s.Find(catalog.Service, nil))
	})
}

type objectivesKey struct{}

// startEvent activates a recovery plan for an outage that began at start, by creating a continuity event with a snapshot of its steps.
// occasion is plan.Exercise or plan.Real; if such an event is already running, it returns that. Any plan with at least one step can be
// activated, because an outage is no time to correct it. It fails with fault.Invalid or fault.Forbidden.
func startEvent(
	ctx context.Context, d *desk.Desk, actor desk.Actor, planRecord *record.State, occasion string, start time.Time,
) (*record.State, error) {
	records := d.Records()
	for _, event := range plan.GroupEventRecords(records.Referring(plan.KindEvent, plan.FieldPlan, planRecord.ID)) {
		if plan.EndOf(event).IsZero() && event[0].Shown(plan.FieldOccasion).AsText() == occasion {
			return plan.LeadingRecord(event), nil
		}
	}
	steps, _ := plan.ExpandSteps(records, planRecord)
	event, err := EventCreation(records, planRecord, steps, occasion, start)
	if err != nil {
		return nil, err
	}
	return d.Create(ctx, actor, event)
}

// EventCreation returns the intent to create an event that carries out these steps of a plan. It fails with fault.Invalid if there are
// none.
func EventCreation(
	records *desk.RecordCache, planRecord *record.State, steps []plan.Step, occasion string, start time.Time,
) (desk.Creation, error) {
	services, objectives := plan.RestoredServices(steps), RecoveryObjectives(records)
	if records.Err() != nil {
		return desk.Creation{}, records.Err()
	}
	if len(steps) == 0 {
		return desk.Creation{}, fault.New(fault.Invalid, "desk.StartEvent", plan.NoStepsMessage)
	}
	event := desk.Creation{
		Kind: plan.KindEvent, Items: map[string][]record.Value{plan.FieldStepSnapshot: plan.EncodeSteps(steps)},
		Fields: map[string]record.Value{
			trait.FieldTitle: planRecord.Shown(trait.FieldTitle), plan.FieldPlan: record.Ref(planRecord.ID),
			plan.FieldOccasion:           record.Text(occasion),
			trait.FieldStart:             record.Instant(clock.At(start)),
			plan.FieldAcknowledgeMinutes: planRecord.Shown(plan.FieldAcknowledgeMinutes),
			trait.FieldDescription:       planRecord.Shown(trait.FieldDescription),
			bia.FieldRTO:                 record.Integer(int64(plan.RTO(planRecord, services, objectives))),
		},
	}
	for _, service := range services {
		event.Items[plan.FieldObjectives] = append(event.Items[plan.FieldObjectives], plan.EncodeObjective(service, objectives[service]))
	}
	return event, nil
}

// addTimelineEntry adds an entry to the timeline of an event. That also works until the event is closed, because work done on paper is
// entered late. An entry whose id exists changes nothing. It fails with fault.Invalid or fault.Forbidden.
func addTimelineEntry(
	ctx context.Context, d *desk.Desk, actor desk.Actor, event *plan.Event, entry plan.TimelineEntry, now time.Time,
) error {
	if slices.ContainsFunc(event.Timeline, func(known plan.TimelineEntry) bool { return known.ID == entry.ID }) {
		return nil
	}
	entry.Text = strings.TrimSpace(entry.Text)
	if why := event.PrepareEntry(&entry, now); !why.IsZero() {
		return fault.New(fault.Invalid, "desk.Tick", why)
	}
	_, err := d.Edit(ctx, actor, desk.Intent{
		Record: event.Records[0].ID, Action: "tick",
		Mutations: []record.Mutation{{Op: record.OpAppend, Field: plan.FieldTimeline, Item: entry.ID, Value: entry.Value()}},
	})
	return err
}

// cascadeEvent returns the edits that give the other records of an event the same corrected times, and the same new state if they had the
// same state before. Closing also copies the outcome text to those that have none. A cancellation is not passed on, because cancelling a
// duplicate must not cancel the event that it duplicates.
func cascadeEvent(d *desk.Desk, actor desk.Actor, state *record.State, edit *desk.Intent) (drafts []record.Draft, err error) {
	edited := desk.ValuesSetBy(edit.Mutations)[state.ID]
	if len(edited) == 0 {
		return nil, nil
	}
	records, to := d.Records(), edited[trait.FieldStatus].AsText()
	for _, other := range plan.RecordsOf(records, state) {
		var shared []record.Mutation
		for _, field := range []string{trait.FieldStart, plan.FieldLastBackup} {
			if value, isEdited := edited[field]; isEdited && !value.Equal(other.Shown(field)) && !d.IsFinal(other) {
				shared = append(shared, other.SetMutation(field, value))
			}
		}
		if to != "" && to != plan.Cancelled && other.Text(trait.FieldStatus) == state.Text(trait.FieldStatus) {
			step := record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: edited[trait.FieldStatus]}
			if to == plan.Closed && len(other.Shown(plan.FieldResult)) == 0 {
				result := cmp.Or(edited[plan.FieldResult].AsText(), state.Shown(plan.FieldResult).AsText())
				step.With = []record.Pair{{Field: plan.FieldResult, Value: record.Text(result)}}
			}
			shared = append(shared, withReopenReason(step, edited))
		}
		if other.ID == state.ID || len(shared) == 0 {
			continue
		}
		prepared, err := d.PrepareMutations(other, actor.Person, "edit", shared)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, record.Draft{Space: other.Space, Author: actor.Person, Action: "edit", Mutations: prepared})
	}
	return drafts, records.Err()
}

// ListedEvents returns one record of each event.
func ListedEvents(v *site.Services) (listed []record.ID, err error) {
	records, byPlan := v.Desk.Records(), map[record.ID][]*record.State{}
	for _, state := range records.Find(plan.KindEvent, nil) {
		of := cmp.Or(state.Ref(plan.FieldPlan), state.ID)
		byPlan[of] = append(byPlan[of], state)
	}
	for _, states := range byPlan {
		for _, event := range plan.GroupEventRecords(states) {
			listed = append(listed, plan.LeadingRecord(event).ID)
		}
	}
	return listed, records.Err()
}

// eventRecords returns all records of one event. There are several if people started the plan while they were disconnected.
func eventRecords(d *desk.Desk, state *record.State) ([]*record.State, error) {
	return plan.RecordsOf(d.Records(), state), nil
}

// eventPermission returns policy.TicketCreate as the permission needed to add to an event's timeline or files, so that every participant
// may do so. It returns "" for any other mutation.
func eventPermission(m *record.Mutation) string {
	if plan.IsParticipantMutation(plan.KindEvent, m) {
		return policy.TicketCreate
	}
	return ""
}

// ActivatePlan starts a recovery plan as an exercise or a real event, or returns the event that is already running. With a major
// incident, the event starts when that ticket was created and is linked as caused by it.
func ActivatePlan(ctx context.Context, r *site.ReadContext, recoveryPlan *record.State, occasion, majorID string) (site.RecordView, error) {
	if majorID == "" {
		return r.RecordResponse(startEvent(ctx, r.Desk, r.Actor, recoveryPlan, occasion, r.AsOf))
	}
	cause, err := r.Find(ctx, major.Kind, majorID)
	if err != nil {
		return site.RecordView{}, err
	}
	reported := cmp.Or(r.Cache.Get(cause.Shown(major.FieldIncident).AsRef()), cause).Created.When().Time()
	event, err := startEvent(ctx, r.Desk, r.Actor, recoveryPlan, occasion, reported)
	if err == nil {
		_, err = r.Desk.Link(ctx, r.Actor, cause.ID, link.Causes, event.ID)
	}
	return r.RecordResponse(event, err)
}

// StepUpdateRequest reports progress on a step, or adds a note.
type StepUpdateRequest struct {
	ID     string    `json:"id,omitempty" format:"uuid" doc:"generated by the client, so that a retry does not create a duplicate"`
	Step   string    `json:"step,omitempty" doc:"the step's key; optional for a note"`
	What   string    `json:"what" enum:"begun,done,skipped,reopened,noted"`
	Answer string    `json:"answer,omitempty"`
	Text   string    `json:"text,omitempty"`
	At     time.Time `json:"at,omitzero" doc:"when it happened, if not now"`
	By     string    `json:"by,omitempty" format:"uuid" doc:"who did it, if not you"`
}

// UpdateStep adds a step's progress or a note to an event's timeline. It then resets r, so that the returned event includes the new
// entry.
func UpdateStep(ctx context.Context, r *site.ReadContext, eventID string, in StepUpdateRequest) (EventView, error) {
	event, err := findEvent(ctx, r, eventID)
	if err != nil {
		return EventView{}, err
	}
	id, _ := site.ParseID(in.ID) // the desk generates an id if there is none
	by, _ := site.ParseID(in.By)
	entry := plan.TimelineEntry{
		ID: id, By: by, Step: in.Step, Action: in.What, Answer: in.Answer, Text: in.Text, At: in.At,
	}
	if err := addTimelineEntry(ctx, r.Desk, r.Actor, event, entry, r.AsOf); err != nil {
		return EventView{}, err
	}
	*r = *r.Services.NewReadContext()
	return GetEvent(ctx, r, eventID)
}
