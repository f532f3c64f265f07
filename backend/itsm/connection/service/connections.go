// Package service reads and saves what all connections share: their secrets, progress and deliveries.
package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory"
)

// Connections returns the records of all connection.ServedKinds.
func Connections(s *desk.RecordCache) (all []*record.State) {
	for _, kind := range connection.ServedKinds() {
		all = append(all, s.Find(kind, nil)...)
	}
	return all
}

// Active returns the connections of some kinds that are not paused.
func Active(records *desk.RecordCache, kinds ...string) (all []*record.State) {
	for _, kind := range kinds {
		all = append(all, records.Find(kind, nil)...)
	}
	return slices.DeleteFunc(all, func(conn *record.State) bool { return !connection.IsActive(conn) })
}

// TroubleOf returns the error on a connection's progress record, translatable if it is a known one.
func TroubleOf(progress *record.State) i18n.Text {
	return connection.StoredMessage(progress.Text(connection.FieldError), slices.Concat(remote.Messages(), clouddirectory.Messages())...)
}
