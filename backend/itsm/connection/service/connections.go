package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// Connections returns the records of all connection.ServedKinds.
func Connections(s *desk.RecordCache) (all []*record.State) {
	for _, kind := range connection.ServedKinds() {
		all = append(all, s.Find(kind, nil)...)
	}
	return all
}
