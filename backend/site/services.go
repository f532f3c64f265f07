package site

import (
	"context"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site/filesearch"
	"holdfast/backend/site/metriccache"
	"holdfast/backend/site/readmarks"
)

// AllKinds in an event's kinds means every kind of record.
const AllKinds = "*"

// SiteOptions holds the settings for creating a new site.
type SiteOptions struct {
	Organisation       string // its name; defaults to that of the site
	Name, Code, Person string
	Device             string // the device's name; defaults to the computer's name
	Zone               string // the site's IANA time zone; this computer's when empty
	Currency           string // the base currency; EUR when empty, and in the sample organisation
	BerlinCalendar     bool   // for tests: keep the example calendar, with Berlin office hours and German holidays
	Starter, Sample    bool
	Tickets            int    // if positive, generate the sample organisation with this many past tickets
	Seed               uint32 // the random seed of those tickets
	// Today adds a busy day to those tickets.
	Today bool
	// Modules are the modules to switch on, or "all". If it is nil, each keeps its default.
	Modules []string
	// Encrypt requires an encrypted data folder, and NoEncryption declines one. With neither, a desktop is encrypted if it can be.
	Encrypt, NoEncryption bool
	// Passphrase unlocks the encrypted folder. If it is empty, the system keyring or the environment's passphrase is used.
	Passphrase string
	// Language is the language of the configuration, starter pack and sample organisation, such as "de". The default is English.
	Language string
	Keep     bool // also create the recovery key, and store the secrets until they are written down
}

// Services holds the records, lists and search of a site, on behalf of Actor. Those that a handler gets show only what the request's
// principal may read; see As.
type Services struct {
	Desk    *desk.Desk
	Kinds   record.Catalogue
	Store   Store
	Tables  *query.Tables
	Search  Search
	Config  Configuration
	Sync    Sync
	Imports Imports
	Files   Files
	// FileSearch finds words inside attachments. It is not filtered for the reader; searchFiles does that.
	FileSearch *filesearch.Index
	// CatchUp waits until the lists show what has been saved.
	CatchUp func(context.Context)
	// WithCompleteIndex calls read, possibly more than once, when Search has every record. That takes a while after an erasure or a crash.
	WithCompleteIndex func(ctx context.Context, read func() error) error
	// Unseal decrypts a connection's committed secret. It fails on a device for which it was not encrypted.
	Unseal func(of *record.State) (string, error)
	// Seal encrypts a connection's secret so that only nodes can read it.
	Seal        func(of *record.State, secret string) (record.Value, error)
	MetricCache metriccache.Source
	Actor       desk.Actor
	Device      record.DeviceID
	// Provisional returns a record's provisional number, "" for kinds without numbers.
	Provisional func(*record.State) string
	Now         func() time.Time
	// ComputerZone is this computer's time zone under its IANA name. Use Zone for showing and reading times.
	ComputerZone *time.Location
	// Extensions is what the ITSM areas add to the generic views.
	Extensions Extensions
	Markdown   *markdown.Renderer
	Refresh    *RefreshTimer
	ReadMarks  *readmarks.Store
	Caches     *sync.Map // see SiteCache
	// IsOldCopy says that a rejoin or a rollback has set this data folder aside.
	IsOldCopy bool
	// Locale is the language of placeholders' titles and of the labels in kept notes.
	Locale i18n.Locale

	hidesNotes bool         // whether the reader may not read internal notes
	scope      *Scope       // of the request's token; nil if the services are unfiltered
	reader     *desk.Reader // nil if the services are unfiltered
	unfiltered *Services    // what these services were filtered from; nil if they are unfiltered themselves
}

// Search is the full-text index.
type Search interface {
	Search(ctx context.Context, q search.Request) ([]search.Hit, error)
	All(ctx context.Context, q search.Request) ([]record.ID, error)
}

// Store is what the API reads from the replica's store.
type Store interface {
	View(id record.ID) (*record.State, error)
	History(ctx context.Context, id record.ID) ([]record.Change, error)
	EachOverwritten(ctx context.Context, yield func(record.ID, *record.Change) error) error
	Frontiers() []record.Frontier
	EachView(ctx context.Context, yield func(*record.State) error) error
	PendingCount() int
	PendingOf(id record.ID) []*record.Edit
	// PendingEdit returns a tentative edit and whether it exists.
	PendingEdit(id record.EditID) (*record.Edit, bool)
	// Edit returns a tentative edit, or a committed one that is still retained. Otherwise it returns nil, nil.
	Edit(id record.EditID) (*record.Edit, error)
	record.Reader
	PendingAfter(space record.Space, after store.PendingCursor, limit int) []*record.Edit
	PendingIn(space record.Space) int
	Spaces() []record.Space
	Health() store.Health
	Verify(ctx context.Context) ([]store.Finding, error)
	Blobs() *store.Blobs
	Parked(ctx context.Context, cursor string) ([]store.ParkedEdit, string, error)
	SettledEdits(ctx context.Context) ([]store.SettledEdit, error)
	DecidedAt(id record.EditID) (clock.Stamp, error)
	Conflicted(ctx context.Context) ([]record.ID, error)
}

// Imports lets a list show the records of one import. Imports are forgotten when the program exits.
type Imports interface {
	// ImportedRecords returns the name of an import's file, and the records that it created or matched.
	ImportedRecords(id string) (name string, records []record.ID, err error)
}

// ChangeEvent tells a client what to reload. If IDs is empty, many records changed.
type ChangeEvent struct {
	Revision string   `json:"revision"`
	IDs      []string `json:"ids"`
	Kinds    []string `json:"kinds"`
	Sync     bool     `json:"sync"`
	Config   bool     `json:"config"`
	Present  []string `json:"present,omitempty"` // records on which another user's presence changed
}
