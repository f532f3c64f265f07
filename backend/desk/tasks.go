package desk

import (
	"context"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/task"
)

// Tasks returns the tasks of a record in their display order, without archived ones.
func (d *Desk) Tasks(parent record.ID) ([]*record.State, error) {
	var tasks []*record.State
	for _, id := range d.Having(task.Task, map[string][]string{task.FieldFor: {parent.String()}}) {
		state, err := d.store.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived && state.Shown(task.FieldFor).AsRef() == parent {
			tasks = append(tasks, state)
		}
	}
	slices.SortFunc(tasks, func(a, b *record.State) int { return task.Compare(task.PositionOf(a), task.PositionOf(b)) })
	return tasks, nil
}

// TasksWithMerged returns the tasks of a record, followed by those of the tickets merged into it. If the record's kind has a
// KindRules.Family hook, it returns the tasks of the records that the hook lists instead.
func (d *Desk) TasksWithMerged(parent record.ID) ([]*record.State, error) {
	state, err := d.store.View(parent)
	if err != nil || state == nil {
		return nil, err
	}
	var merged []*record.State
	if family := d.RulesOf(state.Kind).Family; family != nil {
		merged, err = family(d, state)
	} else {
		merged, err = d.MergedFrom(state)
		merged = slices.Insert(merged, 0, state)
	}
	if err != nil {
		return nil, err
	}
	var all []*record.State
	for _, member := range merged {
		tasks, err := d.Tasks(member.ID)
		if err != nil {
			return nil, err
		}
		all = append(all, slices.DeleteFunc(tasks, func(one *record.State) bool { // 0.4 gave a moved asset both records of its tasks
			return sitemove.MovedTo(one) != "" && one.Space.Site() != member.Space.Site()
		})...)
	}
	return all, nil
}

// CountOpenTasks counts the open and paused tasks of a record, including those of the tickets merged into it; see TasksWithMerged.
func (d *Desk) CountOpenTasks(parent record.ID) (int, error) {
	tasks, err := d.TasksWithMerged(parent)
	return len(d.onlyOpen(tasks)), err
}

// openTasksOfAll returns the open and paused tasks of many records with one search. It leaves out those of merged tickets.
func (d *Desk) openTasksOfAll(parents []string) ([]*record.State, error) {
	if len(parents) == 0 {
		return nil, nil
	}
	records := d.Records()
	open := d.onlyOpen(records.Find(task.Task, map[string][]string{task.FieldFor: parents}))
	return open, records.Err()
}

func (d *Desk) onlyOpen(tasks []*record.State) (open []*record.State) {
	for _, state := range tasks {
		if phase := d.PhaseOf(state); phase == string(workflow.Open) || phase == string(workflow.Paused) {
			open = append(open, state)
		}
	}
	return open
}

// PlannedTasks returns the mutations that create the tasks in c.Tasks for the new record parent, to be saved in the edit that creates
// it. A task that names no known team gets the parent's.
func (d *Desk) PlannedTasks(actor Actor, parent record.ID, c Creation) ([]record.Mutation, error) {
	var mutations []record.Mutation
	for position, planned := range c.Tasks {
		// Tasks are ordered by their creation time by default, so these small numbers come before all tasks that people add.
		creation := Creation{
			Kind: task.Task, ID: uuid.NewSHA1(parent, []byte("planned task "+strconv.Itoa(position))), Site: c.Site,
			Fields: map[string]record.Value{
				task.FieldFor: record.Ref(parent), task.FieldPosition: record.Integer(int64(position + 1)),
				trait.FieldTitle:       record.Text(planned.Title),
				trait.FieldDescription: record.Text(planned.Description), trait.FieldTeam: c.Fields[trait.FieldTeam],
				task.FieldPhase: record.Text(planned.Part),
			},
		}
		if planned.Compulsory {
			creation.Fields[task.FieldCompulsory] = record.Flag(true)
		}
		if teams := d.Referenced(identity.Team, planned.File, planned.Team); len(teams) > 0 {
			creation.Fields[trait.FieldTeam] = record.Ref(teams[0])
		}
		draft, _, err := d.CreationDraft(actor, creation)
		if err != nil {
			return nil, err
		}
		mutations = append(mutations, draft.Mutations...)
	}
	return mutations, nil
}

