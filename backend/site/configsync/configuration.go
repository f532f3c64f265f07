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

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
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
	ancestry       *config.Ancestry
	current        atomic.Pointer[Version]
	markdown       *markdown.Renderer
	mu             sync.Mutex  // one change of draft or published branch at a time
	publishMu      sync.Mutex  // one publication at a time; held while its outcome is awaited
	retryRequested atomic.Bool // overtaken publications must be looked for once publishing is free
	// announced holds the other people's edits that a publisher was last told of, and accepted those that they agreed to. mu guards both.
	announced, accepted sharedEdits
	// migrated is the last published version in which MigrateFolders found nothing to do. mu guards it.
	migrated config.Hash
	// refused says why the published version is not active, or is empty if it is.
	refused atomic.Pointer[i18n.Text]
	// changed holds a value after another version has come into force, so that derived data is recomputed.
	changed         chan struct{}
	formerRulebooks rulebookCache

	isFounding atomic.Bool // the starter is being published, so there are no amounts yet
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
	c.ancestry = &config.Ancestry{Repository: repository, Schema: env.Schema, Log: env.Log}
	err = c.load(ctx)
	if !isDamage(err) {
		return c, err
	}
	env.Log.Warn("the configuration folder cannot be read and is being checked", "error", err)
	if err := c.repair(ctx); err != nil {
		return nil, err
	}
	if err = c.load(ctx); isDamage(err) && c.current.Load() != nil {
		env.Log.Error("the published configuration cannot be read; the last readable version applies", "error", err)
		err = nil
	}
	return c, err
}

// load initialises the repository's branches, puts the newest valid published version in force, and checks that the draft can be read.
func (se *Service) load(ctx context.Context) error {
	head, err := se.initBranches(ctx)
	if err != nil {
		return err
	}
	if err := se.activateNewestValid(ctx, head); err != nil {
		return err
	}
	err = se.applyPublished(ctx)
	if fault.Is(err, fault.DiskFull) && se.env.Store.ReadOnly() {
		se.env.Log.Warn("the newest configuration will be stored when disk space is available", "error", err)
	} else if err != nil && !fault.Is(err, fault.Invalid) {
		return err
	}
	draft, err := se.repository.Head(branchDraft)
	if err == nil && draft != se.current.Load().Commit { // the active version has just been read
		_, err = se.repository.ReadTree(ctx, draft)
	}
	return err
}

// activateNewestValid puts the newest version in force that this program understands, since a newer program may have published one that
// it does not. If none of the last maxFallbackVersions is valid, it uses the starter configuration.
func (se *Service) activateNewestValid(ctx context.Context, head config.Hash) error {
	err := se.activate(ctx, head)
	if !fault.Is(err, fault.Invalid) {
		return err
	}
	versions, err := se.repository.Log(ctx, head, "", maxFallbackVersions)
	if err != nil {
		return err
	}
	for _, version := range versions {
		if err := se.activate(ctx, version.Hash); !fault.Is(err, fault.Invalid) {
			return err
		}
	}
	first, err := se.commitStarter(ctx)
	if err != nil {
		return err
	}
	return se.activate(ctx, first)
}

// maxFallbackVersions limits how far back a start searches for a version that it understands.
const maxFallbackVersions = 64

// initBranches returns the head of the Git branch that holds the published configuration. In an empty repository it first creates that
// branch and the draft branch at the built-in first commit. In any other repository a missing published branch is an error.
func (se *Service) initBranches(ctx context.Context) (config.Hash, error) {
	if fresh, err := se.repository.Empty(); err != nil || !fresh {
		head, headErr := se.repository.Head(branchMain)
		return head, errors.Join(err, headErr)
	}
	tree, err := config.FirstCommit()
	if err != nil {
		return "", err
	}
	first, err := se.repository.Init(ctx, tree, starterEntry)
	if err != nil {
		return "", err
	}
	se.backUpBranch(ctx, branchMain)
	return first, se.moveBranch(ctx, branchDraft, first)
}

// commitStarter writes the starter configuration as a root commit, without moving a branch, and returns its hash.
func (se *Service) commitStarter(ctx context.Context) (config.Hash, error) {
	tree, err := config.FirstCommit()
	if err != nil {
		return "", err
	}
	return se.repository.Commit(ctx, nil, EditsBetween(nil, tree), starterEntry)
}

// starterEntry is fixed so that the first commit has the same hash on every device.
var starterEntry = config.CommitInfo{
	Author: "Holdfast", At: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Message: "Begin with the starter configuration",
}

