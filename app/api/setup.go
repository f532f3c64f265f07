package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
)

// Setup says whether this device has a site, and which.
type Setup struct {
	Ready      bool      `json:"ready" doc:"false: show the first run"`
	Version    string    `json:"version"`
	DataFolder string    `json:"dataFolder"`
	Zone       string    `json:"zone" doc:"the IANA time zone in which times are shown and read: the site's, or else this computer's"`
	Person     *Ref      `json:"person,omitempty"`
	Site       *SiteName `json:"site,omitempty"`
	Locked     string    `json:"locked,omitempty" enum:"passphrase_missing,passphrase_wrong,keyring_missing,keyring_changed" doc:"why the data folder is shut; see /setup/unlock"`
	Wiped      string    `json:"wiped,omitempty" doc:"that the data of this device was removed, and on whose word"`
	Recovery   string    `json:"recovery,omitempty" doc:"the recovery code of a folder that was just encrypted; shown this once"`
	Unwritten  bool      `json:"unwritten,omitempty" doc:"secrets were made here with keep=true that nobody has said to have written down: see /setup/secrets"`
}

// Secrets are to be written down by a person. They are kept in the data folder until somebody says that they are.
type Secrets struct {
	RecoveryKey  string `json:"recoveryKey,omitempty" doc:"begins the cluster anew when its nodes are lost"`
	RecoveryCode string `json:"recoveryCode,omitempty" doc:"opens the encrypted data folder"`
}

// SiteName is a site's code and name.
type SiteName struct {
	Code string `json:"code"`
	Name string `json:"name"`
	Zone string `json:"zone,omitempty" doc:"the site's IANA time zone, given by /setup; left out if the site has none"`
}

type firstSiteInput struct {
	Keep bool `query:"keep" doc:"make the recovery key, too, and keep it and the recovery code until they are written down: see /setup/secrets"`
	Body struct {
		Name    string `json:"name"`
		Code    string `json:"code" doc:"two to six capital letters or digits, a letter first; stands in ticket numbers"`
		Person  string `json:"person"`
		Device  string `json:"device,omitempty" doc:"what this device is called; the computer's name when left out"`
		Starter bool   `json:"starter,omitempty"`
		Sample  bool   `json:"sample,omitempty"`
		Tickets int    `json:"tickets,omitempty" minimum:"0" maximum:"1000000" doc:"the sample organisation with three sites, and so many tickets in three years"`
		Seed    uint32 `json:"seed,omitempty" doc:"the same one makes the same tickets"`
		Encrypt bool   `json:"encrypt,omitempty" doc:"encrypt the data folder with passphrase, the keyring or HOLDFAST_PASSPHRASE"`
		Zone    string `json:"zone,omitempty" doc:"the site's IANA time zone, such as Pacific/Auckland; this computer's when left out"`
		// BerlinCalendar gives scripts the calendar with which sites of earlier releases began.
		BerlinCalendar bool `json:"berlinCalendar,omitempty" doc:"begin with Berlin office hours and German holidays"`
		// Passphrase is asked for at each start.
		Passphrase string `json:"passphrase,omitempty" doc:"opens the encrypted data folder, in place of keyring and HOLDFAST_PASSPHRASE; 12 characters at least"`
		// Language is of what the site begins with; people read the interface in their own.
		Language string `json:"language,omitempty" enum:"en,de" doc:"in which the configuration, the starter pack and the sample organisation are written; English when left out"`
	}
}

type joinInput struct {
	Keep bool `query:"keep" doc:"keep the recovery code until it is written down: see /setup/secrets"`
	Body struct {
		Invite     string `json:"invite"`
		Person     string `json:"person,omitempty"`
		Device     string `json:"device,omitempty"`
		Encrypt    bool   `json:"encrypt,omitempty" doc:"encrypt the data folder with passphrase, the keyring or HOLDFAST_PASSPHRASE"`
		Passphrase string `json:"passphrase,omitempty" doc:"opens the encrypted data folder, in place of keyring and HOLDFAST_PASSPHRASE; 12 characters at least"`
		New        *bool  `json:"new,omitempty" doc:"false: it fails, with the invite unused, where somebody has a name like theirs"`
	}
}

