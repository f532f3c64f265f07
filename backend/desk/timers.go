package desk

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// StampOf converts a time to a stamp, and the zero time to zero.
func StampOf(at time.Time) clock.Stamp {
	if at.IsZero() {
		return 0
	}
	return clock.At(at)
}

// TimedEdit returns the first system edit that is due on a record because time has passed, checking in this order: automatic closing,
// resuming from a hold, the kind's timer, a transition on a date, and an inactivity rule. If none is due, next is when one will be if the
// record does not change, or zero.
func (d *Desk) TimedEdit(r record.Reader, state *record.State, now time.Time) (draft record.Draft, due bool, next clock.Stamp) {
	if d.hooks.isExternal(state) {
		return record.Draft{}, false, 0
	}
	if draft, due = d.AutoClose(state, now); due {
		return draft, true, 0
	}
	if draft, due = d.Resume(state, now); due {
		return draft, true, 0
	}
	var timerNext clock.Stamp
	if timer := d.RulesOf(state.Kind).Timer; timer != nil {
		draft, due, timerNext = timer.Due(d, r, state, now)
	}
	if !due {
		var next clock.Stamp
		draft, due, next = d.dateTransitionEdit(state, now)
		timerNext = earlierNonZero(timerNext, next)
	}
	if due {
		return draft, true, 0
	}
	inactivity, next := d.inactivityEdit(r, state, now)
	if inactivity != nil {
		return *inactivity, true, 0
	}
	next = earlierNonZero(next, timerNext)
	if at, closes := d.closesAt(state); closes {
		next = earlierNonZero(next, at)
	}
	if at, resumes := d.resumesAt(state); resumes {
		next = earlierNonZero(next, at)
	}
	return record.Draft{}, false, next
}

// earlierNonZero returns the earlier of two instants, ignoring one that is zero.
func earlierNonZero(a, b clock.Stamp) clock.Stamp {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// Due returns the deadline that lists show for a record, as its area computes it (KindRules.Due), or zero if it has none.
func (d *Desk) Due(state *record.State) clock.Stamp {
	if due := d.RulesOf(state.Kind).Due; due != nil {
		return due(d, state)
	}
	return 0
}
