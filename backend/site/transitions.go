package site

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// AffectedIncident is an incident of a problem, with the requester who would be notified.
type AffectedIncident struct {
	Incident RecordSummary `json:"incident"`
	Caller   string        `json:"caller" doc:"the requester's name"`
}

// FormField is one input of a form.
type FormField struct {
	Name      string      `json:"name"`
	Label     string      `json:"label"`
	Type      string      `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Required  bool        `json:"required"`
	Choices   []Choice    `json:"choices,omitempty"`
	Default   any         `json:"default,omitempty" fieldValue:"true"`
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"the field is shown only if one of these conditions is true"`
}

// Transition is a workflow transition that leads out of a record's current state.
type Transition struct {
	To        string            `json:"to"`
	Label     string            `json:"label"`
	Required  []FormField       `json:"required"`
	Offered   []FormField       `json:"offered,omitempty" doc:"optional fields of the transition"`
	Expired   []string          `json:"expired,omitempty" doc:"fields whose values belong to an earlier status; do not prefill them"`
	Allowed   bool              `json:"allowed"`
	Reason    i18n.Text         `json:"reason,omitzero"`
	Warning   i18n.Text         `json:"warning,omitzero" doc:"show it and ask for confirmation first"`
	Phase     string            `json:"phase,omitempty" doc:"the phase of the state that it leads to"`
	Through   []string          `json:"through,omitempty" doc:"the labels of the intermediate states, if it takes several transitions"`
	Tasks     int               `json:"tasks,omitempty" doc:"the number of open tasks, if the transition ends the work; ask for confirmation first"`
	FixEffect *ProblemFixEffect `json:"frees,omitempty" doc:"what happens to the open incidents if the transition fixes a problem"`
	Retires   bool              `json:"retires,omitempty" doc:"it takes a service or asset out of use; show where that is used first"`
}

// ProblemFixEffect describes what happens to a problem's open incidents when it is fixed.
type ProblemFixEffect struct {
	When   []ShownWhen        `json:"when" doc:"applies only if the transition's values meet one of these conditions"`
	Solved []AffectedIncident `json:"solved" doc:"incidents on hold for the problem; they are resolved, and their requesters see the resolution"`
	Open   []RecordSummary    `json:"open" doc:"the other incidents; their assignees are told"`

	Optional []AffectedIncident `json:"optional" doc:"those among the open ones that the transition's includes can name"`
}

// StatusView is a workflow state with its label and phase.
type StatusView struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Phase string `json:"phase"`
}

// FormTemplate prefills the form for a new record.
type FormTemplate struct {
	File   string         `json:"-"`
	Key    string         `json:"key"`
	Label  string         `json:"label"`
	Fields map[string]any `json:"fields" fieldValue:"true"`
	Tasks  []string       `json:"tasks,omitempty" doc:"the tasks created with the record"`
}

// TransitionViews converts the offered workflow transitions to their JSON form, with their required and optional form fields and what
// the kind's presenter adds.
func (se *Services) TransitionViews(kind string, steps []desk.OfferedTransition) []Transition {
	views := make([]Transition, 0, len(steps))
	for _, step := range steps {
		view := Transition{
			To:       step.To,
			Label:    step.Label,
			Allowed:  step.Allowed,
			Reason:   step.Why,
			Warning:  step.Warning,
			Required: []FormField{},
			Phase:    se.Desk.Phase(kind, step.To),
			Tasks:    step.OpenTasks,
			Retires:  isRetiredStatus(se, kind, step.To),
			Expired:  step.Expired,
		}
		if machine, ok := se.Desk.Workflow(kind); ok {
			for _, between := range step.Through {
				view.Through = append(view.Through, machine.Label(between))
			}
		}
		for _, definition := range step.Required {
			field := se.FormField(kind, definition, true)
			if preset := step.Defaults[definition.Name]; len(preset) > 0 {
				field.Default = preset.AsText()
			}
			view.Required = append(view.Required, field)
		}
		if describe := se.Presenter(kind).DescribeTransition; describe != nil {
			describe(se, &step, &view)
		}
		for _, definition := range step.Optional {
			view.Offered = append(view.Offered, se.FormField(kind, definition, definition.Required))
		}
		views = append(views, view)
	}
	return views
}

// FormField describes a field as a form input, with its choices and visibility conditions.
func (se *Services) FormField(kind string, definition record.Definition, required bool) FormField {
	return FormField{
		Name: definition.Name, Label: definition.Label, Type: string(definition.Type), Required: required,
		Choices: se.Choices(kind, definition.Name), ShownWhen: visibilityConditions(definition),
	}
}
