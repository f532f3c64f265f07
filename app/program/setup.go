package program

import (
	"cmp"
	"context"
	"errors"
	"net"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/cluster"
	"holdfast/app/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/sample"
	"holdfast/backend/service/sla"
	"holdfast/sync/enrol"
)

// Found starts a new site with this device as its first, and its person, if it names one, as its administrator. It gives the recovery code of a folder that is
// to be encrypted. Where the site's secrets are to be kept until they are written down, its recovery key is made, too.
func (p *Program) Found(ctx context.Context, f api.FirstSite) (recovery string, err error) {
	const op = "program.Found"
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.mayBegin(op); err != nil {
		return "", err
	}
	founding, err := p.foundingOf(f)
	if err != nil {
		return "", err
	}
	authority, membership, err := enrol.Found(p.folder.Device, enrol.Founding{
		ClusterName: founding.SiteName,
		Founder:     enrol.Identity{Role: Node, Name: founding.DeviceName, Person: founding.Person, Sites: []string{founding.SiteCode}},
		Hosts:       []string{"localhost", "127.0.0.1"},
	}, p.config.Wall, p.config.Random)
	if err != nil {
		return "", err
	}
	if recovery, err = p.folder.Encrypt(f.Encrypt, f.Passphrase); err != nil {
		return "", err
	}
	if err := enrol.SaveAuthority(p.folder.Path("device", "authority"), p.folder.Device, authority); err != nil {
		return "", err
	}
	if err := p.settle(ctx, membership, true, toWriteDown(f.Keep, recovery)); err != nil {
		return "", err
	}
	// From here on the device belongs to the site, which nobody could use without its first records: they are written also when whoever asked is gone.
	beginning, cancel := context.WithTimeout(context.WithoutCancel(ctx), beginTime)
	defer cancel()
	if err := p.begin(beginning, founding, f); err != nil {
		return recovery, err
	}
	if f.Keep {
		if _, err := (cluster.Admin{Service: p.site.sharing}).RecoveryKey(beginning, true); err != nil {
			p.config.Log.Warn("the new site has no recovery key yet; the Sync screen asks for one", "error", err)
		}
	}
	if f.Tickets > 0 {
		err = p.site.addPast(ctx, f)
	}
	return recovery, err
}

// beginTime bounds how long a new site's first records may take to be agreed.
const beginTime = 30 * time.Second

// mayBegin refuses a second site on one data folder, also where the first could not be entered. The caller holds mu.
func (p *Program) mayBegin(op string) error {
	if p.site != nil {
		return errSetUp(op)
	}
	_, err := enrol.LoadMembership(p.folder.Path("device", "membership.json"))
	if fault.Is(err, fault.NotFound) {
		return nil
	}
	if err == nil {
		err = fault.New(
			fault.Conflict,
			op,
			"This device belongs to a site already, which could not be opened. Close Holdfast and start it again; nothing was lost.",
		)
	}
	return err
}

// foundingOf completes and checks what a person said of the new site.
func (p *Program) foundingOf(f api.FirstSite) (desk.Founding, error) {
	named, err := cluster.ParseDeviceName(f.Device)
	if err != nil {
		return desk.Founding{}, err
	}
	founding := desk.Founding{
		SiteName: strings.TrimSpace(f.Name), SiteCode: strings.ToUpper(strings.TrimSpace(f.Code)), PersonName: strings.TrimSpace(f.Person),
		DeviceName: cmp.Or(named, cluster.DefaultDeviceName()), Device: p.folder.Device.PublicKey(),
	}
	zone, err := sla.ZoneNamed(cmp.Or(strings.TrimSpace(f.Zone), p.ComputerZone().String()))
	if err != nil {
		return desk.Founding{}, err
	}
	founding.SiteZone = zone.String()
	if p.config.Role == Desktop || founding.PersonName != "" {
		person, err := uuid.NewV7()
		if err != nil {
			return desk.Founding{}, err
		}
		founding.Person = person
	}
	return founding, founding.Check()
}

