// Package configsync keeps this device's Git repository of configuration in step with the cluster. It puts the published version in
// force, holds the local draft, publishes it, and repairs the repository when it is damaged.
package configsync

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/format/markdown"
)

// Config is what a Service needs.
type Config struct {
	Dir    string // of the Git repository
	Store  *store.Store
	Device record.DeviceID
	Schema *config.Schema // of the files, with those of the areas

	// Desk and Tables are built from the configuration, so they return nil while Open runs.
	Desk   func() *desk.Desk
	Tables func() *query.Tables
	// NewDesk returns a desk on the same store that works by other rules, for previews.
	NewDesk func(*desk.Rulebook) (*desk.Desk, error)

	Actor func() desk.Actor     // returns the person who works on this device
	Zone  func() *time.Location // returns the site's time zone

	// RulebookExtensions add the areas' rules to each rulebook that is built from a configuration.
	RulebookExtensions []func(*config.Configuration, *desk.Rulebook)

	// Occurrences holds the areas' previews of schedules, by the folder of the files that define them.
	Occurrences map[string]Occurrences

	Wall clock.Wall
	Log  *slog.Logger
}

// configuration is the repository of configuration and runbooks on this device: the published branch, which follows the cluster's branch table, and the draft
// on top of it.
type Service struct {
	env        Config
	repository *config.Repository
	force      atomic.Pointer[Version]
	markdown   *markdown.Renderer
	mu         sync.Mutex  // one change of draft or published branch at a time
	publishing sync.Mutex  // one publication at a time; it is held while its outcome is awaited
	again      atomic.Bool // somebody looks for overtaken publications once publishing is free
	// refused says why the published version is not in force; "" when it is.
	refused atomic.Pointer[string]
	// news holds a value after another version came into force than the one that what is derived was derived by.
	news   chan struct{}
	former formerRules
}

// Version is the configuration that the desk works by.
type Version struct {
	Commit   config.Hash
	at       time.Time
	Tree     config.Tree
	Value    *config.Configuration
	rulebook *desk.Rulebook
	// published gives the versions that were published, this one the last; read when somebody asks first.
	published func() []publication
}

// Branches of the repository.
const (
	branchMain  = config.Main
	branchDraft = config.Draft
)

// Open opens the repository, makes it with the starter configuration when it is new, and puts the published version in force. What is damaged in
// it is mended first.
func Open(ctx context.Context, env Config) (*Service, error) {
	repository, err := config.Open(ctx, env.Dir, env.Log)
	if err != nil {
		return nil, err
	}
	c := &Service{env: env, repository: repository, markdown: markdown.New(), news: make(chan struct{}, 1)}
	err = c.start(ctx)
	if !unreadable(err) {
		return c, err
	}
	env.Log.Warn("the configuration's folder is damaged and is mended", "error", err)
	if err := c.mend(ctx); err != nil {
		return nil, err
	}
	if err = c.start(ctx); unreadable(err) && c.force.Load() != nil {
		env.Log.Error("the published configuration cannot be read; the last one that can be is in force", "error", err)
		err = nil
	}
	return c, err
}

// start puts the published version in force, and sees that the draft can be read.
func (c *Service) start(ctx context.Context) error {
	head, err := c.begin(ctx)
	if err != nil {
		return err
	}
	if err := c.enforceLast(ctx, head); err != nil {
		return err
	}
	if err := c.catchUp(ctx); err != nil && !fault.Is(err, fault.Invalid) {
		return err
	}
	draft, err := c.repository.Head(branchDraft)
	if err == nil {
		_, err = c.repository.ReadTree(ctx, draft)
	}
	return err
}

// enforceLast puts the newest version in force that this program understands. A newer Holdfast may have published what an older one does not.
func (c *Service) enforceLast(ctx context.Context, head config.Hash) error {
	err := c.enforce(ctx, head)
	if !fault.Is(err, fault.Invalid) {
		return err
	}
	versions, err := c.repository.Log(ctx, head, "", versionsTried)
	if err != nil {
		return err
	}
	for _, version := range versions {
		if err := c.enforce(ctx, version.Hash); !fault.Is(err, fault.Invalid) {
			return err
		}
	}
	first, err := c.starter(ctx)
	if err != nil {
		return err
	}
	return c.enforce(ctx, first)
}

