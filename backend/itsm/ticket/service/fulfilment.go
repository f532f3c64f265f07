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

// MayNeedFulfilment reports whether Fulfil may have something to say of a record that was just touched.
func MayNeedFulfilment(d *desk.Desk, state *record.State) bool {
	if state.Kind == task.Task {
		return len(state.Shown(task.FieldFor)) > 0
	}
	return d.Kinds().Has(state.Kind, trait.Approved) && len(state.Shown(trait.FieldForm)) > 0
}

// Fulfil gives the next of the system's edits that carry out what was asked for with a form; nil: there is nothing to do now. state is the committed request, or
// a task of it. The edit follows from committed state alone, so two leaders propose the same.
func Fulfil(d *desk.Desk, r record.Reader, state *record.State) (*record.Draft, error) {
	if state != nil && state.Kind == task.Task {
		of, err := r.Committed(state.Shown(task.FieldFor).AsRef())
		if err != nil {
			return nil, err
		}
		state = of
	}
	if state == nil || state.Archived || sitemove.MovedTo(state) != "" || !MayNeedFulfilment(d, state) || state.Kind == task.Task {
		return nil, nil
	}
	machine, alive := d.MachineOf(state)
	if !alive || len(state.Fields[trait.FieldStatus].Values) != 1 {
		return nil, nil
	}
	w := &fulfilment{desk: d, reader: r, request: state, machine: machine}
	if err := w.find(); err != nil {
		return nil, err
	}
	mutations, err := w.next()
	if err != nil || len(mutations) == 0 {
		return nil, err
	}
	draft := desk.SystemDraft(state.Space, desk.ActionFulfil, mutations)
	return &draft, nil
}

// isFulfilmentObsolete reports whether an edit would do what is done already, or what nobody wants any more.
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
	owed, err := Fulfil(d, r, state)
	if err != nil || owed == nil {
		return true, err
	}
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return !slices.ContainsFunc(owed.Mutations, func(o record.Mutation) bool {
			return o.Op == m.Op && o.Record == m.Record && o.Field == m.Field && o.Value.Equal(m.Value)
		})
	}), nil
}

// fulfilment is a request with its tasks.
type fulfilment struct {
	desk    *desk.Desk
	reader  record.Reader
	request *record.State
	machine *workflow.Machine
	made    []*record.State // by the system, in this round and those before it
	all     []*record.State // with those that people have added
}

// taskID names the task at a place among those of a round, so that it is made once, whatever becomes of the form.
func taskID(request, round record.ID, place int) record.ID {
	name := binary.BigEndian.AppendUint32(append([]byte("task "), round[:]...), uint32(place))
	return uuid.NewSHA1(request, name)
}

func (w *fulfilment) round() record.ID {
	if round := approval.RoundOn(w.request); round != nil {
		return round.ID
	}
	return record.ID{}
}

func (w *fulfilment) find() error {
	rounds := []record.ID{{}}
	for _, item := range w.request.Fields[trait.FieldApprovals].Items {
		rounds = append(rounds, item.ID)
	}
	for _, round := range rounds {
		for place := 0; ; place++ {
			one, err := madeFor(w.reader, w.request, round, place)
			if err != nil {
				return err
			}
			if one == nil {
				break
			}
			w.made = append(w.made, one)
		}
	}
	w.all = slices.Clone(w.made)
	for _, id := range w.desk.Having(task.Task, map[string][]string{task.FieldFor: {w.request.ID.String()}}) {
		one, err := w.reader.Committed(id)
		if err != nil {
			return err
		}
		if one != nil && one.Shown(task.FieldFor).AsRef() == w.request.ID && !slices.ContainsFunc(w.made, func(m *record.State) bool { return m.ID == id }) {
			w.all = append(w.all, one)
		}
	}
	w.all = slices.DeleteFunc(w.all, func(one *record.State) bool { return one.Archived })
	return nil
}

