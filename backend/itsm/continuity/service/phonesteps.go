package service

import (
	"github.com/google/uuid"

	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// PhoneStep is a step as an event stores it. A phone that activates a plan sends back the steps that it showed.
type PhoneStep struct {
	Key      string               `json:"key" pattern:"^[0-9a-f-]{36}(/[0-9a-f-]{36})*$"`
	Title    string               `json:"title"`
	From     string               `json:"from,omitempty" doc:"the included plan that it comes from"`
	Minutes  int                  `json:"minutes" minimum:"0"`
	Role     string               `json:"role,omitempty" format:"uuid"`
	After    []string             `json:"after,omitempty" doc:"the keys of the steps on which it depends"`
	Restores []string             `json:"restores,omitempty" doc:"the ids of the services that it recovers"`
	Answers  []string             `json:"answers,omitempty" doc:"the options of a decision"`
	OnlyIf   []PhoneStepCondition `json:"onlyIf,omitempty"`
}

// PhoneStepCondition requires a decision to have a particular answer.
type PhoneStepCondition struct {
	Decision string `json:"decision" doc:"the decision's key"`
	Answer   string `json:"answer"`
}

// phoneSteps converts the steps of a plan or an event.
func phoneSteps(steps []plan.Step) []PhoneStep {
	views := make([]PhoneStep, len(steps))
	for i := range steps {
		views[i] = phoneStepOf(&steps[i])
	}
	return views
}

// phoneStepOf converts a step for a phone.
func phoneStepOf(step *plan.Step) PhoneStep {
	view := PhoneStep{
		Key: step.Key, Title: step.Title, From: step.From, Minutes: step.Minutes, After: step.After, Answers: step.Answers,
		Restores: uuid.UUIDs(step.Restores).Strings(),
	}
	view.Role = site.IDOrEmpty(step.Role)
	for _, condition := range step.OnlyIf {
		view.OnlyIf = append(view.OnlyIf, PhoneStepCondition(condition))
	}
	return view
}

// step is the inverse of phoneStepOf. It fails if an id is malformed.
func (s *PhoneStep) step() (step plan.Step, err error) {
	step = plan.Step{Key: s.Key, Title: s.Title, From: s.From, Minutes: s.Minutes, After: s.After, Answers: s.Answers}
	step.Role, _ = site.ParseID(s.Role) // a step need not have a role
	for _, condition := range s.OnlyIf {
		step.OnlyIf = append(step.OnlyIf, plan.Condition(condition))
	}
	step.Restores, err = site.ParseIDs(s.Restores)
	return step, err
}