// versionsTried is how far back a start looks for a configuration that it understands.
const versionsTried = 64

// begin gives the published commit as this device last knew it, and makes both branches where nothing was ever written. A branch that is missing otherwise was
// lost.
func (c *Service) begin(ctx context.Context) (config.Hash, error) {
	if fresh, err := c.repository.Empty(); err != nil || !fresh {
		head, headErr := c.repository.Head(branchMain)
		return head, errors.Join(err, headErr)
	}
	tree, err := config.Starter()
	if err != nil {
		return "", err
	}
	first, err := c.repository.Init(ctx, tree, starterEntry)
	if err != nil {
		return "", err
	}
	c.keep(ctx, branchMain)
	return first, c.move(ctx, branchDraft, first)
}

// starter writes the first version, whatever the branches are at, and gives it.
func (c *Service) starter(ctx context.Context) (config.Hash, error) {
	tree, err := config.Starter()
	if err != nil {
		return "", err
	}
	return c.repository.Commit(ctx, nil, EditsBetween(nil, tree), starterEntry)
}

// starterEntry makes the first version the same everywhere.
var starterEntry = config.Entry{Author: "Holdfast", At: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Message: "Begin with the starter configuration"}

// german is the language besides English in which a site can begin.
const german = "de"

// PublishStarter publishes the starter configuration in a new site's language and time zone. The first version itself has to be the same
// everywhere.
func (c *Service) PublishStarter(ctx context.Context, f api.FirstSite, zone *time.Location) error {
	starter, message := config.Starter, "Begin with office hours in "+zone.String()
	switch {
	case f.Language == german:
		starter, message = config.GermanStarter, "Mit deutschen Texten beginnen"
	case f.BerlinCalendar:
		return nil
	}
	tree, err := starter()
	if err != nil {
		return err
	}
	if !f.BerlinCalendar {
		config.LocalizeCalendars(tree, zone, f.Language == german)
	}
	if err := c.draftAll(ctx, tree, message); err != nil {
		return err
	}
	_, err = c.publishDraft(ctx, message)
	return err
}

// draftAll makes the draft one version that holds exactly these files.
func (c *Service) draftAll(ctx context.Context, tree config.Tree, message string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	draft, err := c.repository.Head(branchDraft)
	if err != nil {
		return err
	}
	before, err := c.repository.ReadTree(ctx, draft)
	if err != nil {
		return err
	}
	commit, err := c.repository.Commit(ctx, []config.Hash{draft}, EditsBetween(before, tree), c.entry(message))
	if err != nil {
		return err
	}
	return c.move(ctx, branchDraft, commit)
}

// enforce puts a commit in force. One that does not validate is refused, and what was in force stays so.
func (c *Service) enforce(ctx context.Context, commit config.Hash) error {
	tree, err := c.repository.ReadTree(ctx, commit)
	if err != nil {
		return err
	}
	value, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return fault.Newf(fault.Invalid, "program.enforce", "The published configuration has a mistake in %s, line %d: %s The one before it stays in force.",
			problems[0].File, problems[0].Line, problems[0].What)
	}
	rules := c.rulebookOf(value, short(commit))
	rules.At = c.rulebookAt
	before := c.force.Swap(&Version{
		Commit: commit, at: c.env.Wall(), Tree: tree, Value: value, rulebook: rules, published: sync.OnceValue(c.published),
	})
	if before != nil && before.Commit != commit {
		select {
		case c.news <- struct{}{}:
		default:
		}
	}
	return nil
}

// short is how much of a commit's name people see.
func short(commit config.Hash) string { return string(commit[:min(len(commit), 8)]) }

func (c *Service) Rulebook() *desk.Rulebook { return c.force.Load().rulebook }

// Words gives what the configuration in force calls things.
func (c *Service) Words() api.Words { return words{c.force.Load().Value} }

// The mapping of incident logs among the files.
const (
	logMappingKey  = "servicenow-log"
	logMappingFile = "mappings/" + logMappingKey + ".yaml"
)

