// Package program composes store, services and sharing into one value: what every way of running Holdfast runs.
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
	"time"

	"holdfast/app/api"
	"holdfast/app/broadcast"
	"holdfast/app/cluster"
	"holdfast/app/datafolder"
	"holdfast/app/drafts"
	"holdfast/app/logfile"
	"holdfast/app/prefs"
	"holdfast/app/recovery"
	"holdfast/app/scheduler"
	"holdfast/app/upgrade"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/itsm"
	"holdfast/sync/enrol"
)

// Role is what a device is enrolled as.
type Role = enrol.Role

// The roles.
const (
	Desktop = enrol.Desktop
	Node    = enrol.Node
)

// Config is what a program is made of.
type Config struct {
	Data    string // the data folder; made when it is missing
	Version string
	Listen  string // for other devices, host:port; DefaultListen when empty
	// Advertise is what others are told in place of Listen, host:port each, where they reach this device by way of a forwarded port or another name;
	// empty: where it listens.
	Advertise []string
	Role      Role            // what a new device becomes; Desktop when empty
	Prefs     string          // the settings' file; inside the data folder when empty
	Keys      datafolder.Keys // for data folders that are encrypted
	// Ask opens the program also where Keys do not open the data folder, and waits for somebody to unlock it in the interface.
	Ask bool
	// Crash has the Go runtime write what it says when it ends the program to a file, too, from its current offset on; nil ends that. A nil Crash: nobody
	// writes it down.
	Crash  func(*os.File) error
	Wall   clock.Wall
	Random io.Reader
	Log    *slog.Logger
	Timers scheduler.Timers // of the background jobs; the system's when nil
}

// Program is one running Holdfast on one data folder. It is safe for concurrent use.
type Program struct {
	config  Config
	prefs   *prefs.Prefs
	drafts  *drafts.Drafts
	folder  *datafolder.Folder
	handler http.Handler
	scripts sync.Map // the same for each person as whom tokens act
	changes *broadcast.Hub

	mu   sync.Mutex // held while a site is entered or left
	site *site      // nil before the first run is done
	shut fault.Code // what keeps the data folder shut until somebody unlocks it; "" where it is open. Guarded by mu.
	// reserved is the port that a joining device has told the cluster of, until sharing takes it over. Guarded by mu.
	reserved net.Listener

	life    context.Context // of what runs beside the site
	end     context.CancelFunc
	running sync.WaitGroup

	leaving sync.WaitGroup // a wipe under way

	zoneOnce sync.Once
	zone     *time.Location // of this computer
}

// defaults fills in the real clock and randomness.
func defaults(c Config) Config {
	if c.Wall == nil {
		c.Wall = time.Now
	}
	if c.Random == nil {
		c.Random = rand.Reader
	}
	return c
}

// Open opens the data folder and, when the device belongs to a site, starts its services. Close ends them.
func Open(ctx context.Context, c Config) (*Program, error) {
	if err := recovery.CheckRejoinFinished(c.Data); err != nil {
		return nil, err
	}
	return start(ctx, c)
}

// start is Open for whoever goes on with a node's return.
func start(ctx context.Context, c Config) (*Program, error) {
	const op = "program.Open"
	c = defaults(c)
	if c.Listen == "" {
		c.Listen = cluster.DefaultListen
	}
	if c.Role == "" {
		c.Role = Desktop
	}
	whole, err := filepath.Abs(c.Data)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, "The data folder's path cannot be used: "+c.Data+".")
	}
	c.Data = whole
	if err := checkOwned(c.Data); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(c.Data, "device"), 0o700); err != nil {
		return nil, fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			"The data folder "+c.Data+" cannot be made. Choose another with --data, or change the permissions of the folder around it.",
		)
	}
	c.Log = logfile.Beside(c.Log, c.Data)
	p := &Program{config: c, folder: c.folder(), changes: broadcast.New()}
	p.life, p.end = context.WithCancel(context.Background())
	if err := p.open(ctx); err != nil {
		p.end()
		return nil, err
	}
	return p, nil
}

// checkOwned refuses a data folder that this user may not read: it is somebody else's.
func checkOwned(folder string) error {
	for _, part := range []string{"", "device", filepath.Join("device", "membership.json")} {
		file, err := os.Open(filepath.Join(folder, part))
		if errors.Is(err, fs.ErrPermission) {
			return fault.Wrap(
				err,
				fault.ReadOnly,
				"program.Open",
				"The data folder "+folder+" belongs to another user of this computer. Everybody has one of their own: "+
					"start Holdfast without --data, or name a folder that is yours.",
			)
		}
		if err == nil {
			file.Close()
		}
	}
	return nil
}