// settle enters the site first and remembers the membership then, so that a device that could not enter asks again. What is to be written down is kept before:
// a folder that goes on has its recovery code.
func (p *Program) settle(ctx context.Context, membership *enrol.Membership, founding bool, unwritten drafts.Secrets) error {
	entered, err := p.enter(ctx, membership, founding)
	if err != nil {
		return err
	}
	if err = p.forgetWipe(); err == nil {
		err = p.drafts.Reopen(p.folder.Key)
	}
	if err == nil {
		err = p.drafts.Written() // of a first run that did not end
	}
	if err == nil && !unwritten.None() {
		err = p.drafts.KeepUnwritten(unwritten, p.config.Wall())
	}
	if err == nil {
		err = enrol.SaveMembership(p.folder.Path("device", "membership.json"), membership)
	}
	if err == nil && p.folder.Key != nil { // from now on the folder is unlocked before the device's key is read
		_, err = enrol.LoadOrCreateDevice(p.folder.Path("device", "key"), p.folder.Key, p.config.Random)
	}
	if err != nil {
		return errors.Join(err, entered.close()) // nobody is to work where the next start would not go on
	}
	p.site = entered
	p.running.Go(func() { p.keepStanding(p.life) })
	return nil
}

// begin writes the first edits of a site and waits until they are agreed.
func (p *Program) begin(ctx context.Context, founding desk.Founding, f api.FirstSite) error {
	s := p.site
	founding.Address = s.sharing.Address()
	first, err := s.desk.Cluster().Found(ctx, founding)
	if err != nil {
		return err
	}
	if err := s.replica.AwaitCommit(ctx, first); err != nil {
		return err
	}
	if err := s.config.PublishStarter(ctx, f, s.zone()); err != nil {
		return err
	}
	if f.Tickets > 0 || !f.Starter && !f.Sample { // the sample organisation runs the services of the starter pack; its past brings both
		return nil
	}
	edits, err := sample.AddStarterPack(ctx, s.desk, s.actor(), f.Language, f.Sample, s.program.config.Wall().In(s.zone()))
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

// Join enrols this device with an invite and enters the site. It gives the recovery code of a folder that is to be encrypted. A device that belongs to the
// invite's cluster already only looks for it at the invite's addresses, and the invite stays unused: so it finds a cluster that moved, or was begun anew
// elsewhere.
func (p *Program) Join(ctx context.Context, j api.Joining) (recovery string, err error) {
	const op = "program.Join"
	invite, err := enrol.ParseInvite(j.Invite)
	if err != nil {
		return "", err
	}
	if s := p.entered(); s != nil && s.replica.Trust.Membership().Cluster == invite.Cluster {
		return "", s.sharing.Reconnect(ctx, invite.Addresses)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.mayBegin(op); err != nil {
		return "", err
	}
	// Before the invite is used: what stands against a name or encryption must not cost one.
	named, err := cluster.ParseDeviceName(j.Device)
	if err != nil {
		return "", err
	}
	if recovery, err = p.folder.Encrypt(j.Encrypt, j.Passphrase); err != nil {
		return "", err
	}
	addresses, err := p.reserve()
	if err != nil {
		return "", err
	}
	defer p.release()
	joined, err := enrol.Applicant{
		Device: p.folder.Device, Name: cmp.Or(named, cluster.DefaultDeviceName()), PersonName: strings.TrimSpace(j.Person), AskAlike: j.AskAlike, Addresses: addresses,
		Hosts: []string{"localhost", "127.0.0.1"}, Wall: p.config.Wall, Random: p.config.Random,
	}.Join(ctx, invite)
	if err != nil {
		return "", err
	}
	if joined.Authority != nil {
		if err := enrol.SaveAuthority(p.folder.Path("device", "authority"), p.folder.Device, joined.Authority); err != nil {
			return "", err
		}
	}
	if err := p.settle(ctx, joined.Membership, false, toWriteDown(j.Keep, recovery)); err != nil {
		return "", err
	}
	return recovery, p.site.replica.AwaitFirstSync(ctx)
}

// reserve opens the port that this device will listen on, so that the cluster learns of it while the device joins, and nobody else takes it meanwhile. Who
// joins once more after a failure gets the same one: the cluster may know of it already.
func (p *Program) reserve() ([]string, error) {
	socket, err := net.Listen("tcp", p.config.Listen)
	if err != nil {
		return nil, fault.Wrap(
			err,
			fault.PortInUse,
			"program.Join",
			"The address "+p.config.Listen+" for other devices cannot be used. Choose another one, or any free port with :0.",
		)
	}
	p.reserved, p.config.Listen = socket, socket.Addr().String()
	return cluster.Reachable(p.config.Advertise, []string{p.config.Listen}), nil
}

// takeReserved hands over the reserved port, or returns nil if there is none. The caller holds mu.
func (p *Program) takeReserved() net.Listener {
	reserved := p.reserved
	p.reserved = nil
	return reserved
}

// release closes the reserved port unless it is in use by now.
func (p *Program) release() {
	if p.reserved != nil {
		_ = p.reserved.Close() // nobody was connected yet
		p.reserved = nil
	}
}
