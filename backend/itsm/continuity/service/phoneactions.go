package service

import (
	"cmp"
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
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

// ActivateFromPhone creates an event record even if the plan has been activated meanwhile, as an offline laptop would have. The records
// are combined when they are read.
func ActivateFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneActivation) error {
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
	creation, err := EventCreation(v.Desk.Records(), recoveryPlan, steps, in.Occasion, action.At)
	if err != nil {
		return err
	}
	creation.ID = action.Record
	_, err = v.Desk.Create(ctx, v.Actor, creation)
	return err
}

// UpdateStepFromPhone adds an entry to an event's timeline.
func UpdateStepFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneStepUpdate) error {
	r := v.NewReadContext()
	event, err := findEvent(ctx, r, action.Record.String())
	if err := cmp.Or(r.Cache.Err(), err); err != nil {
		return err
	}
	entry := plan.TimelineEntry{ID: action.ID, Step: in.Step, Action: in.What, Answer: in.Answer, Text: in.Text}
	if in.What == plan.Reopened {
		if entry.Undoes, err = site.ParseIDs(in.Undoes); err != nil {
			return err
		}
	}
	event.Records = []*record.State{r.Cache.Get(action.Record)} // an action must be saved on the record that it names
	return addTimelineEntry(ctx, v.Desk, v.Actor, event, entry, r.AsOf)
}
