package desk

import (
	"sync"

	"holdfast/backend/engine/record"
)

// recordLocks holds one mutex for each record id that is in use.
type recordLocks struct{ locked sync.Map }

// lock waits until no other goroutine holds the id, and returns the function that releases it.
func (l *recordLocks) lock(id record.ID) (unlock func()) {
	released := make(chan struct{})
	for {
		holder, busy := l.locked.LoadOrStore(id, released)
		if !busy {
			return func() {
				l.locked.Delete(id)
				close(released)
			}
		}
		<-holder.(chan struct{})
	}
}
