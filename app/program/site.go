package program

import (
	"context"
	"errors"
	"maps"
	"sync"
	"sync/atomic"

	"github.com/google/uuid"

	"holdfast/app/device/filecache"
	"holdfast/app/node/backups"
	"holdfast/app/node/bundles"
	"holdfast/app/node/cluster"
	"holdfast/app/node/healthmonitor"
	"holdfast/app/node/readiness"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/desk/parts"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/itsm/connection/keyring"
	"holdfast/backend/itsm/continuity/drill"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/mail/mailer"
	"holdfast/backend/itsm/paging/pager"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/configsync"
	"holdfast/backend/site/filesearch"
	"holdfast/backend/site/metriccache"
	"holdfast/backend/site/projection"
	"holdfast/backend/site/readmarks"
	"holdfast/backend/web"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

// activeSite holds the parts that run while this device belongs to a site.
type activeSite struct {
	program  *Program
	founding bool // this start founds the cluster
	kinds    record.Catalogue
	lists    projection.Modules

	replica     *cluster.Replica
	store       *store.Store
	config      *configsync.Service
	names       *configsync.NameHistory
	desk        *desk.Desk
	tables      *query.Tables
	index       *search.Index
	feed        *projection.Feed
	metricCache *metriccache.Cache
	pending     *scheduler.Queue
	overdue     scheduler.CheckCache
	jobEnv      *scheduler.Env
	scheduler   *scheduler.Scheduler
	health      *healthmonitor.Monitor
	readiness   *readiness.Monitor
	files       *filecache.Files
	marks       *readmarks.Store
	cluster     *cluster.Service
	syncer      atomic.Pointer[syncer.Syncer] // the leader's jobs use the desk before the cluster has finished starting
	backups     *backups.Service
	imports     *imports.Imports
	bundles     *bundles.Bundles
	keyring     *keyring.Keyring
	runner      *connector.Runner
	people      *connector.People
	mailer      *mailer.Mailer
	pager       *pager.Pager
	drills      *drill.Runner
	services    *site.Services
	parts       *web.Parts

	crashWarnings []site.Check // warnings about a crash of the previous run
	closers       []func() error
}

// openSite starts the services of the site that the membership names. founding says that this device founds it now. If it fails,
// nothing is left running.
func (p *Program) openSite(ctx context.Context, membership *enrol.Membership, founding bool) (*activeSite, error) {
	s := &activeSite{program: p, kinds: itsm.Kinds(), founding: founding}
	err := s.start(ctx, membership)
	if err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// start opens the store for writing and starts the site's services.
func (s *activeSite) start(ctx context.Context, membership *enrol.Membership) error {
	if err := s.openReplica(ctx, cluster.ReplicaConfig{Membership: membership}); err != nil {
		return err
	}
	return s.startServices(ctx)
}

// openReplica opens the store with the options in c, after setting their folder, kinds and role, and keeps it in s.replica and s.store.
func (s *activeSite) openReplica(ctx context.Context, c cluster.ReplicaConfig) error {
	c.Folder, c.Kinds, c.Server = s.program.folder, s.kinds, s.program.config.Role == Node
	replica, err := cluster.OpenReplica(ctx, c)
	if err == nil {
		s.replica, s.store = replica, replica.Store
	}
	return err
}

// startServices starts the site's services on the open store, in dependency order: the desk, lists, attachments, sync, imports, offline
// bundles and finally the background jobs.
func (s *activeSite) startServices(ctx context.Context) error {
	steps := []func(context.Context) error{
		s.replica.SetDamagedLogAside, s.startCrashReporting, s.replica.OpenGenerations, s.dropForeignSpaces, s.eraseRestrictedSpaces,
		s.startDesk, s.startProjection, s.prepareJobs, s.startFiles, s.startCluster, s.replica.NoteRepairedFiles, s.startImports,
		s.startBundles, s.loadBackupSchedule,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.services = s.newServices()
	if err := s.createConnectors(); err != nil {
		return err
	}
	s.pager = s.newPager()
	s.createHealthMonitor()
	s.parts = s.newParts()
	s.startLocalJobs()
	return nil
}

// startLocalJobs starts the background work that needs all other parts.
func (s *activeSite) startLocalJobs() {
	jobsCtx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	scheduler.SetState(s.jobEnv, s.services)
	scheduler.SetState(s.jobEnv, s.parts.EmergencyPack)
	s.scheduler.StartLocalJobs(jobsCtx, &running)
	running.Go(func() { s.health.ServeRetries(jobsCtx) })
	running.Go(func() { s.readiness.Exchange(jobsCtx) })
	s.scheduler.Start(jobsCtx, &running, append(
		s.polledJobs(), s.pager.Job(), s.inventoryFolderJob(), s.metricCache.Job(),
		s.files.EvictionJob(), s.drills.Job(), s.health.Job(), s.readiness.Job(), s.pager.StaffAlertJob(),
	)...)
	s.onClose(func() error {
		cancel()
		running.Wait()
		return nil
	})
}

// onClose registers a function that stopServices calls, before those registered earlier.
func (s *activeSite) onClose(closer func() error) { s.closers = append(s.closers, closer) }

// close stops the services and then closes the store.
func (s *activeSite) close() error {
	err := s.stopServices()
	if s.store == nil {
		return err
	}
	return errors.Join(err, s.store.Close(), s.stopCrashReporting())
}

// stopServices stops the services in reverse order. On a read-only store it is no error that they cannot save their state.
func (s *activeSite) stopServices() error {
	var errs []error
	for len(s.closers) > 0 {
		last := len(s.closers) - 1
		if err := s.closers[last](); !isDiskFull(err) || !s.store.ReadOnly() {
			errs = append(errs, err)
		}
		s.closers = s.closers[:last]
	}
	return errors.Join(errs...)
}

// startDesk opens the configuration repository and builds the desk that works by its published rules.
func (s *activeSite) startDesk(ctx context.Context) error {
	var err error
	if s.config, err = configsync.Open(ctx, s.configsyncConfig()); err != nil {
		return err
	}
	saved, err := s.replica.DeskStore()
	if err != nil {
		return err
	}
	s.names = s.config.NameHistory()
	s.desk, err = s.newDesk(saved, s.config.Rulebook)
	if err != nil {
		return err
	}
	s.replica.Desk = s.desk
	s.store.SetRouter(restriction.StoreRouter(s.desk))
	return nil
}

// configsyncConfig returns the dependencies of the service that edits and publishes the configuration, including the configuration
// schema and the hooks that the ITSM areas contribute.
func (s *activeSite) configsyncConfig() configsync.Config {
	p := s.program
	occurrences := map[string]configsync.Occurrences{}
	var extensions []func(*config.Configuration, *desk.Rulebook)
	for _, module := range itsm.Areas() {
		maps.Copy(occurrences, module.Occurrences)
		if module.ExtendRulebook != nil {
			extensions = append(extensions, module.ExtendRulebook)
		}
	}
	return configsync.Config{
		Schema: itsm.ConfigSchema(), Occurrences: occurrences,
		Dir: p.folder.Path("configuration.git"), Store: s.store, Device: p.folder.Device.ID(), Actor: s.actor, Zone: s.zone,
		Desk:   func() *desk.Desk { return s.desk },
		Tables: func() *query.Tables { return s.tables },
		NewDesk: func(rules *desk.Rulebook) (*desk.Desk, error) {
			return s.newDesk(s.store, func() *desk.Rulebook { return rules })
		},
		RulebookExtensions: extensions, Wall: p.config.Wall, Log: p.config.Log,
	}
}

// newDesk returns a desk that asks rulebook for the current rules each time.
func (s *activeSite) newDesk(saved desk.Store, rulebook func() *desk.Rulebook) (*desk.Desk, error) {
	return parts.NewDesk(desk.Config{
		Store: saved, Kinds: s.kinds, Rulebook: rulebook, NewID: uuid.NewV7, IsSystemDevice: s.replica.IsLatestFounder,
		Log:       s.program.config.Log,
		Backlinks: func(id record.ID) []record.ID { return s.tables.LinkingTo(id) },
		Having: func(kind string, wanted map[string][]string) []record.ID {
			if s.tables == nil || s.tables.For(kind) == nil {
				return nil // the lists are not built yet
			}
			return s.tables.For(kind).Matching(wanted)
		},
		Names:  s.names,
		Tables: func() *query.Tables { return s.tables }, Now: s.program.config.Wall, Modules: itsm.DeskModules(),
		History: s.store.History, Tentative: s.store.PendingOf, IsLeaderless: s.isLeaderless, Features: s.features,
		Spaces: s.store, Envelopes: s.replica, Generation: s.replica.Generations.Generation(), NumberGaps: s.replica.Generations.NumberGaps,
		Sites: func() []string {
			if own := s.replica.Trust.Identity(); own.Role != Node {
				return own.Sites
			}
			return nil
		},
		MayHold: func(space record.Space) bool {
			return s.replica.IsNode() || s.replica.MayHold(s.program.folder.Device.ID(), space)
		},
	})
}

// isLeaderless reports whether this device has no working leader. It is false until syncing has started.
func (s *activeSite) isLeaderless() bool {
	running := s.syncer.Load()
	return running != nil && running.IsLeaderless()
}

// features returns the gate for the nodes' present versions. It knows no nodes until syncing has started.
func (s *activeSite) features() feature.Gate {
	running := s.syncer.Load()
	if running == nil {
		return feature.Gate{}
	}
	return s.replica.Features(running, running.Status().Peers)
}

// startProjection fills the lists and the search index, and keeps them current. It also creates the report cache and the scheduler's
// queue of pending work.
func (s *activeSite) startProjection(ctx context.Context) error {
	s.metricCache = s.newMetricCache()
	s.pending = scheduler.NewQueue(s.desk, s.program.config.Wall())
	for _, module := range itsm.Areas() {
		s.lists = append(s.lists, module.Lists)
	}
	p := s.program
	s.feed = projection.New(projection.Config{
		Store: s.store, Desk: s.desk, Configuration: s.config, Modules: s.lists, Changes: p.changes, Provisional: s.provisionalNumber,
		Pending: s.pending, Overdue: &s.overdue,
		SnapshotDir: p.folder.Path(projection.SnapshotFolder), Key: p.folder.Key, Version: p.config.Version, Log: p.config.Log,
	})
	s.tables, s.replica.Tables, s.replica.CatchUp = s.feed.Tables(), s.feed.Tables(), s.feed.CatchUp
	var err error
	if s.index, err = projection.OpenIndex(ctx, s.store, search.Config{
		Dir: p.folder.Path("search"), Key: p.folder.Key, Log: p.config.Log, LoadDelay: p.config.SearchDelay,
	}); err != nil {
		return err
	}
	s.onClose(s.index.Close)
	if err := s.feed.Start(ctx, s.index); err != nil {
		return err
	}
	s.onClose(func() error {
		s.feed.Close()
		return nil
	})
	return nil
}

// prepareJobs builds the scheduler from the areas' jobs and the generic ones. Nothing runs yet.
func (s *activeSite) prepareJobs(context.Context) error {
	p := s.program
	s.jobEnv = &scheduler.Env{
		Desk: s.desk, Store: s.store, Tables: s.tables, Rulebook: s.config.Rulebook, Now: p.config.Wall, Log: p.config.Log,
		Device: p.folder.Device.ID(), Paced: scheduler.NewPacedStore(s.store), CatchUp: s.feed.CatchUp, Overdue: &s.overdue,
		Site:           func() string { return s.actor().Site },
		ConnectedNodes: func() []record.DeviceID { return s.cluster.ConnectedNodes() },
	}
	jobs := []scheduler.Job{
		scheduler.TimedTransitions(), scheduler.RestrictedKinds(), scheduler.ResubmittedTransfers(), s.alertRefreshJob(), s.backupJob(),
		s.folderMigrationJob(),
	}
	for _, module := range itsm.Areas() {
		jobs = append(jobs, module.Jobs...)
	}
	jobs = append(jobs, scheduler.Renames(), scheduler.Unmerges())
	s.scheduler = scheduler.New(scheduler.Config{
		Env: s.jobEnv, Jobs: append(jobs, scheduler.RecurringRecords(), scheduler.Reassignments()), Pending: s.pending,
		LastRecovery: s.replica.LastRecovery, Timers: p.config.Timers,
	})
	return nil
}

// provisionalNumber returns the temporary number that a record shows until the leader assigns its real one.
func (s *activeSite) provisionalNumber(state *record.State) string {
	return desk.ProvisionalNumber(s.kinds, state)
}

// startFiles starts the attachment cache. A node keeps all attachments, so that other devices may drop theirs.
func (s *activeSite) startFiles(context.Context) error {
	s.files = filecache.New(filecache.Config{
		Store: s.store, Blobs: s.store.Blobs(), Prefs: s.program.prefs, KeepsAll: s.replica.Trust.Identity().Role == Node,
		IsExcluded: s.replica.IsExcluded, Wall: s.program.config.Wall, Log: s.program.config.Log,
		EssentialKinds: []string{plan.KindPlan, plan.KindStep, plan.KindEvent},
		Searched:       func(state *record.State) []attachment.File { return filesearch.Files(s.desk, state) },
	})
	s.onClose(s.files.Close)
	return nil
}

// startCluster starts listening for and syncing with peers, and Raft on a node. It gives the cluster service the scheduler, and the
// hooks that restart or wipe this device.
func (s *activeSite) startCluster(ctx context.Context) error {
	p := s.program
	var err error
	s.marks, err = readmarks.Open(ctx, s.store, p.config.Wall())
	if err != nil { // The site must open on a full disk too, which has its own banner.
		p.config.Log.Warn("the start of the inbox could not be saved", "error", err)
	}
	s.drills = s.newDrillRunner()
	s.cluster, err = cluster.Start(ctx, cluster.Config{
		Replica: s.replica, Founding: s.founding, Version: p.config.Version,
		Listen: p.config.Listen, Advertise: p.config.Advertise, NoMDNS: p.config.NoMDNS, TakeReserved: p.takeReserved,
		GatewayURL: p.config.GatewayURL, Tunnel: p.newTunnelClient(),
		Prefs: p.prefs, Drafts: p.drafts, Files: s.files, Changes: p.changes, Configuration: s.config, Zone: s.zone, ReadMarks: s.marks,
		CrashChecks:  s.crashWarnings,
		SyncFirst:    func(space record.Space) []record.ID { return s.lists.SyncFirst(s.tables, space) },
		PurgeDerived: s.purgeDerived, DropErasedCopies: s.dropErasedCopies,
		Drill: s.drills.Resume(), Recall: s.drills.Recall,
		Scheduler: s.scheduler,
		Restart:   func() { p.closing.Go(p.restartSite) },
		StandDown: func() { p.closing.Go(p.standDown) },
		Wipe:      func() { p.closing.Go(p.wipe) },
	})
	if err != nil {
		return err
	}
	s.onClose(s.cluster.Close)
	s.syncer.Store(s.cluster.Syncer())
	s.files.SetSharing(s.cluster.Syncer())
	return nil
}

// actor returns the person who works on this device.
func (s *activeSite) actor() desk.Actor { return s.replica.Actor() }

// startImports starts the service that imports and exports records, and has it closed with the site.
func (s *activeSite) startImports(context.Context) error {
	var err error
	s.imports, err = imports.New(imports.Config{
		Dir: s.program.folder.Path("incoming"), Store: scheduler.NewPacedStore(s.store), Files: s.store.Blobs(), Kinds: s.desk.Kinds,
		Actor: s.actor(), HasNumberGaps: s.desk.HasNumberGaps,
		Device: s.program.folder.Device.ID(), Draft: s.config,
		Tables: func() *query.Tables { return s.tables }, CatchUp: func(ctx context.Context) { s.feed.CatchUp(ctx) },
		Configuration: func() *config.Configuration { return s.config.Published().Configuration() },
		May:           s.desk.Has,
		Predict: func(draft record.Draft, newTeams ...record.ID) (leader.Prediction, error) {
			return leader.Predict(s.desk, s.program.folder.Device.ID(), draft, clock.At(s.program.config.Wall()), newTeams...)
		},
		ValidateInput: func(ctx context.Context, draft record.Draft) error { return site.ValidateInput(ctx, s.services, draft) },
		Zone:          s.zone, DefaultRestriction: s.desk.PredictDefault,
		LogMapping: s.config.LogMapping, Initial: s.desk.InitialState, RequiredFields: s.desk.RequiredOnCreation, Phase: s.desk.Phase,
		JournalPath: s.program.folder.Path("imports.jsonl"), IsEncrypted: s.program.folder.Key != nil, Desk: s.desk,
		MappingsPath: s.savedMappingsFile(), Choices: s.choices, Wall: s.program.config.Wall, Log: s.program.config.Log,
	})
	if err != nil {
		return err
	}
	s.onClose(s.imports.Close)
	return nil
}

// savedMappingsFile returns the file with the mappings of earlier imports. It returns "" for an encrypted folder, because mappings
// contain text from the imported tables.
func (s *activeSite) savedMappingsFile() string {
	if s.program.folder.Key != nil {
		return ""
	}
	return s.program.folder.Path("import-mappings.json")
}

// choices returns the values that a field can take: the configured choices or, for a status field, the states of the workflow in force.
func (s *activeSite) choices(kind, field string) []site.Choice {
	definition, known := s.desk.Kinds().Kind(kind)
	machine, hasWorkflow := s.desk.Workflow(kind)
	if !known || !hasWorkflow {
		return s.config.Published().Choices(kind, field)
	}
	if state, _ := definition.Field(field); state.Rule != record.RuleState {
		return s.config.Published().Choices(kind, field)
	}
	var states []site.Choice
	for _, state := range machine.States() {
		states = append(states, site.Choice{Key: state.Key, Label: machine.Label(state.Key)})
	}
	return states
}

// newServices collects what every reader of the site's records needs.
func (s *activeSite) newServices() *site.Services {
	return &site.Services{
		Desk: s.desk, Kinds: s.desk.Kinds(), Store: s.store, Tables: s.tables, Search: s.index, Config: s.config,
		Sync: s.cluster, Imports: s.imports, Files: s.files, MetricCache: s.metricCache, ReadMarks: s.marks,
		Actor: s.actor(), Device: s.program.folder.Device.ID(), Provisional: s.provisionalNumber, Now: s.program.config.Wall,
		Markdown: markdown.NewForRecords(), ComputerZone: s.program.ComputerZone(), Extensions: extensions(),
		Refresh: &site.RefreshTimer{}, Caches: &sync.Map{}, WithCompleteIndex: s.feed.WithCompleteIndex, FileSearch: s.feed.Files(),
		CatchUp:   func(ctx context.Context) { s.feed.CatchUp(ctx) },
		IsOldCopy: s.program.folder.IsOldCopy(),
	}
}

// newParts collects what only a few routes need.
func (s *activeSite) newParts() *web.Parts {
	return &web.Parts{
		Config: s.config, Cluster: s.cluster, Backups: s.backups, Bundles: s.bundles, Audit: s.replica, Scheduler: s.scheduler,
		OtherNodes: s.health, ReportedBackup: s.health.ReportedBackup, Presence: s.cluster.Presence(), EmergencyPack: s.newPackWriter(),
	}
}

// errSiteExists is the error for a second site in one data folder.
func errSiteExists(op string) error {
	return fault.New(
		fault.Conflict, op,
		i18n.T("program.siteExists", "This device already belongs to an organisation. Use another data folder for another one."),
	)
}
