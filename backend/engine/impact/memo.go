package impact

import "holdfast/backend/engine/record"

// MemoizeByID finds out once for each asset what takes a walk through its relations.
func MemoizeByID[T any](find func(record.ID) T) func(record.ID) T {
	found := map[record.ID]T{}
	return func(id record.ID) T {
		if _, known := found[id]; !known {
			found[id] = find(id)
		}
		return found[id]
	}
}
