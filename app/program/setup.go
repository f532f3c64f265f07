package program

import (
	"cmp"
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/device/drafts"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk/membership"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/sample"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
)

// CreateSite sets up and opens a new site with this device as its first, the named person, if any, as its administrator, and any sample
// data that the options ask for. It returns the recovery code if the folder is encrypted. With options.Keep it also creates the recovery
// key, and keeps both secrets until they are written down.
func (p *Program) CreateSite(ctx context.Context, options site.SiteOptions) (recoveryCode string, err error) {
	const op = "program.Found"
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.checkNoSite(op); err != nil {
		return "", err
	}
	founding, err := p.newFounding(options)
	if err != nil {
		return "", err
	}
	if options.Modules, err = parseModules(options.Modules); err != nil {
		return "", err
	}
	authority, membership, err := enrol.CreateCluster(p.folder.Device, enrol.ClusterSpec{
		ClusterName: cmp.Or(options.Organisation, founding.SiteName),
		Founder:     enrol.Identity{Role: Node, Name: founding.DeviceName, Person: founding.Person, Sites: []string{founding.SiteCode}},
		Hosts:       []string{"localhost", "127.0.0.1"},
	}, p.config.Wall, p.config.Random)
	if err != nil {
		return "", err
	}
	byDefault := !options.Encrypt && !options.NoEncryption && (options.Passphrase != "" || p.EncryptsByDefault(ctx))
	if recoveryCode, err = p.folder.Encrypt(options.Encrypt || byDefault, options.Passphrase); err != nil {
		return "", err
	}
	if err := enrol.SaveAuthority(p.folder.Path("device", "authority"), p.folder.Device, authority); err != nil {
		return "", err
	}
	if err := p.openNewSite(ctx, membership, true, secretsToWriteDown(options.Keep || byDefault, recoveryCode)); err != nil {
		return "", err
	}
	// The device now belongs to the site, which is unusable without its first records. They are written even if the caller has gone
	// away.
	foundingCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), foundingTimeout)
	defer cancel()
	if err := p.writeFirstRecords(foundingCtx, founding, options); err != nil {
		return recoveryCode, err
	}
	if options.Keep {
		if _, err := p.site.cluster.RecoveryKey(foundingCtx, true); err != nil {
			p.config.Log.Warn("the new site has no recovery key yet; the Sync screen asks for one", "error", err)
		}
	}
	if options.Tickets > 0 {
		err = p.site.addSampleHistory(ctx, options)
	}
	if err == nil && (options.Sample || options.Tickets > 0) {
		err = p.site.finishSample(context.WithoutCancel(ctx))
	}
	return recoveryCode, err
}

// parseModules returns the keys of the modules that somebody chose for a new organisation, who may have said "all".
func parseModules(chosen []string) ([]string, error) {
	known := itsm.ConfigSchema().ModuleKeys()
	if slices.Equal(chosen, []string{"all"}) {
		return known, nil
	}
	for _, key := range chosen {
		if !slices.Contains(known, key) {
			return nil, fault.New(fault.Invalid, "program.CreateSite", i18n.T(
				"program.unknownModule", "There is no module “{{.key}}”. Choose “all”, or some of these: {{.known}}.",
				"key", key, "known", strings.Join(known, ", "),
			))
		}
	}
	return chosen, nil
}

// foundingTimeout limits how long a new site's first records may take to be committed. It is generous, because giving up leaves an
// incomplete site.
const foundingTimeout = 5 * time.Minute

// checkNoSite refuses a second site in one data folder, even if the first could not be opened. The caller holds mu.
func (p *Program) checkNoSite(op string) error {
	if p.site != nil {
		return errSiteExists(op)
	}
	_, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	if fault.Is(err, fault.NotFound) {
		return nil
	}
	if err == nil {
		err = fault.New(
			fault.Conflict,
			op,
			i18n.T(
				"program.siteNotOpened",
				"This device already belongs to a site, which could not be opened. Restart Holdfast. No data was lost.",
			),
		)
	}
	return err
}

// newFounding completes and validates what the user entered for the new site.
func (p *Program) newFounding(options site.SiteOptions) (membership.Founding, error) {
	deviceName, err := cluster.ParseDeviceName(options.Device)
	if err != nil {
		return membership.Founding{}, err
	}
	founding := membership.Founding{
		SiteName: strings.TrimSpace(options.Name), SiteCode: strings.ToUpper(strings.TrimSpace(options.Code)),
		PersonName: strings.TrimSpace(options.Person),
		DeviceName: cmp.Or(deviceName, cluster.DefaultDeviceName()), Device: p.folder.Device.PublicKey(),
	}
	zone, err := sla.ZoneNamed(cmp.Or(strings.TrimSpace(options.Zone), p.ComputerZone().String()))
	if err != nil {
		return membership.Founding{}, err
	}
	if options.Currency != "" && !money.IsCode(money.Code(options.Currency)) {
		return membership.Founding{}, fault.New(fault.Invalid, "program.CreateSite", i18n.T(
			"program.unknownCurrency", "“{{.value}}” is not a currency. Enter its three-letter code, such as USD.",
			"value", options.Currency,
		))
	}
	founding.SiteZone = zone.String()
	if p.config.Role == Desktop || founding.PersonName != "" {
		person, err := uuid.NewV7()
		if err != nil {
			return membership.Founding{}, err
		}
		founding.Person = person
	}
	return founding, founding.Check()
}

