package program

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/bundles"
	"holdfast/app/connector"
	"holdfast/app/filecache"
	"holdfast/app/imports"
	"holdfast/app/metriccache"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/exchange"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// site is everything that runs while this device belongs to a site.
type site struct {
	inactive atomic.Pointer[func() bool] // whether a node said that this device's person is inactive; nil until sync starts

	connector *connector.Connector
	tally     *metriccache.Tally
	intake    intake
	program   *Program
	founding  bool // this start founds the cluster
	trust     *enrol.Credentials
	clock     *ownClock
	store     *store.Store
	roster    *roster
	desk      *desk.Desk
	config    *configuration
	tables    *query.Tables
	index     *search.Index
	feed      *feed
	tender    *tender
	overdue   overdue
	reminding reminding
	imports   *imports.Imports
	bundles   *bundles.Bundles
	files     *filecache.Files
	sharing   *sharing
	services  *api.Services
	names     *nameHistory
	kinds     record.Catalogue
	parked    parkedCount
	// book is what is known of the cluster's recoveries; recovered holds a value when there is a new one.
	book      *generation.Book
	recovered chan struct{}

	rebuild rebuilding  // of a node that takes everything over anew
	ended   []api.Check // how the program ended the last time, where that is worth telling
	closers []func() error
}

// enter starts the services of the site that the membership names; founding says that this device founds it now. Nothing is left running when it fails.
func (p *Program) enter(ctx context.Context, membership *enrol.Membership, founding bool) (*site, error) {
	s := &site{program: p, kinds: desk.Kinds(), founding: founding}
	err := s.start(ctx, membership)
	if err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// start brings up the parts, each on top of those before it.
func (s *site) start(ctx context.Context, membership *enrol.Membership) error {
	var err error
	s.roster = &roster{refounder: s.refounder}
	if s.trust, err = enrol.NewCredentials(s.program.device, membership, s.roster.standing); err != nil {
		return err
	}
	s.roster.trust = s.trust
	if s.rebuild, err = s.program.readRebuilding(); err != nil {
		return err
	}
	s.clock = &ownClock{wall: s.program.config.Wall}
	if s.store, err = store.Open(ctx, store.Config{
		Dir: s.program.path("store"), Device: s.program.device, Kinds: s.kinds,
		Wall: s.clock.now, Random: s.program.config.Random, Log: s.program.config.Log,
		Key: s.program.key, Afresh: s.rebuild.empties(),
	}); err != nil {
		return lockFault(err)
	}
	s.roster.store = s.store
	s.onClose(s.endInOrder)
	s.onClose(s.store.Close)
	steps := []func(context.Context) error{
		s.beginAnew, s.startEnding, s.openBook, s.leaveOthers, s.startDesk,
		s.startReading, s.startFiles, s.startSharing, s.noteMendedFiles, s.startImports, s.startBundles,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.services = s.offer()
	if err := s.startConnector(); err != nil {
		return err
	}
	s.startRounds()
	return nil
}

// startRounds begins what goes by the clock and needs all other parts: the emergency pack, and on a node checks and connections.
func (s *site) startRounds() {
	life, end := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.keepPack(life) })
	if s.sharing.node != nil {
		running.Go(func() { s.sharing.keepChecking(life) })
		running.Go(func() { s.connector.Run(life) })
	}
	s.onClose(func() error {
		end()
		running.Wait()
		return nil
	})
}

func (s *site) onClose(end func() error) { s.closers = append(s.closers, end) }

// close ends the parts in the opposite order.
func (s *site) close() error {
	var errs []error
	for len(s.closers) > 0 {
		last := len(s.closers) - 1
		errs = append(errs, s.closers[last]())
		s.closers = s.closers[:last]
	}
	return errors.Join(errs...)
}

func (s *site) startDesk(ctx context.Context) error {
	var err error
	if s.config, err = openConfiguration(ctx, s); err != nil {
		return err
	}
	kept, err := keepRoles(s.store, s.actor().Person, s.program.path("device", "roles"), s.program.config.Log)
	if err != nil {
		return err
	}
	s.names = &nameHistory{site: s}
	s.desk, err = s.newDesk(reportedInactive{kept, s}, s.config.rulebook)
	return err
}

