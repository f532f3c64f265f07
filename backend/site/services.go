package site

import (
	"context"
	"io"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/format/markdown"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/site/filesearch"
	"holdfast/backend/site/metriccache"
	"holdfast/backend/site/presence"
	"holdfast/backend/site/readmarks"
)

// Audit exports data that an auditor can verify without access to the cluster.
type Audit interface {
	// History writes the committed history of every space that the request's principal may read, in the format that package audit reads.
	History(ctx context.Context, w io.Writer) error
	// Excerpt is like History for the commits that touch the given records and no others.
	Excerpt(ctx context.Context, w io.Writer, records map[record.ID]bool) error
	// Signer returns this device's identity for signing audit packs.
	Signer() audit.Signer
}

// AllKinds in an event's kinds means every kind of record.
const AllKinds = "*"

// SiteOptions holds the settings for creating a new site.
type SiteOptions struct {
	Name, Code, Person string
	Device             string // the device's name; defaults to the computer's name
	Zone               string // the site's IANA time zone; this computer's when empty
	Currency           string // the base currency; EUR when empty, and in the sample organisation
	BerlinCalendar     bool   // keep the example calendar, with Berlin office hours and German holidays
	Starter, Sample    bool
	Tickets            int    // if positive, generate the sample organisation with this many past tickets
	Seed               uint32 // the random seed of those tickets
	// Encrypt requires an encrypted data folder, and NoEncryption declines one. With neither, a desktop is encrypted if it can be.
	Encrypt, NoEncryption bool
	// Passphrase unlocks the encrypted folder. If it is empty, the system keyring or the environment's passphrase is used.
	Passphrase string
	// Language is the language of the configuration, starter pack and sample organisation, such as "de". The default is English.
	Language string
	Keep     bool // also create the recovery key, and store the secrets until they are written down
}

