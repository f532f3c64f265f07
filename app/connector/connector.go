// Package connector is a node's work with other systems. The leader alone does it, from what is agreed, and keeps in records how far it has come: the next
// leader goes on from there.
package connector

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"filippo.io/age"
	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	peopleservice "holdfast/backend/itsm/people/service"
)

// Config is what a Connector is made of.
type Config struct {
	Services *api.Services
	Store    *store.Store
	// CatchUp waits until the lists show all that the store holds.
	CatchUp  func(context.Context)
	Leads    func() bool
	Identity age.Identity
	Log      *slog.Logger
	// PollInterval is how often the leader looks for work. Zero means one second.
	PollInterval time.Duration
}

// Connector is safe for concurrent use.
type Connector struct {
	Config
	desk *desk.Desk

	mu     sync.Mutex
	book   identity.Book
	bookOf query.Edition

	receiving sync.Mutex // held while one incoming mail is stored
}

// New makes one; Run sets it to work.
func New(c Config) *Connector {
	c.PollInterval = cmp.Or(c.PollInterval, time.Second)
	return &Connector{Config: c, desk: c.Services.Desk}
}

// pause is false where ctx ended first.
func pause(ctx context.Context, length time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(length):
	}
	return ctx.Err() == nil
}

// Run works for as long as this node leads, each time that it does, until ctx ends.
func (c *Connector) Run(ctx context.Context) {
	for pause(ctx, c.PollInterval) {
		if c.Leads() {
			c.lead(ctx)
		}
	}
}

func (c *Connector) lead(ctx context.Context) {
	ctx, resign := context.WithCancel(ctx)
	crew, news, leavers := &crew{Connector: c}, &dispatcher{Connector: c}, &leavers{Connector: c}
	defer crew.dismiss()
	var running sync.WaitGroup
	defer running.Wait()
	defer resign()
	for _, round := range []func(context.Context) error{
		crew.muster, c.reseal, leavers.look, c.recordSchedules, c.callOut, news.follow, c.issueReports,
		c.whenChanged(c.followAccess, governance.KindGrant, governance.KindCampaign, identity.Person),
		c.whenChanged(c.rerouteApprovals, identity.Person, identity.Team, catalog.Service, asset.Asset, governance.KindRight),
		c.whenChanged(c.noteControls, governance.KindControl, governance.KindEvidence),
	} {
		running.Go(func() { c.repeat(ctx, round) })
	}
	for c.Leads() && pause(ctx, c.PollInterval) {
	}
}

func (c *Connector) repeat(ctx context.Context, round func(context.Context) error) {
	for wait := time.Duration(0); pause(ctx, wait); {
		c.CatchUp(ctx)
		wait = c.PollInterval
		if err := round(ctx); err != nil && ctx.Err() == nil {
			c.Log.Error("mails, calls or checklists are held up; it is tried again", "error", err)
			wait = retryMax
		}
	}
}

func (c *Connector) recordSchedules(ctx context.Context) error {
	drafts, err := peopleservice.RotaUpdates(c.desk, c.Services.Now())
	if err != nil {
		return err
	}
	return c.agree(ctx, drafts...)
}

func (c *Connector) callOut(ctx context.Context) error {
	drafts, err := peopleservice.PagingEdits(c.desk, c.Services.Now())
	if err != nil {
		return err
	}
	return c.agree(ctx, drafts...)
}

// Write makes edits durable, and waits until the lists show them.
func (c *Connector) Write(ctx context.Context, drafts ...record.Draft) (ids []record.EditID, err error) {
	defer c.CatchUp(ctx)
	return c.append(ctx, drafts)
}

// append writes also when ctx is over: what a server has taken has to be noted.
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

// Await returns once edits are decided and listed, or ctx ends.
func (c *Connector) Await(ctx context.Context, ids []record.EditID) error {
	if len(ids) == 0 {
		return nil
	}
	changes := c.Store.Subscribe(1)
	defer changes.Close()
	for len(ids) > 0 && ctx.Err() == nil {
		if _, waits := c.Store.PendingEdit(ids[0]); !waits {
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

func (c *Connector) agree(ctx context.Context, drafts ...record.Draft) error {
	ids, err := c.append(ctx, drafts)
	if err != nil {
		return err
	}
	return c.Await(ctx, ids)
}

func (c *Connector) keep(ctx context.Context, all ...desk.Creation) error {
	var drafts []record.Draft
	for _, one := range all {
		more, err := c.desk.Keeping(one)
		if err != nil {
			return err
		}
		drafts = append(drafts, more...)
	}
	return c.agree(ctx, drafts...)
}

func (c *Connector) peopleRevision() query.Edition {
	return c.Services.Tables.For(identity.Person).Edition()
}

// Book gives all people as they are agreed. Nobody may change it.
func (c *Connector) Book() (identity.Book, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := c.peopleRevision(); now != c.bookOf {
		shelf := c.desk.AgreedShelf()
		all := shelf.All(identity.Person, nil)
		if shelf.Err() != nil {
			return nil, shelf.Err()
		}
		c.book, c.bookOf = identity.NewBook(all), now
	}
	return c.book, nil
}

// SiteFor gives the code of the site whose tickets a connection makes: the one that it names, or the first of the organisation.
func (c *Connector) SiteFor(shelf *desk.Shelf, of *record.State) string {
	if site := cmp.Or(shelf.One(of.Ref(connection.FieldSite)), cmp.Or(shelf.All(identity.Site, nil)...)); site != nil {
		return cmp.Or(site.Text(identity.FieldCode), c.Services.Actor.Site)
	}
	return c.Services.Actor.Site
}

// StoreFile puts content among the attached files. Those of one edit keep their order by their ids.
func (c *Connector) StoreFile(ctx context.Context, name, media string, content io.Reader) (attachment.File, error) {
	blob, size, err := c.Store.Blobs().Put(ctx, content)
	return attachment.File{ID: uuid.Must(uuid.NewV7()), Blob: blob, Size: size, Name: attachment.Name(name), Media: attachment.Media(media)}, err
}
