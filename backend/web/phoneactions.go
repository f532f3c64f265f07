package web

import (
	"context"
	"net/http"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneActionRequest is an action as a phone sends it. Every repetition must have the same id, time and record.
type PhoneActionRequest[T any] struct {
	ID     string    `json:"id" format:"uuid"`
	At     time.Time `json:"at" doc:"when the person acted"`
	Record string    `json:"record" format:"uuid" doc:"the record that the action edits or creates"`
	Input  T         `json:"input"`
}

// HandlePhoneAction serves an action at /phone/actions/name. handle saves through v.Desk, in one Append that touches action.Record, or
// saves nothing. Its edits get the action's time, and it is not called for an action that is already saved. v.Now stays the node's time.
func HandlePhoneAction[T any](
	router *Router, name, summary string, handle func(ctx context.Context, v *site.Services, action phone.Action, input *T) error,
) {
	s := router.server
	Handle(router, http.MethodPost, "/phone/actions/"+name, "phone-action-"+name, summary,
		func(ctx context.Context, in *Body[PhoneActionRequest[T]]) (*Body[phone.PhoneActionResult], error) {
			ids, err := site.ParseIDs([]string{in.Body.ID, in.Body.Record})
			if err != nil {
				return nil, err
			}
			return Respond(s.perform(ctx, phone.Action{
				ID: ids[0], At: in.Body.At, Record: ids[1],
			}, func(v *site.Services, action phone.Action) error {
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
func (s *Server) perform(
	ctx context.Context, sent phone.Action, handle func(*site.Services, phone.Action) error,
) (phone.PhoneActionResult, error) {
	const op = "api.phoneAction"
	if sent.ID == (record.ID{}) || sent.Record == (record.ID{}) {
		return phone.PhoneActionResult{}, fault.New(
			fault.Invalid, op, i18n.T("api.invalidID", "“{{.value}}” is not a valid record ID.", "value", record.ID{}.String()),
		)
	}
	v, err := s.currentServices(ctx, op)
	if err != nil {
		return phone.PhoneActionResult{}, err
	}
	action := record.ClientAction{ID: sent.ID, Author: v.Actor.Person, At: sent.At}
	lock, _ := s.phoneLocks.LoadOrStore(action.Author, &sync.Mutex{})
	isNew, err := phone.SaveOnce(ctx, v, lock.(*sync.Mutex), action, sent.Record, handle)
	if fault.Is(err, desk.Restricted) { // the usual message would tell a member of the team to wait for a sync
		err = phone.RefuseRestricted(ctx, v, op, sent.Record, err)
	}
	if err != nil {
		return phone.PhoneActionResult{}, err
	}
	for timeout := time.After(phoneCommitWait); phone.IsTentative(v, action); {
		if !isNew || v.Desk.IsLeaderless() {
			return phone.PhoneActionResult{State: phone.Tentative}, nil
		}
		select {
		case <-timeout:
			return phone.PhoneActionResult{State: phone.Tentative}, nil
		case <-time.After(phoneCommitPoll):
		}
	}
	return phone.Result(ctx, v, action, sent.Record)
}
