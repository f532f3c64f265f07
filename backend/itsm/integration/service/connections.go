package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// Connections returns all connections that nodes serve, such as mailboxes.
func Connections(s *desk.Shelf) (all []*record.State) {
	for _, kind := range connection.Served() {
		all = append(all, s.All(kind, nil)...)
	}
	return all
}
