// Package connector runs a node's integrations with other systems: mail, directories, webhooks and scheduled reports. Only the Raft
// leader runs them. It works from committed data and stores its progress in records, so that the next leader can continue.
package connector

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"filippo.io/age"
	"github.com/google/uuid"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/integration/connection"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

// Config holds the dependencies of a Connector.
type Config struct {
	Services *site.Services
	Store    *store.Store
	// CatchUp waits until the query tables reflect everything in the store.
	CatchUp  func(context.Context)
	Identity age.Identity
	// RecipientOf returns the recipient that matches the Identity of the device with a key.
	RecipientOf func(ed25519.PublicKey) (age.Recipient, error)
	Log         *slog.Logger
	// PollInterval is how often the leader looks for work.
	PollInterval time.Duration
}

// Connector runs the integrations of one node. It is safe for concurrent use.
type Connector struct {
	Config
	desk *desk.Desk

	mu           sync.Mutex
	book         identity.AddressBook
	bookRevision query.Version

	receiving     sync.Mutex // held while one incoming mail is stored
	syncingPeople sync.Mutex // held by one directory at a time, so that two never create or link the same person

	recipients sync.Map // age.Recipient by device key
}

// New returns a Connector whose work is done by its Jobs.
func New(c Config) *Connector {
	return &Connector{Config: c, desk: c.Services.Desk}
}

// recordSchedules commits the on-call schedule updates that are due.
func (c *Connector) recordSchedules(ctx context.Context) error {
	drafts, err := peopleservice.RotaUpdates(c.desk, c.Services.Now())
	if err != nil {
		return err
	}
	return c.commit(ctx, drafts...)
}

// pageOnCall commits the edits that page the people who are on call.
func (c *Connector) pageOnCall(ctx context.Context) error {
	drafts, err := peopleservice.PagingEdits(c.desk, c.Services.Now())
	if err != nil {
		return err
	}
	return c.commit(ctx, drafts...)
}

// Write stores edits durably and waits until the query tables show them. It does not wait for their commit; pass the ids to Await for that.
func (c *Connector) Write(ctx context.Context, drafts ...record.Draft) (ids []record.EditID, err error) {
	defer c.CatchUp(ctx)
	return c.append(ctx, drafts)
}

// append stores edits even if ctx has ended, because a delivery that a server has accepted must be recorded.
func (c *Connector) append(ctx context.Context, drafts []record.Draft) (ids []record.EditID, err error) {
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		more, err := c.Store.Append(context.WithoutCancel(ctx), batch...)
		if err != nil {
			return nil, err
		}
		ids = append(ids, more...)
	}
	return ids, nil
}

// Await returns when the leader has decided the edits and the query tables show the result, or when ctx ends.
func (c *Connector) Await(ctx context.Context, ids []record.EditID) error {
	if len(ids) == 0 {
		return nil
	}
	changes := c.Store.Subscribe(1)
	defer changes.Close()
	for len(ids) > 0 && ctx.Err() == nil {
		if _, pending := c.Store.PendingEdit(ids[0]); !pending {
			ids = ids[1:]
			continue
		}
		select {
		case <-changes.C():
		case <-ctx.Done():
		}
	}
	c.CatchUp(ctx)
	return ctx.Err()
}

// commit stores edits and waits until the leader has decided them. An edit that the leader parks instead of applying is not an error.
func (c *Connector) commit(ctx context.Context, drafts ...record.Draft) error {
	ids, err := c.append(ctx, drafts)
	if err != nil {
		return err
	}
	return c.Await(ctx, ids)
}

// upsert creates or updates records so that they have the given fields, and waits until that is decided.
func (c *Connector) upsert(ctx context.Context, all ...desk.Creation) error {
	var drafts []record.Draft
	for _, creation := range all {
		more, err := c.desk.UpsertDrafts(creation)
		if err != nil {
			return err
		}
		drafts = append(drafts, more...)
	}
	return c.commit(ctx, drafts...)
}

// peopleRevision returns the version of the people list, by which callers detect that it has changed.
func (c *Connector) peopleRevision() query.Version {
	return c.Services.Tables.For(identity.Person).Version()
}

// AddressBook returns a cached index of all people as committed, and rebuilds it if people have changed. Callers must not modify it.
func (c *Connector) AddressBook() (identity.AddressBook, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := c.peopleRevision(); now != c.bookRevision {
		records := c.desk.CommittedRecords()
		all := records.Find(identity.Person, nil)
		if records.Err() != nil {
			return nil, records.Err()
		}
		c.book, c.bookRevision = identity.NewAddressBook(all), now
	}
	return c.book, nil
}

// SiteFor returns the code of the site in which a connection creates tickets: the site that it names, or else the organisation's first.
func (c *Connector) SiteFor(records *desk.RecordCache, conn *record.State) string {
	if site := cmp.Or(records.Get(conn.Ref(connection.FieldSite)), records.FirstSite()); site != nil {
		return records.OpenSite(cmp.Or(site.Text(identity.FieldCode), c.Services.Actor.Site))
	}
	return c.Services.Actor.Site
}

// StoreFile stores content on this device and returns it as an attachment with a sanitised name and MIME type (media), without attaching
// it to a record. Attachment ids are time-ordered, so the files of one edit keep their order.
func (c *Connector) StoreFile(ctx context.Context, name, media string, content io.Reader) (attachment.File, error) {
	blob, size, err := c.Store.Blobs().Put(ctx, content)
	return attachment.File{
		ID: uuid.Must(uuid.NewV7()), Blob: blob, Size: size, Name: attachment.SanitiseName(name),
		Media: attachment.NormaliseMediaType(media),
	}, err
}
