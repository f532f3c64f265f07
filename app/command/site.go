package command

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/desktop/browser"
	"holdfast/app/gateway"
	"holdfast/app/node/cluster"
	"holdfast/app/program"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/frontend"
	"holdfast/sync/enrol"
)

// initCommand builds "holdfast init", which creates an organisation with its first site, optionally with sample data, and issues the
// cluster's recovery key.
func (e *environment) initCommand() *cobra.Command {
	var organisation, site, name, person, device, language, zone, currency, keyFile string
	var starter, sample bool
	var modules []string
	var tickets, seed uint32
	c := &cobra.Command{
		Use: "init", Short: e.text(i18n.T("command.initShort", "Create an organisation with its first site on this device")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := requireFlags(map[string]string{"site": site, "name": name, "person": person}); err != nil {
				return err
			}
			return e.withSetupClient(c.Context(), func(conn *client) error {
				var setup api.Setup
				err := conn.call(c.Context(), http.MethodPost, "/setup/site", e.withEncryptionChoice(map[string]any{
					"code": site, "name": name, "person": person, "device": device, "starter": starter, "sample": sample,
					"language": language, "tickets": tickets, "seed": seed, "zone": zone, "currency": currency,
					"organisation": organisation, "modules": modules,
				}), &setup)
				if err != nil {
					return err
				}
				err = e.print(setup, func(w printer) {
					w.println(i18n.T(
						"command.siteReady", "Site {{.name}} ({{.code}}) is ready in {{.folder}}.", "name", setup.Site.Name, "code",
						setup.Site.Code, "folder", setup.DataFolder,
					))
					w.println(i18n.T("command.siteZone", "Its time zone is {{.zone}}.", "zone", setup.Zone))
					w.println(i18n.T(
						"command.siteNoHolidays",
						"It has no public holidays yet. Choose its country or region on its page under Sites.",
					))
					if sample && !starter {
						w.println(i18n.T(
							"command.siteStarterAdded", "The starter pack was added too, because the sample data uses its services.",
						))
					}
					printNewEncryption(w, setup.Recovery)
				})
				if err != nil {
					return err
				}
				if err := e.makeRecoveryKey(c.Context(), conn, keyFile); err != nil {
					return err
				}
				return e.awaitCommit(c.Context(), conn)
			})
		},
	}
	e.stringFlag(c, &organisation, "organisation", i18n.T("command.initOrganisationFlag", "organisation name (default: the site name)"))
	e.stringFlag(c, &site, "site", i18n.T("command.initSiteFlag", "site code, such as LYO, which appears in ticket numbers"))
	e.stringFlag(c, &name, "name", i18n.T("command.initNameFlag", "site name"))
	e.stringFlag(c, &person, "person", i18n.T("command.initPersonFlag", "your name"))
	addDeviceNameFlag(e, c, &device)
	addLanguageFlag(
		e, c, &language,
		i18n.T(
			"command.initLanguageFlag", "language of the site's configuration, starter pack and sample data: {{.languages}}", "languages",
			languageChoices(),
		),
	)
	addZoneFlag(e, c, &zone)
	addCurrencyFlag(e, c, &currency)
	addModulesFlag(e, c, &modules)
	e.boolFlag(c, &starter, "starter", i18n.T("command.starterFlag", "add the starter pack of services, teams and articles"))
	e.boolFlag(c, &sample, "sample", i18n.T(
		"command.sampleFlag", "add sample data to explore: people, tickets, and a problem with its workaround; includes the starter pack",
	))
	c.Flags().Uint32Var(
		&tickets, "tickets", 0,
		e.text(i18n.T(
			"command.ticketsFlag", "add sample data with three sites, 120 people and this many tickets over three years, up to 1000000",
		)),
	)
	c.Flags().Uint32Var(
		&seed, "seed", 0,
		e.text(i18n.T("command.seedFlag", "with --tickets: random seed; the same seed generates the same people and tickets")),
	)
	addDesktopEncryptFlag(e, c)
	addRecoveryKeyFileFlag(e, c, &keyFile)
	return c
}

