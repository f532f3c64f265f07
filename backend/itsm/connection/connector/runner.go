// Package connector runs connections on the Raft leader: a worker for each direction of a connection, and the deliveries that edits
// trigger. It works from committed data and stores its progress in records, so that the next leader can continue.
package connector

import (
	"log/slog"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/scheduler"
)

// Runner holds what the workers of every kind of connection need.
type Runner struct {
	*scheduler.Poller
	// Secret decrypts a connection's committed secret.
	Secret func(*record.State) (string, error)
	Log    *slog.Logger
}

// SiteFor returns the code of the site in which a connection creates tickets: the site that it names, or else the organisation's first.
func (r *Runner) SiteFor(records *desk.RecordCache, conn *record.State) string {
	return r.SiteOrFirst(records, conn.Ref(connection.FieldSite))
}
