package conflict

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

const (
	defaultCommitTimeout = 30 * time.Second
	// offlineTimeout is how long to wait before giving up on a device that is offline or paused.
	offlineTimeout     = 4 * time.Second
	commitPollInterval = 25 * time.Millisecond
)

// awaitCommit waits until this device's edits are no longer tentative, whether applied or parked, and reports whether that happened within
// the timeout. It gives up after offlineTimeout if the device is offline or paused. It ignores the blocked edits that lastOwnEdits leaves
// out, so it can report true while those are still pending.
func awaitCommit(ctx context.Context, v *Reviewer, timeout time.Duration) (committed bool, err error) {
	last, err := lastOwnEdits(v)
	if err != nil {
		return false, err
	}
	ticker := time.NewTicker(commitPollInterval)
	defer ticker.Stop()
	for started := v.Now(); ; {
		for len(last) > 0 && !isPending(v, last[0]) {
			last = last[1:]
		}
		waited := v.Now().Sub(started)
		if len(last) == 0 || waited > timeout {
			return len(last) == 0, nil
		}
		if state := v.SyncStatus().State; waited > offlineTimeout && (state == "cut_off" || state == "paused") {
			return false, nil
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-ticker.C:
		}
	}
}

// isPending reports whether an edit is still tentative: stored on this device, but neither committed nor parked.
func isPending(v *Reviewer, id record.EditID) bool {
	_, pending := v.Store.PendingEdit(id)
	return pending
}

// lastOwnEdits returns the id of this device's last tentative edit in each space; the earlier ones are committed before it. It ignores
// an edit that is blocked by a missing record or needs a newer version, and all that follow it.
func lastOwnEdits(v *Reviewer) ([]record.EditID, error) {
	var last []record.EditID
	for _, space := range v.Store.Spaces() {
		var own record.EditID
		for _, edit := range v.Store.PendingAfter(space, store.PendingCursor{}, v.Store.PendingIn(space)) {
			if edit.ID.Device != v.Device {
				continue
			}
			missing, err := missingRecords(v, edit)
			if err != nil {
				return nil, err
			}
			if len(missing) > 0 || v.IsFromNewerVersion(edit) {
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

// CommitWaitResult reports whether this device's edits are committed.
type CommitWaitResult struct {
	Committed bool          `json:"agreed" doc:"the leader has committed or parked all edits of this device"`
	Waiting   int           `json:"waiting" doc:"the number of tentative edits of all devices"`
	Sentence  i18n.Text     `json:"sentence" doc:"the sync status as text"`
	Inactive  bool          `json:"inactive,omitempty" doc:"this device's person is inactive, so its edits go to review"`
	Refused   []RefusedEdit `json:"refused,omitempty" doc:"the edits made after the mark that the leader parked for review"`
}

type CommitWaitInputBody struct {
	Seconds int       `json:"seconds,omitempty" minimum:"0" maximum:"600" doc:"how long to wait at most; defaults to 30"`
	Mark    *EditMark `json:"mark,omitempty" doc:"a mark taken before the edits; if given, the response lists the rejected edits"`
}

// WaitForCommit waits until this device's edits are committed or the timeout passes, and returns which happened. If the request
// has a mark (the device's newest edit ids at an earlier time, from GetEditMark), it also lists the edits since then that were parked.
func WaitForCommit(ctx context.Context, r *Reviewer, in *CommitWaitInputBody) (CommitWaitResult, error) {
	timeout := defaultCommitTimeout
	if in.Seconds > 0 {
		timeout = time.Duration(in.Seconds) * time.Second
	}
	committed, err := awaitCommit(ctx, r, timeout)
	status := r.SyncStatus()
	result := CommitWaitResult{Committed: committed, Waiting: r.Store.PendingCount(), Sentence: status.Sentence, Inactive: status.Inactive}
	if err == nil && in.Mark != nil {
		result.Refused, err = refusedAfter(ctx, r, in.Mark)
	}
	return result, err
}
