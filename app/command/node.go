package command

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/node/cluster"
	"holdfast/app/node/daemon"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// nodeOptions holds the flags of "holdfast node".
type nodeOptions struct {
	serveOptions
	settings, listen string
	advertise        []string
	noMDNS           bool

	// The rest concerns the first start.
	bootstrap                 bool
	site                      site.SiteOptions
	invite, joinFile, keyFile string
	markerFile                string
	inviteFiles               []string
}

// nodeCommand builds "holdfast node", which runs a sync node without a window until it is interrupted. At the first start it creates a
// cluster or joins one.
func (e *environment) nodeCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "node", Short: e.text(i18n.T("command.nodeShort", "Run a sync node without a window")), Args: noArgs,
		Long: e.text(i18n.T(
			"daemon.nodeLong",
			"Run a sync node without a window.\nEach flag can also be set by a variable, such as HOLDFAST_NODE_LISTEN for --listen, or in the file that --settings names. A flag overrides a variable, which overrides the file.",
		)),
	}
	o := addNodeFlags(e, c)
	c.RunE = func(c *cobra.Command, _ []string) error {
		if err := applyNodeSettings(e, c.Flags(), o); err != nil {
			return err
		}
		return runNode(c.Context(), e, o)
	}
	return c
}

// addNodeFlags defines the flags of a node, each of which is also a setting.
func addNodeFlags(e *environment, c *cobra.Command) *nodeOptions {
	o := &nodeOptions{}
	c.Flags().StringVar(
		&o.listen, "listen", cluster.DefaultListen,
		e.text(i18n.T("command.peerAddressFlag", "address on which to listen for other devices")),
	)
	addAdvertiseFlag(e, c, &o.advertise)
	addNoMDNSFlag(e, c, &o.noMDNS)
	addGatewayFlags(e, c, &o.gateway)
	addGatewayURLFlag(e, c, &o.gateway)
	c.Flags().StringVar(
		&o.console, "console", "127.0.0.1:0", e.text(i18n.T("command.consoleFlag", "local address for the interface and scripts")),
	)
	e.boolFlag(c, &o.bootstrap, "bootstrap", i18n.T("command.bootstrapFlag", "create a new cluster with this node"))
	e.stringFlag(c, &o.site.Name, "cluster", i18n.T("command.nodeClusterFlag", "with --bootstrap: cluster name"))
	e.stringFlag(c, &o.site.Code, "site", i18n.T("command.nodeSiteFlag", "with --bootstrap: site code of the node"))
	addLanguageFlag(
		e, c, &o.site.Language,
		i18n.T(
			"command.nodeLanguageFlag", "with --bootstrap: language of the cluster's configuration: {{.languages}}", "languages",
			languageChoices(),
		),
	)
	addZoneFlag(e, c, &o.site.Zone)
	addCurrencyFlag(e, c, &o.site.Currency)
	addModulesFlag(e, c, &o.site.Modules)
	e.stringFlag(c, &o.invite, "join", i18n.T("command.nodeJoinFlag", "invitation with which to join a cluster"))
	addDeviceNameFlag(e, c, &o.site.Device)
	addEncryptFlag(e, c, &o.site.Encrypt)
	addRecoveryKeyFileFlag(e, c, &o.keyFile)
	e.stringFlag(c, &o.ready, "ready", i18n.T(
		"command.readyFlag", "JSON file to write once Holdfast is ready, with the keys {{.keys}}", "keys", "url, token, pid, address",
	))
	e.stringFlag(c, &o.settings, "settings", i18n.T("daemon.settingsFlag", "YAML file with values for the other flags"))
	e.boolFlag(c, &o.unattended, daemon.UnattendedFlag, i18n.T(
		"daemon.unattendedFlag", "run as a service: use its data folder by default, and keep secrets out of the output",
	))
	e.stringFlag(c, &o.joinFile, "join-file", i18n.T(
		"daemon.joinFileFlag", "file with the invitation with which to join a cluster; a new node waits until it exists",
	))
	e.listFlag(c, &o.inviteFiles, "invite-files", i18n.T(
		"daemon.inviteFilesFlag", "with --bootstrap: files to create, each with an invitation for one more node",
	))
	e.stringFlag(c, &o.markerFile, "marker-file", i18n.T(
		"daemon.markerFileFlag", "with --bootstrap: file outside the data folder that records that the cluster exists",
	))
	return o
}

