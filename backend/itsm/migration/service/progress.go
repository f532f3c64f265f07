package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Progress returns the content of one of an import's progress records, or the zero value if there is none.
func Progress[T any](records *desk.RecordCache, id record.ID, job string) T {
	return connection.DecodePosition[T](records.Get(connection.ProgressID(id, job)))
}

// ProgressDrafts returns the system edit that stores value in one of an import's progress records, or none if it is there already.
func ProgressDrafts(d *desk.Desk, id record.ID, job string, value any) ([]record.Draft, error) {
	return d.UpsertDrafts(desk.Creation{ID: connection.ProgressID(id, job), Kind: connection.KindProgress, Fields: map[string]record.Value{
		connection.FieldConnection: record.Ref(id), connection.FieldPosition: connection.EncodePosition(value),
	}})
}
