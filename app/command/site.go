package command

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/browser"
	"holdfast/app/cluster"
	"holdfast/app/gateway"
	"holdfast/app/program"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/frontend"
	"holdfast/sync/enrol"
)

// noArgs returns a usage error if a command has any positional argument.
func noArgs(c *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usageError{fmt.Errorf("%s takes no %q", c.Name(), args[0])}
	}
	return nil
}

// oneArg requires exactly one argument. what describes it in the error message.
func oneArg(what string) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) != 1 {
			return usageError{fmt.Errorf("%s needs %s", c.Name(), what)}
		}
		return nil
	}
}

// atLeastOneArg requires one or more arguments. what describes the first in the error message.
func atLeastOneArg(what string) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return usageError{fmt.Errorf("%s needs %s", c.Name(), what)}
		}
		return nil
	}
}

// requireFlags returns a usage error if any of the flags is empty.
func requireFlags(values map[string]string) error {
	for name, value := range values {
		if value == "" {
			return usageError{fmt.Errorf("--%s is missing", name)}
		}
	}
	return nil
}

// withClient runs act with a client for the data folder, which must hold a site.
func (e *environment) withClient(ctx context.Context, act func(*client) error) error {
	return e.runWithClient(ctx, false, act)
}

// withSetupClient is withClient for commands that create or join a site, in a folder that may be new.
func (e *environment) withSetupClient(ctx context.Context, act func(*client) error) error {
	return e.runWithClient(ctx, true, act)
}

// runWithClient connects to the data folder, runs act and closes the client. allowNew permits a folder without a site.
func (e *environment) runWithClient(ctx context.Context, allowNew bool, act func(*client) error) error {
	c, err := e.connect(ctx, allowNew)
	if err != nil {
		return err
	}
	err = act(c)
	if closeErr := c.close(); err == nil {
		err = closeErr
	}
	return err
}

