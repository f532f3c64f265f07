// Package directorysync syncs people, their roles and teams, and managed devices from the directories. Only the Raft leader runs it.
package directorysync

import (
	"cmp"
	"context"
	"sync"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/remote/clouddirectory"
	"holdfast/backend/scheduler"
)

// Syncer reads the directories for one node.
type Syncer struct {
	*connector.Runner
	*connector.People
	// Inventories returns the importer that reconciles managed devices with the assets.
	Inventories func() *imports.InventoryImporter

	syncingPeople sync.Mutex // held by one directory at a time, so that two never create or link the same person
}

// job is the syncer at work for one directory.
type job struct {
	*Syncer
	*connector.Worker
	responsible record.ID // on whose behalf the current sync writes
	entraCache  *clouddirectory.EntraCache
}

// Job returns the leader's job that syncs each active directory. A sync starts again when an administrator confirms its directory.
func (s *Syncer) Job() scheduler.Job {
	var previous, caches map[record.ID]*clouddirectory.EntraCache // Editing a setting does not read the whole tenant again.
	workOf := func(w *connector.Worker) connector.Work {
		caches[w.ID] = cmp.Or(previous[w.ID], &clouddirectory.EntraCache{})
		w.Revision = accessservice.AuthorityOf(s.Desk.CommittedRecords(), w.Connection).IsConfirmed()
		return (&job{Syncer: s, Worker: w, entraCache: caches[w.ID]}).runDirectorySync
	}
	label := i18n.T("jobs.directories", "Directory sync")
	all := s.ConnectionJob("directories", label, connection.Inbound, workOf, connection.DirectoryKinds()...)
	list := all.Workers
	all.Workers = func(ctx context.Context) (scheduler.Workers, error) {
		previous, caches = caches, map[record.ID]*clouddirectory.EntraCache{}
		return list(ctx)
	}
	return all
}