// MoveTask puts a task before another one of the same record, or last where before is zero.
func (d *Desk) MoveTask(ctx context.Context, actor Actor, id, before record.ID) error {
	const op = "desk.MoveTask"
	state, err := d.Find(op, id)
	if err != nil {
		return err
	}
	tasks, err := d.Tasks(state.Shown(task.FieldFor).AsRef())
	if err != nil {
		return err
	}
	positions := make([]task.Position, len(tasks))
	for i, sibling := range tasks {
		positions[i] = task.PositionOf(sibling)
	}
	among := func(wanted record.ID) bool {
		return slices.ContainsFunc(positions, func(p task.Position) bool { return p.Task == wanted })
	}
	if state.Kind != task.Task || !among(id) || id == before || before != (record.ID{}) && !among(before) {
		return fault.New(fault.Invalid, op, i18n.T("desk.taskOrder", "Tasks can only be reordered within the same record."))
	}
	var intents []Intent
	for _, position := range task.Move(positions, id, before) {
		intents = append(intents, Intent{Record: position.Task, Action: "edit", Mutations: []record.Mutation{
			{Op: record.OpSet, Field: task.FieldPosition, Value: record.Integer(position.At)},
		}})
	}
	if len(intents) == 0 {
		return nil
	}
	return editAllOrNone(ctx, d, actor, intents)
}

// editAllOrNone edits several records in one batch, and saves nothing if any of them would be refused.
func editAllOrNone(ctx context.Context, d *Desk, actor Actor, intents []Intent) error {
	planned, err := d.BulkEdit(ctx, actor, intents, true)
	if err != nil {
		return err
	}
	if len(planned.Refused) > 0 {
		return planned.Refused[0].Why
	}
	_, err = d.BulkEdit(ctx, actor, intents, false)
	return err
}

// ActionFulfil is the action of the edits that create the tasks of an approved request, open each in its turn, and resolve the request
// after the last one.
const ActionFulfil = "fulfil"

// IsTaskReady reports whether a task is still waiting although it has predecessors and all of them are finished. all lists the tasks of
// its record; a predecessor that is not among them counts as finished.
func (d *Desk) IsTaskReady(state *record.State, all []*record.State) bool {
	after := state.Fields[task.FieldAfter].Elements
	if state.Shown(trait.FieldStatus).AsText() != task.Waiting || len(after) == 0 {
		return false
	}
	return !slices.ContainsFunc(all, func(other *record.State) bool {
		return !d.IsFinished(other) && slices.ContainsFunc(after, func(e record.Element) bool { return e.Value.AsRef() == other.ID })
	})
}

// openSuccessors returns the edits that open the tasks which waited only for one that its author now closes, so that work also
// continues offline. It skips tasks that the author may not edit.
func openSuccessors(d *Desk, actor Actor, ended *record.State, edit *Intent) ([]record.Draft, error) {
	to := ValuesSetBy(edit.Mutations)[ended.ID][trait.FieldStatus].AsText()
	if to == "" || d.Phase(task.Task, to) != string(workflow.Closed) || len(ended.Shown(task.FieldFor)) == 0 {
		return nil, nil
	}
	all, err := d.Tasks(ended.Shown(task.FieldFor).AsRef())
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(slices.Clone(all), func(sibling *record.State) bool { return sibling.ID == ended.ID })
	var drafts []record.Draft
	for _, sibling := range others {
		waited := slices.ContainsFunc(sibling.Fields[task.FieldAfter].Elements, func(e record.Element) bool {
			return e.Value.AsRef() == ended.ID
		})
		if !waited || !d.IsTaskReady(sibling, others) {
			continue
		}
		draft := record.Draft{
			Space: sibling.Space, Author: actor.Person, Action: ActionFulfil,
			Mutations: []record.Mutation{TransitionTo(sibling, task.Open)},
		}
		if d.CheckLocally("desk.openAfter", draft) == nil {
			drafts = append(drafts, draft)
		}
	}
	return drafts, nil
}
