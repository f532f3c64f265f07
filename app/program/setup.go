package program

import (
	"cmp"
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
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
	authority, membership, err := enrol.Found(p.device, enrol.Founding{
		ClusterName: founding.SiteName,
		Founder:     enrol.Identity{Role: Node, Name: founding.DeviceName, Person: founding.Person, Sites: []string{founding.SiteCode}},
		Hosts:       []string{"localhost", "127.0.0.1"},
	}, p.config.Wall, p.config.Random)
	if err != nil {
		return "", err
	}
	if recovery, err = p.lock(f.Encrypt, f.Passphrase); err != nil {
		return "", err
	}
	if err := enrol.SaveAuthority(p.path("device", "authority"), p.device, authority); err != nil {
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
		if _, err := p.site.sharing.RecoveryKey(beginning, true); err != nil {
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
	_, err := enrol.LoadMembership(p.path("device", "membership.json"))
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
	named, err := deviceNamed(f.Device)
	if err != nil {
		return desk.Founding{}, err
	}
	founding := desk.Founding{
		SiteName: strings.TrimSpace(f.Name), SiteCode: strings.ToUpper(strings.TrimSpace(f.Code)), PersonName: strings.TrimSpace(f.Person),
		DeviceName: cmp.Or(named, deviceName()), Device: p.device.PublicKey(),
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
		err = p.drafts.Reopen(p.key)
	}
	if err == nil {
		err = p.drafts.Written() // of a first run that did not end
	}
	if err == nil && !unwritten.None() {
		err = p.drafts.KeepUnwritten(unwritten, p.config.Wall())
	}
	if err == nil {
		err = enrol.SaveMembership(p.path("device", "membership.json"), membership)
	}
	if err == nil && p.key != nil { // from now on the folder is unlocked before the device's key is read
		_, err = enrol.LoadOrCreateDevice(p.path("device", "key"), p.key, p.config.Random)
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
	founding.Address = s.address()
	first, err := s.desk.Found(ctx, founding)
	if err != nil {
		return err
	}
	if err := s.agreed(ctx, first); err != nil {
		return err
	}
	if err := s.config.beginFor(ctx, f, s.zone()); err != nil {
		return err
	}
	if f.Tickets > 0 || !f.Starter && !f.Sample { // the sample organisation runs the services of the starter pack; its past brings both
		return nil
	}
	edits, err := s.desk.AddStarterPack(ctx, s.actor(), f.Language, f.Sample, s.program.config.Wall().In(s.zone()))
	if err != nil {
		return err
	}
	for _, edit := range edits {
		if err := s.agreed(ctx, edit); err != nil {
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
	if s := p.entered(); s != nil && s.trust.Membership().Cluster == invite.Cluster {
		return "", s.sharing.findAgain(ctx, invite.Addresses)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.mayBegin(op); err != nil {
		return "", err
	}
	// Before the invite is used: what stands against a name or encryption must not cost one.
	named, err := deviceNamed(j.Device)
	if err != nil {
		return "", err
	}
	if recovery, err = p.lock(j.Encrypt, j.Passphrase); err != nil {
		return "", err
	}
	addresses, err := p.reserve()
	if err != nil {
		return "", err
	}
	defer p.release()
	joined, err := enrol.Applicant{
		Device: p.device, Name: cmp.Or(named, deviceName()), PersonName: strings.TrimSpace(j.Person), AskAlike: j.AskAlike, Addresses: addresses,
		Hosts: []string{"localhost", "127.0.0.1"}, Wall: p.config.Wall, Random: p.config.Random,
	}.Join(ctx, invite)
	if err != nil {
		return "", err
	}
	if joined.Authority != nil {
		if err := enrol.SaveAuthority(p.path("device", "authority"), p.device, joined.Authority); err != nil {
			return "", err
		}
	}
	if err := p.settle(ctx, joined.Membership, false, toWriteDown(j.Keep, recovery)); err != nil {
		return "", err
	}
	return recovery, p.site.firstSync(ctx)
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
	return p.reachable([]string{p.config.Listen}), nil
}

// release closes the reserved port unless it is in use by now.
func (p *Program) release() {
	if p.reserved != nil {
		_ = p.reserved.Close() // nobody was connected yet
		p.reserved = nil
	}
}

func deviceName() string {
	name, err := os.Hostname()
	if err != nil || name == "" {
		return "This device"
	}
	return name
}

// agreed waits until the group has decided an edit.
func (s *site) agreed(ctx context.Context, edit record.EditID) error {
	if edit.IsZero() {
		return nil
	}
	err := s.until(ctx, func() (bool, error) {
		outcome, decided := s.store.Outcome(edit)
		if decided && (outcome.Result == record.Parked || outcome.Result == record.Poison) {
			return false, fault.New(fault.Internal, "program.agreed", cmp.Or(reasonOf(outcome), "The first change of this site was refused."))
		}
		return decided, nil
	})
	if err != nil && err == ctx.Err() {
		return fault.Wrap(
			err,
			fault.Unavailable,
			"program.agreed",
			"No sync node could agree to the change in time. It is kept; try again when the nodes are back.",
		)
	}
	return err
}

func reasonOf(outcome *record.Outcome) string {
	if outcome.Reason == nil {
		return ""
	}
	return outcome.Reason.Sentence
}

// firstSyncTime bounds how long a device that joined waits for its first records.
const firstSyncTime = time.Minute

// firstSync waits until the organisation's first records are here, so that the first screen knows who works here. A peer that goes away
// meanwhile stops nothing: the rest follows when it is back.
func (s *site) firstSync(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, firstSyncTime)
	defer cancel()
	var unreadable error
	_ = s.until(ctx, func() (bool, error) { // neither the end of ctx nor that of the store is a fault here
		if s.store.Frontier(record.Organisation).Commit == 0 {
			return false, nil
		}
		person := s.actor().Person
		var state *record.State
		state, unreadable = s.store.View(person)
		return unreadable != nil || state != nil || person == (record.ID{}), nil
	})
	return unreadable
}