// initCommand builds "holdfast init", which creates a site on this device, optionally with sample data, and issues the cluster's
// recovery key.
func (e *environment) initCommand() *cobra.Command {
	var site, name, person, device, language, zone, keyFile string
	var starter, sample, encrypt, berlin bool
	var tickets, seed uint32
	c := &cobra.Command{
		Use: "init", Short: "Start a new site on this device", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := requireFlags(map[string]string{"site": site, "name": name, "person": person}); err != nil {
				return err
			}
			return e.withSetupClient(c.Context(), func(conn *client) error {
				var setup api.Setup
				err := conn.call(c.Context(), http.MethodPost, "/setup/site", map[string]any{
					"code": site, "name": name, "person": person, "device": device, "starter": starter, "sample": sample,
					"encrypt": encrypt, "language": language, "tickets": tickets, "seed": seed, "zone": zone, "berlinCalendar": berlin,
				}, &setup)
				if err != nil {
					return err
				}
				err = e.print(setup, func(w io.Writer) {
					fmt.Fprintf(w, "Site %s (%s) is ready in %s.\n", setup.Site.Name, setup.Site.Code, setup.DataFolder)
					fmt.Fprintf(w, "Its time zone is %s.\n", setup.Zone)
					if !berlin {
						fmt.Fprintln(
							w, "Its office calendar has no public holidays yet: import yours from an .ics file under Configuration.",
						)
					}
					if sample && !starter {
						fmt.Fprintln(w, "The sample organisation runs the services of the starter pack, so that was added too.")
					}
					printRecoveryCode(w, setup.Recovery)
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
	c.Flags().StringVar(&site, "site", "", "the site's code, such as LYO: it stands in ticket numbers")
	c.Flags().StringVar(&name, "name", "", "the site's name")
	c.Flags().StringVar(&person, "person", "", "your name")
	addDeviceNameFlag(c, &device)
	addLanguageFlag(c, &language, "in which the site's configuration, starter pack and sample organisation are written: en or de")
	addZoneFlags(c, &zone, &berlin, "")
	c.Flags().BoolVar(&starter, "starter", false, "add the starter pack of services, teams and articles")
	c.Flags().
		BoolVar(
			&sample, "sample", false,
			"add a small organisation at work, to look around: people, tickets, a problem and what helps against it. With the starter pack",
		)
	c.Flags().Uint32Var(
		&tickets, "tickets", 0,
		"add the sample organisation with three sites, 120 people and so many tickets in three years, up to 1000000",
	)
	c.Flags().Uint32Var(&seed, "seed", 0, "with --tickets: the same seed makes the same people and tickets")
	addEncryptFlag(c, &encrypt)
	addRecoveryKeyFileFlag(c, &keyFile)
	return c
}

// joinCommand builds "holdfast join", which enrols this device with an invite. A device that is already a member only looks for its
// cluster at the invite's addresses.
func (e *environment) joinCommand() *cobra.Command {
	var person, device string
	var encrypt, someoneNew bool
	c := &cobra.Command{
		Use: "join INVITE", Short: "Join a site with an invite", Args: oneArg("an invite"),
		Long: "Join a site with an invite.\n\n" +
			"A device that belongs to the cluster already only looks for it at the addresses of the invite, which stays unused: so it finds a cluster that was begun anew elsewhere.",
		RunE: func(c *cobra.Command, args []string) error {
			return e.withSetupClient(c.Context(), func(conn *client) error {
				var before, setup api.Setup
				err := conn.call(c.Context(), http.MethodGet, "/setup", nil, &before)
				if err == nil {
					err = conn.call(c.Context(), http.MethodPost, "/setup/join", map[string]any{
						"invite": args[0], "person": person, "device": device, "encrypt": encrypt, "new": someoneNew,
					}, &setup)
				}
				if fault.Is(err, enrol.PersonKnown) {
					return fault.Wrap(err, enrol.PersonKnown, "command.join", fault.SentenceOf(err)+" Here that is --new-person.")
				}
				if err != nil {
					return err
				}
				var status api.Status
				if err := conn.call(c.Context(), http.MethodGet, "/status", nil, &status); err != nil {
					return err
				}
				return e.print(setup, func(w io.Writer) {
					if before.Ready {
						fmt.Fprintf(
							w,
							"This device belongs to site %s already. It has found it at an address of the invite, which was not used up.\n",
							setup.Site.Code,
						)
						if user := status.Device.Person; user != nil {
							fmt.Fprintf(w, "%s works on it. Somebody else joins on a data folder of their own: --data.\n", user.Title)
						}
						return
					}
					fmt.Fprintf(w, "This device belongs to site %s now. Its data is in %s.\n", setup.Site.Code, setup.DataFolder)
					if user := status.Device.Person; user != nil && person == "" && user.Title == status.Device.Name {
						fmt.Fprintf(
							w,
							"Nobody said your name, so you are called as your device. To change that: holdfast change %s title=\"Your name\"\n",
							user.ID,
						)
					}
					printRecoveryCode(w, setup.Recovery)
				})
			})
		},
	}
	c.Flags().StringVar(&person, "person", "", "your name, when the invite does not say it")
	c.Flags().BoolVar(&someoneNew, "new-person", false, "you are new here, although somebody has a name like yours")
	addDeviceNameFlag(c, &device)
	addEncryptFlag(c, &encrypt)
	return c
}

// addLanguageFlag adds --language to a command that creates a site. The default is the system's language if that is supported.
func addLanguageFlag(c *cobra.Command, language *string, usage string) {
	c.Flags().StringVar(language, "language", supportedLanguage(systemLocale()), usage)
}

// addDeviceNameFlag defines --device, the name under which others see this device.
func addDeviceNameFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "device", "", "a name for this device, as others see it; the computer's own when left out")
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
	var gatewayOptions gatewayFlags
	c := &cobra.Command{
		Use: "serve", Short: "Serve the interface to a browser on this computer", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			_, running := browser.DialControl(c.Context(), e.data)
			interactive := isTerminal(e.Stdout) && ready == "" && !running // a script gets an error instead
			p, err := e.open(c.Context(), openOptions{listen: peers, advertise: advertise, promptToUnlock: interactive})
			if err != nil {
				return e.withRunningAddress(c.Context(), err)
			}
			return e.serveUntilDone(c.Context(), p, listen, ready, gatewayOptions)
		},
	}
	c.Flags().StringVar(&listen, "listen", "127.0.0.1:0", "the address to serve on")
	c.Flags().StringVar(&peers, "peers", cluster.DefaultListen, "the address on which other devices of the site reach this one")
	addAdvertiseFlag(c, &advertise)
	gatewayOptions.addTo(c)
	c.Flags().StringVar(&ready, "ready", "", `file to write {"url","token","pid"} to once it can be used`)
	return c
}

// serveUntilDone serves p to browsers, commands and the gateway until ctx ends, and then closes p.
func (e *environment) serveUntilDone(
	ctx context.Context, p *program.Program, listen, ready string, gatewayOptions gatewayFlags,
) (err error) {
	defer closeInto(p.Close, &err)
	host, err := browser.Serve(browser.HostConfig{
		Address: listen, Handler: browser.Interface(p.Handler(), frontend.Assets()), Log: e.logger(),
	})
	if err != nil {
		return err
	}
	defer closeInto(host.Close, &err)
	control, err := browser.ServeControl(p.DataFolder(), browser.WithAddress(p.Handler(), host.URL()), e.logger())
	if err != nil {
		return err
	}
	defer closeInto(control.Close, &err)
	info := readyInfo{URL: host.Origin(), Token: host.Token(), PID: os.Getpid(), Address: p.Address()}
	if gatewayOptions.address != "" {
		served, failed := gatewayOptions.serve(p, e.logger())
		if failed != nil {
			return failed
		}
		defer closeInto(served.Close, &err)
		info.Gateway = served.Addresses()
	}
	if gatewayOptions.inventories != "" {
		stop, failed := gatewayOptions.watchInventories(ctx, p, e.logger())
		if failed != nil {
			return failed
		}
		defer closeInto(stop, &err)
	}
	if err := e.announceReady(info, host.URL(), ready); err != nil {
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
	return e.withBrowserHint(err, browser.RunningAddress(ctx, e.data))
}

// withBrowserHint wraps err with advice to open url, unless url is empty.
func (e *environment) withBrowserHint(err error, url string) error {
	if url == "" {
		return err
	}
	return fault.Wrap(
		err, fault.InUse, "command.openThere",
		"Holdfast is already running on this folder ("+e.data+"). Open "+url+" in a browser to see it.",
	)
}

// closeInto calls closeFunc and stores its error in err, unless err is already set. It is meant to be deferred.
func closeInto(closeFunc func() error, err *error) {
	if failed := closeFunc(); *err == nil {
		*err = failed
	}
}

// announceReady writes the ready file, if one is named, and prints the addresses of the interface, the peer port and the gateway.
func (e *environment) announceReady(info readyInfo, url, file string) error {
	if file != "" {
		raw, err := json.Marshal(info)
		if err != nil {
			return err
		}
		if err := diskfile.Replace(file, raw, 0o600); err != nil {
			return err
		}
	}
	return e.print(info, func(w io.Writer) {
		fmt.Fprintf(w, "Holdfast is ready: %s\n", url)
		if info.Address != "" {
			fmt.Fprintf(w, "Other devices reach it at %s.\n", info.Address)
		}
		for _, endpoint := range gatewayEndpoints {
			if address := info.Gateway[endpoint.name]; address != "" {
				fmt.Fprintln(w, endpoint.purpose, address)
			}
		}
		if address := info.Gateway[gateway.AlertsName]; address != "" {
			fmt.Fprintf(w, "Monitoring tools post to %sSOURCE\n", address)
			fmt.Fprintln(w, "Scripts with a token call", info.Gateway[gateway.ScriptsName])
			fmt.Fprintln(w, "The portal, once it is set up under Connections, is at", info.Gateway[gateway.PortalName])
		}
		fmt.Fprintln(w, "Press Ctrl+C to stop.")
	})
}

// nodeCommand builds "holdfast node", which runs a sync node without a window until it is interrupted. At the first start it creates a
// cluster or joins one.
func (e *environment) nodeCommand() *cobra.Command {
	var listen, clusterName, site, language, zone, invite, device, ready, console, keyFile string
	var advertise []string
	var gatewayOptions gatewayFlags
	var bootstrap, encrypt, berlin bool
	c := &cobra.Command{
		Use: "node", Short: "Run a sync node without a window", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			p, err := e.open(c.Context(), openOptions{listen: listen, advertise: advertise, role: program.Node})
			if err != nil {
				return err
			}
			createsCluster := bootstrap && p.Services() == nil
			recovery, err := createOrJoinCluster(
				c.Context(),
				p,
				bootstrap,
				api.SiteOptions{
					Name: clusterName, Code: site, Device: device, Encrypt: encrypt, Language: language, Zone: zone, BerlinCalendar: berlin,
				},
				api.JoinOptions{Invite: invite, Device: device, Encrypt: encrypt},
			)
			printRecoveryCode(e.Stderr, recovery) // a node's standard output is for scripts
			if err == nil && createsCluster {
				err = e.makeRecoveryKey(c.Context(), &client{http: &http.Client{Transport: inProcessTransport{p.Handler()}}}, keyFile)
			}
			if err != nil {
				return closeAfterError(p, err)
			}
			return e.serveUntilDone(c.Context(), p, console, ready, gatewayOptions)
		},
	}
	c.Flags().StringVar(&listen, "listen", cluster.DefaultListen, "the address for other devices")
	addAdvertiseFlag(c, &advertise)
	gatewayOptions.addTo(c)
	c.Flags().StringVar(&console, "console", "127.0.0.1:0", "the address on this computer for the interface and scripts")
	c.Flags().BoolVar(&bootstrap, "bootstrap", false, "start a new cluster with this node")
	c.Flags().StringVar(&clusterName, "cluster", "", "with --bootstrap: the cluster's name")
	c.Flags().StringVar(&site, "site", "", "with --bootstrap: the code of the node's site")
	addLanguageFlag(c, &language, "with --bootstrap: in which the cluster's configuration is written: en or de")
	addZoneFlags(c, &zone, &berlin, "with --bootstrap: ")
	c.Flags().StringVar(&invite, "join", "", "join the cluster of this invite")
	addDeviceNameFlag(c, &device)
	addEncryptFlag(c, &encrypt)
	addRecoveryKeyFileFlag(c, &keyFile)
	c.Flags().StringVar(&ready, "ready", "", `file to write {"url","token","pid","address"} to once it can be used`)
	return c
}

// addAdvertiseFlag defines --advertise, the addresses that peers are told to use instead of the listen address.
func addAdvertiseFlag(c *cobra.Command, into *[]string) {
	c.Flags().StringSliceVar(
		into, "advertise", nil, "host:port that others are told to reach this device at, in place of the address it listens on",
	)
}

// closeAfterError closes the program and returns err, with any error from closing added.
func closeAfterError(p *program.Program, err error) error {
	if failed := p.Close(); failed != nil {
		return fmt.Errorf("%w (and closing: %w)", err, failed)
	}
	return err
}

// createOrJoinCluster creates or joins a cluster, and returns the recovery code if the folder is encrypted. A node that already belongs
// to a cluster stays in it.
func createOrJoinCluster(
	ctx context.Context, p *program.Program, bootstrap bool, f api.SiteOptions, j api.JoinOptions,
) (recovery string, err error) {
	switch {
	case p.Services() != nil:
		return "", applyFlagsToExistingNode(ctx, p.Services().Sync, p.Services().Device.String(), j)
	case bootstrap:
		if err := requireFlags(map[string]string{"cluster": f.Name, "site": f.Code}); err != nil {
			return "", err
		}
		if f.Language != supportedLanguage(f.Language) {
			return "", usageError{fmt.Errorf("--language %s: a cluster begins in en or de", f.Language)}
		}
		return p.CreateSite(ctx, f)
	case j.Invite != "":
		return p.Join(ctx, j)
	}
	return "", usageError{
		fmt.Errorf(
			"there is no node in %s yet: begin with --bootstrap or --join INVITE, or name the folder of the node that you mean with --data",
			p.DataFolder(),
		),
	}
}

// applyFlagsToExistingNode refuses an invite to another cluster, and renames the device if a name was given.
func applyFlagsToExistingNode(ctx context.Context, sync api.Sync, device string, j api.JoinOptions) error {
	if j.Invite != "" {
		invite, err := enrol.ParseInvite(j.Invite)
		if err != nil {
			return err
		}
		if own := sync.Status().Cluster; own.ID != invite.Cluster.String() {
			return fault.Newf(
				fault.Conflict,
				"command.node",
				"This data folder belongs to a device of %s already, and the invite is for %s. Name an empty folder with --data to join; to go on in %s, leave --join out.",
				own.Name,
				invite.ClusterName,
				own.Name,
			)
		}
	}
	if j.Device == "" {
		return nil
	}
	return sync.Rename(ctx, device, j.Device)
}