// addModulesFlag adds --modules, which chooses what a new organisation's interface shows.
func addModulesFlag(e *environment, c *cobra.Command, modules *[]string) {
	c.Flags().StringSliceVar(modules, "modules", nil, e.text(i18n.T(
		"command.modulesFlag", "modules that a new organisation sees, or all (default: assets, knowledge, continuity)",
	)))
}

// namesUser reports whether an invitation or the --person flag says who joins. Their name may equal that of the device.
func namesUser(invite enrol.Invite, person string) bool {
	return person != "" || invite.Person != record.ID{}
}

// joinCommand builds "holdfast join", which enrols this device with an invite. A device that is already a member only looks for its
// cluster at the invite's addresses.
func (e *environment) joinCommand() *cobra.Command {
	var person, device string
	var someoneNew bool
	c := &cobra.Command{
		Use: "join INVITE", Short: e.text(i18n.T("command.joinShort", "Join a site with an invitation")), Args: oneArg,
		Long: e.text(i18n.T(
			"command.joinLong",
			"Join a site with an invitation.\n\nA device that already belongs to the cluster only connects to the addresses in the invitation, which stays unused. Use this to find a cluster that was recovered at a new address.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			return e.withSetupClient(c.Context(), func(conn *client) error {
				var before, setup api.Setup
				err := conn.call(c.Context(), http.MethodGet, "/setup", nil, &before)
				if err == nil {
					err = conn.call(c.Context(), http.MethodPost, "/setup/join", e.withEncryptionChoice(map[string]any{
						"invite": args[0], "person": person, "device": device, "new": someoneNew,
					}), &setup)
				}
				if fault.Is(err, enrol.PersonKnown) {
					return fault.Wrap(
						err, enrol.PersonKnown, "command.join",
						i18n.T(
							"command.joinAsNewPerson", "{{.problem}} To join as a new person, add --new-person.", "problem",
							fault.MessageOf(err),
						),
					)
				}
				if err != nil {
					return err
				}
				var status api.Status
				if err := conn.call(c.Context(), http.MethodGet, "/status", nil, &status); err != nil {
					return err
				}
				return e.print(setup, func(w printer) {
					if before.Ready {
						w.println(i18n.T(
							"command.alreadyJoined",
							"This device already belongs to site {{.site}} and has reached it at an address from the invitation. The invitation was not used up.",
							"site", setup.Site.Code,
						))
						if user := status.Device.Person; user != nil {
							w.println(i18n.T(
								"command.alreadyJoinedUser",
								"Its user is {{.person}}. To join as somebody else, use a separate data folder with --data.", "person",
								user.Title,
							))
						}
						return
					}
					w.println(i18n.T(
						"command.joined", "This device has joined site {{.site}}. Its data is in {{.folder}}.", "site", setup.Site.Code,
						"folder", setup.DataFolder,
					))
					invite, _ := enrol.ParseInvite(args[0]) // joining has checked it
					if user := status.Device.Person; user != nil && !namesUser(invite, person) && user.Title == status.Device.Name {
						w.println(i18n.T(
							"command.joinedWithoutName",
							"No name was given, so the device name is used as your name. To change it: holdfast change {{.id}} title=\"Your name\"",
							"id", user.ID,
						))
					}
					printNewEncryption(w, setup.Recovery)
				})
			})
		},
	}
	e.stringFlag(c, &person, "person", i18n.T("command.joinPersonFlag", "your name, if the invitation does not include it"))
	e.boolFlag(c, &someoneNew, "new-person", i18n.T(
		"command.newPersonFlag", "join as a new person, even if somebody with a similar name exists",
	))
	addDeviceNameFlag(e, c, &device)
	addDesktopEncryptFlag(e, c)
	return c
}

// addLanguageFlag adds --language to a command that creates a site. The default is the user's language.
func addLanguageFlag(e *environment, c *cobra.Command, language *string, usage i18n.Text) {
	c.Flags().StringVar(language, "language", defaultSiteLanguage(e.locale()), e.text(usage))
}