// PublishStarter publishes the starter configuration in a new site's language, time zone and currency. It is a second commit, because
// the first must be the same on every device and in every release.
func (se *Service) PublishStarter(ctx context.Context, options site.SiteOptions, zone *time.Location) error {
	locale := i18n.For(options.Language)
	message := locale.Text(i18n.T("starter.published", "Set up the site's configuration"))
	tree, err := config.StarterIn(locale)
	if err != nil {
		return err
	}
	if !options.BerlinCalendar {
		config.LocalizeCalendars(tree, zone, locale)
	}
	if options.Currency != "" && !options.Sample && options.Tickets == 0 {
		config.LocalizeCurrency(tree, money.Code(options.Currency))
	}
	if err := config.NameOrganisation(tree, options.Organisation); err != nil {
		return err
	}
	if options.Modules != nil {
		if err := se.env.Schema.ChooseModules(tree, options.Modules); err != nil {
			return err
		}
	}
	se.isFounding.Store(true)
	defer se.isFounding.Store(false)
	if err := se.replaceDraft(ctx, tree, message); err != nil {
		return err
	}
	_, err = se.publishDraft(ctx, message)
	return err
}

// replaceDraft commits exactly the files of tree to the draft.
func (se *Service) replaceDraft(ctx context.Context, tree config.Tree, message string) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	draft, before, err := se.readDraft(ctx)
	if err != nil {
		return err
	}
	commit, err := se.repository.Commit(ctx, []config.Hash{draft}, EditsBetween(before, tree), se.commitInfo(ctx, message))
	if err != nil {
		return err
	}
	return se.moveBranch(ctx, branchDraft, commit)
}

// activate puts a commit in force. An invalid one fails with fault.Invalid, and the previous version stays in force.
func (se *Service) activate(ctx context.Context, commit config.Hash) error {
	tree, err := se.repository.ReadTree(ctx, commit)
	if err != nil {
		return err
	}
	value, problems := se.env.Schema.LoadPublished(tree)
	if len(problems) > 0 {
		return fault.New(fault.Invalid, "program.enforce",
			i18n.T(
				"configsync.publishedInvalid",
				"The published configuration has an error in {{.file}}, line {{.line}}: {{.problem}} The previous version remains active.",
				"file", problems[0].File, "line", problems[0].Line, "problem", problems[0].What,
			))
	}
	rules := se.rulebookOf(value, shortHash(commit))
	rules.At, rules.Earlier, rules.Published = se.rulebookAt, se.earlierRulebooks, se.publishedRulebooks
	version := &Version{
		Commit: commit, at: se.env.Wall(), Tree: tree, Value: value, rulebook: rules, published: sync.OnceValue(se.listPublications),
	}
	rules.Publisher, rules.PublishedAt = publisherLookup(se, version), version.publishedAt
	rememberRemoved(rules, se.ancestry.LineageOf(commit, value))
	before := se.current.Swap(version)
	if before != nil && before.Commit != commit {
		select {
		case se.changed <- struct{}{}:
		default:
		}
	}
	return nil
}

// shortHash returns the part of a commit hash that users see.
func shortHash(commit config.Hash) string { return string(commit[:min(len(commit), 8)]) }

// Rulebook returns the desk's rules from the version in force.
func (se *Service) Rulebook() *desk.Rulebook { return se.current.Load().rulebook }

// Published returns the configuration in force as the API reads it: choices, templates, canned responses, macros, calendars and the like.
func (se *Service) Published() site.PublishedConfig {
	current := se.current.Load()
	return publishedConfig{current.Value, current.rulebook.Lineage}
}

// The key and path of the import mapping for incident logs.
const (
	logMappingKey  = "servicenow-log"
	logMappingFile = "mappings/" + logMappingKey + ".yaml"
)

// LogMapping parses an import mapping for incident logs against the version in force, and returns it with its text. An empty text
// selects the configured mapping.
func (se *Service) LogMapping(text string) (config.Mapping, string, error) {
	current := se.current.Load()
	if text == "" || text == current.Tree[logMappingFile] {
		return current.Value.Mappings[logMappingKey], current.Tree[logMappingFile], nil
	}
	tree := maps.Clone(current.Tree)
	tree[logMappingFile] = text
	loaded, problems := se.env.Schema.Load(tree)
	if len(problems) > 0 {
		return config.Mapping{}, text, fault.New(
			fault.Invalid, "program.logMapping",
			i18n.T(
				"configsync.mappingInvalid", "Line {{.line}} of the mapping: {{.problem}}", "line", problems[0].Line, "problem",
				problems[0].What,
			),
		)
	}
	return loaded.Mappings[logMappingKey], text, nil
}

