package desk

import (
	"maps"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/approval"
)

// ActionUnschedule is the action of the system's edit that takes a change off the schedule because a blackout forbids its time.
const ActionUnschedule = "unschedule"

// blackoutRefusal refuses an edit that moves a planned change into a blackout, or approves one that lies in a blackout. The author's
// device and the leader both ask, so it also holds for edits made offline before the blackout was published.
func (d *Desk) blackoutRefusal(r record.Reader, mutations []record.Mutation) (*record.Reason, error) {
	checked := map[record.ID]bool{}
	for i := range mutations {
		id := mutations[i].Record
		if checked[id] || !reschedules(mutations[i]) && !approves(mutations[i]) {
			continue
		}
		checked[id] = true
		state, err := r.Committed(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Kind != change.Change {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return m.Record != id })
		if label, blocked := d.movedIntoBlackout(state, own); blocked {
			return &record.Reason{Code: string(fault.Invalid), Sentence: change.BlackoutRefusal(label), Speaks: true}, nil
		}
	}
	return nil, nil
}

func reschedules(m record.Mutation) bool {
	return slices.Contains([]string{trait.FieldStart, trait.FieldEnd, change.FieldAssets, change.FieldType}, m.Field)
}

func approves(m record.Mutation) bool {
	return m.Field == trait.FieldVotes && approval.VoteIn(m.Value, record.ID{}, 0).Yes
}

func (d *Desk) movedIntoBlackout(state *record.State, mutations []record.Mutation) (label string, blocked bool) {
	given := givenIn(mutations)[state.ID]
	var with []record.Pair
	for _, field := range slices.Sorted(maps.Keys(given)) {
		with = append(with, record.Pair{Field: field, Value: given[field]})
	}
	value := after(state, with)
	if !change.Planning(value(trait.FieldStatus).AsText()) {
		return "", false
	}
	planned := change.PlannedAs(state, value)
	for _, m := range mutations {
		switch {
		case m.Field != change.FieldAssets:
		case m.Op == record.OpAdd:
			planned.Assets = append(planned.Assets, m.Value.AsRef())
		case m.Op == record.OpRemove:
			planned.Assets = slices.DeleteFunc(planned.Assets, func(id record.ID) bool { return id == m.Value.AsRef() })
		}
	}
	windows := d.windows()
	label, overlap := change.Blocked(planned, windows)
	// Forms save start and end one at a time, so an edit that only shortens an existing overlap is on its way out.
	_, before := change.Blocked(change.PlannedAs(state, state.Shown), windows)
	return label, overlap > 0 && overlap >= before
}

// Unschedule returns the system's edit that sends a scheduled change back to planning because its time lies in a blackout. That happens
// when the blackout is published later, or the change was scheduled offline or imported.
func (d *Desk) Unschedule(state *record.State, now time.Time) (draft record.Draft, due bool) {
	if state.Kind != change.Change || state.Archived || state.Text(trait.FieldStatus) != change.Scheduled {
		return record.Draft{}, false
	}
	planned := change.PlannedAs(state, state.Shown)
	label, overlap := change.Blocked(planned, d.windows())
	machine, alive := d.machineOf(state)
	if overlap == 0 || !planned.End.After(now) || !alive || machine.Allowed(change.Scheduled, machine.Initial()) != nil {
		return record.Draft{}, false
	}
	step := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: change.Scheduled, Value: record.Text(machine.Initial()),
	}
	state.Complete(&step)
	if d.missingFor(state, []record.Mutation{step}, false) != "" {
		return record.Draft{}, false // a custom life cycle asks for something that only a person can enter
	}
	text := "This change was taken off the schedule because it lies in the blackout “" + label + "”. Plan it for another time."
	note := record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldNotes,
		Item:  uuid.NewSHA1(state.ID, []byte(ActionUnschedule+state.Changed.Edit.String())),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}
	return record.Draft{Space: state.Space, Action: ActionUnschedule, Mutations: []record.Mutation{step, note}}, true
}
