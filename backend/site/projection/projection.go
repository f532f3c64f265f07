// Package projection keeps the read models current: it follows the store, updates the lists and the search index, and tells the
// interface what changed. It saves snapshots of the lists, so that a start reads only the records that changed since.
package projection

import (
	"context"
	"log/slog"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/broadcast"
)

// Config is what a Feed needs.
type Config struct {
	Store         *store.Store
	Desk          *desk.Desk
	Configuration Configuration
	Modules       Modules
	Changes       *broadcast.Hub

	// Provisional returns a record's provisional number.
	Provisional func(*record.State) string

	// Pending is shown every record that the feed reads. It and Overdue are saved with the list snapshot.
	Pending *scheduler.Queue
	Overdue *scheduler.CheckCache

	SnapshotDir string
	Key         []byte // encrypts the snapshot; nil in a data folder that is not encrypted
	Version     string // of the program; snapshots of other versions are not used
	Log         *slog.Logger
}

// Configuration is the site's configuration, from which phases, due times and custom fields in the lists are derived.
type Configuration interface {
	// Follow is called when the record that names the published version may have changed.
	Follow(ctx context.Context)
	// Changed holds a value after another version has come into force.
	Changed() <-chan struct{}
	// Commit names the version in force, and Rulebook returns its rules.
	Commit() string
	Rulebook() *desk.Rulebook
}

// New returns a feed with empty tables. Start fills them.
func New(c Config) *Feed {
	f := &Feed{
		store: c.Store, desk: c.Desk, modules: c.Modules, changes: c.Changes, log: c.Log, version: c.Version,
		configuration: c.Configuration, parked: &parkedCounts{store: c.Store}, pending: c.Pending, overdue: c.Overdue,
		snapshot:       &snapshotFile{folder: c.SnapshotDir, key: c.Key, log: c.Log},
		snapshotWanted: make(chan struct{}, 1), changesWanted: make(chan struct{}, 1), verificationWanted: make(chan struct{}, 1),
	}
	f.tables = query.NewTables(query.TablesConfig{
		Store: c.Pending.Watch(c.Store), Kinds: c.Desk.Kinds(), Groups: c.Modules.sharedTables(), Phase: c.Desk.PhaseOf,
		Provisional: c.Provisional, Parked: f.parked.of, Due: c.Desk.Due,
		Created: func(state *record.State) clock.Stamp { return lineage.Whole(c.Desk.Views(), state).Created.When() },
	})
	return f
}

// Tables returns the lists that the feed keeps current.
func (f *Feed) Tables() *query.Tables { return f.tables }
