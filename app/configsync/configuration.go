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

// Service manages this device's repository of configuration and runbooks. It has two branches: the published one, which follows the
// cluster's repository record, and the local draft on top of it.
type Service struct {
	env            Config
	repository     *config.Repository
	current        atomic.Pointer[Version]
	markdown       *markdown.Renderer
	mu             sync.Mutex  // one change of draft or published branch at a time
	publishMu      sync.Mutex  // one publication at a time; held while its outcome is awaited
	retryRequested atomic.Bool // overtaken publications must be looked for once publishing is free
	// refused says why the published version is not in force, or is "" if it is.
	refused atomic.Pointer[string]
	// changed holds a value after another version has come into force, so that derived data is recomputed.
	changed         chan struct{}
	formerRulebooks rulebookCache
}

// Version is one loaded version of the configuration.
type Version struct {
	Commit   config.Hash
	at       time.Time
	Tree     config.Tree
	Value    *config.Configuration
	rulebook *desk.Rulebook
	// published returns the published versions up to this one. They are read on first use.
	published func() []publication
}

// Branches of the repository.
const (
	branchMain  = config.Main
	branchDraft = config.Draft
)

// Open opens the repository, creates it with the starter configuration if it is new, and puts the published version in force. A damaged
// repository is repaired first.
func Open(ctx context.Context, env Config) (*Service, error) {
	repository, err := config.Open(ctx, env.Dir, env.Log)
	if err != nil {
		return nil, err
	}
	c := &Service{env: env, repository: repository, markdown: markdown.New(), changed: make(chan struct{}, 1)}
	err = c.load(ctx)
	if !isDamage(err) {
		return c, err
	}
	env.Log.Warn("the configuration's folder is damaged and is mended", "error", err)
	if err := c.repair(ctx); err != nil {
		return nil, err
	}
	if err = c.load(ctx); isDamage(err) && c.current.Load() != nil {
		env.Log.Error("the published configuration cannot be read; the last one that can be is in force", "error", err)
		err = nil
	}
	return c, err
}

// load puts the published version in force and checks that the draft can be read.
func (c *Service) load(ctx context.Context) error {
	head, err := c.initBranches(ctx)
	if err != nil {
		return err
	}
	if err := c.activateNewestValid(ctx, head); err != nil {
		return err
	}
	if err := c.applyPublished(ctx); err != nil && !fault.Is(err, fault.Invalid) {
		return err
	}
	draft, err := c.repository.Head(branchDraft)
	if err == nil {
		_, err = c.repository.ReadTree(ctx, draft)
	}
	return err
}

// activateNewestValid puts the newest version in force that this program understands, since a newer program may have published one that
// it does not. If none of the last maxFallbackVersions is valid, it uses the starter configuration.
func (c *Service) activateNewestValid(ctx context.Context, head config.Hash) error {
	err := c.activate(ctx, head)
	if !fault.Is(err, fault.Invalid) {
		return err
	}
	versions, err := c.repository.Log(ctx, head, "", maxFallbackVersions)
	if err != nil {
		return err
	}
	for _, version := range versions {
		if err := c.activate(ctx, version.Hash); !fault.Is(err, fault.Invalid) {
			return err
		}
	}
	first, err := c.commitStarter(ctx)
	if err != nil {
		return err
	}
	return c.activate(ctx, first)
}

// maxFallbackVersions limits how far back a start searches for a version that it understands.
const maxFallbackVersions = 64

// initBranches returns the head of the published branch, creating both branches in an empty repository. In any other repository a
// missing branch is damage.
func (c *Service) initBranches(ctx context.Context) (config.Hash, error) {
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
	c.backUpBranch(ctx, branchMain)
	return first, c.moveBranch(ctx, branchDraft, first)
}

// commitStarter writes the starter configuration as a root commit, without moving a branch, and returns its hash.
func (c *Service) commitStarter(ctx context.Context) (config.Hash, error) {
	tree, err := config.Starter()
	if err != nil {
		return "", err
	}
	return c.repository.Commit(ctx, nil, EditsBetween(nil, tree), starterEntry)
}

// starterEntry is fixed so that the first commit has the same hash on every device.
var starterEntry = config.CommitInfo{
	Author: "Holdfast", At: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Message: "Begin with the starter configuration",
}

// german is the one language besides English in which a site can start.
const german = "de"

// PublishStarter publishes the starter configuration in a new site's language and time zone. It is a second commit, because the first
// must be the same everywhere; an English site with the Berlin calendar needs none.
func (c *Service) PublishStarter(ctx context.Context, options api.SiteOptions, zone *time.Location) error {
	starter, message := config.Starter, "Begin with office hours in "+zone.String()
	switch {
	case options.Language == german:
		starter, message = config.GermanStarter, "Mit deutschen Texten beginnen"
	case options.BerlinCalendar:
		return nil
	}
	tree, err := starter()
	if err != nil {
		return err
	}
	if !options.BerlinCalendar {
		config.LocalizeCalendars(tree, zone, options.Language == german)
	}
	if err := c.replaceDraft(ctx, tree, message); err != nil {
		return err
	}
	_, err = c.publishDraft(ctx, message)
	return err
}

// replaceDraft commits exactly the files of tree to the draft.
func (c *Service) replaceDraft(ctx context.Context, tree config.Tree, message string) error {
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
	commit, err := c.repository.Commit(ctx, []config.Hash{draft}, EditsBetween(before, tree), c.commitInfo(message))
	if err != nil {
		return err
	}
	return c.moveBranch(ctx, branchDraft, commit)
}

