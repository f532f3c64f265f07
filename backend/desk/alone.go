package desk

import (
	"sync"

	"holdfast/backend/engine/record"
)

// turns lets one at a time work on the same id, and any number on others.
type turns struct{ taken sync.Map }

// alone waits for whoever works on the id, and gives what ends one's own turn.
func (t *turns) alone(id record.ID) (end func()) {
	mine := make(chan struct{})
	for {
		before, busy := t.taken.LoadOrStore(id, mine)
		if !busy {
			return func() {
				t.taken.Delete(id)
				close(mine)
			}
		}
		<-before.(chan struct{})
	}
}
