// Package operations is what an administrator does to keep a site running: health checks, sync status, devices and nodes, backups,
// offline bundles and background jobs. The running program implements its interfaces.
package operations

import (
	"context"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// Monitor reports on this device and its cluster, as one reader may see them.
type Monitor struct {
	Records

	Store   Store
	Tables  *query.Tables
	Sync    ClusterStatus
	Backups Checker
	Jobs    Checker
	Actor   desk.Actor
	Device  record.DeviceID
	Now     func() time.Time

	// ReportedBackup returns the time of the newest backup that any node has reported, or nil.
	ReportedBackup func() *time.Time
	// CountDecisions counts the sync conflicts that the reader can review.
	CountDecisions func(context.Context) (int, error)
	// RecordChecks returns the failed checks about the records and the configuration, including those of the areas.
	RecordChecks func(context.Context) []site.Check
	// VerifyConfig reads the whole configuration repository, repairs any damage and returns the results.
	VerifyConfig func(context.Context) ([]site.Check, error)
}

// Checker returns failed health checks.
type Checker interface{ Checks() []site.Check }

// ClusterStatus is the part of a [Cluster] that a [Monitor] reads.
type ClusterStatus interface {
	Status() site.SyncStatus
	Members(ctx context.Context) (site.Members, error)
	ClusterHealth(ctx context.Context) (ClusterHealth, error)
}

// Records names records and devices for the reader. site.Services documents its methods.
type Records interface {
	Ref(id record.ID) *site.Ref
	DeviceName(id record.DeviceID) site.NamedID
	IsFromNewerVersion(edit *record.Edit) bool
}

// Store holds the spaces that the reader may read.
type Store interface {
	Health() store.Health
	Verify(ctx context.Context) ([]store.Finding, error)
	Blobs() *store.Blobs
	View(id record.ID) (*record.State, error)
	Spaces() []record.Space
	Frontiers() []record.Frontier
	PendingCount() int
	PendingIn(space record.Space) int
	PendingAfter(space record.Space, after store.PendingCursor, limit int) []*record.Edit
}