// activate puts a commit in force. An invalid one fails with fault.Invalid, and the previous version stays in force.
func (c *Service) activate(ctx context.Context, commit config.Hash) error {
	tree, err := c.repository.ReadTree(ctx, commit)
	if err != nil {
		return err
	}
	value, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return fault.Newf(fault.Invalid, "program.enforce",
			"The published configuration has a mistake in %s, line %d: %s The one before it stays in force.", problems[0].File,
			problems[0].Line, problems[0].What)
	}
	rules := c.rulebookOf(value, shortHash(commit))
	rules.At = c.rulebookAt
	before := c.current.Swap(&Version{
		Commit: commit, at: c.env.Wall(), Tree: tree, Value: value, rulebook: rules, published: sync.OnceValue(c.listPublications),
	})
	if before != nil && before.Commit != commit {
		select {
		case c.changed <- struct{}{}:
		default:
		}
	}
	return nil
}

// shortHash returns the part of a commit hash that users see.
func shortHash(commit config.Hash) string { return string(commit[:min(len(commit), 8)]) }

// Rulebook returns the desk's rules from the version in force.
func (c *Service) Rulebook() *desk.Rulebook { return c.current.Load().rulebook }

// Published returns the labels and lists of the version in force.
func (c *Service) Published() api.PublishedConfig { return publishedConfig{c.current.Load().Value} }

// The key and path of the import mapping for incident logs.
const (
	logMappingKey  = "servicenow-log"
	logMappingFile = "mappings/" + logMappingKey + ".yaml"
)

// LogMapping parses an import mapping for incident logs against the version in force, and returns it with its text. An empty text
// selects the configured mapping.
func (c *Service) LogMapping(text string) (config.Mapping, string, error) {
	current := c.current.Load()
	if text == "" || text == current.Tree[logMappingFile] {
		return current.Value.Mappings[logMappingKey], current.Tree[logMappingFile], nil
	}
	tree := maps.Clone(current.Tree)
	tree[logMappingFile] = text
	loaded, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return config.Mapping{}, text, fault.Newf(
			fault.Invalid, "program.logMapping", "Line %d of the mapping: %s", problems[0].Line, problems[0].What,
		)
	}
	return loaded.Mappings[logMappingKey], text, nil
}

// Follow applies what was published, repairing the repository if necessary, and retries overtaken publications. It is called when the
// repository record may have changed.
func (c *Service) Follow(ctx context.Context) {
	err := c.applyPublished(ctx)
	if isDamage(err) {
		c.unpackAll(ctx)
		if err = c.VerifyAndRepair(ctx); err == nil {
			err = c.applyPublished(ctx)
		}
	}
	if err != nil {
		c.env.Log.Error("the configuration could not follow what was published", "error", err)
	}
	c.retryRequested.Store(true)
	c.retryIfRequested(ctx)
}

// applyPublished imports new publications and moves the published branch to the commit that the repository record names. An invalid
// version is reported by Checks until another one arrives.
func (c *Service) applyPublished(ctx context.Context) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.advancePublished(ctx)
	refused := ""
	if fault.Is(err, fault.Invalid) {
		refused = fault.SentenceOf(err)
	}
	c.refused.Store(&refused)
	return err
}

// advancePublished imports new publications, puts the published commit in force and moves the published branch to it. A draft without
// changes of its own follows. The caller holds mu.
func (c *Service) advancePublished(ctx context.Context) error {
	published, err := c.importPublications(ctx)
	if err != nil {
		return err
	}
	if published == "" {
		return nil
	}
	if current := c.current.Load(); current != nil && current.Commit == published {
		return c.fastForwardDraft(ctx, published, published)
	}
	before, err := c.repository.Head(branchMain)
	if err != nil {
		return err
	}
	if err := c.activate(ctx, published); err != nil {
		return err
	}
	if err := c.moveBranch(ctx, branchMain, published); err != nil {
		return err
	}
	return c.fastForwardDraft(ctx, before, published)
}

// importPublications unpacks the committed publications and returns the published commit, or "" before the first publication.
func (c *Service) importPublications(ctx context.Context) (config.Hash, error) {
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

// unpack imports one publication's Git objects, unless its commit is here already.
func (c *Service) unpack(ctx context.Context, item record.Value) error {
	named := item.AsNamed()
	if _, err := c.repository.Version(config.Hash(named[desk.ItemCommit].AsText())); err == nil {
		return nil
	}
	return c.repository.Unpack(ctx, named[desk.ItemPack].AsBytes())
}

// fastForwardDraft moves a draft without changes of its own to the published commit. After a crash between the two branch moves, the
// draft may be older than before.
func (c *Service) fastForwardDraft(ctx context.Context, before, published config.Hash) error {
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
	return c.moveBranch(ctx, branchDraft, published)
}

// InForce returns the version that the desk works by. The caller must not modify it.
func (c *Service) InForce() *Version { return c.current.Load() }

// Commit returns the hash of the version in force.
func (c *Service) Commit() string { return string(c.current.Load().Commit) }

// Changed holds a value after another version has come into force. It is meant for one receiver.
func (c *Service) Changed() <-chan struct{} { return c.changed }

// Repository returns the Git repository. Its branches must be moved only through the Service.
func (c *Service) Repository() *config.Repository { return c.repository }