// addDeviceNameFlag defines --device, the name under which others see this device.
func addDeviceNameFlag(e *environment, c *cobra.Command, name *string) {
	e.stringFlag(c, name, "device", i18n.T(
		"command.deviceNameFlag", "name of this device, as others see it (default: the computer's name)",
	))
}

// readyInfo is what serve and node write into the --ready file.
type readyInfo struct {
	URL     string            `json:"url"`
	Token   string            `json:"token"`
	PID     int               `json:"pid"`
	Address string            `json:"address,omitempty"` // where peers reach this device
	Gateway map[string]string `json:"gateway,omitempty"` // the gateway's URLs, by endpoint name
}

// serveCommand builds "holdfast serve", which serves the interface to a browser on this computer until it is interrupted.
func (e *environment) serveCommand() *cobra.Command {
	var listen, peers, ready string
	var advertise []string
	var noMDNS bool
	var gatewayOptions gatewayFlags
	c := &cobra.Command{
		Use: "serve", Short: e.text(i18n.T("command.serveShort", "Serve the interface to a browser on this computer")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := gatewayOptions.checkCertificateFlags(); err != nil {
				return err
			}
			_, running := browser.DialControl(c.Context(), e.data)
			interactive := isTerminal(e.Stdout) && ready == "" && !running // a script gets an error instead
			p, err := e.open(c.Context(), openOptions{listen: peers, advertise: advertise, noMDNS: noMDNS, promptToUnlock: interactive})
			if err != nil {
				return e.withRunningAddress(c.Context(), err)
			}
			return e.serveUntilDone(c.Context(), p, serveOptions{console: listen, ready: ready, gateway: gatewayOptions})
		},
	}
	c.Flags().StringVar(
		&listen, "listen", "127.0.0.1:0", e.text(i18n.T("command.serveListenFlag", "address on which to serve the interface")),
	)
	c.Flags().StringVar(
		&peers, "peers", cluster.DefaultListen, e.text(i18n.T("command.peerAddressFlag", "address on which to listen for other devices")),
	)
	addAdvertiseFlag(e, c, &advertise)
	addNoMDNSFlag(e, c, &noMDNS)
	addGatewayFlags(e, c, &gatewayOptions)
	addAckFlags(e, c, &gatewayOptions.ack)
	e.stringFlag(c, &ready, "ready", i18n.T(
		"command.readyFlag", "JSON file to write once Holdfast is ready, with the keys {{.keys}}", "keys", "url, token, pid",
	))
	return c
}

// serveOptions says how a program without a window is served.
type serveOptions struct {
	console    string // the address for browsers on this computer
	ready      string // the file to write for a waiting script; "" for none
	gateway    gatewayFlags
	unattended bool // the output goes to a log
}

