// Package program opens, unlocks, sets up and closes a data folder, and wires together the parts that run on it: store, configuration,
// desk, read models, scheduler and cluster. The desktop, the node and the command line all run a Program.
package program

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/logfile"
	"holdfast/app/device/pinlock"
	"holdfast/app/device/prefs"
	"holdfast/app/device/upgrade"
	"holdfast/app/gateway"
	"holdfast/app/node/cluster"
	"holdfast/app/node/health"
	"holdfast/app/node/recovery"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/update/selfupdate"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/web"
	"holdfast/sync/enrol"
)

// Role is what a device is enrolled as.
type Role = enrol.Role

// The roles.
const (
	Desktop = enrol.Desktop
	Node    = enrol.Node
)

// Config is what Open needs.
type Config struct {
	Data    string // the data folder; made when it is missing
	Version string
	Listen  string // host:port for other devices; cluster.DefaultListen when empty
	// Advertise lists the host:port addresses that others are told instead of Listen, for a forwarded port or another name.
	Advertise []string
	// GatewayURL is the public URL at which laptops can join and sync through this node's gateway, or "".
	GatewayURL string
	// NoMDNS turns discovery on the local network off, whatever the settings say.
	NoMDNS bool
	Role   Role            // what a new device becomes; Desktop when empty
	Keys   datafolder.Keys // for data folders that are encrypted
	// Ask lets Open succeed even if Keys do not unlock the data folder. The interface then asks for them.
	Ask bool
	// BeforeSite, if set, is called with the settings before Open opens an existing site, which is the slow part of a start.
	BeforeSite func(*prefs.Prefs)
	// SearchDelay is how long after a site is opened its search index is loaded, unless it is used sooner.
	SearchDelay time.Duration
	// Crash makes the Go runtime also write its crash output to a file, from the file's current offset; a nil file ends that. If Crash
	// is nil, crashes are not recorded.
	Crash  func(*os.File) error
	Wall   clock.Wall
	Random io.Reader
	Log    *slog.Logger
	Timers scheduler.Timers // of the background jobs; the system's when nil
	// PollInterval is how often the leader looks for mail, webhooks and notifications to send. Zero means one second.
	PollInterval time.Duration
}

// Program is one running Holdfast on one data folder. It is safe for concurrent use.
type Program struct {
	config  Config
	prefs   *prefs.Prefs
	drafts  *drafts.Drafts
	pinLock *pinlock.Lock
	folder  *datafolder.Folder
	handler http.Handler
	changes *broadcast.Hub
	ackURL  atomic.Pointer[string] // see ServeAcknowledgements
	// gatewayStatus describes the certificate of the gateway, if it serves HTTPS.
	gatewayStatus atomic.Pointer[health.GatewayStatus]
	inventories   atomic.Pointer[gateway.Folder] // see WatchInventories
	// spacesToErase is set while leaveTeams reopens the site.
	spacesToErase atomic.Pointer[[]record.Space]
	installer     *selfupdate.Installer
	sample        atomic.Pointer[Program] // see OpenSample
	isSample      bool

	mu       sync.Mutex  // held while the site is opened or closed
	site     *activeSite // nil before the first run is done
	lockedBy fault.Code  // why the data folder is locked; "" if it is open. Guarded by mu.
	// reserved is the port that a joining device has announced, until the cluster service takes it over. Guarded by mu.
	reserved net.Listener

	ctx     context.Context // bounds the background work that outlives a reopening of the site
	cancel  context.CancelFunc
	running sync.WaitGroup

	closing sync.WaitGroup // a wipe, restart or stand-down in progress

	zoneOnce sync.Once
	zone     *time.Location // of this computer
}

// withDefaults fills in the real clock and randomness.
func withDefaults(c Config) Config {
	if c.Wall == nil {
		c.Wall = time.Now
	}
	if c.Random == nil {
		c.Random = rand.Reader
	}
	c.PollInterval = cmp.Or(c.PollInterval, time.Second)
	return c
}

// Open opens the data folder, creating it if necessary, and starts the site's services if the device has a site. With c.Ask, a folder
// that stays locked is not an error; see Unlock. The caller must call Close.
func Open(ctx context.Context, c Config) (*Program, error) {
	if err := recovery.CheckRejoinFinished(c.Data); err != nil {
		return nil, err
	}
	return start(ctx, c)
}