// openNewSite opens the site and only then saves the membership, so that a device that fails to open it returns to the first run. founding
// is true if this device creates the cluster, and false if it joins one. unconfirmed, the secrets to write down, are saved before the
// membership, so a folder that has a site has its recovery code.
func (p *Program) openNewSite(ctx context.Context, membership *enrol.Membership, founding bool, unconfirmed drafts.Secrets) error {
	opened, err := p.openSite(ctx, membership, founding)
	if err != nil {
		return err
	}
	if err = p.removeWipeMark(); err == nil {
		err = p.drafts.Reopen(p.folder.Key)
	}
	if err == nil {
		err = p.drafts.ConfirmSecrets() // discards the secrets of an unfinished first run
	}
	if err == nil && !unconfirmed.IsEmpty() {
		err = p.drafts.SaveUnconfirmedSecrets(unconfirmed, p.config.Wall())
	}
	if err == nil {
		err = enrol.SaveMembership(p.folder.Path("device", "membership.json"), membership)
	}
	if err == nil && p.folder.Key != nil { // from now on the folder is unlocked before the device's key is read
		_, err = enrol.LoadOrCreateDevice(p.folder.Path("device", "key"), p.folder.Key, p.config.Random)
	}
	if err != nil {
		return errors.Join(err, opened.close()) // nobody must work in a site that the next start would not open
	}
	p.site = opened
	p.watchSite()
	return nil
}

// writeFirstRecords writes a new site's first records and configuration, and the starter pack and sample organisation if requested, and
// waits until they are committed.
func (p *Program) writeFirstRecords(ctx context.Context, founding membership.Founding, options site.SiteOptions) error {
	s := p.site
	founding.Address = s.cluster.Address()
	first, err := membership.Found(ctx, s.desk, founding)
	if err != nil {
		return err
	}
	if err := s.replica.AwaitCommit(ctx, first); err != nil {
		return err
	}
	if err := s.config.PublishStarter(ctx, options, s.zone()); err != nil {
		return err
	}
	// The sample history includes the starter pack and the sample organisation.
	if options.Tickets > 0 || !options.Starter && !options.Sample {
		return nil
	}
	edits, err := sample.AddStarterPack(ctx, s.desk, s.actor(), options.Language, options.Sample, s.program.config.Wall().In(s.zone()))
	if err != nil {
		return err
	}
	for _, edit := range edits {
		if err := s.replica.AwaitCommit(ctx, edit); err != nil {
			return err
		}
	}
	return nil
}

// Join enrols this device with an invite, opens the site and waits for the first sync. It returns the recovery code if the folder is
// encrypted. A device that already belongs to the invite's cluster only reconnects at the invite's addresses and leaves the invite unused;
// that is how it finds a cluster that has moved or was recovered elsewhere.
func (p *Program) Join(ctx context.Context, options api.JoinOptions) (recoveryCode string, err error) {
	const op = "program.Join"
	invite, err := enrol.ParseInvite(options.Invite)
	if err != nil {
		return "", err
	}
	if s := p.currentSite(); s != nil && s.replica.Trust.Membership().Cluster == invite.Cluster {
		return "", s.cluster.Reconnect(ctx, invite.Addresses)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.checkNoSite(op); err != nil {
		return "", err
	}
	// These come first, so that a bad name or failed encryption does not use up the invite.
	deviceName, err := cluster.ParseDeviceName(options.Device)
	if err != nil {
		return "", err
	}
	byDefault := !options.Encrypt && !options.NoEncryption && (options.Passphrase != "" || invite.Role != Node && p.EncryptsByDefault(ctx))
	if recoveryCode, err = p.folder.Encrypt(options.Encrypt || byDefault, options.Passphrase); err != nil {
		return "", err
	}
	addresses, err := p.reservePort()
	if err != nil {
		return "", err
	}
	defer p.releasePort()
	joined, err := p.redeem(ctx, enrol.Applicant{
		Device: p.folder.Device, Name: cmp.Or(deviceName, cluster.DefaultDeviceName()), PersonName: strings.TrimSpace(options.Person),
		CheckSimilarNames: options.RejectSimilarName, Addresses: addresses, Hosts: []string{"localhost", "127.0.0.1"}, Wall: p.config.Wall,
		Random: p.config.Random,
	}, invite)
	if err != nil {
		return "", err
	}
	if joined.Authority != nil {
		if err := enrol.SaveAuthority(p.folder.Path("device", "authority"), p.folder.Device, joined.Authority); err != nil {
			return "", err
		}
	}
	if err := p.openNewSite(ctx, joined.Membership, false, secretsToWriteDown(options.Keep || byDefault, recoveryCode)); err != nil {
		return "", err
	}
	return recoveryCode, p.site.replica.AwaitFirstSync(ctx)
}

// reservePort opens the port that this device will listen on and returns its addresses, so that they can be announced while joining and
// nobody else takes the port. A retry gets the same port, which the cluster may know already.
func (p *Program) reservePort() ([]string, error) {
	socket, err := net.Listen("tcp", p.config.Listen)
	if err != nil {
		return nil, fault.Wrap(
			err,
			fault.PortInUse,
			"program.Join",
			i18n.T(
				"program.listenFailed",
				"The address {{.address}} for other devices cannot be used. Choose another one, or use :0 for any free port.", "address",
				p.config.Listen,
			),
		)
	}
	p.reserved, p.config.Listen = socket, socket.Addr().String()
	return cluster.Reachable(p.config.Advertise, []string{p.config.Listen}), nil
}

// takeReserved returns the sync listener that reservePort opened for joining a cluster, or nil, and makes the caller responsible for
// closing it. The caller holds mu.
func (p *Program) takeReserved() net.Listener {
	reserved := p.reserved
	p.reserved = nil
	return reserved
}

// releasePort closes the reserved port unless it was taken over.
func (p *Program) releasePort() {
	if p.reserved != nil {
		_ = p.reserved.Close() // nobody was connected yet
		p.reserved = nil
	}
}
