package filecache

import (
	"testing"
	"testing/synctest"
	"time"

	"holdfast/backend/engine/record"
)

func TestTransientUploadsAreDiscardedOnceAllAreIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		discarded := make(chan record.ID, 3)
		uploads := transientUploads{discard: func(id record.ID) { discarded <- id }}
		for _, id := range []record.ID{{1}, {2}, {2}} {
			uploads.mark(id)
			time.Sleep(transientUploadTimeout - time.Second)
		}
		if len(discarded) != 0 {
			t.Fatal("an upload was discarded while another one was arriving")
		}
		time.Sleep(2 * time.Second)
		if len(discarded) != 2 {
			t.Errorf("%d uploads were discarded, want 2", len(discarded))
		}
	})
}
