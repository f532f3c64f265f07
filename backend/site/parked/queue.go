package parked

import (
	"context"
	"slices"
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Store holds the parked edits that a reader may see, and the tentative edits that may settle them.
type Store interface {
	Parked(ctx context.Context, cursor string) ([]store.ParkedEdit, string, error)
	PendingOf(id record.ID) []*record.Edit
}

// Queue holds the parked actions that wait for a decision, as Actor sees them.
type Queue struct {
	Desk  *desk.Desk
	Store Store
	Actor desk.Actor
	Lock  *Lock
}

// Lock makes the second of two simultaneous requests see what the first has settled. All queues of a device share one.
type Lock struct{ sync.Mutex }

// All returns the readable parked edits whose settlement is not committed.
func All(ctx context.Context, from Store) (all []store.ParkedEdit, err error) {
	for cursor, first := "", true; first || cursor != ""; first = false {
		var page []store.ParkedEdit
		if page, cursor, err = from.Parked(ctx, cursor); err != nil {
			return nil, err
		}
		all = append(all, page...)
	}
	return slices.DeleteFunc(all, func(p store.ParkedEdit) bool { return len(p.Edit.Mutations) == 0 }), nil
}

// TentativeSettlement returns the tentative edit that settles a parked one, or nil.
func (q Queue) TentativeSettlement(parked *record.Edit) *record.Edit {
	for _, id := range EditedRecords(parked) {
		for _, edit := range q.Store.PendingOf(id) {
			if edit.ResolvesParked(parked.ID) {
				return edit
			}
		}
	}
	return nil
}

// Open returns the parked actions that nobody has settled, not even tentatively.
func (q Queue) Open(ctx context.Context) ([]Action, error) {
	edits, err := All(ctx, q.Store)
	if len(edits) == 0 {
		return nil, err
	}
	isSettled := map[record.EditID]bool{}
	for _, p := range edits {
		isSettled[p.Edit.ID] = q.TentativeSettlement(p.Edit) != nil || restriction.IsReplacedByNotice(q.Desk, p.Edit, p.Outcome.Reason)
	}
	// A settlement that was committed in between is no longer tentative, so only a second read shows it.
	edits, err = All(ctx, q.Store)
	return Group(slices.DeleteFunc(edits, func(p store.ParkedEdit) bool { return isSettled[p.Edit.ID] })), err
}

// OpenOn returns the open actions that change a record, except quarantined ones.
func (q Queue) OpenOn(ctx context.Context, id record.ID) ([]Action, error) {
	actions, err := q.Open(ctx)
	changes := func(p store.ParkedEdit) bool { return !IsQuarantined(p) && slices.Contains(EditedRecords(p.Edit), id) }
	return slices.DeleteFunc(actions, func(a Action) bool { return !slices.ContainsFunc(a.Parts, changes) }), err
}

// Reviewable returns the open actions that the actor can review. Those of compromised devices need permission to revoke devices, and the
// notice of a refused restricted record is only for its author.
func (q Queue) Reviewable(ctx context.Context) ([]Action, error) {
	may, err := q.Desk.Has(q.Actor.Person, policy.DeviceRevoke)
	if err != nil {
		return nil, err
	}
	actions, err := q.Open(ctx)
	return slices.DeleteFunc(actions, func(a Action) bool {
		cause := a.Cause()
		return !may && IsQuarantined(cause) || ReasonCode(cause) == desk.ReasonTeamReviews && cause.Edit.Author != q.Actor.Person
	}), err
}

// ProposedValues returns, by record, the single values in the open parked actions that the reader can see.
func (q Queue) ProposedValues(ctx context.Context) (map[record.ID][]record.Pair, error) {
	actions, err := q.Open(ctx)
	values := map[record.ID][]record.Pair{}
	for _, action := range actions {
		for _, part := range action.Parts {
			if IsQuarantined(part) || erasure.MayRepeatErased(q.Desk, part.Edit) {
				continue
			}
			for _, m := range part.Edit.Mutations {
				if m.Op == record.OpSet || m.Op == record.OpText {
					values[m.Record] = append(values[m.Record], record.Pair{Field: m.Field, Value: m.Value})
				}
			}
		}
	}
	return values, err
}
