package api

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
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

// PhoneActionRequest is an action as a phone sends it. Every repetition must have the same id, time and record.
type PhoneActionRequest[T any] struct {
	ID     string    `json:"id" format:"uuid"`
	At     time.Time `json:"at" doc:"when the person acted"`
	Record string    `json:"record" format:"uuid" doc:"the record that the action edits or creates"`
	Input  T         `json:"input"`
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
}

// HandlePhoneAction serves an action at /phone/actions/name. handle saves through v.Desk, in one Append that touches action.Record, or
// saves nothing. Its edits get the action's time, and it is not called for an action that is already saved. v.Now stays the node's time.
func HandlePhoneAction[T any](
	router *Router, name, summary string, handle func(ctx context.Context, v *Services, action PhoneAction, input *T) error,
) {
	s := phoneRoutes{router.server}
	Handle(router, http.MethodPost, "/phone/actions/"+name, "phone-action-"+name, summary,
		func(ctx context.Context, in *Body[PhoneActionRequest[T]]) (*Body[PhoneActionResult], error) {
			ids, err := ParseIDs([]string{in.Body.ID, in.Body.Record})
			if err != nil {
				return nil, err
			}
			return Respond(s.perform(ctx, PhoneAction{ids[0], in.Body.At, ids[1]}, func(v *Services, action PhoneAction) error {
				return handle(ctx, v, action, &in.Body.Input)
			}))
		})
}

const (
	// phoneCommitWait is how long the response to a new action waits for the leader's decision.
	phoneCommitWait = time.Second
	phoneCommitPoll = 5 * time.Millisecond
)

// perform saves an action unless it is already saved, and returns its state.
func (s phoneRoutes) perform(ctx context.Context, sent PhoneAction, handle func(*Services, PhoneAction) error) (PhoneActionResult, error) {
	const op = "api.phoneAction"
	if sent.ID == (record.ID{}) || sent.Record == (record.ID{}) {
		return PhoneActionResult{}, fault.New(
			fault.Invalid, op, i18n.T("api.invalidID", "“{{.value}}” is not a valid record ID.", "value", record.ID{}.String()),
		)
	}
	v, err := s.currentServices(ctx, op)
	if err != nil {
		return PhoneActionResult{}, err
	}
	action := record.ClientAction{ID: sent.ID, Author: v.Actor.Person, At: sent.At}
	isNew, err := s.saveOnce(ctx, v, action, sent.Record, handle)
	if fault.Is(err, desk.Restricted) { // the usual message would tell a member of the team to wait for a sync
		err = fault.New(desk.Restricted, op, i18n.T(
			"api.phoneRestricted",
			"This record is restricted and is not available on this phone. If you are in its team, enter your text on a desktop. Otherwise, pass it on to that team.",
		))
	}
	if err != nil {
		return PhoneActionResult{}, err
	}
	for timeout := time.After(phoneCommitWait); isActionTentative(v, action); {
		if !isNew || v.Desk.Cluster().IsLeaderless() {
			return PhoneActionResult{State: PhoneTentative}, nil
		}
		select {
		case <-timeout:
			return PhoneActionResult{State: PhoneTentative}, nil
		case <-time.After(phoneCommitPoll):
		}
	}
	return decidedAction(ctx, v, action, sent.Record)
}

// saveOnce calls handle unless the action is already saved, and reports whether it did. It reads the unfiltered history, because the
// record may have been restricted since.
func (s phoneRoutes) saveOnce(
	ctx context.Context, v *Services, action record.ClientAction, id record.ID, handle func(*Services, PhoneAction) error,
) (isNew bool, err error) {
	lock, _ := s.phoneLocks.LoadOrStore(action.Author, &sync.Mutex{})
	lock.(*sync.Mutex).Lock()
	defer lock.(*sync.Mutex).Unlock()
	if isActionTentative(v, action) { // first, so that a commit in between is found in the history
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
	own.actionTiming, own.Desk = timing, desk.ForClientAction(v.Desk, action.ID, timing.stampDrafts)
	return true, handle(&own, PhoneAction{ID: action.ID, At: timing.stamp().Time(), Record: id})
}

// isActionTentative reports whether any edit of an action, in any space, awaits the leader's decision.
func isActionTentative(v *Services, action record.ClientAction) bool {
	all := v.all().Store
	return slices.ContainsFunc(all.Spaces(), func(space record.Space) bool {
		return slices.ContainsFunc(all.PendingAfter(space, store.PendingCursor{}, all.PendingIn(space)), func(e *record.Edit) bool {
			return action.Made(e.ID, e.Author, e.Time)
		})
	})
}

// decidedAction returns the result of an action that has no tentative edit. Edits that the desk added by itself do not count.
func decidedAction(ctx context.Context, v *Services, action record.ClientAction, id record.ID) (PhoneActionResult, error) {
	isIntended := func(name string) bool { return name != desk.ActionStartWork && name != desk.ActionAdvance }
	parked, err := parkedViews(ctx, v, func(p store.ParkedEdit) bool {
		return action.Made(p.Edit.ID, p.Edit.Author, p.Edit.Time) && isIntended(p.Edit.Action)
	})
	if err != nil {
		return PhoneActionResult{}, err
	}
	if len(parked) > 0 {
		return PhoneActionResult{State: PhoneParked, Detail: &parked[0].Reason.Sentence}, nil
	}
	history, err := v.all().Store.History(ctx, id)
	if slices.ContainsFunc(history, func(row record.Change) bool { // the parked edit has been reviewed, or is hidden from the phone
		return action.Made(row.Edit, row.Author, row.At) && isIntended(row.Action) &&
			(row.Result == record.Parked || row.Result == record.Poison)
	}) {
		detail := i18n.T("api.phoneNotApplied", "This edit was not applied. Check the record on a computer.")
		return PhoneActionResult{State: PhoneParked, Detail: &detail}, nil
	}
	return PhoneActionResult{State: PhoneCommitted}, err
}