func (w *fulfilment) next() ([]record.Mutation, error) {
	if slices.ContainsFunc(w.made, func(one *record.State) bool { return !one.Archived && one.Space != w.request.Space }) {
		return nil, nil // they are on their way from another site
	}
	status := w.request.Shown(trait.FieldStatus).AsText()
	phase := w.machine.Phase(status)
	withdrawn := phase == workflow.Closed && len(w.request.Shown(trait.FieldResolvedAt)) == 0
	if withdrawn || !w.machine.Granted(status) {
		return w.drop(), nil
	}
	if phase == workflow.Resolved || phase == workflow.Closed {
		return nil, nil
	}
	first, err := madeFor(w.reader, w.request, w.round(), 0)
	if err != nil {
		return nil, err
	}
	if first == nil {
		return w.make()
	}
	if opened := w.open(); len(opened) > 0 {
		return opened, nil
	}
	return w.goOn(status), nil
}

// make gives the tasks that the form names, all in one edit: those that wait for none are open.
func (w *fulfilment) make() ([]record.Mutation, error) {
	filled := w.desk.Approvals().FormOf(w.request)
	if filled == nil {
		return nil, nil
	}
	round, places := w.round(), map[string]int{}
	begun := w.request.Fields[trait.FieldStatus].Values[0].When().Time().UnixMicro()
	var all []record.Mutation
	for place, one := range filled.Work() {
		places[one.Key] = place
		c := desk.Creation{Kind: task.Task, ID: taskID(w.request.ID, round, place), Site: w.request.Space.Site(), Elements: map[string][]record.Value{}}
		c.Fields = map[string]record.Value{
			task.FieldFor: record.Ref(w.request.ID), task.FieldPlace: record.Integer(begun + int64(place)*int64(time.Second/time.Microsecond)),
			trait.FieldTitle: record.Text(one.Label), trait.FieldDescription: record.Text(one.Description),
			trait.FieldTeam: w.team(one.File, one.Team),
		}
		for _, before := range one.After {
			c.Elements[task.FieldAfter] = append(c.Elements[task.FieldAfter], record.Ref(taskID(w.request.ID, round, places[before])))
		}
		if len(one.After) > 0 && hasState(w.desk, task.Task, task.Waiting) {
			c.Fields[trait.FieldStatus] = record.Text(task.Waiting)
		}
		draft, _, err := w.desk.DraftOf(desk.Actor{}, c)
		if err != nil {
			return nil, err
		}
		all = append(all, draft.Mutations...)
	}
	return all, nil
}

// hasState reports whether the life cycle of a kind has a state.
func hasState(d *desk.Desk, kind, state string) bool {
	machine, alive := d.Machine(kind)
	return alive && slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == state })
}

// team gives the team of a name; where there is none, the one that has the request.
func (w *fulfilment) team(file, name string) record.Value {
	for _, id := range w.desk.Having(identity.Team, nil) {
		team, err := w.reader.Committed(id)
		if err == nil && name != "" && team != nil && !team.Archived && w.desk.Refers(team, file, name) {
			return record.Ref(id)
		}
	}
	return w.request.Shown(trait.FieldTeam)
}

// open gives the steps that open those tasks whose turn has come. What somebody put off by hand stays.
func (w *fulfilment) open() []record.Mutation {
	var steps []record.Mutation
	for _, one := range w.all {
		if held := one.Fields[trait.FieldStatus].Values; len(held) == 1 && held[0].Author == (record.ID{}) && w.desk.IsTaskReady(one, w.all) {
			steps = append(steps, desk.TransitionTo(one, task.Open))
		}
	}
	return steps
}

// drop takes away what nobody has to do any more, because the request was withdrawn, refused, or is decided on anew.
func (w *fulfilment) drop() []record.Mutation {
	machine, alive := w.desk.Machine(task.Task)
	var steps []record.Mutation
	for _, one := range w.made {
		if alive && !one.Archived && !w.desk.IsFinished(one) && machine.Allowed(one.Shown(trait.FieldStatus).AsText(), task.Dropped) == nil {
			steps = append(steps, desk.TransitionTo(one, task.Dropped))
		}
	}
	return steps
}

