package desk

import (
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/task"
)

// objection tells what other records have to say to a step: the fields that it lacks because of them, and why it cannot be taken; "": it can.
func (d Transitions) objection(state *record.State, to string, value func(field string) record.Value) (lacking []record.Definition, why string) {
	if why := d.unfinished(state, to); why != "" {
		return nil, why
	}
	object := d.RulesOf(state.Kind).Objection
	if object == nil {
		return nil, ""
	}
	names, why := object(d.Desk, state, to, value)
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, why
	}
	for _, name := range names {
		if definition, there := kind.Field(name); there && len(value(name)) == 0 {
			lacking = append(lacking, definition)
		}
	}
	return lacking, why
}

// tasksNamed is how many tasks are named that hold up a step.
const tasksNamed = 3

// unfinished names the tasks that have to be done before a record comes to a state; "": there are none.
func (d Transitions) unfinished(state *record.State, to string) string {
	machine, alive := d.Machine(state.Kind)
	if !alive {
		return ""
	}
	states := machine.States()
	at := slices.IndexFunc(states, func(s workflow.State) bool { return s.Key == to })
	if at < 0 || states[at].TasksDone == "" {
		return ""
	}
	tasks, err := d.TasksWithMerged(state.ID)
	if err != nil {
		return fault.SentenceOf(err)
	}
	var titles []string
	for _, one := range tasks {
		waited := states[at].TasksDone == workflow.AllTasks || one.Shown(task.FieldCompulsory).AsFlag()
		if waited && !d.IsFinished(one) {
			titles = append(titles, one.Shown(trait.FieldTitle).AsText())
		}
	}
	if len(titles) == 0 {
		return ""
	}
	more := ""
	if len(titles) > tasksNamed {
		more = " (+" + strconv.Itoa(len(titles)-tasksNamed) + ")"
		titles = titles[:tasksNamed]
	}
	return "These tasks have to be done first, or marked as not needed: " + strings.Join(titles, "; ") + more + "."
}

// objected adds to a step what other records have to say to it.
func (d Transitions) objected(state *record.State, step *Step) {
	if form := d.RulesOf(state.Kind).TransitionForm; form != nil {
		required, offered := form(step.To, state)
		step.Required, step.Offered = append(step.Required, required...), append(step.Offered, offered...)
		return // what is against it is mended in the step's own form
	}
	lacking, why := d.objection(state, step.To, state.Shown)
	for _, definition := range lacking {
		if !slices.ContainsFunc(step.Required, func(one record.Definition) bool { return one.Name == definition.Name }) {
			step.Required = append(step.Required, definition)
		}
	}
	if why != "" && step.Allowed {
		step.Allowed, step.Why = false, why
	}
}
