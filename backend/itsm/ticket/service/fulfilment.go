package service

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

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

// Fulfil returns the next system edit that fulfils a request made with a form, or nil if there is nothing to do now. state is the
// committed request, or one of its tasks. The edit depends only on committed state, so two leaders propose the same.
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

// isFulfilmentObsolete reports whether an edit would do something that is already done, or is no longer wanted.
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
func (w *fulfilment) roundID() record.ID {
	if round := approval.CurrentRound(w.request); round != nil {
		return round.ID
	}
	return record.ID{}
}

// loadTasks fills generated with the tasks that the system created in any approval round, and all with those and the ones that people
// added, without archived ones.
func (w *fulfilment) loadTasks() error {
	rounds := []record.ID{{}}
	for _, item := range w.request.Fields[trait.FieldApprovals].Items {
		rounds = append(rounds, item.ID)
	}
	for _, round := range rounds {
		for index := 0; ; index++ {
			requestTask, err := generatedTask(w.reader, w.request, round, index)
			if err != nil {
				return err
			}
			if requestTask == nil {
				break
			}
			w.generated = append(w.generated, requestTask)
		}
	}
	w.all = slices.Clone(w.generated)
	for _, id := range w.desk.Having(task.Task, map[string][]string{task.FieldFor: {w.request.ID.String()}}) {
		requestTask, err := w.reader.Committed(id)
		if err != nil {
			return err
		}
		if requestTask != nil && requestTask.Shown(task.FieldFor).AsRef() == w.request.ID &&
			!slices.ContainsFunc(w.generated, func(m *record.State) bool { return m.ID == id }) {
			w.all = append(w.all, requestTask)
		}
	}
	w.all = slices.DeleteFunc(w.all, func(requestTask *record.State) bool { return requestTask.Archived })
	return nil
}

// nextMutations returns the next thing to do: drop the tasks, create them, open those that are ready, or advance the request.
func (w *fulfilment) nextMutations() ([]record.Mutation, error) {
	if slices.ContainsFunc(w.generated, func(requestTask *record.State) bool {
		return !requestTask.Archived && requestTask.Space != w.request.Space
	}) {
		return nil, nil // they are still being moved from another site
	}
	status := w.request.Shown(trait.FieldStatus).AsText()
	phase := w.machine.Phase(status)
	withdrawn := phase == workflow.Closed && len(w.request.Shown(trait.FieldResolvedAt)) == 0
	if withdrawn || !w.machine.IsPastApproval(status) {
		return w.dropTasks(), nil
	}
	if phase == workflow.Resolved || phase == workflow.Closed {
		return nil, nil
	}
	first, err := generatedTask(w.reader, w.request, w.roundID(), 0)
	if err != nil {
		return nil, err
	}
	if first == nil {
		return w.createTasks()
	}
	if opened := w.openReadyTasks(); len(opened) > 0 {
		return opened, nil
	}
	return w.advanceRequest(status), nil
}