// LogMapping reads a mapping of incident logs against the configuration in force; without a text it is the configuration's own.
func (c *Service) LogMapping(text string) (config.Mapping, string, error) {
	force := c.force.Load()
	if text == "" || text == force.Tree[logMappingFile] {
		return force.Value.Mappings[logMappingKey], force.Tree[logMappingFile], nil
	}
	tree := maps.Clone(force.Tree)
	tree[logMappingFile] = text
	loaded, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return config.Mapping{}, text, fault.Newf(fault.Invalid, "program.logMapping", "Line %d of the mapping: %s", problems[0].Line, problems[0].What)
	}
	return loaded.Mappings[logMappingKey], text, nil
}

// Follow is called when the branch table may have changed.
func (c *Service) Follow(ctx context.Context) {
	err := c.catchUp(ctx)
	if unreadable(err) {
		c.unpackAll(ctx)
		if err = c.VerifyAndRepair(ctx); err == nil {
			err = c.catchUp(ctx)
		}
	}
	if err != nil {
		c.env.Log.Error("the configuration could not follow what was published", "error", err)
	}
	c.again.Store(true)
	c.retry(ctx)
}

// catchUp takes in the publications that arrived and moves the published branch to where the branch table says. A version that is refused is told of until
// another comes.
func (c *Service) catchUp(ctx context.Context) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.advance(ctx)
	refused := ""
	if fault.Is(err, fault.Invalid) {
		refused = fault.SentenceOf(err)
	}
	c.refused.Store(&refused)
	return err
}

func (c *Service) advance(ctx context.Context) error {
	published, err := c.takeIn(ctx)
	if err != nil {
		return err
	}
	if published == "" {
		return nil
	}
	if force := c.force.Load(); force != nil && force.Commit == published {
		return c.moveDraft(ctx, published, published)
	}
	before, err := c.repository.Head(branchMain)
	if err != nil {
		return err
	}
	if err := c.enforce(ctx, published); err != nil {
		return err
	}
	if err := c.move(ctx, branchMain, published); err != nil {
		return err
	}
	return c.moveDraft(ctx, before, published)
}

// takeIn takes in the publications that arrived, and gives the commit that the branch table names: "" before the first publication.
func (c *Service) takeIn(ctx context.Context) (config.Hash, error) {
	table, err := c.env.Store.Committed(desk.RepositoryID)
	if err != nil || table == nil {
		return "", err
	}
	err = desk.EachVolume(c.env.Store, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			if err := c.unpack(ctx, item.Value); err != nil {
				return err
			}
		}
		return nil
	})
	return config.Hash(table.Shown(desk.FieldMain).AsText()), err
}

// unpack takes in one publication, unless it is here already.
func (c *Service) unpack(ctx context.Context, item record.Value) error {
	named := item.AsNamed()
	if _, err := c.repository.Version(config.Hash(named[desk.ItemCommit].AsText())); err == nil {
		return nil
	}
	return c.repository.Unpack(ctx, named[desk.ItemPack].AsBytes())
}

// moveDraft lets a draft without changes of its own follow the published branch. A stop between the two branches may have left it further back than where that
// stood before.
func (c *Service) moveDraft(ctx context.Context, before, published config.Hash) error {
	draft, err := c.repository.Head(branchDraft)
	if err != nil || draft == published {
		return err
	}
	follows := draft == before
	if !follows {
		follows, err = c.repository.IsAncestor(draft, published)
	}
	if err != nil || !follows {
		return err
	}
	return c.move(ctx, branchDraft, published)
}

// InForce returns the version that the desk works by. The caller must not modify it.
func (c *Service) InForce() *Version { return c.force.Load() }

// Commit returns the hash of the version in force.
func (c *Service) Commit() string { return string(c.force.Load().Commit) }

// Changed holds a value after another version has come into force. It is meant for one receiver.
func (c *Service) Changed() <-chan struct{} { return c.news }

// Repository returns the Git repository. Its branches must be moved only through the Service.
func (c *Service) Repository() *config.Repository { return c.repository }
