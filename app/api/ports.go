package api

import (
	"context"
	"io"
	"time"

	"holdfast/app/drafts"
	"holdfast/app/emergencypack"
	"holdfast/app/metriccache"
	"holdfast/app/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/format/markdown"
)

// Program is the running program as the API sees it.
type Program interface {
	// Services gives the services of this device's site, or nil before the first run is done.
	Services() *Services
	// Prefs gives this device's own settings.
	Prefs() *prefs.Prefs
	// Drafts gives what was typed here and not yet saved.
	Drafts() *drafts.Drafts
	// Wiped says that the data of this device was removed on an administrator's word; "" otherwise.
	Wiped() string
	// DataFolder and Version describe the program.
	DataFolder() string
	Version() string
	// Unwritten gives the secrets that were made here to be written down, and that nobody has said to have written down.
	Unwritten() (drafts.Secrets, error)
	// Found starts a new site; Join enrols this device with an invite. Both leave Services usable, and give the recovery
	// code of a data folder that was to be encrypted: nobody can ask for it again, unless it is to be kept.
	Found(ctx context.Context, f FirstSite) (recovery string, err error)
	Join(ctx context.Context, j Joining) (recovery string, err error)
	// ComputerZone returns this computer's time zone under its IANA name.
	ComputerZone() *time.Location
	// Locked gives the code of what keeps an encrypted data folder shut until Unlock opens it; "" where it is open.
	Locked() fault.Code
	Unlock(ctx context.Context, with Unlocking) error
	// Changes tells about changes of records, sync and configuration until ctx ends.
	Changes(ctx context.Context) <-chan ChangeEvent
}

// FirstSite is what a person says to start a new site.
type FirstSite struct {
	Name, Code, Person string
	Device             string // what this device is called; the computer's name when empty
	Zone               string // the site's IANA time zone; this computer's when empty
	BerlinCalendar     bool   // keep the example calendar, with Berlin office hours and German holidays
	Starter, Sample    bool
	Tickets            int    // above 0: the sample organisation with so many in its past
	Seed               uint32 // of that past
	Encrypt            bool   // encrypt the data folder
	Passphrase         string // opens the encrypted folder from day to day; "": the computer's keyring, or the passphrase of the environment
	Language           string // of the configuration, the starter pack and the sample organisation: "de"; English otherwise
	Keep               bool   // make the recovery key, too, and keep all that is to be written down until it is
}

// Joining is what a person says to join a site.
type Joining struct {
	Invite, Person, Device string
	Encrypt                bool   // encrypt the data folder
	Passphrase             string // as in FirstSite
	Keep                   bool   // keep the recovery code until it is written down
	AskAlike               bool   // fail, with the invite unused, where somebody has a name like the person's already
}

// Unlocking is what a person opens an encrypted data folder with. With neither, the keyring is asked once more.
type Unlocking struct {
	Passphrase   string // beside RecoveryCode: the folder's new one
	RecoveryCode string
}

// Services are the parts of a set-up site.
type Services struct {
	Desk     *desk.Desk
	Kinds    record.Catalogue
	Store    Store
	Tables   *query.Tables
	Search   *search.Index
	Config   Configuration
	Sync     Sync
	Exchange Exchange
	Audit    Audit
	Bundles  Bundles
	Files    Files
	Company  Company
	// Seal encrypts the secret of a connection for the nodes.
	Seal   func(of *record.State, secret string) (record.Value, error)
	Tally  *metriccache.Tally
	Pack   *emergencypack.Keeper
	Actor  desk.Actor
	Device record.DeviceID
	// Provisional gives a record's provisional number, "" for kinds without numbers.
	Provisional func(*record.State) string
	Now         func() time.Time
	// ComputerZone is this computer's time zone under its IANA name. Use Zone for showing and reading times.
	ComputerZone *time.Location
	// Extensions is what the ITSM areas add to the generic views.
	Extensions Extensions
	Markdown   *markdown.Renderer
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
	// PendingEdit gives an edit that is here and not decided yet.
	PendingEdit(id record.EditID) (*record.Edit, bool)
	// Edit gives a tentative edit, or one that is decided as far as they are kept; nil, nil otherwise.
	Edit(id record.EditID) (*record.Edit, error)
	record.Reader
	PendingAfter(space record.Space, after store.PendingCursor, limit int) []*record.Edit
	PendingIn(space record.Space) int
	Spaces() []record.Space
	Health() store.Health
	Verify(ctx context.Context) ([]store.Finding, error)
	Blobs() *store.Blobs
	Parked(ctx context.Context, cursor string) ([]store.ParkedEdit, string, error)
	Conflicted(ctx context.Context) ([]record.ID, error)
}

