package parked

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
)

// OpSettle names the operation in the errors of a settlement.
const OpSettle = "api.settleConflicts"

// Session settles the parked actions of one request.
type Session struct {
	queue Queue
	// Open holds the actions that the actor can review and that the session has not settled, by each of their edits.
	Open map[record.EditID]Action
}

// Settle calls settle while no other request settles conflicts on this device.
func (q Queue) Settle(ctx context.Context, settle func(*Session) error) error {
	q.Lock.Lock()
	defer q.Lock.Unlock()
	actions, err := q.Reviewable(ctx)
	if err != nil {
		return err
	}
	return settle(&Session{q, ByEdit(actions)})
}

// Dismiss settles an action and keeps the records as they are.
func (s *Session) Dismiss(ctx context.Context, action Action) error {
	drafts, err := offline.DismissDrafts(s.queue.Desk, s.queue.Actor, action.AllEdits())
	if err != nil {
		return err
	}
	return s.Save(ctx, action, drafts)
}

// Save saves the drafts that settle an action, which is then no longer open.
func (s *Session) Save(ctx context.Context, action Action, drafts []record.Draft) error {
	if _, err := s.queue.Desk.Store().Append(ctx, drafts...); err != nil {
		return err
	}
	for _, edit := range action.AllEdits() {
		delete(s.Open, edit.ID)
	}
	return nil
}

// EditAndDismiss saves an intent that settles parked edits, and dismisses the other edits of their actions with it.
func (q Queue) EditAndDismiss(ctx context.Context, intent desk.Intent) (*record.State, error) {
	named := &record.Edit{Payload: record.Payload{Mutations: intent.Mutations}}
	err := q.Settle(ctx, func(s *Session) error {
		drafts, err := q.Desk.EditDrafts(q.Actor, intent)
		if err != nil {
			return err
		}
		var rest []*record.Edit
		for id, action := range s.Open {
			for _, edit := range action.AllEdits() {
				if named.ResolvesParked(id) && !named.ResolvesParked(edit.ID) && !slices.Contains(rest, edit) {
					rest = append(rest, edit)
				}
			}
		}
		dismissals, err := offline.DismissDrafts(q.Desk, q.Actor, rest)
		if len(dismissals) > 0 {
			dismissals[0].IsEffect = true
		}
		if err == nil {
			_, err = q.Desk.Store().Append(ctx, append(drafts, dismissals...)...)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return q.Desk.Find(OpSettle, intent.Record)
}

// Withdraw undoes those of the actor's edits that are parked, each with the later edits that wait with it, and returns them.
func (q Queue) Withdraw(ctx context.Context, edits ...record.EditID) (map[record.EditID]bool, error) {
	withdrawn := map[record.EditID]bool{}
	return withdrawn, q.Settle(ctx, func(s *Session) error {
		var drafts []record.Draft
		for _, id := range edits {
			parts := s.Open[id].Edits()
			at := slices.IndexFunc(parts, func(e *record.Edit) bool { return e.ID == id && e.Author == q.Actor.Person })
			if at < 0 {
				continue
			}
			parts = slices.DeleteFunc(parts[at:], func(e *record.Edit) bool { return withdrawn[e.ID] })
			own, err := offline.WithdrawDrafts(q.Desk, q.Actor, parts)
			if err != nil {
				return err
			}
			drafts = append(drafts, own...)
			for _, part := range parts {
				withdrawn[part.ID] = true
			}
		}
		_, err := q.Desk.Store().Append(ctx, drafts...)
		return err
	})
}
