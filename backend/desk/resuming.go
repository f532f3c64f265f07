package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ActionResume is the action of the system's edits that take up again what was on hold until now.
const ActionResume = "auto_resume"

// Resume gives the system's edit that takes up a record again whose hold is over by now. state is the committed one; the leader proposes it, as with AutoClose.
func (d Timers) Resume(state *record.State, now time.Time) (draft record.Draft, due bool) {
	at, resumes := d.ResumesAt(state)
	if !resumes || at > clock.At(now) {
		return record.Draft{}, false
	}
	return record.Draft{Space: state.Space, Action: ActionResume, Mutations: []record.Mutation{d.Transitions().ResumeTransition(state)}}, true
}

// ResumesAt gives when a record on hold is taken up again by itself; false: somebody has to do so.
func (d Timers) ResumesAt(state *record.State) (at clock.Stamp, resumes bool) {
	until := state.Shown(trait.FieldHeldUntil)
	if len(until) == 0 || state.Archived || sitemove.MovedTo(state) != "" || len(state.Fields[trait.FieldStatus].Values) != 1 ||
		d.PhaseOf(state) != string(workflow.Paused) {
		return 0, false
	}
	return until.AsInstant(), d.Transitions().ResumeTransition(state).Op != ""
}

// ResumeTransition gives the step from a hold back to work, the zero mutation where the life cycle has none that everybody may take.
func (d Transitions) ResumeTransition(state *record.State) record.Mutation {
	machine, ok := d.MachineOf(state)
	if !ok {
		return record.Mutation{}
	}
	from := state.Shown(trait.FieldStatus).AsText()
	for _, step := range machine.Next(from) {
		if machine.Phase(step.To) == workflow.Open && len(step.Roles) == 0 {
			m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: from, Value: record.Text(step.To)}
			state.Complete(&m)
			return m
		}
	}
	return record.Mutation{}
}

// withAnswer has a ticket that waits for its caller go on when the caller answers.
func (d Transitions) withAnswer(state *record.State, author record.ID, mutations []record.Mutation) []record.Mutation {
	if len(state.Shown(trait.FieldHoldReason)) == 0 || d.PhaseOf(state) != string(workflow.Paused) {
		return mutations
	}
	caller := state.Shown(trait.FieldCaller).AsRef()
	answers := false
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpTransition {
			return mutations
		}
		said := author
		if m.By != (record.ID{}) {
			said = m.By
		}
		answers = answers || m.Op == record.OpAppend && m.Field == trait.FieldReplies && said == caller && said != (record.ID{})
	}
	if step := d.ResumeTransition(state); answers && step.Op != "" {
		return append(slices.Clip(mutations), step)
	}
	return mutations
}

// Timed gives the system's edit that time has brought about on a record, and when the next one is due if the record stays as it is; zero: never.
func (d Timers) Timed(r record.Reader, state *record.State, now time.Time) (draft record.Draft, due bool, next clock.Stamp) {
	if draft, due = d.AutoClose(state, now); due {
		return draft, true, 0
	}
	if draft, due = d.Resume(state, now); due {
		return draft, true, 0
	}
	var comes clock.Stamp
	if timer := d.RulesOf(state.Kind).Timer; timer != nil {
		draft, due, comes = timer.Due(d.Desk, r, state, now)
	}
	if !due {
		var next clock.Stamp
		draft, due, next = d.OnDay(state, now)
		comes = sooner(comes, next)
	}
	if due {
		return draft, true, 0
	}
	noted, next := d.Automation().Quiet(r, state, now)
	if noted != nil {
		return *noted, true, 0
	}
	next = sooner(next, comes)
	if at, closes := d.ClosesAt(state); closes {
		next = sooner(next, at)
	}
	if at, resumes := d.ResumesAt(state); resumes {
		next = sooner(next, at)
	}
	return record.Draft{}, false, next
}