// serveUntilDone serves p to browsers and commands until ctx ends, and then closes p. If the flags ask for it, it also runs the gateway
// and the acknowledgement listener and watches the inventory folder. Once it is serving, it announces its addresses.
func (e *environment) serveUntilDone(ctx context.Context, p *program.Program, o serveOptions) (err error) {
	defer closeInto(p.Close, &err)
	host, err := browser.Serve(browser.HostConfig{
		Address: o.console, Handler: browser.Interface(p.Handler(), frontend.Assets()), Log: e.logger(),
	})
	if err != nil {
		return err
	}
	defer closeInto(host.Close, &err)
	info := readyInfo{URL: host.Origin(), Token: host.Token(), PID: os.Getpid(), Address: p.Address()}
	if o.gateway.address != "" {
		served, failed := o.gateway.serve(p, e.logger())
		if failed != nil {
			return failed
		}
		defer closeInto(served.Close, &err)
		info.Gateway = served.Addresses()
	}
	control, err := browser.ServeControl(p.DataFolder(), browser.WithAddress(withReadyInfo(p.Handler(), info), host.URL()), e.logger())
	if err != nil {
		return err
	}
	defer closeInto(control.Close, &err)
	stopAcks, err := p.ServeAcknowledgements(o.gateway.ack)
	if err != nil {
		return err
	}
	defer closeInto(stopAcks, &err)
	if o.gateway.inventories != "" {
		stop, failed := o.gateway.watchInventories(p)
		if failed != nil {
			return failed
		}
		defer closeInto(stop, &err)
	}
	if err := e.announceReady(p, info, host.URL(), o); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// withRunningAddress adds the URL of the running Holdfast to an error that the data folder is in use.
func (e *environment) withRunningAddress(ctx context.Context, err error) error {
	if !fault.Is(err, fault.InUse) {
		return err
	}
	url := browser.RunningAddress(ctx, e.data)
	if url == "" {
		return err
	}
	return fault.Wrap(
		err, fault.InUse, "command.openThere",
		i18n.T(
			"command.alreadyRunning", "Holdfast is already running on this folder ({{.folder}}). Open {{.url}} in a browser to see it.",
			"folder", e.data, "url", url,
		),
	)
}

// closeInto calls closeFunc and stores its error in err, unless err is already set. It is meant to be deferred.
func closeInto(closeFunc func() error, err *error) {
	if failed := closeFunc(); *err == nil {
		*err = failed
	}
}

// announceReady prints the addresses of the user interface (url), the sync port and the gateway. If o.ready names a file, it first writes
// info there as JSON, so that a script can tell that Holdfast has started.
func (e *environment) announceReady(p *program.Program, info readyInfo, url string, o serveOptions) error {
	if o.ready != "" {
		raw, err := json.Marshal(info)
		if err != nil {
			return err
		}
		if err := diskfile.Replace(o.ready, raw, 0o600); err != nil {
			return err
		}
	}
	if o.unattended {
		announceUnattended(e, p)
		return nil
	}
	return e.print(info, func(w printer) {
		printAddresses(w, info, url)
		w.println(i18n.T("command.pressToStop", "Press Ctrl+C to stop."))
	})
}

// printAddresses prints the addresses of the user interface (url), the sync port and the gateway.
func printAddresses(w printer, info readyInfo, url string) {
	w.println(i18n.T("command.ready", "Holdfast is ready: {{.url}}", "url", url))
	if info.Address != "" {
		w.println(i18n.T("command.readyPeers", "Other devices reach it at {{.address}}.", "address", info.Address))
	}
	for _, endpoint := range gatewayEndpoints {
		if address := info.Gateway[endpoint.name]; address != "" {
			fmt.Fprintln(w, w.text(endpoint.purpose), address)
		}
	}
	if address := info.Gateway[gateway.AlertsName]; address != "" {
		w.println(i18n.T("command.gatewayAlerts", "Monitoring tools: {{.url}}SOURCE", "url", address))
		fmt.Fprintln(w, w.text(i18n.T("command.gatewayScripts", "Scripts with an API token:")), info.Gateway[gateway.ScriptsName])
		fmt.Fprintln(
			w, w.text(i18n.T("command.gatewayPortal", "Self-service portal, once it is set up under Integrations:")),
			info.Gateway[gateway.PortalName],
		)
		fmt.Fprintln(
			w, w.text(i18n.T("command.gatewaySignIn", "Browser access for agents, once it is set up under Integrations:")),
			info.Gateway[gateway.SignInName],
		)
		w.println(i18n.T(
			"health.gatewayURLs", "Health check: {{.health}}\nPrometheus metrics: {{.metrics}}",
			"health", info.Gateway[gateway.HealthName], "metrics", info.Gateway[gateway.MetricsName],
		))
	}
}

// addAdvertiseFlag defines --advertise, the addresses that peers are told to use instead of the listen address.
func addAdvertiseFlag(e *environment, c *cobra.Command, into *[]string) {
	e.listFlag(c, into, "advertise", i18n.T(
		"command.advertiseFlag", "host:port that other devices use to reach this one, if it differs from the listen address",
	))
}

// addNoMDNSFlag defines --no-mdns, which overrides the device's setting for one run.
func addNoMDNSFlag(e *environment, c *cobra.Command, into *bool) {
	e.boolFlag(c, into, "no-mdns", i18n.T(
		"command.noMDNSFlag", "do not announce this device or look for others on the local network (mDNS, UDP port 5353)",
	))
}
