// Package conflict shows a reader the edits that did not take effect, and settles them: conflicting values, parked actions, double work,
// and tentative edits that are blocked.
package conflict

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// Reviewer shows and settles conflicts for one reader.
type Reviewer struct {
	Records

	Desk   *desk.Desk
	Kinds  record.Catalogue
	Store  Store
	Tables *query.Tables
	Parked parked.Queue
	Actor  desk.Actor
	Device record.DeviceID
	Now    func() time.Time
	Locale i18n.Locale

	FileStatus func(record.Hash) site.FileStatus
	SyncStatus func() site.SyncStatus
	Versions   Versions
	// Refresh is told when a conflict will be escalated to the reader.
	Refresh       *site.RefreshTimer
	ValidateInput func(context.Context, ...record.Draft) error
}

// For returns the reviewer for the reader of v.
func For(v *site.Services) *Reviewer {
	return &Reviewer{
		Records: v, Desk: v.Desk, Kinds: v.Kinds, Store: v.Store, Tables: v.Tables, Parked: v.Parked(), Actor: v.Actor, Device: v.Device,
		Now: v.Now, Locale: v.Locale, FileStatus: v.Files.Status, SyncStatus: v.Sync.Status, Versions: v.Config, Refresh: v.Refresh,
		ValidateInput: func(ctx context.Context, drafts ...record.Draft) error { return site.ValidateInput(ctx, v, drafts...) },
	}
}

// Store holds the records and edits that the reader may see.
type Store interface {
	parked.Store
	record.Reader
	View(id record.ID) (*record.State, error)
	History(ctx context.Context, id record.ID) ([]record.Change, error)
	Conflicted(ctx context.Context) ([]record.ID, error)
	SettledEdits(ctx context.Context) ([]store.SettledEdit, error)
	Edit(id record.EditID) (*record.Edit, error)
	DecidedAt(id record.EditID) (clock.Stamp, error)
	Spaces() []record.Space
	PendingEdit(id record.EditID) (*record.Edit, bool)
	PendingAfter(space record.Space, after store.PendingCursor, limit int) []*record.Edit
	PendingIn(space record.Space) int
	PendingCount() int
}

// Versions reads the versions of the configuration, of which a parked publication names two.
type Versions interface {
	Diff(ctx context.Context, from, to string) ([]site.ConfigFileDiff, error)
	File(ctx context.Context, path, commit string) (site.ConfigFile, error)
}

// Records shows and parses values as a record's own page does. site.Services documents its methods.
type Records interface {
	Ref(id record.ID) *site.Ref
	RecordSummary(id record.ID) site.RecordSummary
	DeviceName(id record.DeviceID) site.NamedID
	Zone() *time.Location
	Currencies() money.Currencies
	AmountOf(state *record.State, field string) money.Amount
	Label(kind, field, key string) string
	Display(kind string, definition record.Definition, value record.Value) string
	DisplayUnescaped(kind string, definition record.Definition, value record.Value) string
	Presenter(kind string) site.Presenter
	FieldHas(name string, option site.FieldOptions) bool

	FormField(kind string, definition record.Definition, isRequired bool) site.FormField
	IsCorrectable(kind *record.Kind, field record.Definition) bool
	ParseFieldValues(kind *record.Kind, values map[string]any) ([]record.Pair, error)

	ConflictedFields(kind *record.Kind, state *record.State) (*record.State, []record.Definition)
	ConcurrentValue(kind string, definition record.Definition, written record.Held) site.ConcurrentValue
	ResolveOrigin(written record.Held) record.Origin
	SettlingRemoved(state *record.State) (*desk.Desk, func([]record.Mutation) []record.Mutation)
	EditsSinceDecision(ctx context.Context, id record.ID, kind string, decision *record.Edit) ([]site.DifferenceView, error)
	EachDoubleWork(yield func(*doublework.Rule, doublework.Finding)) error
	IsFromNewerVersion(edit *record.Edit) bool
}