// runNode opens the data folder, enters a cluster if necessary, and serves until ctx ends.
func runNode(ctx context.Context, e *environment, o *nodeOptions) (err error) {
	if o.unattended {
		if err := checkUnattendedStart(e, o); err != nil {
			return err
		}
	}
	// Root may start the service's node by hand, as the runbooks do. Unreadable settings leave the default folder to compare with.
	service, _ := loadSettings(serviceSettingsFile(e))
	if folder := cmp.Or(settingValue(service, "data"), e.Service.Data); folder != "" && isSameFolder(e.data, folder) {
		if e.asServiceUser, err = daemon.BecomeOwner(folder); err != nil {
			return err
		}
	}
	if o.unattended && o.bootstrap && !hasSite(e.data) {
		if err := checkMarkerWritable(clusterMarkers(e, o)); err != nil {
			return err
		}
	}
	p, err := e.open(ctx, openOptions{
		listen: o.listen, advertise: o.advertise, noMDNS: o.noMDNS, role: program.Node, gatewayURL: o.gateway.url,
	})
	if err != nil {
		return err
	}
	switch services := p.Services(); {
	case services != nil:
		err = applyFlagsToExistingNode(ctx, p.Parts().Cluster, services.Device.String(), o)
	case o.bootstrap && o.unattended:
		err = createClusterUnattended(ctx, e, p, o)
	case o.bootstrap:
		err = createCluster(ctx, e, p, o)
	default:
		err = joinCluster(ctx, e, p, o)
	}
	if err != nil {
		return closeAfterError(p, err)
	}
	if o.bootstrap { // at every start, because the cluster may be older than its markers
		if err := writeClusterMarkers(clusterMarkers(e, o)); err != nil {
			e.logger().Warn("the cluster could not be recorded outside the data folder; remove the setting bootstrap", "error", err)
		}
	}
	return e.serveUntilDone(ctx, p, o.serveOptions)
}

// closeAfterError closes the program and returns err, with any error from closing added.
func closeAfterError(p *program.Program, err error) error {
	if failed := p.Close(); failed != nil {
		return fmt.Errorf("%w (and closing: %w)", err, failed)
	}
	return err
}

// checkBootstrap checks the flags that describe a new cluster, and that no file of an earlier one exists, including those in more.
func checkBootstrap(e *environment, o *nodeOptions, more ...string) error {
	if err := requireFlags(map[string]string{"cluster": o.site.Name, "site": o.site.Code}); err != nil {
		return err
	}
	if !slices.Contains(languageTags(), o.site.Language) {
		return usageError{i18n.T(
			"command.unsupportedLanguage", "--language must be {{.languages}}, not “{{.value}}”.", "value", o.site.Language, "languages",
			languageChoices(),
		)}
	}
	return checkNoEarlierCluster(slices.Concat(clusterMarkers(e, o), o.inviteFiles, more)...)
}

// createCluster creates a cluster, its recovery key and the requested invitations. An unattended node stores the recovery key and code
// for "holdfast service secrets" instead of printing them.
func createCluster(ctx context.Context, e *environment, p *program.Program, o *nodeOptions) error {
	if err := checkBootstrap(e, o); err != nil {
		return err
	}
	o.site.Keep = o.unattended
	code, err := p.CreateSite(ctx, o.site)
	if !o.unattended {
		printRecoveryCode(e.stderr(), code) // a node's standard output is for scripts
	}
	if err != nil {
		return err
	}
	conn := e.newClient(inProcessTransport{p.Handler()}, nil)
	if !o.unattended || o.keyFile != "" {
		if err := e.makeRecoveryKey(ctx, conn, o.keyFile); err != nil {
			return err
		}
	}
	return writeInvitations(ctx, conn, o.inviteFiles)
}

// joinCluster joins the cluster of the invitation.
func joinCluster(ctx context.Context, e *environment, p *program.Program, o *nodeOptions) (err error) {
	if o.invite == "" && o.joinFile == "" {
		return usageError{
			i18n.T(
				"command.noNode",
				"There is no node in {{.folder}} yet. Create one with --bootstrap or --join INVITE, or specify an existing node's folder with --data.",
				"folder", p.DataFolder(),
			),
		}
	}
	if o.invite == "" {
		if o.invite, err = awaitInvitation(ctx, e.stderr(), o.joinFile); err != nil {
			return err
		}
	}
	code, err := p.Join(ctx, api.JoinOptions{Invite: o.invite, Device: o.site.Device, Encrypt: o.site.Encrypt, Keep: o.unattended})
	if !o.unattended {
		printRecoveryCode(e.stderr(), code)
	}
	return err
}

// applyFlagsToExistingNode refuses an invite to another cluster, and renames this node, whose id is device, if --device is set. An
// unattended node keeps its name, because each restart would otherwise undo a renaming by an administrator.
func applyFlagsToExistingNode(ctx context.Context, sync operations.Cluster, device string, o *nodeOptions) error {
	if o.invite != "" {
		invite, err := enrol.ParseInvite(o.invite)
		if err != nil {
			return err
		}
		if own := sync.Status().Cluster; own.ID != invite.Cluster.String() {
			return fault.New(
				fault.Conflict,
				"command.node",
				i18n.T(
					"command.otherCluster",
					"This data folder already belongs to {{.cluster}}, but the invitation is for {{.other}}. To join, specify an empty folder with --data. To stay in {{.cluster}}, omit --join.",
					"cluster", own.Name, "other", invite.ClusterName,
				),
			)
		}
	}
	if o.site.Device == "" || o.unattended {
		return nil
	}
	return sync.Rename(ctx, device, o.site.Device)
}