// createTasks returns the mutations that create all tasks of the form. Those without predecessors start open.
func (w *fulfilment) createTasks() ([]record.Mutation, error) {
	submission := w.desk.Approvals().FormOf(w.request)
	if submission == nil {
		return nil, nil
	}
	round, indexes := w.roundID(), map[string]int{}
	begun := w.request.Fields[trait.FieldStatus].Values[0].When().Time().UnixMicro()
	var all []record.Mutation
	for index, requestTask := range submission.FulfilmentTasks() {
		indexes[requestTask.Key] = index
		c := desk.Creation{
			Kind: task.Task, ID: taskID(w.request.ID, round, index), Site: w.request.Space.Site(), Elements: map[string][]record.Value{},
		}
		c.Fields = map[string]record.Value{
			task.FieldFor:      record.Ref(w.request.ID),
			task.FieldPosition: record.Integer(begun + int64(index)*int64(time.Second/time.Microsecond)),
			trait.FieldTitle:   record.Text(requestTask.Label), trait.FieldDescription: record.Text(requestTask.Description),
			trait.FieldTeam: w.teamNamed(requestTask.File, requestTask.Team),
		}
		for _, before := range requestTask.After {
			c.Elements[task.FieldAfter] = append(c.Elements[task.FieldAfter], record.Ref(taskID(w.request.ID, round, indexes[before])))
		}
		if len(requestTask.After) > 0 && hasState(w.desk, task.Task, task.Waiting) {
			c.Fields[trait.FieldStatus] = record.Text(task.Waiting)
		}
		draft, _, err := w.desk.CreationDraft(desk.Actor{}, c)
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
func (w *fulfilment) teamNamed(file, name string) record.Value {
	for _, id := range w.desk.Having(identity.Team, nil) {
		team, err := w.reader.Committed(id)
		if err == nil && name != "" && team != nil && !team.Archived && w.desk.Refers(team, file, name) {
			return record.Ref(id)
		}
	}
	return w.request.Shown(trait.FieldTeam)
}

// openReadyTasks returns the transitions that open the tasks whose predecessors are finished. Tasks that a person set to waiting stay
// so.
func (w *fulfilment) openReadyTasks() []record.Mutation {
	var steps []record.Mutation
	for _, requestTask := range w.all {
		if values := requestTask.Fields[trait.FieldStatus].Values; len(values) == 1 && values[0].Author == (record.ID{}) &&
			w.desk.Checklists().IsTaskReady(requestTask, w.all) {
			steps = append(steps, desk.TransitionTo(requestTask, task.Open))
		}
	}
	return steps
}

// dropTasks returns the transitions that drop the unfinished tasks, because the request was cancelled or rejected, or needs approval
// again.
func (w *fulfilment) dropTasks() []record.Mutation {
	machine, hasWorkflow := w.desk.Workflow(task.Task)
	var steps []record.Mutation
	for _, requestTask := range w.generated {
		if hasWorkflow && !requestTask.Archived && !w.desk.IsFinished(requestTask) &&
			machine.Allowed(requestTask.Shown(trait.FieldStatus).AsText(), task.Dropped) == nil {
			steps = append(steps, desk.TransitionTo(requestTask, task.Dropped))
		}
	}
	return steps
}

// advanceRequest returns the transitions that move the request into fulfilment once the first task is done, and resolve it after the
// last one. A request that was reopened after all its tasks were done stays open.
func (w *fulfilment) advanceRequest(status string) []record.Mutation {
	var done, last int64 // how many are done, and when the last one was finished
	open := 0
	for _, requestTask := range w.all {
		values := requestTask.Fields[trait.FieldStatus].Values
		switch {
		case !w.desk.IsFinished(requestTask):
			open++
		case requestTask.Shown(trait.FieldStatus).AsText() != task.Dropped:
			done++
		}
		if len(values) > 0 {
			last = max(last, int64(values[0].When()))
		}
	}
	if done == 0 || w.machine.Phase(status) != workflow.Open {
		return nil
	}
	if open > 0 {
		if _, decided := w.machine.ApprovalStateBefore(status); !decided {
			return nil
		}
		for _, step := range w.machine.Next(status) {
			if len(step.Roles) == 0 && w.machine.Phase(step.To) == workflow.Open {
				return w.transitionsAlong([]workflow.Transition{step})
			}
		}
		return nil
	}
	reopened := w.request.Fields[trait.FieldReopenCount].Sum > 0
	if reopened && int64(w.request.Fields[trait.FieldStatus].Values[0].When()) > last {
		return nil // somebody reopened it after all tasks were done
	}
	for _, state := range w.machine.States() {
		if state.Phase == workflow.Resolved {
			if path := w.machine.ShortestPath(status, state.Key, nil); path != nil {
				return w.transitionsAlong(path)
			}
		}
	}
	return nil
}

// transitionsAlong returns the transitions of a path, with a resolution text if one is required. It returns none if the request lacks a
// field that only a person can fill in.
func (w *fulfilment) transitionsAlong(path []workflow.Transition) []record.Mutation {
	m := desk.TransitionTo(w.request, path[len(path)-1].To)
	if len(w.request.Shown(trait.FieldResolutionText)) == 0 &&
		slices.Contains(w.machine.Required("", m.Value.AsText()), trait.FieldResolutionText) {
		m.With = []record.Pair{{Field: trait.FieldResolutionText, Value: record.Text(w.resolutionText())}}
	}
	steps := desk.SplitTransition(w.machine, m, path)
	for i := range steps {
		if w.desk.Transitions().MissingFields(w.machine, w.request, &steps[i], steps[i].From, false) != "" {
			return nil
		}
	}
	return steps
}

// resolutionText returns the form's completion text, or else the titles of the tasks that were not dropped.
func (w *fulfilment) resolutionText() string {
	if submission := w.desk.Approvals().FormOf(w.request); submission != nil && submission.CompletionMessage() != "" {
		return submission.CompletionMessage()
	}
	var titles []string
	for _, requestTask := range w.all {
		if requestTask.Shown(trait.FieldStatus).AsText() != task.Dropped {
			titles = append(titles, requestTask.Shown(trait.FieldTitle).AsText())
		}
	}
	return strings.Join(titles, "; ")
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