// Configuration is the repository of configuration and runbooks with its draft, as the desk publishes it.
type Configuration interface {
	// Words gives what the configuration in force calls things.
	Words() Words
	Status(ctx context.Context) (ConfigStatus, error)
	File(ctx context.Context, path, commit string) (ConfigFile, error)
	// Shape says what a file may contain, whether there is one or not.
	Shape(path string) ConfigShape
	Edit(ctx context.Context, path, text, base string) (ConfigEdited, error)
	// StarterNews names the files of the starter pack that the draft lacks; TakeStarterNews puts them into it.
	StarterNews(ctx context.Context) (StarterNews, error)
	TakeStarterNews(ctx context.Context) (ConfigEdited, error)
	// Form reads a file for a form, or writes a form's value into its text.
	Form(ctx context.Context, path, text string, value map[string]any) (ConfigForm, error)
	// DraftDesks returns read-only desks that work by the draft, with the file at path replaced by text. draft applies it from now on.
	// retroactive applies it to the past too, and is nil if the draft changes no workflow or SLA.
	DraftDesks(ctx context.Context, path, text string) (draft, retroactive *desk.Desk, err error)
	// Rehearse says what a rule would have done, from the histories of the records that are here.
	Rehearse(ctx context.Context, path, text string, all bool) (Rehearsal, error)
	// Holidays reads the days of an iCalendar file.
	Holidays(text string) (Holidays, error)
	Log(ctx context.Context, limit int) ([]ConfigCommit, error)
	Diff(ctx context.Context, from, to string) ([]ConfigFileDiff, error)
	Publish(ctx context.Context, message string) (Publication, error)
	// Merge brings a version that was overtaken into the draft.
	Merge(ctx context.Context, commit string) (Publication, error)
	Revert(ctx context.Context, commit string) (ConfigEdited, error)
	Discard(ctx context.Context) error
	Runbooks(ctx context.Context) ([]Runbook, error)
	// Verify reads the whole folder of the configuration, mends what is damaged, and says how it stands.
	Verify(ctx context.Context) ([]Check, error)
}

// Sync is what people see and do about sharing.
type Sync interface {
	Status() SyncStatus
	Pause() error
	Resume() error
	Members(ctx context.Context) (Members, error)
	Promote(ctx context.Context, id string) error
	Remove(ctx context.Context, id string) error
	Invite(ctx context.Context, wish InviteWish) (Invite, error)
	Invites(ctx context.Context) ([]Invite, error)
	// WithdrawInvite takes back one that nobody has used.
	WithdrawInvite(ctx context.Context, id string) error
	Devices(ctx context.Context) ([]Device, error)
	// Rename says what a device is called, SetSites for which sites it is, SetAddress where a node of the group is reached.
	Rename(ctx context.Context, id, name string) error
	SetSites(ctx context.Context, id string, wish SitesWish) error
	SetAddress(ctx context.Context, id, address string) error
	// Care gives what makes the cluster recoverable, without checks.
	Care(ctx context.Context) (Care, error)
	// Backup writes a proven backup to a file of this computer.
	Backup(ctx context.Context, file string) (Backup, error)
	// RecoveryKey makes a new recovery key of the cluster; the one before is void. With keep it is among what Unwritten gives until it is written down.
	RecoveryKey(ctx context.Context, keep bool) (string, error)
	// ShutOut shuts a device out from when the cluster has agreed.
	ShutOut(ctx context.Context, id string, wish ShutOutWish) error
	// LetIn takes that back.
	LetIn(ctx context.Context, id string) error
}

// Exchange imports and exports records.
type Exchange interface {
	Begin(ctx context.Context, wish ImportWish) (Import, error)
	Chunk(ctx context.Context, id string, number int, chunk []byte) error
	Plan(ctx context.Context, id string, mapping string, corrections ImportCorrections) error
	Run(ctx context.Context, id string) error
	Cancel(id string) error
	Import(id string) (Import, error)
	// Brought gives the records that an import of this run of the program brought, or found here already.
	Brought(id string) ([]record.ID, error)
	Export(ctx context.Context, w io.Writer, files bool) error
}

// ChangeEvent tells a UI what to fetch again. No ids means that many records changed.
type ChangeEvent struct {
	Revision string   `json:"revision"`
	IDs      []string `json:"ids"`
	Kinds    []string `json:"kinds"`
	Sync     bool     `json:"sync"`
	Config   bool     `json:"config"`
	Present  []string `json:"present,omitempty"` // records that somebody else has opened or left, or on which they write
}
