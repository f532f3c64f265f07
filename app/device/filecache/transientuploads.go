package filecache

import (
	"sync"
	"time"

	"holdfast/backend/engine/record"
)

// transientUploadTimeout is how long the sender of transient uploads may pause before it counts as gone.
const transientUploadTimeout = 10 * time.Minute

// transientUploads discards the uploads that no client resumes, which the store would keep for a week. They share one timer, because the
// first file of a set is idle while the others arrive.
type transientUploads struct {
	discard func(record.ID)

	mu    sync.Mutex
	ids   map[record.ID]bool
	timer *time.Timer
}

// MarkTransient has an upload discarded if it is unfinished at Close, or when no upload has been marked for transientUploadTimeout.
func (f *Files) MarkTransient(upload record.ID) { f.transient.mark(upload) }

// discardUpload only logs a failure, because the upload still expires in the store.
func (f *Files) discardUpload(id record.ID) {
	if err := f.AbandonUpload(id); err != nil {
		f.cfg.Log.Warn("an interrupted upload could not be deleted", "error", err)
	}
}

func (u *transientUploads) mark(id record.ID) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.timer == nil {
		u.ids, u.timer = map[record.ID]bool{}, time.AfterFunc(transientUploadTimeout, u.discardAll)
	}
	u.ids[id] = true
	u.timer.Reset(transientUploadTimeout)
}

func (u *transientUploads) discardAll() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.timer != nil {
		u.timer.Stop()
	}
	for id := range u.ids {
		u.discard(id)
	}
	clear(u.ids)
}
