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
	machine, ok := d.MachineOf(state)
	kind, known := d.Kinds().Kind(state.Kind)
	if !ok || !known || d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil, nil
	}
	held, err := RolesOf(d.Views(), person)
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
		rules := d.RulesOf(state.Kind)
		if rules.Defaults != nil {
			step.Usual = rules.Defaults(step.To, state.Shown)
		}
		if rules.PreviewStep != nil {
			if err := rules.PreviewStep(d, state, &step, person); err != nil {
				return nil, err
			}
		}
		reason, err := d.Permissions().refusal(d.Views(), person, "edit", []record.Mutation{{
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
		d.Transitions().objected(state, &step)
		steps = append(steps, step)
	}
	return steps, nil
}

// Append adds an entry to a list of a record, in a person's name.
func (d *Desk) Append(ctx context.Context, actor Actor, state *record.State, field string, entry record.Value) (*record.State, error) {
	item, err := d.NewID()
	if err != nil {
		return nil, err
	}
	m := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: entry}
	return d.Change(ctx, actor, Intent{Record: state.ID, Mutations: []record.Mutation{m}})
}

func SystemNote(on, item record.ID, text string, mentioned ...record.ID) []record.Mutation {
	said := record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})
	mutations := []record.Mutation{{Op: record.OpAppend, Record: on, Field: trait.FieldNotes, Item: item, Value: said}}
	for _, person := range mentioned {
		if person != (record.ID{}) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: on, Field: trait.FieldMentioned, Value: record.Ref(person)})
		}
	}
	return mutations
}

// NewEntry gives the entry that adds a text to a record's replies or notes.
func (d *Desk) NewEntry(state *record.State, field, text string) (record.Mutation, error) {
	item, err := d.NewID()
	m := record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}
	state.Complete(&m)
	return m, err
}

// Freed is what becomes of the open incidents of a problem once it is fixed.
type Freed struct {
	Solved []*record.State // they waited for it: they are resolved, and their callers read the resolution
	Open   []*record.State // somebody works on them; they stay as they are
}
