package api

import (
	"context"
	"net/http"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Setup says whether this device has a site, and which.
type Setup struct {
	Ready              bool           `json:"ready" doc:"false until the first-run setup is complete"`
	Sample             bool           `json:"sample,omitempty" doc:"this is the sample organisation; see /setup/sample"`
	Version            string         `json:"version"`
	DataFolder         string         `json:"dataFolder"`
	Zone               string         `json:"zone" doc:"the IANA time zone in which times are shown and read: the site's, or else this computer's"`
	Person             *site.Ref      `json:"person,omitempty"`
	Site               *site.SiteName `json:"site,omitempty"`
	Locked             string         `json:"locked,omitempty" enum:"passphrase_missing,passphrase_wrong,keyring_missing,keyring_changed" doc:"why the data folder is locked; see /setup/unlock"`
	Wiped              i18n.Text      `json:"wiped,omitzero" doc:"a notice that this device's data was erased, and who ordered it"`
	Recovery           string         `json:"recovery,omitempty" doc:"the recovery code of a folder that was just encrypted; shown only once"`
	Unencrypted        bool           `json:"unencrypted,omitempty" doc:"the site's data on this computer is not encrypted; see /setup/encryption"`
	UnconfirmedSecrets bool           `json:"unwritten,omitempty" doc:"secrets created with keep=true are not yet confirmed as written down; see /setup/secrets"`
}

// Secrets holds the recovery secrets that the user must write down. They stay in the data folder until the user confirms that.
type Secrets struct {
	RecoveryKey  string `json:"recoveryKey,omitempty" doc:"recovers the cluster when its nodes are lost"`
	RecoveryCode string `json:"recoveryCode,omitempty" doc:"unlocks the encrypted data folder"`
}

type firstSiteInput struct {
	Keep bool `query:"keep" doc:"also create the recovery key, and retain it and the recovery code until they are confirmed as written down; see /setup/secrets"`
	Body struct {
		Organisation string `json:"organisation,omitempty" maxLength:"200" doc:"the organisation's name; defaults to that of its first site"`

		Name     string `json:"name" doc:"of the first site"`
		Code     string `json:"code" doc:"two to six capital letters or digits, starting with a letter; used in ticket numbers"`
		Person   string `json:"person"`
		Device   string `json:"device,omitempty" doc:"the device's name; defaults to the computer's name"`
		Starter  bool   `json:"starter,omitempty"`
		Sample   bool   `json:"sample,omitempty"`
		Tickets  int    `json:"tickets,omitempty" minimum:"0" maximum:"1000000" doc:"generate the sample organisation with three sites and this many tickets over three years"`
		Seed     uint32 `json:"seed,omitempty" doc:"the random seed; the same seed generates the same tickets"`
		Encrypt  *bool  `json:"encrypt,omitempty" doc:"encrypt the data folder with passphrase, HOLDFAST_PASSPHRASE or the keyring; by default, a desktop is encrypted if its keyring works"`
		Zone     string `json:"zone,omitempty" doc:"the site's IANA time zone, such as Pacific/Auckland; defaults to this computer's"`
		Currency string `json:"currency,omitempty" doc:"the base currency, such as USD; EUR by default and in the sample organisation"`
		// Modules is nil if the request leaves it out, and empty for the service desk alone.
		Modules []string `json:"modules,omitempty" nullable:"true" doc:"the modules that the interface shows, or all"`
		// Passphrase is required at every start.
		Passphrase string `json:"passphrase,omitempty" doc:"unlocks the encrypted data folder instead of the keyring or HOLDFAST_PASSPHRASE; at least 12 characters"`
		// Language applies to the site's initial content. Each user chooses the interface language separately.
		Language LanguageTag `json:"language,omitempty" doc:"the language of the configuration, the starter pack and the sample organisation; defaults to English"`
	}
}

type joinInput struct {
	Keep bool `query:"keep" doc:"retain the recovery code until it is confirmed as written down; see /setup/secrets"`
	Body struct {
		Invite     string `json:"invite"`
		Person     string `json:"person,omitempty"`
		Device     string `json:"device,omitempty"`
		Encrypt    *bool  `json:"encrypt,omitempty" doc:"encrypt the data folder with passphrase, HOLDFAST_PASSPHRASE or the keyring; by default, a desktop is encrypted if its keyring works"`
		Passphrase string `json:"passphrase,omitempty" doc:"unlocks the encrypted data folder instead of the keyring or HOLDFAST_PASSPHRASE; at least 12 characters"`
		New        *bool  `json:"new,omitempty" doc:"if false, fail without using the invitation when a person with a similar name exists"`
	}
}

type unlockInput struct {
	Body struct {
		Passphrase   string `json:"passphrase,omitempty" doc:"the folder's passphrase; together with recoveryCode, its new passphrase"`
		RecoveryCode string `json:"recoveryCode,omitempty" doc:"unlocks the folder if the passphrase and the keyring are unavailable"`
	}
}

// registerSetup adds the routes that create or join a site, unlock an encrypted data folder, and show new secrets until they are confirmed.
func (s *routes) registerSetup(router *web.Router) {
	web.Handle(router, http.MethodGet, "/setup", "setup", "Get this device's setup status", s.getSetup)
	web.Handle(router, http.MethodPost, "/setup/site", "found-site", "Create an organisation with its first site", s.createSite)
	web.Handle(
		router, http.MethodPost, "/setup/sample", "open-sample", "Serve the sample organisation until it is discarded or the program ends",
		s.openSample,
	)
	web.Handle(router, http.MethodPost, "/setup/sample/discard", "discard-sample", "Delete the sample organisation", s.discardSample)
	web.Handle(router, http.MethodPost, "/setup/join", "join-site", "Join an organisation with an invitation", s.joinSite)
	web.Handle(
		router, http.MethodPost, "/setup/unlock", "unlock",
		"Unlock the encrypted data folder; with an empty body, try the keyring again", s.unlock,
	)
	web.Handle(
		router, http.MethodGet, "/setup/secrets", "unwritten-secrets",
		"Get the recovery secrets that are not yet confirmed as written down",
		s.getUnconfirmedSecrets,
	)
	web.Handle(
		router, http.MethodPost, "/setup/secrets/written", "secrets-written",
		"Confirm that the recovery secrets are written down, which deletes them from this device", s.confirmSecrets,
	)
}

// getSetup responds with the first-run status, such as whether this device has a site yet and whether its data folder is locked.
// Somebody in a browser at the gateway learns nothing about the computer.
func (s *routes) getSetup(ctx context.Context, _ *web.None) (*web.Body[Setup], error) {
	setup, err := s.currentSetup()
	principal, named := site.PrincipalFrom(ctx)
	if !named || !setup.Ready || err != nil {
		return web.Respond(setup, err)
	}
	v, err := s.Services(ctx, "api.setup")
	if err != nil {
		return nil, err
	}
	if setup.Person = v.Ref(v.Actor.Person); principal.Channel != site.Local {
		setup.DataFolder, setup.UnconfirmedSecrets, setup.Unencrypted = "", false, false
		s.describeSite(&setup, v)
	}
	setup.UnconfirmedSecrets = setup.UnconfirmedSecrets && s.checkMaySeeSecrets(ctx) == nil
	return web.Respond(setup, nil)
}

// currentSetup returns the first-run status: whether the data folder is locked or was wiped, whether secrets are yet to be written
// down, and the user, site and time zone if there is a site.
func (s *routes) currentSetup() (Setup, error) {
	setup := Setup{
		Version: s.program.Version(), DataFolder: s.program.DataFolder(), Wiped: s.program.Wiped(), Locked: string(s.program.Locked()),
	}
	setup.Zone = s.program.ComputerZone().String()
	if v := s.program.Services(); v != nil {
		setup.Ready, setup.Person, setup.Unencrypted = true, v.Ref(v.Actor.Person), !s.program.IsEncrypted() && !s.program.IsSample()
		setup.Sample = s.program.IsSample()
		s.describeSite(&setup, v)
	}
	secrets, err := s.program.UnconfirmedSecrets()
	setup.UnconfirmedSecrets = !secrets.IsEmpty()
	return setup, err
}

// describeSite sets the actor's site in setup, and its time zone, or else this computer's.
func (s *routes) describeSite(setup *Setup, v *site.Services) {
	setup.Zone, setup.Site = s.program.ComputerZone().String(), &site.SiteName{Code: v.Actor.Site, Name: v.SiteName(v.Actor.Site)}
	if zone, set := v.Desk.SiteZone(v.Actor.Site); set {
		setup.Zone, setup.Site.Zone = zone.String(), zone.String()
	}
}

// getUnconfirmedSecrets responds with the recovery code and recovery key that nobody has confirmed writing down yet, if any.
func (s *routes) getUnconfirmedSecrets(ctx context.Context, _ *web.None) (*web.Body[Secrets], error) {
	if err := s.checkMaySeeSecrets(ctx); err != nil {
		return nil, err
	}
	secrets, err := s.program.UnconfirmedSecrets()
	return web.Respond(Secrets(secrets), err)
}

// confirmSecrets deletes this device's stored copy of the recovery code and recovery key, because the user has written them down.
func (s *routes) confirmSecrets(ctx context.Context, _ *web.None) (*web.Body[emptyResponse], error) {
	if err := s.checkMaySeeSecrets(ctx); err != nil {
		return nil, err
	}
	return web.Respond(emptyResponse{}, s.program.Drafts().ConfirmSecrets())
}

// createSite sets up a new site with this device as its first. It responds with the setup status, including the recovery code if the
// folder was encrypted.
func (s *routes) createSite(ctx context.Context, in *firstSiteInput) (*web.Body[Setup], error) {
	recoveryCode, err := s.program.CreateSite(ctx, site.SiteOptions{
		Name: in.Body.Name, Code: in.Body.Code, Person: in.Body.Person, Device: in.Body.Device, Starter: in.Body.Starter,
		Sample: in.Body.Sample, Tickets: in.Body.Tickets, Seed: in.Body.Seed, Zone: in.Body.Zone,
		Encrypt: isTrue(in.Body.Encrypt), NoEncryption: isFalse(in.Body.Encrypt), Passphrase: in.Body.Passphrase, Keep: in.Keep,
		Language: string(in.Body.Language), Currency: in.Body.Currency, Organisation: strings.TrimSpace(in.Body.Organisation),
		Modules: in.Body.Modules,
	})
	if err != nil {
		return nil, err
	}
	return s.setupResponse(recoveryCode)
}

type sampleInput struct {
	Language LanguageTag `query:"language" doc:"the language of its records; defaults to English"`
}

func (s *routes) openSample(ctx context.Context, in *sampleInput) (*web.Body[emptyResponse], error) {
	return web.Respond(emptyResponse{}, s.program.OpenSample(ctx, string(in.Language)))
}

func (s *routes) discardSample(context.Context, *web.None) (*web.Body[emptyResponse], error) {
	return web.Respond(emptyResponse{}, s.program.DiscardSample())
}

// unlock opens the encrypted data folder with a passphrase, a recovery code or the keyring, and responds with the setup status.
func (s *routes) unlock(ctx context.Context, in *unlockInput) (*web.Body[Setup], error) {
	if err := s.program.Unlock(ctx, UnlockOptions(in.Body)); err != nil {
		return nil, err
	}
	return web.Respond(s.currentSetup())
}

// setupResponse responds with the setup status and the recovery code of a newly encrypted folder, which may be "".
func (s *routes) setupResponse(recoveryCode string) (*web.Body[Setup], error) {
	setup, err := s.currentSetup()
	setup.Recovery = recoveryCode
	return web.Respond(setup, err)
}

// joinSite enrols this device with an invite. It responds with the setup status, including the recovery code if the folder was
// encrypted.
func (s *routes) joinSite(ctx context.Context, in *joinInput) (*web.Body[Setup], error) {
	recoveryCode, err := s.program.Join(ctx, JoinOptions{
		Invite: in.Body.Invite, Person: in.Body.Person, Device: in.Body.Device, Passphrase: in.Body.Passphrase,
		Encrypt: isTrue(in.Body.Encrypt), NoEncryption: isFalse(in.Body.Encrypt), Keep: in.Keep, RejectSimilarName: isFalse(in.Body.New),
	})
	if err != nil {
		return nil, err
	}
	return s.setupResponse(recoveryCode)
}

// isTrue and isFalse report whether an optional field of a request was given with that value.
func isTrue(field *bool) bool  { return field != nil && *field }
func isFalse(field *bool) bool { return field != nil && !*field }
