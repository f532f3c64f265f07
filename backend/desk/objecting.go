package desk

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/task"
)

// objection tells what other records have to say to a step: the fields that it lacks because of them, and why it cannot be taken; "": it can.
func (d *Desk) objection(state *record.State, to string, value func(field string) record.Value) (lacking []record.Definition, why string) {
	if why := cmp.Or(d.unfinished(state, to), d.ungoverned(state, to)); why != "" {
		return nil, why
	}
	if state.Kind == plan.KindPlan && to == plan.InForce {
		return nil, d.unfit(state)
	}
	if state.Kind == reporting.KindImprovement && to == reporting.Done && reporting.Unmeasured(value) {
		return nil, "The result is a value of the figure, such as 95 %, 4 h or 20. Measure it, or write it so."
	}
	if d.objects == nil {
		return nil, ""
	}
	names, why := d.objects(state, to, value)
	kind, known := d.catalogue().Kind(state.Kind)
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
func (d *Desk) unfinished(state *record.State, to string) string {
	machine, alive := d.machine(state.Kind)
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
		if waited && !d.finished(one) {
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
func (d *Desk) objected(state *record.State, step *Step) {
	if state.Kind == governance.KindBreach {
		required, offered := governance.BreachStepAsks(step.To, state)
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