// Follow puts the newest published configuration in force, repairing the Git repository if necessary, and resubmits this device's draft
// if another publication came first. It is called when the synced record that carries the publications may have changed.
func (se *Service) Follow(ctx context.Context) {
	err := se.applyPublished(ctx)
	if isDamage(err) {
		se.unpackAll(ctx)
		if err = se.VerifyAndRepair(ctx); err == nil {
			err = se.applyPublished(ctx)
		}
	}
	if err != nil {
		se.env.Log.Error("the published configuration could not be applied", "error", err)
	}
	se.retryRequested.Store(true)
	se.retryIfRequested(ctx)
}

// applyPublished imports new publications, puts the commit that the repository record names in force, and moves the published branch to
// it. An invalid version is not put in force, and Checks reports it until another one arrives.
func (se *Service) applyPublished(ctx context.Context) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	err := se.advancePublished(ctx)
	var refused i18n.Text
	if fault.Is(err, fault.Invalid) {
		refused = fault.MessageOf(err)
	}
	se.refused.Store(&refused)
	return err
}

// advancePublished imports new publications, puts the published commit in force and moves the published branch to it. The draft
// follows. The caller holds mu.
func (se *Service) advancePublished(ctx context.Context) error {
	published, err := se.importPublications(ctx)
	if err != nil {
		return err
	}
	if published == "" {
		return nil
	}
	if current := se.current.Load(); current != nil && current.Commit == published {
		return se.updateDraft(ctx, published, published)
	}
	before, err := se.repository.Head(branchMain)
	if err != nil {
		return err
	}
	if err := se.activate(ctx, published); err != nil {
		return err
	}
	if err := se.moveBranch(ctx, branchMain, published); err != nil {
		return err
	}
	return se.updateDraft(ctx, before, published)
}

// importPublications unpacks the committed publications and returns the published commit, or "" before the first publication.
func (se *Service) importPublications(ctx context.Context) (config.Hash, error) {
	table, err := se.env.Store.Committed(desk.RepositoryID)
	if err != nil || table == nil {
		return "", err
	}
	return config.Hash(table.Shown(desk.FieldMain).AsText()), se.unpackMissing(ctx, se.env.Store)
}

// unpackMissing imports the publications in r whose commits are not here yet.
func (se *Service) unpackMissing(ctx context.Context, r record.Reader) error {
	return desk.EachVolume(r, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			if err := se.unpack(ctx, item.Value); err != nil {
				return err
			}
		}
		return nil
	})
}

// unpack imports one publication's Git objects, unless its commit is here already.
func (se *Service) unpack(ctx context.Context, item record.Value) error {
	named := item.AsNamed()
	if _, err := se.repository.Version(config.Hash(named[desk.ItemCommit].AsText())); err == nil {
		return nil
	}
	return se.repository.Unpack(ctx, named[desk.ItemPack].AsBytes())
}

// updateDraft moves the draft to the published commit if it has no changes of its own: it is at before, the previously published
// commit, or at any ancestor of published, as after a crash between the two branch moves, or its changes have all been taken back.
// Any other draft is merged with it, if possible.
func (se *Service) updateDraft(ctx context.Context, before, published config.Hash) error {
	draft, err := se.repository.Head(branchDraft)
	if err != nil || draft == published {
		return err
	}
	follows := draft == before
	if !follows {
		follows, err = se.hasNoChanges(ctx, draft, published)
	}
	if err != nil {
		return err
	}
	if !follows {
		return se.mergeIfClean(ctx, draft, published)
	}
	return se.moveBranch(ctx, branchDraft, published)
}

// hasNoChanges reports whether a draft that is behind the published version has the files of the version from which it forked.
func (se *Service) hasNoChanges(ctx context.Context, draft, published config.Hash) (bool, error) {
	base, err := se.repository.ForkPoint(published, draft)
	if err != nil || base == draft || base == published || se.hasPendingPublication() {
		return base == draft, err
	}
	before, err := se.repository.ReadTree(ctx, base)
	if err != nil {
		return false, err
	}
	after, err := se.repository.ReadTree(ctx, draft)
	return err == nil && maps.Equal(before, after), err
}

// InForce returns the version that the desk works by. The caller must not modify it.
func (se *Service) InForce() *Version { return se.current.Load() }

// Commit returns the hash of the version in force.
func (se *Service) Commit() string { return string(se.current.Load().Commit) }

// Changed returns a channel that receives a value after another configuration version has come into force. It is meant for one receiver.
func (se *Service) Changed() <-chan struct{} { return se.changed }

// Repository returns the Git repository. Its branches must be moved only through the Service.
func (se *Service) Repository() *config.Repository { return se.repository }
