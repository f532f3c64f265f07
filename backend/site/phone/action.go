// Package phone saves the actions that a phone has queued offline: each exactly once, with the time at which the person acted, and
// judged by what they saw. The areas define the actions, and get the services of the phone's person.
package phone

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/parked"
)

// Action is one entry of a phone's outbox.
type Action struct {
	ID record.ID
	// At is when the person acted. It is already corrected if the phone's clock was evidently wrong.
	At time.Time
	// Record is the record that the action edits or creates.
	Record record.ID

	timing *actionTiming // nil for a form that a desktop submits
}

// The states of a saved action.
const (
	Tentative = "tentative"
	Committed = "committed"
	Parked    = "parked"
)

// PhoneActionResult says what has become of an action.
type PhoneActionResult struct {
	State  string     `json:"state" enum:"tentative,committed,parked" doc:"repeat the action while it is tentative"`
	Detail *i18n.Text `json:"detail,omitempty" doc:"why it was parked"`

	Settled bool `json:"settled,omitempty" doc:"it was parked, and has been applied or dismissed since"`
	Erased  bool `json:"erased,omitempty" doc:"it was parked, and a text of it was erased; the phone must delete its copy"`
}

// SaveOnce calls handle unless the action is already saved, and reports whether it did. It reads the unfiltered history, because the
// record may have been restricted since. All actions of one person must share lock.
func SaveOnce(
	ctx context.Context, v *site.Services, lock *sync.Mutex, action record.ClientAction, id record.ID,
	handle func(*site.Services, Action) error,
) (isNew bool, err error) {
	lock.Lock()
	defer lock.Unlock()
	if IsTentative(v, action) { // first, so that a commit in between is found in the history
		return false, nil
	}
	history, err := v.Unfiltered().Store.History(ctx, id)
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
	own := v.WithDesk(desk.ForClientAction(v.Desk, action.ID, timing.stamp().Time(), timing.stampDrafts))
	return true, handle(own, Action{ID: action.ID, At: timing.stamp().Time(), Record: id, timing: timing})
}

// IsTentative reports whether any edit of an action, in any space, awaits the leader's decision.
func IsTentative(v *site.Services, action record.ClientAction) bool {
	all := v.Unfiltered().Store
	return slices.ContainsFunc(all.Spaces(), func(space record.Space) bool {
		return slices.ContainsFunc(all.PendingAfter(space, store.PendingCursor{}, all.PendingIn(space)), func(e *record.Edit) bool {
			return action.Made(e.ID, e.Author, e.Time)
		})
	})
}

// Result returns the result of an action that has no tentative edit. Edits that the desk added by itself do not count.
func Result(ctx context.Context, v *site.Services, action record.ClientAction, id record.ID) (PhoneActionResult, error) {
	isIntended := func(name string) bool { return name != desk.ActionStartWork && name != approvals.ActionAdvance }
	isPart := func(p store.ParkedEdit) bool {
		return action.Made(p.Edit.ID, p.Edit.Author, p.Edit.Time) && isIntended(p.Edit.Action)
	}
	hasPart := func(a parked.Action) bool { return slices.ContainsFunc(a.Parts, isPart) }
	open, err := v.Parked().Open(ctx)
	if err != nil {
		return PhoneActionResult{}, err
	}
	history, err := v.Unfiltered().Store.History(ctx, id)
	isErased := slices.ContainsFunc(history, func(row record.Change) bool {
		return action.Made(row.Edit, row.Author, row.At) && row.To.IsErased()
	})
	if at := slices.IndexFunc(open, hasPart); at >= 0 {
		view, viewErr := conflict.OpenActionView(ctx, conflict.For(v), open[at])
		isErased = isErased || view.Reason.Code == erasure.ReasonErased
		return PhoneActionResult{State: Parked, Detail: &view.Reason.Sentence, Erased: isErased}, cmp.Or(err, viewErr)
	}
	if slices.ContainsFunc(history, func(row record.Change) bool { // the parked edit has been reviewed, or is hidden from the phone
		return action.Made(row.Edit, row.Author, row.At) && isIntended(row.Action) &&
			(row.Result == record.Parked || row.Result == record.Poison)
	}) {
		open, err := v.Unfiltered().Parked().Open(ctx)
		isSettled := !slices.ContainsFunc(open, hasPart)
		detail := i18n.T("api.phoneNotApplied", "This edit was not applied. Check the record on a computer.")
		return PhoneActionResult{State: Parked, Detail: &detail, Settled: isSettled, Erased: isErased}, err
	}
	return PhoneActionResult{State: Committed}, err
}