// newDesk makes a desk that works by the rulebook that it is given at each moment.
func (s *site) newDesk(kept desk.Store, rulebook func() *desk.Rulebook) (*desk.Desk, error) {
	return desk.New(desk.Config{
		Store: kept, Kinds: s.kinds, Rulebook: rulebook, NewID: uuid.NewV7, System: s.refounder, Log: s.program.config.Log,
		Pointing: func(id record.ID) []record.ID { return s.tables.Pointing(id) },
		Having: func(kind string, wanted map[string][]string) []record.ID {
			if s.tables == nil || s.tables.For(kind) == nil {
				return nil // nothing is asked of people before the lists are there
			}
			return s.tables.For(kind).Having(wanted)
		},
		Names:   s.names,
		Objects: s.objects, Windows: s.changeWindows, History: s.store.History, Tentative: s.store.PendingOf,
	})
}

// startReading fills tables and index and keeps them current.
func (s *site) startReading(ctx context.Context) error {
	s.parked.store = s.store
	s.tally = s.newTally()
	s.tender = newTender(func(state *record.State) bool {
		return desk.Owes(state) || desk.BelongsTo(state) != (record.ID{}) || s.desk.MayOweBreaches(state) || s.desk.MayOweWork(state)
	}, s.program.config.Wall())
	s.tables = query.NewTables(query.TablesConfig{
		Store: noting{s.store, s.tender}, Kinds: s.desk.Kinds(), Groups: [][]string{{ticket.Incident, ticket.Request}}, Phase: s.desk.PhaseOf,
		Provisional: s.provisional, Parked: s.parked.of, Due: s.desk.Due,
	})
	if err := s.openIndex(ctx); err != nil {
		return err
	}
	s.feed = &feed{
		store: s.store, tables: s.tables, index: s.index, desk: s.desk, changes: s.program.changes, log: s.program.config.Log,
		version: s.program.config.Version, repository: s.config.follow, rules: s.config.news, parked: &s.parked, tender: s.tender,
		overdue: &s.overdue, rulebook: s.config.rulebook,
		kept:          &keptLists{folder: s.program.path(listsFolder), key: s.program.key, log: s.program.config.Log},
		configuration: func() string { return string(s.config.force.Load().commit) },
	}
	if err := s.feed.start(ctx); err != nil {
		return err
	}
	s.onClose(func() error {
		s.feed.close()
		return nil
	})
	return nil
}

// openIndex opens the search index, which is encrypted where the folder is.
func (s *site) openIndex(ctx context.Context) error {
	folder := s.program.path("search")
	if err := s.freshIndex(ctx, folder); err != nil {
		return err
	}
	var err error
	if s.index, err = search.Open(search.Config{Dir: folder, Key: s.program.key, Log: s.program.config.Log}); err != nil {
		return err
	}
	s.onClose(s.index.Close)
	return nil
}

func (s *site) provisional(state *record.State) string { return desk.Provisional(s.kinds, state) }

// startFiles looks after the attached files. Whoever is enrolled as a node keeps all, so that others may let go of theirs.
func (s *site) startFiles(context.Context) error {
	s.files = filecache.New(filecache.Config{
		Store: s.store, Blobs: s.store.Blobs(), Prefs: s.program.prefs, KeepsAll: s.trust.Identity().Role == Node,
		Out: s.out, Wall: s.program.config.Wall, Log: s.program.config.Log,
	})
	s.onClose(s.files.Close)
	return nil
}

func (s *site) startSharing(ctx context.Context) error {
	var err error
	if s.sharing, err = startSharing(ctx, s); err == nil {
		s.files.Share(s.sharing.syncer)
	}
	return err
}

