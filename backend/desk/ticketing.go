package desk

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Take claims a ticket for the actor. expected is the assignee that the actor saw, or zero; if somebody else is faster, the claim is
// parked when it is decided. Whoever has it already, as after a double click, keeps it.
func (d *Desk) Take(ctx context.Context, actor Actor, id, expected record.ID) (*record.State, error) {
	state, err := d.store.View(id)
	if err == nil && state != nil && actor.Person != (record.ID{}) && state.Shown(trait.FieldAssignee).AsRef() == actor.Person {
		return state, nil
	}
	return d.Change(ctx, actor, Intent{Record: id, Action: "take", Mutations: []record.Mutation{{
		Op: record.OpClaim, Field: trait.FieldAssignee, Value: record.Ref(actor.Person), Base: record.Ref(expected),
	}}})
}

// Say appends to a ticket's replies (seen by the caller) or notes (internal). item is made by the caller, so that a retry says it once.
// files lists the attached files that belong to the entry; if it is nil, the text decides which ones do.
func (d *Desk) Say(ctx context.Context, actor Actor, id record.ID, field, text string, item record.ID, files ...record.ID) (
	*record.State, error,
) {
	if strings.TrimSpace(text) == "" {
		return nil, fault.New(fault.Invalid, "desk.Say", "There is nothing to send yet: write something first.")
	}
	action := "note"
	if field == trait.FieldReplies {
		action = "reply"
	}
	entry := map[string]record.Value{trait.ItemText: record.Text(text)}
	if files != nil {
		entry[entryfile.ItemFiles] = entryfile.List(files)
	}
	return d.Change(ctx, actor, Intent{Record: id, Action: action, Mutations: []record.Mutation{{
		Op: record.OpAppend, Field: field, Item: item, Value: record.Named(entry),
	}}})
}

// Step is one way on from a record's present state.
type Step struct {
	To       string
	Label    string
	Required []record.Definition // fields to fill with the step, as far as they are empty
	Offered  []record.Definition // fields that may be filled with it
	Allowed  bool
	Why      string                  // why it is not allowed
	Through  []string                // states that the record passes on its way, when it takes more than one step
	Tasks    int                     // of the record that are still to be done, for a step that ends the work
	Usual    map[string]record.Value // what its fields are mostly filled with
	Frees    *Freed                  // the incidents of a problem that is fixed by the step
}

// Steps lists the ways on from a record's state for a person: the steps of its life cycle, then the ends of the work that lie further.
func (d *Desk) Steps(state *record.State, field string, person record.ID) ([]Step, error) {
	machine, ok := d.machineOf(state)
	kind, known := d.catalogue().Kind(state.Kind)
	if !ok || !known || d.workedOnElsewhere(views{d.store}, state) {
		return nil, nil
	}
	held, err := roles(views{d.store}, person)
	if err != nil {
		return nil, err
	}
	open, err := d.OpenTasks(state.ID)
	if err != nil {
		return nil, err
	}
	current := state.Shown(field).AsText()
	var steps []Step
	for _, way := range slices.Concat(single(machine.Next(current)), ends(machine, current)) {
		last := way[len(way)-1]
		step := Step{To: last.To, Label: last.Label, Allowed: true, Required: requiredOn(kind, machine, state, way)}
		if phase := machine.Phase(last.To); phase == workflow.Resolved || phase == workflow.Closed {
			step.Tasks = open
		}
		for _, between := range way[:len(way)-1] {
			step.Through = append(step.Through, between.To)
		}
		if slices.Contains(machine.Required(last.From, last.To), trait.FieldHoldReason) {
			if definition, ok := kind.Field(trait.FieldHeldUntil); ok {
				step.Offered = append(step.Offered, definition)
			}
		}
		if err := d.foresee(state, &step, person); err != nil {
			return nil, err
		}
		reason, err := d.refusal(views{d.store}, person, "edit", []record.Mutation{{
			Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(last.To),
		}})
		if err != nil {
			return nil, err
		}
		if reason != nil {
			step.Allowed, step.Why = false, reason.Sentence
		} else if err := machine.MayTake(last.From, last.To, held); err != nil {
			step.Allowed, step.Why = false, fault.SentenceOf(err)
		}
		d.objected(state, &step)
		steps = append(steps, step)
	}
	return steps, nil
}
