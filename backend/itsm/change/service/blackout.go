package service

import (
	"maps"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/approval"
)

// actionUnschedule is the action of the system's edit that takes a change off the schedule because a blackout forbids its time.
const actionUnschedule = "unschedule"

// refuseBlackout refuses an edit that reschedules or approves a change in the Authorize or Scheduled state and leaves it in a blackout,
// unless it is an emergency change or the edit shortens the overlap. It runs on the author's device and on the leader, so it also applies
// to edits made offline before the blackout was published.
func refuseBlackout(d *desk.Desk, r record.Reader, mutations []record.Mutation) (*record.Reason, error) {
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
		if label, blocked := movedIntoBlackout(d, state, own); blocked {
			reason := desk.Invalid(change.BlackoutRefusal(label))
			reason.KeepComments = true
			return reason, nil
		}
	}
	return nil, nil
}

// reschedules reports whether a mutation edits a field that decides whether a change lies in a blackout: its start, end, assets, services
// or type.
func reschedules(m record.Mutation) bool {
	return slices.Contains([]string{trait.FieldStart, trait.FieldEnd, change.FieldAssets, change.FieldServices, change.FieldType}, m.Field)
}

// approves reports whether a mutation casts a vote in favour.
func approves(m record.Mutation) bool {
	return m.Field == trait.FieldVotes && approval.DecodeVote(m.Value, record.ID{}, 0).Yes
}

// movedIntoBlackout reports whether mutations leave a change in a blackout without reducing the overlap, and returns the blackout's label.
// It is false for an emergency change, and for one that is in neither the Authorize nor the Scheduled state after the mutations.
func movedIntoBlackout(d *desk.Desk, state *record.State, mutations []record.Mutation) (label string, blocked bool) {
	edited := desk.ValuesSetBy(mutations)[state.ID]
	var with []record.Pair
	for _, field := range slices.Sorted(maps.Keys(edited)) {
		with = append(with, record.Pair{Field: field, Value: edited[field]})
	}
	value := desk.ValuesAfter(state, with)
	if !change.NeedsConflictCheck(value(trait.FieldStatus).AsText()) {
		return "", false
	}
	planned := change.ScheduleOf(state, value)
	sets := map[string]*[]record.ID{change.FieldAssets: &planned.Assets, change.FieldServices: &planned.Services}
	for _, m := range mutations {
		switch set := sets[m.Field]; {
		case set == nil:
		case m.Op == record.OpAdd:
			*set = append(*set, m.Value.AsRef())
		case m.Op == record.OpRemove:
			*set = slices.DeleteFunc(*set, func(id record.ID) bool { return id == m.Value.AsRef() })
		}
	}
	windows := windowsInForce(d)
	label, overlap := change.BlockingBlackout(planned, windows)
	// Forms save start and end one at a time, so an edit that only shortens an existing overlap is allowed.
	_, before := change.BlockingBlackout(change.ScheduleOf(state, state.Shown), windows)
	return label, overlap > 0 && overlap >= before
}

// unschedule returns the system edit that sends a scheduled change back to planning, with a note, because it lies in a blackout, as when
// the blackout is published later or the change was scheduled offline or imported. due is false for an emergency change, once the planned
// end has passed, and if the workflow does not allow that transition without a person's input.
func unschedule(d *desk.Desk, state *record.State, now time.Time) (draft record.Draft, due bool) {
	if state.Kind != change.Change || state.Archived || state.Text(trait.FieldStatus) != change.Scheduled {
		return record.Draft{}, false
	}
	planned := change.ScheduleOf(state, state.Shown)
	label, overlap := change.BlockingBlackout(planned, windowsInForce(d))
	machine, hasWorkflow := d.WorkflowOf(state)
	if overlap == 0 || !planned.End.After(now) || !hasWorkflow || machine.Allowed(change.Scheduled, machine.Initial()) != nil {
		return record.Draft{}, false
	}
	step := desk.TransitionTo(state, machine.Initial())
	if d.TransitionProblem(state, []record.Mutation{step}, false) != nil {
		return record.Draft{}, false // a custom workflow requires something that only a person can enter
	}
	text := i18n.T(
		"change.unscheduled",
		"This change was removed from the schedule because it falls within the change freeze “{{.freeze}}”. Reschedule it.", "freeze",
		label,
	)
	locale := d.LocaleFor(d.Records().Get(state.Ref(trait.FieldOwner)))
	note := record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldNotes,
		Item:  uuid.NewSHA1(state.ID, []byte(actionUnschedule+state.Changed.Edit.String())),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(markdown.Escape(locale.Text(text)))}),
	}
	return record.Draft{Space: state.Space, Action: actionUnschedule, Mutations: []record.Mutation{step, note}}, true
}

// windowsInForce returns the maintenance windows and blackouts of the configuration in force.
func windowsInForce(d *desk.Desk) []change.Window {
	if d.Tables() == nil {
		return nil
	}
	return WindowsOf(d, d.Tables(), changeRules(d))
}

// guardBlackout is the desk guard that refuses an edit which moves a planned change into a blackout, or approves one that lies in one.
func guardBlackout(c *desk.GuardContext) (*record.Reason, error) {
	return refuseBlackout(c.Desk, c.Reader, c.Mutations)
}

// guardImportedBlackout applies refuseBlackout to an import's edits of the schedule and the status. It ignores imported votes, which
// were cast in the past.
func guardImportedBlackout(c *desk.GuardContext) (*record.Reason, error) {
	planning := slices.DeleteFunc(slices.Clone(c.Mutations), func(m record.Mutation) bool {
		return !reschedules(m) && m.Op != record.OpTransition
	})
	return refuseBlackout(c.Desk, c.Reader, planning)
}

// unscheduleWhenDue is the desk timer that returns the edit which unschedules a change that falls into a blackout, and whether it is due.
// The next due time is always zero, because nobody knows in advance when a blackout will be published.
func unscheduleWhenDue(d *desk.Desk, _ record.Reader, state *record.State, now time.Time) (record.Draft, bool, clock.Stamp) {
	draft, due := unschedule(d, state, now)
	return draft, due, 0
}

// isUnschedulingObsolete reports whether a proposed unscheduling is no longer due when the leader decides it, for example because the
// change no longer exists, is not scheduled or has left the blackout.
func isUnschedulingObsolete(c *desk.ProposalContext) (bool, error) {
	if c.State == nil {
		return true, nil
	}
	_, due := unschedule(c.Desk, c.State, min(c.Edit.Time, c.Received).Time())
	return !due, nil
}
