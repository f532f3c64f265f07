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

// Claim assigns a ticket to the actor. expected is the assignee that the actor saw, or zero; if somebody else is faster, the leader
// parks the claim. If the actor is already the assignee, as after a double click, nothing changes.
func (d *Desk) Take(ctx context.Context, actor Actor, id, expected record.ID) (*record.State, error) {
	state, err := d.store.View(id)
	if err == nil && state != nil && actor.Person != (record.ID{}) && state.Shown(trait.FieldAssignee).AsRef() == actor.Person {
		return state, nil
	}
	return d.Change(ctx, actor, Intent{Record: id, Action: "take", Mutations: []record.Mutation{{
		Op: record.OpClaim, Field: trait.FieldAssignee, Value: record.Ref(actor.Person), Base: record.Ref(expected),
	}}})
}

// AddComment appends a text to a ticket's replies, which the requester sees, or to its internal notes. The caller chooses item, so that
// a retry adds it only once. files lists the attached files that belong to the entry; if it is nil, the text decides which ones do.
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

// OfferedTransition is a transition from a record's current state, as it is offered to a person.
type Step struct {
	To       string
	Label    string
	Required []record.Definition // required fields that are still empty
	Offered  []record.Definition // optional fields of its form
	Allowed  bool
	Why      string                  // why it is not allowed
	Through  []string                // intermediate states, if it takes more than one transition
	Tasks    int                     // the number of open tasks, for a transition that resolves or closes the record
	Usual    map[string]record.Value // values with which its form is prefilled
	Frees    *Freed                  // for a transition that fixes a problem
}

// OfferedTransitions returns the transitions offered to a person: the workflow's direct ones, followed by shortcuts to resolved states
// that are further away. It returns none for a moved or merged record.
func (d *Desk) Steps(state *record.State, field string, person record.ID) ([]Step, error) {
	machine, ok := d.MachineOf(state)
	kind, known := d.Kinds().Kind(state.Kind)
	if !ok || !known || d.IsWorkedOnElsewhere(d.Views(), state) {
		return nil, nil
	}
	roles, err := RolesOf(d.Views(), person)
	if err != nil {
		return nil, err
	}
	open, err := d.OpenTasks(state.ID)
	if err != nil {
		return nil, err
	}
	current := state.Shown(field).AsText()
	var steps []Step
	for _, path := range slices.Concat(singleStepPaths(machine.Next(current)), pathsToResolved(machine, current)) {
		last := path[len(path)-1]
		step := Step{To: last.To, Label: last.Label, Allowed: true, Required: missingOnPath(kind, machine, state, path)}
		if phase := machine.Phase(last.To); phase == workflow.Resolved || phase == workflow.Closed {
			step.Tasks = open
		}
		for _, between := range path[:len(path)-1] {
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
		reason, err := d.Permissions().authorize(d.Views(), person, "edit", []record.Mutation{{
			Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(last.To),
		}})
		if err != nil {
			return nil, err
		}
		if reason != nil {
			step.Allowed, step.Why = false, reason.Sentence
		} else if err := machine.MayTake(last.From, last.To, roles); err != nil {
			step.Allowed, step.Why = false, fault.SentenceOf(err)
		}
		d.Transitions().addObjections(state, &step)
		steps = append(steps, step)
	}
	return steps, nil
}

// AppendEntry adds an entry to a list of a record, in the actor's name.
func (d *Desk) Append(ctx context.Context, actor Actor, state *record.State, field string, entry record.Value) (*record.State, error) {
	item, err := d.NewID()
	if err != nil {
		return nil, err
	}
	m := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: entry}
	return d.Change(ctx, actor, Intent{Record: state.ID, Mutations: []record.Mutation{m}})
}

// SystemNote returns the mutations that add an internal note to a record and mention people in it. Zero ids are skipped.
func SystemNote(on, item record.ID, text string, mentioned ...record.ID) []record.Mutation {
	entry := record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})
	mutations := []record.Mutation{{Op: record.OpAppend, Record: on, Field: trait.FieldNotes, Item: item, Value: entry}}
	for _, person := range mentioned {
		if person != (record.ID{}) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: on, Field: trait.FieldMentioned, Value: record.Ref(person)})
		}
	}
	return mutations
}

// NewEntry returns the mutation that adds a text to a record's replies or notes.
func (d *Desk) NewEntry(state *record.State, field, text string) (record.Mutation, error) {
	item, err := d.NewID()
	m := record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}
	state.Complete(&m)
	return m, err
}

// IncidentOutcomes says what happens to the open incidents of a problem once it is fixed.
type Freed struct {
	Solved []*record.State // on hold for the fix; they are resolved, and their requesters receive the resolution
	Open   []*record.State // stay as they are
}