// start opens the data folder, creating it if necessary, and returns the running program, which also logs to that folder. Unlike Open, it
// does not check for an unfinished rejoin, so that a rejoin can use it.
func start(ctx context.Context, c Config) (*Program, error) {
	const op = "program.Open"
	c = withDefaults(c)
	c.Listen, c.Role = cmp.Or(c.Listen, cluster.DefaultListen), cmp.Or(c.Role, Desktop)
	absolute, err := filepath.Abs(c.Data)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, op, i18n.T("program.invalidPath", "The path of the data folder cannot be used: {{.path}}.", "path", c.Data),
		)
	}
	c.Data = absolute
	if err := checkReadable(c.Data); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(c.Data, "device"), 0o700); err != nil {
		return nil, fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			i18n.T(
				"program.cannotCreate",
				"The data folder {{.folder}} cannot be created. Choose another with --data, or change the permissions of its parent folder.",
				"folder", c.Data,
			),
		)
	}
	c.Log = logfile.Tee(c.Log, c.Data)
	p := &Program{config: c, folder: c.folder(), changes: broadcast.New()}
	p.installer = &selfupdate.Installer{Installation: selfupdate.Running(), Data: c.Data, Version: c.Version}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	if err := p.openFolder(ctx); err != nil {
		p.cancel()
		return nil, err
	}
	return p, nil
}

// checkReadable refuses a data folder that this user may not read, because it belongs to somebody else or has an inaccessible file.
func checkReadable(folder string) error {
	device := filepath.Join(folder, "device")
	if info, err := os.Stat(device); err == nil && info.Mode()&0o400 == 0 { // it would not help to run as the owner
		if err := diskfile.CheckAccess(folder, os.O_RDONLY, "device"); err != nil {
			return err
		}
	}
	for _, part := range []string{"", "device"} {
		file, err := os.Open(filepath.Join(folder, part))
		if errors.Is(err, fs.ErrPermission) {
			return fault.Wrap(
				err,
				fault.ReadOnly,
				"program.Open",
				i18n.T(
					"program.otherUser",
					"The data folder {{.folder}} belongs to another user of this computer. Each user has their own: start Holdfast without --data, or specify a folder that you own.",
					"folder", folder,
				),
			)
		}
		if err == nil {
			file.Close()
		}
	}
	return datafolder.CheckAccess(folder)
}