// goOn takes the request on with its tasks: it is being fulfilled once the first is done, and ends with the last.
func (w *fulfilment) goOn(status string) []record.Mutation {
	var done, last int64 // how many are done, and when the last one was finished
	open := 0
	for _, one := range w.all {
		held := one.Fields[trait.FieldStatus].Values
		switch {
		case !w.desk.IsFinished(one):
			open++
		case one.Shown(trait.FieldStatus).AsText() != task.Dropped:
			done++
		}
		if len(held) > 0 {
			last = max(last, int64(held[0].When()))
		}
	}
	if done == 0 || w.machine.Phase(status) != workflow.Open {
		return nil
	}
	if open > 0 {
		if _, decided := w.machine.JudgedFrom(status); !decided {
			return nil
		}
		for _, step := range w.machine.Next(status) {
			if len(step.Roles) == 0 && w.machine.Phase(step.To) == workflow.Open {
				return w.take([]workflow.Transition{step})
			}
		}
		return nil
	}
	reopened := w.request.Fields[trait.FieldReopenCount].Sum > 0
	if reopened && int64(w.request.Fields[trait.FieldStatus].Values[0].When()) > last {
		return nil // somebody took it up again although all was done
	}
	for _, state := range w.machine.States() {
		if state.Phase == workflow.Resolved {
			if way := w.machine.Way(status, state.Key, nil); way != nil {
				return w.take(way)
			}
		}
	}
	return nil
}

// take gives the steps of a way, with what the caller is told at its end; none where the request lacks something that only a person can say.
func (w *fulfilment) take(way []workflow.Transition) []record.Mutation {
	m := desk.TransitionTo(w.request, way[len(way)-1].To)
	if len(w.request.Shown(trait.FieldResolutionText)) == 0 && slices.Contains(w.machine.Required("", m.Value.AsText()), trait.FieldResolutionText) {
		m.With = []record.Pair{{Field: trait.FieldResolutionText, Value: record.Text(w.outcome())}}
	}
	steps := desk.SplitTransition(w.machine, m, way)
	for i := range steps {
		if w.desk.Transitions().MissingFields(w.machine, w.request, &steps[i], steps[i].From, false) != "" {
			return nil
		}
	}
	return steps
}

// outcome says what was done: in the words of the form, or else by the names of the tasks.
func (w *fulfilment) outcome() string {
	if filled := w.desk.Approvals().FormOf(w.request); filled != nil && filled.Done() != "" {
		return filled.Done()
	}
	var titles []string
	for _, one := range w.all {
		if one.Shown(trait.FieldStatus).AsText() != task.Dropped {
			titles = append(titles, one.Shown(trait.FieldTitle).AsText())
		}
	}
	return strings.Join(titles, "; ")
}

// madeFor gives the task that the system made at a place of a request's round, at whichever site the request was then; nil: none was made. One that is still on
// its way is in another space than the request.
func madeFor(r record.Reader, request *record.State, round record.ID, place int) (*record.State, error) {
	made, err := r.Committed(taskID(request.ID, round, place))
	from, _ := sitemove.MovedFrom(request)
	if err != nil || made != nil || from == (record.ID{}) {
		return made, err
	}
	former, err := r.Committed(from)
	if err != nil || former == nil {
		return nil, err
	}
	if landing, _, err := sitemove.Landing(r, former); err != nil || landing != request.ID {
		return nil, err // an import may name any origin
	}
	made, err = madeFor(r, former, round, place)
	if err != nil || made == nil {
		return nil, err
	}
	_, arrived, err := sitemove.Landing(r, made)
	return cmp.Or(arrived, made), err
}