type unlockInput struct {
	Body struct {
		Passphrase   string `json:"passphrase,omitempty" doc:"the folder's; beside recoveryCode, its new one"`
		RecoveryCode string `json:"recoveryCode,omitempty" doc:"when nothing else opens the folder"`
	}
}

func (s deviceRoutes) registerSetup(router huma.API) {
	Handle(router, http.MethodGet, "/setup", "setup", "Whether this device has a site", s.setup)
	Handle(router, http.MethodPost, "/setup/site", "found-site", "Start a new site", s.found)
	Handle(router, http.MethodPost, "/setup/join", "join-site", "Join a site with an invite", s.join)
	Handle(router, http.MethodPost, "/setup/unlock", "unlock", "Open the encrypted data folder; without a body's fields, ask the keyring again", s.unlock)
	Handle(router, http.MethodGet, "/setup/secrets", "unwritten-secrets", "The secrets that nobody has said to have written down", s.unwritten)
	Handle(router, http.MethodPost, "/setup/secrets/written", "secrets-written", "Say that the secrets are written down: they are forgotten here", s.written)
}

func (s deviceRoutes) setup(_ context.Context, _ *None) (*Body[Setup], error) {
	return Respond(s.setupNow())
}

func (s deviceRoutes) setupNow() (Setup, error) {
	setup := Setup{Version: s.program.Version(), DataFolder: s.program.DataFolder(), Wiped: s.program.Wiped(), Locked: string(s.program.Locked())}
	setup.Zone = s.program.ComputerZone().String()
	if v := s.program.Services(); v != nil {
		setup.Ready, setup.Person = true, v.Ref(v.Actor.Person)
		setup.Site = &SiteName{Code: v.Actor.Site, Name: v.SiteName(v.Actor.Site)}
		if zone, set := v.Desk.SiteZone(v.Actor.Site); set {
			setup.Zone, setup.Site.Zone = zone.String(), zone.String()
		}
	}
	secrets, err := s.program.Unwritten()
	setup.Unwritten = !secrets.None()
	return setup, err
}

func (s deviceRoutes) unwritten(context.Context, *None) (*Body[Secrets], error) {
	kept, err := s.program.Unwritten()
	return Respond(Secrets(kept), err)
}

func (s deviceRoutes) written(context.Context, *None) (*Body[nothing], error) {
	return Respond(nothing{}, s.program.Drafts().Written())
}

func (s deviceRoutes) found(ctx context.Context, in *firstSiteInput) (*Body[Setup], error) {
	recovery, err := s.program.Found(ctx, FirstSite{
		Name: in.Body.Name, Code: in.Body.Code, Person: in.Body.Person, Device: in.Body.Device, Starter: in.Body.Starter, Sample: in.Body.Sample,
		Tickets: in.Body.Tickets, Seed: in.Body.Seed, Zone: in.Body.Zone, BerlinCalendar: in.Body.BerlinCalendar,
		Encrypt: in.Body.Encrypt, Passphrase: in.Body.Passphrase, Keep: in.Keep, Language: in.Body.Language,
	})
	if err != nil {
		return nil, err
	}
	return s.settled(recovery)
}

func (s deviceRoutes) unlock(ctx context.Context, in *unlockInput) (*Body[Setup], error) {
	if err := s.program.Unlock(ctx, Unlocking(in.Body)); err != nil {
		return nil, err
	}
	return Respond(s.setupNow())
}

func (s deviceRoutes) settled(recovery string) (*Body[Setup], error) {
	setup, err := s.setupNow()
	setup.Recovery = recovery
	return Respond(setup, err)
}

func (s deviceRoutes) join(ctx context.Context, in *joinInput) (*Body[Setup], error) {
	recovery, err := s.program.Join(ctx, Joining{
		Invite: in.Body.Invite, Person: in.Body.Person, Device: in.Body.Device, Encrypt: in.Body.Encrypt, Passphrase: in.Body.Passphrase, Keep: in.Keep,
		AskAlike: in.Body.New != nil && !*in.Body.New,
	})
	if err != nil {
		return nil, err
	}
	return s.settled(recovery)
}
