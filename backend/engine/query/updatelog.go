package query

import (
	"slices"

	"holdfast/backend/engine/record"
)

// maxLoggedUpdates limits how many updates of a table are remembered.
const maxLoggedUpdates = 4096

// updateLog lists the records whose rows were last put or removed, oldest first.
type updateLog struct {
	ids     []record.ID
	dropped int
}

func (l *updateLog) add(id record.ID) {
	if len(l.ids) == maxLoggedUpdates {
		l.ids, l.dropped = slices.Delete(l.ids, 0, maxLoggedUpdates/2), l.dropped+maxLoggedUpdates/2
	}
	l.ids = append(l.ids, id)
}

// UpdateCursor is a position among the updates of a table. It does not keep the rows of a rebuilt table in memory.
type UpdateCursor struct {
	log      *updateLog
	position int
}

// UpdatedSince returns the records put into or removed from a kind's table after a cursor, including hidden ones, and the next cursor.
// If the cursor is zero, too old or from before the table was rebuilt, isKnown is false and any record may have changed.
func (t *Tables) UpdatedSince(kind string, cursor UpdateCursor) (ids []record.ID, next UpdateCursor, isKnown bool) {
	table := t.For(kind)
	table.mu.RLock()
	defer table.mu.RUnlock()
	log := table.updates
	next = UpdateCursor{log, log.dropped + len(log.ids)}
	if cursor.log != log || cursor.position < log.dropped {
		return nil, next, false
	}
	return slices.Clone(log.ids[cursor.position-log.dropped:]), next, true
}
