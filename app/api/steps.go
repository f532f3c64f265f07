package api

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// WorkaroundGoes is an incident whose caller would be told.
type WorkaroundGoes struct {
	Incident LinkedView `json:"incident"`
	Caller   string     `json:"caller" doc:"the caller's name"`
}

// FormField is one field to fill in a form.
type FormField struct {
	Name     string   `json:"name"`
	Label    string   `json:"label"`
	Type     string   `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Required bool     `json:"required"`
	Choices  []Choice `json:"choices,omitempty"`
	Default  any      `json:"default,omitempty" fieldValue:"true"`
	// ShownWhen: one of these must hold for the field to be asked for.
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"it is asked for only when one of these holds"`
}

// Step is one way on from a ticket's state.
type Step struct {
	To       string      `json:"to"`
	Label    string      `json:"label"`
	Required []FormField `json:"required"`
	Offered  []FormField `json:"offered,omitempty" doc:"fields that may be filled with the step"`
	Allowed  bool        `json:"allowed"`
	Reason   string      `json:"reason,omitempty"`
	Phase    string      `json:"phase,omitempty" doc:"the phase of the state that it leads to"`
	Through  []string    `json:"through,omitempty" doc:"the states between, by their labels, where it takes more than one step"`
	Tasks    int         `json:"tasks,omitempty" doc:"of the record that are still to be done, where the step ends the work: ask before it is taken"`
	Frees    *Freed      `json:"frees,omitempty" doc:"what becomes of the open incidents of a problem that the step fixes"`
}

// Freed is what becomes of the open incidents of a problem once it is fixed.
type Freed struct {
	When   []ShownWhen      `json:"when" doc:"only when one of these holds for what the step is filled with"`
	Solved []WorkaroundGoes `json:"solved" doc:"on hold for it: they are resolved, and their callers read the resolution"`
	Open   []LinkedView     `json:"open" doc:"being worked on: they stay as they are"`
}

// StatusView is a state with its words.
type StatusView struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Phase string `json:"phase"`
}

// FormTemplate fills a form in advance.
type FormTemplate struct {
	File   string         `json:"-"`
	Key    string         `json:"key"`
	Label  string         `json:"label"`
	Fields map[string]any `json:"fields" fieldValue:"true"`
	Tasks  []string       `json:"tasks,omitempty" doc:"what has to be done for a record that is made by it"`
}

func (v *Services) StepViews(kind string, steps []desk.Step) []Step {
	views := make([]Step, 0, len(steps))
	for _, step := range steps {
		view := Step{
			To:       step.To,
			Label:    step.Label,
			Allowed:  step.Allowed,
			Reason:   step.Why,
			Required: []FormField{},
			Phase:    v.Desk.Phase(kind, step.To),
			Tasks:    step.Tasks,
		}
		if machine, ok := v.Desk.Machine(kind); ok {
			for _, between := range step.Through {
				view.Through = append(view.Through, machine.Label(between))
			}
		}
		for _, definition := range step.Required {
			field := v.FormField(kind, definition, true)
			if usual := step.Usual[definition.Name]; len(usual) > 0 {
				field.Default = usual.AsText()
			}
			view.Required = append(view.Required, field)
		}
		if describe := v.presenter(kind).DescribeStep; describe != nil {
			describe(v, &step, &view)
		}
		for _, definition := range step.Offered {
			view.Offered = append(view.Offered, v.FormField(kind, definition, false))
		}
		views = append(views, view)
	}
	return views
}

func (v *Services) FormField(kind string, definition record.Definition, required bool) FormField {
	return FormField{
		Name: definition.Name, Label: definition.Label, Type: string(definition.Type), Required: required,
		Choices: v.Choices(kind, definition.Name), ShownWhen: shownWhen(definition),
	}
}
