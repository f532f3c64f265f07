package httpapi

import (
	"cmp"
	"context"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

// PhoneActivation activates a plan or starts an exercise. The action's record is the new event.
type PhoneActivation struct {
	Plan     string      `json:"plan" format:"uuid"`
	Occasion string      `json:"occasion" enum:"exercise,real"`
	Steps    []PhoneStep `json:"steps" maxItems:"500" doc:"the steps that the phone showed, which may since have been edited"`
}

// PhoneStepUpdate reports progress on a step, or adds a note. The action's record is one of the event's records.
type PhoneStepUpdate struct {
	Step   string   `json:"step,omitempty" doc:"the step's key; optional for a note"`
	What   string   `json:"what" enum:"begun,done,skipped,reopened,noted"`
	Answer string   `json:"answer,omitempty"`
	Text   string   `json:"text,omitempty"`
	Undoes []string `json:"undoes,omitempty" doc:"when reopening: the ids of the step's entries that the person saw"`
}

// registerPhone adds the phone app's routes.
func registerPhone(router *api.Router) {
	api.HandlePhoneData(router, "plans", "Get the continuity plans with their instructions and contacts", phonePlans)
	api.HandlePhoneData(router, "events", "Get the continuity events in progress", phoneEvents)
	api.HandlePhoneAction(router, "plan-start", "Activate a plan or start an exercise", activateFromPhone)
	api.HandlePhoneAction(router, "plan-step", "Start, complete, skip, reopen or comment on a step", updateStepFromPhone)
}

// activateFromPhone creates an event record even if the plan has been activated meanwhile, as an offline laptop would have. The records
// are combined when they are read.
func activateFromPhone(ctx context.Context, v *api.Services, action api.PhoneAction, in *PhoneActivation) error {
	recoveryPlan, err := v.NewReadContext().Find(ctx, plan.KindPlan, in.Plan)
	if err != nil {
		return err
	}
	steps := make([]plan.Step, len(in.Steps))
	for i := range in.Steps {
		if steps[i], err = in.Steps[i].step(); err != nil {
			return err
		}
	}
	creation, err := continuityservice.EventCreation(v.Desk.Records(), recoveryPlan, steps, in.Occasion, action.At)
	if err != nil {
		return err
	}
	creation.ID = action.Record
	_, err = v.Desk.Create(ctx, v.Actor, creation)
	return err
}

// updateStepFromPhone adds an entry to an event's timeline.
func updateStepFromPhone(ctx context.Context, v *api.Services, action api.PhoneAction, in *PhoneStepUpdate) error {
	r := v.NewReadContext()
	event, err := findEvent(ctx, r, action.Record.String())
	if err := cmp.Or(r.Cache.Err(), err); err != nil {
		return err
	}
	entry := plan.TimelineEntry{ID: action.ID, Step: in.Step, Action: in.What, Answer: in.Answer, Text: in.Text}
	if in.What == plan.Reopened {
		if entry.Undoes, err = api.ParseIDs(in.Undoes); err != nil {
			return err
		}
	}
	event.Records = []*record.State{r.Cache.Get(action.Record)} // an action must be saved on the record that it names
	return continuityservice.AddTimelineEntry(ctx, v.Desk, v.Actor, event, entry, r.AsOf)
}
