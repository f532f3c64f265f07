package program

import (
	"context"
	"errors"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm"
)

// configuration is the repository of configuration and runbooks on this device: the published branch, which follows the cluster's branch table, and the draft
// on top of it.
type configuration struct {
	site       *site
	repository *config.Repository
	force      atomic.Pointer[inForce]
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

// inForce is the configuration that the desk works by.
type inForce struct {
	commit   config.Hash
	at       time.Time
	tree     config.Tree
	value    *config.Configuration
	rulebook *desk.Rulebook
	// published gives the versions that were published, this one the last; read when somebody asks first.
	published func() []publication
}

// Branches of the repository.
const (
	branchMain  = config.Main
	branchDraft = config.Draft
)

// openConfiguration opens the repository, makes it with the starter configuration when it is new, and puts the published version in force. What is damaged in
// it is mended first.
func openConfiguration(ctx context.Context, s *site) (*configuration, error) {
	repository, err := config.Open(ctx, s.program.path("configuration.git"), s.program.config.Log)
	if err != nil {
		return nil, err
	}
	c := &configuration{site: s, repository: repository, markdown: markdown.New(), news: make(chan struct{}, 1)}
	err = c.start(ctx)
	if !unreadable(err) {
		return c, err
	}
	s.program.config.Log.Warn("the configuration's folder is damaged and is mended", "error", err)
	if err := c.mend(ctx); err != nil {
		return nil, err
	}
	if err = c.start(ctx); unreadable(err) && c.force.Load() != nil {
		s.program.config.Log.Error("the published configuration cannot be read; the last one that can be is in force", "error", err)
		err = nil
	}
	return c, err
}

// start puts the published version in force, and sees that the draft can be read.
func (c *configuration) start(ctx context.Context) error {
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
func (c *configuration) enforceLast(ctx context.Context, head config.Hash) error {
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
func (c *configuration) begin(ctx context.Context) (config.Hash, error) {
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
func (c *configuration) starter(ctx context.Context) (config.Hash, error) {
	tree, err := config.Starter()
	if err != nil {
		return "", err
	}
	return c.repository.Commit(ctx, nil, changesBetween(nil, tree), starterEntry)
}

// starterEntry makes the first version the same everywhere.
var starterEntry = config.Entry{Author: "Holdfast", At: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Message: "Begin with the starter configuration"}

// german is the language besides English in which a site can begin.
const german = "de"

// beginFor publishes the starter configuration in a new site's language and time zone. The first version itself has to be the same
// everywhere.
func (c *configuration) beginFor(ctx context.Context, f api.FirstSite, zone *time.Location) error {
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
func (c *configuration) draftAll(ctx context.Context, tree config.Tree, message string) error {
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
	commit, err := c.repository.Commit(ctx, []config.Hash{draft}, changesBetween(before, tree), c.entry(message))
	if err != nil {
		return err
	}
	return c.move(ctx, branchDraft, commit)
}

// enforce puts a commit in force. One that does not validate is refused, and what was in force stays so.
func (c *configuration) enforce(ctx context.Context, commit config.Hash) error {
	tree, err := c.repository.ReadTree(ctx, commit)
	if err != nil {
		return err
	}
	value, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return fault.Newf(fault.Invalid, "program.enforce", "The published configuration has a mistake in %s, line %d: %s The one before it stays in force.",
			problems[0].File, problems[0].Line, problems[0].What)
	}
	rules := rulebookOf(value, short(commit))
	rules.At = c.rulebookAt
	before := c.force.Swap(&inForce{
		commit: commit, at: c.site.program.config.Wall(), tree: tree, value: value, rulebook: rules, published: sync.OnceValue(c.published),
	})
	if before != nil && before.commit != commit {
		select {
		case c.news <- struct{}{}:
		default:
		}
	}
	return nil
}

// short is how much of a commit's name people see.
func short(commit config.Hash) string { return string(commit[:min(len(commit), 8)]) }

func (c *configuration) rulebook() *desk.Rulebook { return c.force.Load().rulebook }

// Words gives what the configuration in force calls things.
func (c *configuration) Words() api.Words { return words{c.force.Load().value} }

// The mapping of incident logs among the files.
const (
	logMappingKey  = "servicenow-log"
	logMappingFile = "mappings/" + logMappingKey + ".yaml"
)

// logMapping reads a mapping of incident logs against the configuration in force; without a text it is the configuration's own.
func (c *configuration) logMapping(text string) (config.Mapping, string, error) {
	force := c.force.Load()
	if text == "" || text == force.tree[logMappingFile] {
		return force.value.Mappings[logMappingKey], force.tree[logMappingFile], nil
	}
	tree := maps.Clone(force.tree)
	tree[logMappingFile] = text
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return config.Mapping{}, text, fault.Newf(fault.Invalid, "program.logMapping", "Line %d of the mapping: %s", problems[0].Line, problems[0].What)
	}
	return loaded.Mappings[logMappingKey], text, nil
}

// follow is called when the branch table may have changed.
func (c *configuration) follow(ctx context.Context) {
	err := c.catchUp(ctx)
	if unreadable(err) {
		c.unpackAll(ctx)
		if err = c.verify(ctx); err == nil {
			err = c.catchUp(ctx)
		}
	}
	if err != nil {
		c.site.program.config.Log.Error("the configuration could not follow what was published", "error", err)
	}
	c.again.Store(true)
	c.retry(ctx)
}

// catchUp takes in the publications that arrived and moves the published branch to where the branch table says. A version that is refused is told of until
// another comes.
func (c *configuration) catchUp(ctx context.Context) error {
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

func (c *configuration) advance(ctx context.Context) error {
	published, err := c.takeIn(ctx)
	if err != nil {
		return err
	}
	if published == "" {
		return nil
	}
	if force := c.force.Load(); force != nil && force.commit == published {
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
func (c *configuration) takeIn(ctx context.Context) (config.Hash, error) {
	table, err := c.site.store.Committed(desk.RepositoryID)
	if err != nil || table == nil {
		return "", err
	}
	err = desk.EachVolume(c.site.store, func(volume *record.State) error {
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
func (c *configuration) unpack(ctx context.Context, item record.Value) error {
	named := item.AsNamed()
	if _, err := c.repository.Version(config.Hash(named[desk.ItemCommit].AsText())); err == nil {
		return nil
	}
	return c.repository.Unpack(ctx, named[desk.ItemPack].AsBytes())
}

// moveDraft lets a draft without changes of its own follow the published branch. A stop between the two branches may have left it further back than where that
// stood before.
func (c *configuration) moveDraft(ctx context.Context, before, published config.Hash) error {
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
