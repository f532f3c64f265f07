package impact

import "holdfast/backend/engine/record"

// MemoizeByID caches the results of find by record id, so that a costly walk runs once for each asset. The result is not safe for
// concurrent use.
func MemoizeByID[T any](find func(record.ID) T) func(record.ID) T {
	found := map[record.ID]T{}
	return func(id record.ID) T {
		if _, known := found[id]; !known {
			found[id] = find(id)
		}
		return found[id]
	}
}
