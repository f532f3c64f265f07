package phone

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// phoneAheadMax is how far an action's time may be ahead of the node's clock before it is corrected.
const phoneAheadMax = time.Minute

// actionTiming chooses the time of the edits of one action from a phone.
type actionTiming struct {
	action   record.ClientAction
	record   record.ID
	now      clock.Stamp
	floor    clock.Stamp // the newest event that certainly preceded the action
	previous clock.Stamp // the author's newest action on the record
	chosen   clock.Stamp // zero until the first save
}

// newActionTiming returns the timing of an action on the record id, which has the given history.
func newActionTiming(action record.ClientAction, id record.ID, history []record.Change, now time.Time) *actionTiming {
	t := &actionTiming{action: action, record: id, now: clock.At(now)}
	for _, row := range history {
		if row.Author != action.Author || !row.Edit.HoldsClientActions() {
			continue
		}
		if t.previous = max(t.previous, row.At); row.Edit.IsDedicated() { // a corrected action must not overtake those after it
			t.follow(row.At)
		}
	}
	return t
}

// follow notes that the action happened after an event. As in the hybrid clock, an event far in the future has a limited effect.
func (t *actionTiming) follow(event clock.Stamp) {
	t.floor = max(t.floor, min(event, t.now.Add(limit.ClockStepMax)))
}

// stamp returns the action's own stamp if that is plausible. One that is slightly early moves to just after what preceded it. Any other
// says nothing about when the person acted, so the time of arrival replaces it.
func (t *actionTiming) stamp() clock.Stamp {
	switch own := t.action.Stamp(); {
	case own > t.now.Add(phoneAheadMax), own.Add(limit.ClockTolerance) < t.floor:
		return max(t.now, t.floor+1, t.previous+1)
	case own <= t.floor:
		return max(t.floor, t.previous) + 1
	default:
		return own
	}
}

// stampDrafts marks drafts as the action's and gives them its time. It refuses a first save that does not touch the action's record,
// because a repetition could not be recognised.
func (t *actionTiming) stampDrafts(drafts []record.Draft) error {
	if t.chosen == 0 {
		touches, showsStamp := false, false
		for _, draft := range drafts {
			touches = touches || slices.ContainsFunc(draft.Mutations, func(m record.Mutation) bool { return m.Record == t.record })
			isOwn := draft.Author == t.action.Author
			showsStamp = showsStamp || isOwn && slices.ContainsFunc(draft.Mutations, func(m record.Mutation) bool {
				return m.Record == t.record && m.On == 0 && m.By == record.ID{}
			})
		}
		if !touches {
			return fault.New(fault.Invalid, "api.phoneAction", i18n.T(
				"api.phoneWrongRecord", "This action does not belong to the record that it names. Repeat it on a computer.",
			))
		}
		// If the history will show another time or author, a different stamp makes the store identify the action by its incarnation.
		if t.chosen = t.stamp(); !showsStamp && t.chosen == t.action.Stamp() {
			t.chosen++
		}
	}
	for i := range drafts {
		drafts[i].Client, drafts[i].Time = &t.action, t.chosen
	}
	return nil
}
