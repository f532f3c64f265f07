package site

import (
	"context"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

const (
	DefaultCommitTimeout = 30 * time.Second
	// offlineTimeout is how long to wait before giving up on a device that is offline or paused.
	offlineTimeout     = 4 * time.Second
	commitPollInterval = 25 * time.Millisecond
)

// AwaitCommit waits until this device's edits are no longer tentative, whether applied or parked, and reports whether that happened within
// the timeout. It gives up after offlineTimeout if the device is offline or paused. It ignores the blocked edits that lastOwnEdits leaves
// out, so it can report true while those are still pending.
func AwaitCommit(ctx context.Context, v *Services, timeout time.Duration) (committed bool, err error) {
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
		if state := v.Sync.Status().State; waited > offlineTimeout && (state == "cut_off" || state == "paused") {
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
func isPending(v *Services, id record.EditID) bool {
	_, pending := v.Store.PendingEdit(id)
	return pending
}

// lastOwnEdits returns the id of this device's last tentative edit in each space; the earlier ones are committed before it. It ignores
// an edit that is blocked by a missing record or needs a newer version, and all that follow it.
func lastOwnEdits(v *Services) ([]record.EditID, error) {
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
			if len(missing) > 0 || v.isFromNewerVersion(edit) {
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
