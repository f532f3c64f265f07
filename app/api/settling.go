package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Settled says whether what this device changed is agreed.
type Settled struct {
	Agreed   bool          `json:"agreed" doc:"the group has decided on all that this device had changed"`
	Waiting  int           `json:"waiting" doc:"changes of all devices that are not agreed yet"`
	Sentence string        `json:"sentence" doc:"how sharing stands"`
	Inactive bool          `json:"inactive,omitempty" doc:"this device's person is inactive, so its edits go to review"`
	Refused  []RefusedEdit `json:"refused,omitempty" doc:"the edits made after the mark that the leader parked for review"`
}

type settleInput struct {
	Body struct {
		Seconds int       `json:"seconds,omitempty" minimum:"0" maximum:"600" doc:"how long to wait at most; 30 when left out"`
		Mark    *EditMark `json:"mark,omitempty" doc:"taken before writing; with it the answer lists the refused edits"`
	}
}

const (
	settleTime = 30 * time.Second
	// aloneTime is how long a device may be without a group before nobody waits for one.
	aloneTime = 4 * time.Second
	settleLap = 25 * time.Millisecond
)

func (s syncRoutes) registerSettling(router huma.API) {
	Handle(router, http.MethodPost, "/sync/settle", "settle", "Wait until what this device has changed is agreed", s.settle)
	Handle(router, http.MethodGet, "/sync/edit-mark", "edit-mark", "Mark the edits that this device has made so far", s.editMark)
}

func (s syncRoutes) settle(ctx context.Context, in *settleInput) (*Body[Settled], error) {
	v, err := s.Services("api.settle")
	if err != nil {
		return nil, err
	}
	within := settleTime
	if in.Body.Seconds > 0 {
		within = time.Duration(in.Body.Seconds) * time.Second
	}
	agreed, err := awaitCommit(ctx, v, within)
	status := v.Sync.Status()
	settled := Settled{Agreed: agreed, Waiting: v.Store.PendingCount(), Sentence: status.Sentence, Inactive: status.Inactive}
	if err == nil && in.Body.Mark != nil {
		settled.Refused, err = refusedAfter(ctx, v, in.Body.Mark)
	}
	return Respond(settled, err)
}

// awaitCommit waits for the last change of this device in each space: those before it are decided first.
func awaitCommit(ctx context.Context, v *Services, within time.Duration) (agreed bool, err error) {
	last, err := lastOwn(v)
	if err != nil {
		return false, err
	}
	lap := time.NewTicker(settleLap)
	defer lap.Stop()
	for begun := v.Now(); ; {
		for len(last) > 0 && !isPending(v, last[0]) {
			last = last[1:]
		}
		waited := v.Now().Sub(begun)
		if len(last) == 0 || waited > within {
			return len(last) == 0, nil
		}
		if state := v.Sync.Status().State; waited > aloneTime && (state == "cut_off" || state == "paused") {
			return false, nil
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-lap.C:
		}
	}
}

func isPending(v *Services, id record.EditID) bool {
	_, pending := v.Store.PendingEdit(id)
	return pending
}

// lastOwn gives this device's last undecided change of each space, without those that wait for a record which is gone and what stands behind them.
func lastOwn(v *Services) ([]record.EditID, error) {
	var last []record.EditID
	for _, space := range v.Store.Spaces() {
		var own record.EditID
		for _, edit := range v.Store.PendingAfter(space, store.PendingCursor{}, v.Store.PendingIn(space)) {
			if edit.ID.Device != v.Device {
				continue
			}
			lacked, err := missingRecords(v, edit)
			if err != nil {
				return nil, err
			}
			if len(lacked) > 0 || v.newer(edit) {
				break
			}
			own = edit.ID
		}
		if !own.IsZero() {
			last = append(last, own)
		}
	}
	return last, nil
}