func (p *Program) open(ctx context.Context) error {
	if err := recovery.CheckRestoreFinished(p.folder); err != nil {
		return err
	}
	var err error
	if p.prefs, err = prefs.Open(p.config.settingsFile()); err != nil {
		// The person can work without settings; what could not be read stays as it is.
		p.config.Log.Warn("settings are not in force", "error", err)
	}
	p.drafts = p.draftsUnder(nil)
	if err := p.finishWipe(); err != nil {
		return err
	}
	membership, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	first := fault.Is(err, fault.NotFound)
	p.handler = api.New(api.Config{Modules: APIModules(), Version: p.config.Version, Program: p, Log: p.config.Log})
	if err == nil {
		err = p.folder.Unlock(p.config.Keys)
		if p.config.Ask && canBeAsked(err) {
			p.shut = fault.CodeOf(err)
			return nil
		}
	}
	if err != nil && !first {
		return err
	}
	p.drafts = p.draftsUnder(p.folder.Key)
	if first {
		if err := p.takeOver(ctx); err != nil {
			return err
		}
		return p.holdFolder()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.goOn(ctx, membership)
}

// goOn enters the site of a data folder that is open. The caller holds mu: the first peer may say to stand down, or to wipe, before the site is in its place.
func (p *Program) goOn(ctx context.Context, membership *enrol.Membership) (err error) {
	if err := p.takeOver(ctx); err != nil {
		return err
	}
	if p.site, err = p.enter(ctx, membership, false); err != nil {
		return err
	}
	p.running.Go(func() { p.keepStanding(p.life) })
	return nil
}

// takeOver makes an unlocked data folder this version's, and reads who this device is. A folder that stays locked is not touched.
func (p *Program) takeOver(ctx context.Context) error {
	if err := upgrade.Prepare(ctx, p.config.Data, p.config.Version, p.config.Wall()); err != nil {
		return err
	}
	return p.folder.LoadDevice()
}

func (c *Config) settingsFile() string {
	return cmp.Or(c.Prefs, filepath.Join(c.Data, "settings.json"))
}

func (c *Config) folder() *datafolder.Folder {
	return &datafolder.Folder{Dir: c.Data, Keys: c.Keys, Wall: c.Wall, Random: c.Random, Log: c.Log}
}

// ForRecovery returns the configuration with which package recovery works on the data folder of c.
func ForRecovery(c Config) recovery.Config {
	c = defaults(c)
	return recovery.Config{
		Folder: *c.folder(), Listen: c.Listen, SettingsFile: c.settingsFile(), Kinds: itsm.Kinds(),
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

// holdFolder checks that the folder can be written before anyone types anything into the first run.
func (p *Program) holdFolder() error {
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
			"The data folder "+p.config.Data+" cannot be written. Choose another with --data, or change its permissions.",
		)
	}
	return nil
}

// Close ends everything that runs and waits for it.
func (p *Program) Close() error {
	p.end()
	p.running.Wait()
	p.changes.Close()
	err := p.leave()
	p.leaving.Wait()
	return err
}

func (p *Program) leave() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return nil
	}
	site := p.site
	p.site = nil
	return site.close()
}

// Handler gives the API.
func (p *Program) Handler() http.Handler { return p.handler }

// Services gives the services of this device's site, or nil before the first run is done.
func (p *Program) Services() *api.Services {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return nil
	}
	services := *p.site.services
	services.Kinds = p.site.desk.Kinds() // the configuration in force may have other fields by now
	return &services
}

// Prefs gives this device's own settings.
func (p *Program) Prefs() *prefs.Prefs { return p.prefs }

// DataFolder gives the whole path of the data folder.
func (p *Program) DataFolder() string { return p.config.Data }

// Version gives the program's version.
func (p *Program) Version() string { return p.config.Version }

// Changes tells about changes until ctx ends.
func (p *Program) Changes(ctx context.Context) <-chan api.ChangeEvent {
	return p.changes.Subscribe(ctx)
}

// Address gives where other devices reach this one; "" before the first run is done.
func (p *Program) Address() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return ""
	}
	return p.site.sharing.Address()
}

// Cluster returns this device's connection with its cluster, or nil before the first run is done.
func (p *Program) Cluster() *cluster.Service {
	if s := p.entered(); s != nil {
		return s.sharing
	}
	return nil
}