func (s *site) startImports(context.Context) error {
	var err error
	s.imports, err = imports.New(imports.Config{
		Dir: s.program.path("incoming"), Store: newPaced(s.store), Files: s.store.Blobs(), Kinds: s.desk.Kinds, Actor: s.actor(),
		AroundDevices: func(meant func(string) bool) exchange.Walker { return aroundDevices{s, meant} },
		May: func(permission string) (bool, error) {
			may, err := s.desk.May(s.actor().Person, []string{permission})
			return may[permission], err
		},
		Refusal: func(draft record.Draft) (string, error) {
			return s.desk.Refusal(s.program.device.ID(), draft, clock.At(s.program.config.Wall()))
		},
		Zone:       s.zone,
		LogMapping: s.config.logMapping, Initial: s.desk.Initial, Asked: s.desk.Asked, Phase: s.desk.Phase, Kept: s.keptMappings(), Choices: s.choices, Wall: s.program.config.Wall, Log: s.program.config.Log,
	})
	if err != nil {
		return err
	}
	s.onClose(s.imports.Close)
	return nil
}

// keptMappings gives the file with the mappings of earlier imports. An encrypted folder has none: they hold words of people's tables.
func (s *site) keptMappings() string {
	if s.program.key != nil {
		return ""
	}
	return s.program.path("import-mappings.json")
}

// choices are those of the configuration in force, and the states of the life cycle that holds, built-in or not.
func (s *site) choices(kind, field string) []api.Choice {
	definition, known := s.desk.Kinds().Kind(kind)
	machine, staged := s.desk.Machine(kind)
	if !known || !staged {
		return s.config.Words().Choices(kind, field)
	}
	if state, _ := definition.Field(field); state.Rule != record.RuleState {
		return s.config.Words().Choices(kind, field)
	}
	var states []api.Choice
	for _, state := range machine.States() {
		states = append(states, api.Choice{Key: state.Key, Label: machine.Label(state.Key)})
	}
	return states
}

// actor is the person of this device. A node that is nobody's acts for the system.
func (s *site) actor() desk.Actor {
	identity := s.trust.Identity()
	return desk.Actor{Person: identity.Person, Site: identity.Site()}
}

func (s *site) offer() *api.Services {
	return &api.Services{
		Desk: s.desk, Kinds: s.desk.Kinds(), Store: s.store, Tables: s.tables, Search: s.index, Config: s.config, Sync: s.sharing, Exchange: s.imports, Audit: s, Bundles: s.bundles,
		Files: s.files, Company: s.sharing.company, Pack: s.packKeeper(), Tally: s.tally,
		Actor: s.actor(), Device: s.program.device.ID(), Provisional: s.provisional, Now: s.program.config.Wall, Markdown: markdown.NewForRecords(),
		ComputerZone: s.program.ComputerZone(), Extensions: api.NewExtensions(APIModules()),
	}
}

// address gives where other devices reach this one.
func (s *site) address() string {
	addresses := s.sharing.addresses()
	if len(addresses) == 0 {
		return ""
	}
	return addresses[0]
}

// parkedCount counts the parked edits of each record, for lists.
type parkedCount struct {
	store *store.Store
	mu    sync.RWMutex
	count map[record.ID]int
}

func (c *parkedCount) of(id record.ID) int {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.count[id]
}

// all names the records that have some.
func (c *parkedCount) all() []record.ID {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.Collect(maps.Keys(c.count))
}

// refresh counts anew. There are few parked edits: each waits for a person.
func (c *parkedCount) refresh(ctx context.Context) error {
	count := map[record.ID]int{}
	for cursor, first := "", true; first || cursor != ""; first = false {
		edits, next, err := c.store.Parked(ctx, cursor)
		if err != nil {
			return err
		}
		cursor = next
		for _, parked := range edits {
			for i := range parked.Edit.Mutations {
				if id := parked.Edit.Mutations[i].Record; i == 0 || id != parked.Edit.Mutations[i-1].Record {
					count[id]++
				}
			}
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.count = count
	return nil
}

// errSetUp refuses a second site on one data folder.
func errSetUp(op string) error {
	return fault.New(fault.Conflict, op, "This device belongs to a site already. Use another data folder for another site.")
}
