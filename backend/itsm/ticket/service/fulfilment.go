package service

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/task"
)

// mayNeedFulfilment reports whether Fulfil may have work to do for a record that has just changed.
func mayNeedFulfilment(d *desk.Desk, state *record.State) bool {
	if state.Kind == task.Task {
		return len(state.Shown(task.FieldFor)) > 0
	}
	return d.Kinds().Has(state.Kind, trait.HasApprovals) && len(state.Shown(trait.FieldForm)) > 0
}

// Fulfil returns the next system edit that fulfils a request made with a form. It returns nil if there is nothing to do now, or if the
// request is archived, was moved or has conflicting statuses. state is the committed request, or one of its tasks. The edit depends only on
// committed state, so two leaders propose the same.
func Fulfil(d *desk.Desk, r record.Reader, state *record.State) (*record.Draft, error) {
	if state != nil && state.Kind == task.Task {
		of, err := r.Committed(state.Shown(task.FieldFor).AsRef())
		if err != nil {
			return nil, err
		}
		state = of
	}
	if state == nil || state.Archived || sitemove.MovedTo(state) != "" || !mayNeedFulfilment(d, state) || state.Kind == task.Task {
		return nil, nil
	}
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow || len(state.Fields[trait.FieldStatus].Values) != 1 {
		return nil, nil
	}
	w := &fulfilment{desk: d, reader: r, request: state, machine: machine}
	if err := w.loadTasks(); err != nil {
		return nil, err
	}
	mutations, err := w.nextMutations()
	if err != nil || len(mutations) == 0 {
		return nil, err
	}
	draft := desk.SystemDraft(state.Space, desk.ActionFulfil, mutations)
	return &draft, nil
}

// isFulfilmentObsolete reports whether a proposed edit for fulfilling a request contains a mutation that Fulfil would no longer produce,
// because it is already done or no longer wanted.
func isFulfilmentObsolete(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit) (bool, error) {
	if e.Mutations[0].Op == record.OpCreate {
		for i := range e.Mutations {
			if e.Mutations[i].Field == task.FieldFor {
				of, err := r.Committed(e.Mutations[i].Value.AsRef())
				if err != nil {
					return false, err
				}
				state = of
				break
			}
		}
	}
	pending, err := Fulfil(d, r, state)
	if err != nil || pending == nil {
		return true, err
	}
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(pending.Mutations, func(o record.Mutation) bool {
			return o.Op == m.Op && o.Record == m.Record && o.Field == m.Field && o.Value.Equal(m.Value)
		})
	}), nil
}

// fulfilment is a request with its tasks.
type fulfilment struct {
	desk      *desk.Desk
	reader    record.Reader
	request   *record.State
	machine   *workflow.Machine
	generated []*record.State // by the system, in this approval round and earlier ones
	all       []*record.State // including those that people added, without archived ones
}

// taskID derives the id of the task at an index of an approval round, so that it is created only once, even if the form changes.
func taskID(request, round record.ID, index int) record.ID {
	name := binary.BigEndian.AppendUint32(append([]byte("task "), round[:]...), uint32(index))
	return uuid.NewSHA1(request, name)
}

// roundID returns the id of the request's current approval round, or zero if it has none.
func (f *fulfilment) roundID() record.ID {
	if round := approval.CurrentRound(f.request); round != nil {
		return round.ID
	}
	return record.ID{}
}

// loadTasks fills generated with the tasks that the system created in any approval round, and all with those and the ones that people
// added, without archived ones.
func (f *fulfilment) loadTasks() error {
	rounds := []record.ID{{}}
	for _, item := range f.request.Fields[trait.FieldApprovals].Items {
		rounds = append(rounds, item.ID)
	}
	for _, round := range rounds {
		for index := 0; ; index++ {
			requestTask, err := generatedTask(f.reader, f.request, round, index)
			if err != nil {
				return err
			}
			if requestTask == nil {
				break
			}
			f.generated = append(f.generated, requestTask)
		}
	}
	f.all = slices.Clone(f.generated)
	for _, id := range f.desk.Having(task.Task, map[string][]string{task.FieldFor: {f.request.ID.String()}}) {
		requestTask, err := f.reader.Committed(id)
		if err != nil {
			return err
		}
		if requestTask != nil && requestTask.Shown(task.FieldFor).AsRef() == f.request.ID &&
			!slices.ContainsFunc(f.generated, func(m *record.State) bool { return m.ID == id }) {
			f.all = append(f.all, requestTask)
		}
	}
	f.all = slices.DeleteFunc(f.all, func(requestTask *record.State) bool { return requestTask.Archived })
	return nil
}

