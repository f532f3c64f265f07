package desk

import (
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/task"
)

// objection checks whether open tasks or the kind's own check (KindRules.Objection) block a record's transition to the state to. It returns
// the empty fields that this check requires in addition to the workflow's, and the reason why the transition is blocked, if it is. value
// looks up the field values to check.
func (d *Desk) objection(
	state *record.State, to string, value func(field string) record.Value,
) (missing []record.Definition, why i18n.Text) {
	if why := d.openTasksObjection(state, to); !why.IsZero() {
		return nil, why
	}
	check := d.RulesOf(state.Kind).Objection
	if check == nil {
		return nil, i18n.Text{}
	}
	names, why := check(d, state, to, value)
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, why
	}
	for _, name := range names {
		if definition, exists := kind.Field(name); exists && len(value(name)) == 0 {
			missing = append(missing, definition)
		}
	}
	return missing, why
}

// maxTasksNamed is how many blocking tasks a message names.
const maxTasksNamed = 3

// openTasksObjection returns a message that names the tasks which must be finished before a record enters a state, if any.
func (d *Desk) openTasksObjection(state *record.State, to string) i18n.Text {
	machine, hasWorkflow := d.Workflow(state.Kind)
	if !hasWorkflow {
		return i18n.Text{}
	}
	states := machine.States()
	at := slices.IndexFunc(states, func(s workflow.State) bool { return s.Key == to })
	if at < 0 || states[at].TasksDone == "" {
		return i18n.Text{}
	}
	tasks, err := d.TasksWithMerged(state.ID)
	if err != nil {
		return fault.MessageOf(err)
	}
	var titles []string
	for _, taskState := range tasks {
		blocks := states[at].TasksDone == workflow.AllTasks || taskState.Shown(task.FieldCompulsory).AsFlag()
		if blocks && !d.IsFinished(taskState) {
			titles = append(titles, taskState.Shown(trait.FieldTitle).AsText())
		}
	}
	if len(titles) == 0 {
		return i18n.Text{}
	}
	more := ""
	if len(titles) > maxTasksNamed {
		more = " (+" + strconv.Itoa(len(titles)-maxTasksNamed) + ")"
		titles = titles[:maxTasksNamed]
	}
	return i18n.T(
		"desk.openTasks", "Complete these tasks first, or mark them as not needed: {{.tasks}}.", "tasks", strings.Join(titles, "; ")+more,
	)
}

// addObjections completes a transition that is offered to a person: it adds the fields that the kind's rules require, and marks it as not
// allowed, with the reason, if open tasks or those rules block it. A kind with its own transition form only gets that form's fields added.
func (d *Desk) addObjections(state *record.State, step *OfferedTransition) {
	if form := d.RulesOf(state.Kind).TransitionForm; form != nil {
		required, offered := form(step.To, state)
		step.Required, step.Optional = append(step.Required, required...), append(step.Optional, offered...)
		return // objections are resolved in the transition's own form
	}
	missing, why := d.objection(state, step.To, state.Shown)
	for _, definition := range missing {
		if !slices.ContainsFunc(step.Required, func(required record.Definition) bool { return required.Name == definition.Name }) {
			step.Required = append(step.Required, definition)
		}
	}
	if !why.IsZero() && step.Allowed {
		step.Allowed, step.Why = false, why
	}
}