// openFolder loads the settings, finishes an interrupted wipe, unlocks the folder and opens its site; on a first run it only prepares the
// device. It refuses a folder with an unfinished restore, but only logs unreadable settings. If the user can be asked to unlock the folder
// in the interface, it returns nil and leaves the folder locked.
func (p *Program) openFolder(ctx context.Context) error {
	if err := recovery.CheckRestoreFinished(p.folder); err != nil {
		return err
	}
	var err error
	if p.prefs, err = prefs.Open(p.folder.SettingsFile()); err != nil {
		// The user can work without settings. The unreadable file is left as it is.
		p.config.Log.Warn("settings could not be applied", "error", err)
	}
	p.drafts, p.pinLock = p.newDrafts(nil), p.openPINLock()
	if err := p.resumeWipe(); err != nil {
		return err
	}
	membership, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	isFirstRun := fault.Is(err, fault.NotFound)
	p.handler = api.New(api.Config{Modules: apiModules(p.installer, p.Imports), Version: p.config.Version, Program: p, Log: p.config.Log})
	if err == nil {
		err = p.folder.Unlock(p.config.Keys)
		if p.config.Ask && canUnlockInInterface(err) {
			p.lockedBy = fault.CodeOf(err)
			return nil
		}
	}
	if err != nil && !isFirstRun {
		return err
	}
	p.drafts = p.newDrafts(p.folder.Key)
	if isFirstRun {
		if err := p.upgradeAndLoadDevice(ctx); err != nil {
			return err
		}
		return cmp.Or(p.checkWritable(), p.removeSampleFolder())
	}
	if p.config.BeforeSite != nil {
		p.config.BeforeSite(p.prefs)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.resumeSite(ctx, membership)
}

// resumeSite upgrades an unlocked data folder if necessary, opens its existing site, read-only on a full disk, and starts watching it.
// The caller holds mu, because a peer may make this device leave its Raft cluster or erase its data before p.site is set.
func (p *Program) resumeSite(ctx context.Context, membership *enrol.Membership) (err error) {
	hasRoom, err := p.upgradeIfRoom(ctx)
	if err != nil {
		return err
	}
	if err := p.folder.LoadDevice(); err != nil {
		return err
	}
	if p.site, err = p.openExistingSite(ctx, membership, hasRoom); err != nil {
		return err
	}
	p.watchSite()
	return nil
}

// watchSite starts two background watchers that may reopen the site: one for a change of this device's assigned sites, and one for free
// disk space.
func (p *Program) watchSite() {
	p.running.Go(func() { p.watchSiteAssignment(p.ctx) })
	p.running.Go(func() { p.watchDisk(p.ctx) })
}

// upgradeAndLoadDevice upgrades an unlocked data folder to this version and loads the device's identity. A folder that stays locked is
// not touched.
func (p *Program) upgradeAndLoadDevice(ctx context.Context) error {
	if err := upgrade.Prepare(ctx, p.config.Data, p.config.Version, p.config.Wall()); err != nil {
		return err
	}
	return p.folder.LoadDevice()
}

// folder returns a description of the configured data folder, without opening or unlocking it.
func (c *Config) folder() *datafolder.Folder {
	return &datafolder.Folder{Dir: c.Data, Keys: c.Keys, Wall: c.Wall, Random: c.Random, Log: c.Log}
}

// ForRecovery returns the configuration with which package recovery works on the data folder of c.
func ForRecovery(c Config) recovery.Config {
	c = withDefaults(c)
	return recovery.Config{
		Folder: *c.folder(), Listen: c.Listen, Kinds: itsm.Kinds(),
		StartNode: func(ctx context.Context, listen string) (recovery.Program, error) {
			asNode := c
			asNode.Role, asNode.Listen = Node, listen
			p, err := start(ctx, asNode)
			if err != nil {
				return nil, err
			}
			return p, nil
		},
	}
}

// checkWritable checks that the folder can be written, before the user types anything into the first run.
func (p *Program) checkWritable() error {
	probe := p.folder.Path(".probe")
	err := os.WriteFile(probe, nil, 0o600)
	if err == nil {
		err = os.Remove(probe)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(
			err,
			fault.ReadOnly,
			"program.Open",
			i18n.T(
				"program.folderReadOnly",
				"The data folder {{.folder}} cannot be written. Choose another with --data, or change its permissions.", "folder",
				p.config.Data,
			),
		)
	}
	return nil
}

// Close stops the background work, closes the site and the change streams, and waits for a wipe or restart in progress.
func (p *Program) Close() error {
	p.cancel()
	p.running.Wait()
	p.changes.Close()
	if lost := p.drafts.WriteUnsaved(); lost > 0 {
		p.config.Log.Warn("drafts could not be written and are lost", "count", lost)
	}
	err := errors.Join(p.DiscardSample(), p.closeSite())
	p.closing.Wait()
	return err
}

// closeSite stops the open site's services and forgets it. It does nothing if no site is open.
func (p *Program) closeSite() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return nil
	}
	site := p.site
	p.site = nil
	return site.close()
}

// Handler returns the HTTP API.
func (p *Program) Handler() http.Handler { return http.HandlerFunc(p.serveAPI) }

// Services returns the services of this device's site, or nil while no site is open, as before the first run or while the folder is locked.
func (p *Program) Services() *site.Services {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return nil
	}
	services := *p.site.services
	services.Kinds = p.site.desk.Kinds() // the configuration in force may have other fields by now
	return &services
}

// Parts returns the other parts of this device's site, or nil while no site is open.
func (p *Program) Parts() *web.Parts {
	if s := p.currentSite(); s != nil {
		return s.parts
	}
	return nil
}

// Imports returns the service that imports and exports records, or nil while no site is open.
func (p *Program) Imports() *imports.Imports {
	if s := p.currentSite(); s != nil {
		return s.imports
	}
	return nil
}

// Prefs returns this device's own settings.
func (p *Program) Prefs() *prefs.Prefs { return p.prefs }

// DataFolder returns the absolute path of the data folder.
func (p *Program) DataFolder() string { return p.config.Data }

// Version returns the program's version.
func (p *Program) Version() string { return p.config.Version }

// Changes returns a channel of change events that is closed when ctx ends.
func (p *Program) Changes(ctx context.Context) <-chan site.ChangeEvent {
	return p.changes.Subscribe(ctx)
}

// Address returns the address at which other devices reach this one, or "" while no site is open.
func (p *Program) Address() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return ""
	}
	return p.site.cluster.Address()
}

// Cluster returns this device's connection with its cluster, or nil while no site is open.
func (p *Program) Cluster() *cluster.Service {
	if s := p.currentSite(); s != nil {
		return s.cluster
	}
	return nil
}

// FileCache returns the attachments on this device. It must not be called before the program has a site.
func (p *Program) FileCache() api.FileCache { return p.currentSite().files }
