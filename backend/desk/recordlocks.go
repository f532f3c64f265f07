package desk

import (
	"sync"

	"holdfast/backend/engine/record"
)

// recordLocks holds one mutex for each record id that is in use.
type recordLocks struct{ held sync.Map }

// lock waits until no other goroutine holds the id, and returns the function that releases it.
func (t *recordLocks) lock(id record.ID) (unlock func()) {
	mine := make(chan struct{})
	for {
		before, busy := t.held.LoadOrStore(id, mine)
		if !busy {
			return func() {
				t.held.Delete(id)
				close(mine)
			}
		}
		<-before.(chan struct{})
	}
}