// Services gives handlers access to the components of a site, on behalf of Actor. Those that a handler gets show only what the request's
// principal may read; see As.
type Services struct {
	Desk       *desk.Desk
	Kinds      record.Catalogue
	Store      Store
	Tables     *query.Tables
	Search     Search
	Config     Configuration
	Sync       Sync
	Exchange   Exchange
	Audit      Audit
	Bundles    Bundles
	Backups    ScheduledBackups
	Files      Files
	Presence   Presence
	Scheduler  *scheduler.Scheduler
	OtherNodes func() OtherNodes
	// FileSearch finds words inside attachments. It is not filtered for the reader; searchFiles does that.
	FileSearch *filesearch.Index
	// WithCompleteIndex calls read, possibly more than once, when Search has every record. That takes a while after an erasure or a crash.
	WithCompleteIndex func(ctx context.Context, read func() error) error
	// Unseal decrypts a connection's committed secret. It fails on a device for which it was not encrypted.
	Unseal func(of *record.State) (string, error)
	// Seal encrypts a connection's secret so that only nodes can read it.
	Seal          func(of *record.State, secret string) (record.Value, error)
	MetricCache   metriccache.Source
	EmergencyPack *emergencypack.Writer
	Actor         desk.Actor
	Device        record.DeviceID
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

	locale i18n.Locale // the language of placeholders' titles and of the labels in kept notes

	actionTiming *actionTiming // set while an action from a phone is handled

	hidesNotes bool      // whether the reader may not read internal notes
	scope      *Scope    // of the request's token; nil if the services are unfiltered
	unfiltered *Services // what these services were filtered from; nil if they are unfiltered themselves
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

// Configuration is the versioned repository of configuration files and runbooks, with this device's draft.
type Configuration interface {
	// Published returns the configuration that is in effect.
	Published() PublishedConfig
	Status(ctx context.Context) (ConfigStatus, error)
	File(ctx context.Context, path, commit string) (ConfigFile, error)
	// FileSchema describes what a file may contain, whether or not it exists.
	FileSchema(path string) ConfigFileSchema
	Edit(ctx context.Context, path, text, base string) (ConfigEditResult, error)
	// StarterUpdates lists the starter pack's files that the draft lacks, and ApplyStarterUpdates adds the chosen ones, or all.
	StarterUpdates(ctx context.Context) (StarterUpdates, error)
	ApplyStarterUpdates(ctx context.Context, chosen []string) (ConfigEditResult, error)
	// Access returns the draft's roles and separation of duties, or the problems of their files. EditAccess changes them in the draft.
	Access(ctx context.Context) (config.Access, []ConfigProblem, error)
	EditAccess(ctx context.Context, edit func(config.Access) (config.Access, error)) error
	// Form parses a file for a form, or writes a form's value into its text.
	Form(ctx context.Context, path, text string, value map[string]any) (ConfigForm, error)
	// DraftDesks returns read-only desks that work by the draft, with the file at path replaced by text. draft applies it from now on.
	// retroactive applies it to the past too, and is nil if the draft changes no workflow or SLA.
	DraftDesks(ctx context.Context, path, text string) (draft, retroactive *desk.Desk, err error)
	// CompareDraft sets the draft against the published versions. ReplaceInDraft puts another name wherever its files name an item.
	CompareDraft(ctx context.Context) (*config.Comparison, error)
	ReplaceInDraft(ctx context.Context, item config.Item, name string) error
	// DryRunRule reports what a rule would have done, based on the histories of the records on this device.
	DryRunRule(ctx context.Context, path, text string, all bool) (RuleDryRun, error)
	// Holidays reads the days of an iCalendar file.
	Holidays(text string) (Holidays, error)
	Log(ctx context.Context, limit int) ([]ConfigCommit, error)
	Diff(ctx context.Context, from, to string) ([]ConfigFileDiff, error)
	Publish(ctx context.Context, message string) (Publication, error)
	// AcceptOthersEdits agrees to the other people's edits that a refused Publish has named.
	AcceptOthersEdits(ctx context.Context)
	// Merge merges a superseded version into the draft.
	Merge(ctx context.Context, commit string) (Publication, error)
	Revert(ctx context.Context, commit string) (ConfigEditResult, error)
	Discard(ctx context.Context) error
	Runbooks(ctx context.Context) ([]Runbook, error)
	// Verify reads the whole configuration repository, repairs any damage and returns the results.
	Verify(ctx context.Context) ([]Check, error)
}

// Sync reports on and controls synchronisation, devices and cluster membership.
type Sync interface {
	Status() SyncStatus
	Pause() error
	Resume() error
	Members(ctx context.Context) (Members, error)
	// Address returns the address ("host:port") at which other devices reach this one now, or "" if there is none.
	Address() string
	Promote(ctx context.Context, id string) error
	Remove(ctx context.Context, id string) error
	Invite(ctx context.Context, request InviteRequest) (Invite, error)
	Invites(ctx context.Context) ([]Invite, error)
	// InviteMethod returns a value of Invites.Method.
	InviteMethod() string
	// SetMayAdmit authorises a laptop to admit spare laptops without a node, or withdraws that.
	SetMayAdmit(ctx context.Context, id string, allowed bool) error
	// WithdrawInvite cancels an unused invite.
	WithdrawInvite(ctx context.Context, id string) error
	Devices(ctx context.Context) ([]Device, error)
	// ProvisionalDevices returns the devices that joined without a node and whose admission is not committed yet.
	ProvisionalDevices() ([]record.DeviceID, error)
	// Rename and SetSites change a device's name and sites. SetAddress changes a node's address.
	Rename(ctx context.Context, id, name string) error
	SetSites(ctx context.Context, id string, request DeviceSitesRequest) error
	SetAddress(ctx context.Context, id, address string) error
	// ClusterHealth returns the cluster's recovery status, without the checks.
	ClusterHealth(ctx context.Context) (ClusterHealth, error)
	// Backup writes a verified backup to a local file.
	Backup(ctx context.Context, file string) (Backup, error)
	// RecoveryKey creates a new recovery key and invalidates the previous one. If keep is true, UnconfirmedSecrets returns it until it
	// is written down.
	RecoveryKey(ctx context.Context, keep bool) (string, error)
	// Revoke revokes a device. It takes effect when the edit is committed.
	Revoke(ctx context.Context, id string, request RevokeDeviceRequest) error
	// Reinstate undoes Revoke.
	Reinstate(ctx context.Context, id string) error
}

// Exchange imports and exports records.
type Exchange interface {
	Begin(ctx context.Context, request ImportRequest) (Import, error)
	Chunk(ctx context.Context, id string, number int, chunk []byte) error
	Plan(ctx context.Context, id string, mapping string, corrections ImportCorrections) error
	Layout(ctx context.Context, id string, corrections ImportCorrections) (ImportTable, error)
	// Outcome returns the plan that a dry run with the corrections would give, and leaves the import as it is.
	Outcome(ctx context.Context, id string, corrections ImportCorrections) (ImportPlan, error)
	Run(ctx context.Context, id string) error
	Cancel(id string) error
	Import(id string) (Import, error)
	// ImportedRecords returns the records that an import created or matched. Imports are forgotten when the program exits.
	ImportedRecords(id string) ([]record.ID, error)
	Export(ctx context.Context, w io.Writer, files bool) error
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

// Presence tells other devices which records are open on this one. Nothing is stored.
type Presence interface {
	// Announce publishes a person's activity on a record and returns the people who have it open elsewhere.
	Announce(state *record.State, person record.ID, signal presence.Signal) []Viewer
}

// Viewer is a person who has a record open on another device.
type Viewer struct {
	Person record.ID
	Writes bool
}