// nextMutations returns the next thing to do: drop the tasks, create them, open those that are ready, or advance the request.
func (f *fulfilment) nextMutations() ([]record.Mutation, error) {
	if slices.ContainsFunc(f.generated, func(requestTask *record.State) bool {
		return !requestTask.Archived && requestTask.Space != f.request.Space
	}) {
		return nil, nil // they are still being moved from another site
	}
	if f.isAsImported() {
		return nil, nil
	}
	status := f.request.Shown(trait.FieldStatus).AsText()
	phase := f.machine.Phase(status)
	withdrawn := phase == workflow.Closed && len(f.request.Shown(trait.FieldResolvedAt)) == 0
	if withdrawn || !f.machine.IsPastApproval(status) {
		return f.dropTasks(), nil
	}
	if desk.IsFinalPhase(phase) {
		return nil, nil
	}
	first, err := generatedTask(f.reader, f.request, f.roundID(), 0)
	if err != nil {
		return nil, err
	}
	if first == nil {
		return f.createTasks()
	}
	if opened := f.openReadyTasks(); len(opened) > 0 {
		return opened, nil
	}
	return f.advanceRequest(status), nil
}

// isAsImported reports whether the request came from a full export, and neither its status nor a task has changed since. The rest of its
// tasks may then still be on their way. Unlike an import, a move does not backdate the field that names the old ticket.
func (f *fulfilment) isAsImported() bool {
	isUnchanged := func(state *record.State) bool {
		hasArrived := len(state.Shown(sitemove.FieldMovedFrom)) > 0 && state.Origin(sitemove.FieldMovedFrom).On == 0
		wasArchivedHere := state.Archived && state.Origin(record.FieldArchived).On == 0
		return state.Created.On != 0 && state.Origin(trait.FieldStatus).Edit == state.Created.Edit && !hasArrived && !wasArchivedHere
	}
	return isUnchanged(f.request) && f.request.Origin(trait.FieldAnswers).On != 0 &&
		!slices.ContainsFunc(slices.Concat(f.generated, f.all), func(state *record.State) bool { return !isUnchanged(state) })
}

// createTasks returns the mutations that create all tasks of the form. Those without predecessors start open.
func (f *fulfilment) createTasks() ([]record.Mutation, error) {
	submission := f.desk.FormOf(f.request)
	if submission == nil {
		return nil, nil
	}
	round, indexes := f.roundID(), map[string]int{}
	begun := f.request.Fields[trait.FieldStatus].Values[0].When().Time().UnixMicro()
	var all []record.Mutation
	for index, requestTask := range submission.FulfilmentTasks() {
		indexes[requestTask.Key] = index
		c := desk.Creation{
			Kind: task.Task, ID: taskID(f.request.ID, round, index), Site: f.request.Space.Site(), Elements: map[string][]record.Value{},
		}
		c.Fields = map[string]record.Value{
			task.FieldFor:      record.Ref(f.request.ID),
			task.FieldPosition: record.Integer(begun + int64(index)*int64(time.Second/time.Microsecond)),
			trait.FieldTitle:   record.Text(requestTask.Label), trait.FieldDescription: record.Text(requestTask.Description),
			trait.FieldTeam: f.teamNamed(requestTask.File, requestTask.Team),
		}
		for _, before := range requestTask.After {
			c.Elements[task.FieldAfter] = append(c.Elements[task.FieldAfter], record.Ref(taskID(f.request.ID, round, indexes[before])))
		}
		if len(requestTask.After) > 0 && hasState(f.desk, task.Task, task.Waiting) {
			c.Fields[trait.FieldStatus] = record.Text(task.Waiting)
		}
		draft, _, err := f.desk.CreationDraft(desk.Actor{}, c)
		if err != nil {
			return nil, err
		}
		all = append(all, draft.Mutations...)
	}
	return all, nil
}

// hasState reports whether the workflow of a kind has a state.
func hasState(d *desk.Desk, kind, state string) bool {
	machine, hasWorkflow := d.Workflow(kind)
	return hasWorkflow && slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == state })
}

// teamNamed returns the team that a name in a configuration file refers to, or else the request's team.
func (f *fulfilment) teamNamed(file, name string) record.Value {
	for _, id := range f.desk.Having(identity.Team, nil) {
		team, err := f.reader.Committed(id)
		if err == nil && name != "" && team != nil && !team.Archived && f.desk.Refers(team, file, name) {
			return record.Ref(id)
		}
	}
	return f.request.Shown(trait.FieldTeam)
}

// openReadyTasks returns the transitions that open the tasks whose predecessors are finished. Tasks that a person set to waiting stay
// so.
func (f *fulfilment) openReadyTasks() []record.Mutation {
	var steps []record.Mutation
	for _, requestTask := range f.all {
		if values := requestTask.Fields[trait.FieldStatus].Values; len(values) == 1 && values[0].Author == (record.ID{}) &&
			f.desk.IsTaskReady(requestTask, f.all) {
			steps = append(steps, desk.TransitionTo(requestTask, task.Open))
		}
	}
	return steps
}

