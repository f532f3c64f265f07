package site

import (
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// PhoneAction is one entry of a phone's outbox.
type PhoneAction struct {
	ID record.ID
	// At is when the person acted. It is already corrected if the phone's clock was evidently wrong.
	At time.Time
	// Record is the record that the action edits or creates.
	Record record.ID
}

// The states of a saved action.
const (
	PhoneTentative = "tentative"
	PhoneCommitted = "committed"
	PhoneParked    = "parked"
)

// PhoneActionResult says what has become of an action.
type PhoneActionResult struct {
	State  string     `json:"state" enum:"tentative,committed,parked" doc:"repeat the action while it is tentative"`
	Detail *i18n.Text `json:"detail,omitempty" doc:"why it was parked"`

	Settled bool `json:"settled,omitempty" doc:"it was parked, and has been applied or dismissed since"`
	Erased  bool `json:"erased,omitempty" doc:"it was parked, and a text of it was erased; the phone must delete its copy"`
}

// SaveActionOnce calls handle unless the action is already saved, and reports whether it did. It reads the unfiltered history, because the
// record may have been restricted since. All actions of one person must share lock.
func SaveActionOnce(
	ctx context.Context, v *Services, lock *sync.Mutex, action record.ClientAction, id record.ID, handle func(*Services, PhoneAction) error,
) (isNew bool, err error) {
	lock.Lock()
	defer lock.Unlock()
	if IsActionTentative(v, action) { // first, so that a commit in between is found in the history
		return false, nil
	}
	history, err := v.all().Store.History(ctx, id)
	if err != nil || slices.ContainsFunc(history, func(row record.Change) bool { return action.Made(row.Edit, row.Author, row.At) }) {
		return false, err
	}
	timing := newActionTiming(action, id, history, v.Now())
	for _, known := range []record.ID{action.Author, id} {
		state, err := v.Store.View(known)
		if err != nil {
			return false, err
		}
		if state != nil {
			timing.follow(state.Created.When())
		}
	}
	own := *v
	own.actionTiming, own.Desk = timing, desk.ForClientAction(v.Desk, action.ID, timing.stamp().Time(), timing.stampDrafts)
	return true, handle(&own, PhoneAction{ID: action.ID, At: timing.stamp().Time(), Record: id})
}

// IsActionTentative reports whether any edit of an action, in any space, awaits the leader's decision.
func IsActionTentative(v *Services, action record.ClientAction) bool {
	all := v.all().Store
	return slices.ContainsFunc(all.Spaces(), func(space record.Space) bool {
		return slices.ContainsFunc(all.PendingAfter(space, store.PendingCursor{}, all.PendingIn(space)), func(e *record.Edit) bool {
			return action.Made(e.ID, e.Author, e.Time)
		})
	})
}

// DecidedAction returns the result of an action that has no tentative edit. Edits that the desk added by itself do not count.
func DecidedAction(ctx context.Context, v *Services, action record.ClientAction, id record.ID) (PhoneActionResult, error) {
	isIntended := func(name string) bool { return name != desk.ActionStartWork && name != desk.ActionAdvance }
	isPart := func(p store.ParkedEdit) bool {
		return action.Made(p.Edit.ID, p.Edit.Author, p.Edit.Time) && isIntended(p.Edit.Action)
	}
	parked, err := parkedViews(ctx, v, isPart)
	if err != nil {
		return PhoneActionResult{}, err
	}
	history, err := v.all().Store.History(ctx, id)
	isErased := slices.ContainsFunc(history, func(row record.Change) bool {
		return action.Made(row.Edit, row.Author, row.At) && row.To.IsErased()
	})
	if len(parked) > 0 {
		isErased = isErased || parked[0].Reason.Code == desk.ReasonErased
		return PhoneActionResult{State: PhoneParked, Detail: &parked[0].Reason.Sentence, Erased: isErased}, err
	}
	if slices.ContainsFunc(history, func(row record.Change) bool { // the parked edit has been reviewed, or is hidden from the phone
		return action.Made(row.Edit, row.Author, row.At) && isIntended(row.Action) &&
			(row.Result == record.Parked || row.Result == record.Poison)
	}) {
		open, err := OpenActions(ctx, v.all())
		isSettled := !slices.ContainsFunc(open, func(a ParkedAction) bool { return slices.ContainsFunc(a.Parts, isPart) })
		detail := i18n.T("api.phoneNotApplied", "This edit was not applied. Check the record on a computer.")
		return PhoneActionResult{State: PhoneParked, Detail: &detail, Settled: isSettled, Erased: isErased}, err
	}
	return PhoneActionResult{State: PhoneCommitted}, err
}