// dropTasks returns the transitions that drop the unfinished tasks that the system created, because the request was cancelled or rejected,
// or needs approval again. Tasks that people added, and those whose workflow does not allow dropping them, stay as they are.
func (f *fulfilment) dropTasks() []record.Mutation {
	machine, hasWorkflow := f.desk.Workflow(task.Task)
	var steps []record.Mutation
	for _, requestTask := range f.generated {
		if hasWorkflow && !requestTask.Archived && !f.desk.IsFinished(requestTask) &&
			machine.Allowed(requestTask.Shown(trait.FieldStatus).AsText(), task.Dropped) == nil {
			steps = append(steps, desk.TransitionTo(requestTask, task.Dropped))
		}
	}
	return steps
}

// advanceRequest returns the transitions that move a just-approved request into fulfilment once a task is done, and that resolve a request
// when no task remains open. It returns none if the request is not in an open phase, has no done task (dropped ones do not count), or was
// reopened after its last task was finished.
func (f *fulfilment) advanceRequest(status string) []record.Mutation {
	var done, last int64 // how many are done, and when the last one was finished
	open := 0
	for _, requestTask := range f.all {
		values := requestTask.Fields[trait.FieldStatus].Values
		switch {
		case !f.desk.IsFinished(requestTask):
			open++
		case requestTask.Shown(trait.FieldStatus).AsText() != task.Dropped:
			done++
		}
		if len(values) > 0 {
			last = max(last, int64(values[0].When()))
		}
	}
	if done == 0 || f.machine.Phase(status) != workflow.Open {
		return nil
	}
	if open > 0 {
		if _, decided := f.machine.ApprovalStateBefore(status); !decided {
			return nil
		}
		for _, step := range f.machine.Next(status) {
			if len(step.Roles) == 0 && f.machine.Phase(step.To) == workflow.Open {
				return f.transitionsAlong([]workflow.Transition{step})
			}
		}
		return nil
	}
	reopened := f.request.Fields[trait.FieldReopenCount].Sum > 0
	if reopened && int64(f.request.Fields[trait.FieldStatus].Values[0].When()) > last {
		return nil // somebody reopened it after all tasks were done
	}
	for _, state := range f.machine.States() {
		if state.Phase == workflow.Resolved {
			if path := f.machine.ShortestPath(status, state.Key, nil); path != nil {
				return f.transitionsAlong(path)
			}
		}
	}
	return nil
}

// transitionsAlong returns the transitions of a path, with a resolution text if one is required. It returns none if the request lacks a
// field that only a person can fill in.
func (f *fulfilment) transitionsAlong(path []workflow.Transition) []record.Mutation {
	m := desk.TransitionTo(f.request, path[len(path)-1].To)
	if len(f.request.Shown(trait.FieldResolutionText)) == 0 &&
		slices.Contains(f.machine.Required("", m.Value.AsText()), trait.FieldResolutionText) {
		m.With = []record.Pair{{Field: trait.FieldResolutionText, Value: record.Text(f.resolutionText())}}
	}
	steps := desk.SplitTransition(f.machine, m, path)
	for i := range steps {
		if len(f.desk.MissingFields(f.machine, f.request, &steps[i], steps[i].From, false)) > 0 {
			return nil
		}
	}
	return steps
}

// resolutionText returns the form's completion text, or else a standard one. The requester reads it, so it names no tasks.
func (f *fulfilment) resolutionText() string {
	if submission := f.desk.FormOf(f.request); submission != nil && submission.CompletionMessage() != "" {
		return submission.CompletionMessage()
	}
	return f.desk.Locale().Text(i18n.T("ticket.requestFulfilled", "Your request has been fulfilled."))
}

// generatedTask returns the task that the system created at an index of a request's approval round, at whichever site the request was
// then, or nil. A task that is still being moved is in another space than the request.
func generatedTask(r record.Reader, request *record.State, round record.ID, index int) (*record.State, error) {
	generated, err := r.Committed(taskID(request.ID, round, index))
	from, _ := sitemove.MovedFrom(request)
	if err != nil || generated != nil || from == (record.ID{}) {
		return generated, err
	}
	former, err := r.Committed(from)
	if err != nil || former == nil {
		return nil, err
	}
	if destination, _, err := sitemove.Destination(r, former); err != nil || destination != request.ID {
		return nil, err // an import may name any origin
	}
	generated, err = generatedTask(r, former, round, index)
	if err != nil || generated == nil {
		return nil, err
	}
	_, arrived, err := sitemove.Destination(r, generated)
	return cmp.Or(arrived, generated), err
}
