package command

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/desktop/browser"
	"holdfast/app/node/daemon"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/web"
)

// serviceCommand builds "holdfast service", whose subcommands manage the node that runs as a service on this computer.
func serviceCommand(e *environment) *cobra.Command {
	c := &cobra.Command{
		Use: "service", Short: e.text(i18n.T("daemon.short", "Manage the node that runs as a service on this computer")), Args: noArgs,
		RunE: showHelp,
	}
	c.AddCommand(
		serviceInstallCommand(e), serviceUninstallCommand(e), serviceCheckCommand(e), serviceStatusCommand(e), serviceSecretsCommand(e),
	)
	return c
}

func serviceInstallCommand(e *environment) *cobra.Command {
	return &cobra.Command{
		Use: "install", Args: noArgs,
		Short: e.text(i18n.T("daemon.installShort", "Install the Windows service, or upgrade it to this version")),
		RunE: func(c *cobra.Command, _ []string) error {
			restarted, err := daemon.Install(c.Context())
			if err != nil {
				return err
			}
			message := i18n.T(
				"daemon.installed", "The service is installed. Edit {{.path}}, then run “net start Holdfast”.", "path", e.Service.Settings,
			)
			if restarted {
				message = i18n.T("daemon.restarted", "The service was restarted with Holdfast {{.version}}.", "version", e.Version)
			}
			return e.print(map[string]any{"settings": e.Service.Settings, "restarted": restarted}, func(w printer) { w.println(message) })
		},
	}
}

func serviceUninstallCommand(e *environment) *cobra.Command {
	return &cobra.Command{
		Use: "uninstall", Args: noArgs,
		Short: e.text(i18n.T("daemon.uninstallShort", "Remove the Windows service, and keep its settings and data")),
		RunE: func(c *cobra.Command, _ []string) error {
			if err := daemon.Uninstall(c.Context()); err != nil {
				return err
			}
			return e.print(map[string]string{"settings": e.Service.Settings}, func(w printer) {
				w.println(i18n.T("daemon.uninstalled", "The service is removed. Its settings and data were kept."))
			})
		},
	}
}

// serviceCheckCommand builds "holdfast service check", which reads the settings as the next start will, without opening the data folder.
func serviceCheckCommand(e *environment) *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "check", Short: e.text(i18n.T("daemon.checkShort", "Check the service's settings without starting it")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			node := &cobra.Command{}
			o := addNodeFlags(e, node)
			node.Flags().AddFlagSet(c.InheritedFlags())
			o.settings, o.unattended = cmp.Or(file, serviceSettingsFile(e)), true
			if err := applyNodeSettings(e, node.Flags(), o); err != nil {
				return err
			}
			if err := checkUnattendedStart(e, o); err != nil {
				return err
			}
			return e.print(map[string]string{"settings": o.settings, "data": e.data}, func(w printer) {
				w.println(i18n.T("daemon.checked", "The settings are valid. The data folder is {{.folder}}.", "folder", e.data))
			})
		},
	}
	e.stringFlag(c, &file, "settings", i18n.T("daemon.checkFlag", "settings file to check instead of the service's"))
	return c
}

// readyInfoPath is where the control socket serves the readyInfo. It is not part of the API, so no other listener serves it.
const readyInfoPath = "/control/ready"

// withReadyInfo adds the route through which a command learns the addresses of the running program.
func withReadyInfo(commands http.Handler, info readyInfo) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != web.Base+readyInfoPath {
			commands.ServeHTTP(w, r)
			return
		}
		// A failure means that the client has disconnected.
		_ = json.NewEncoder(w).Encode(info)
	})
}

// serviceStatusCommand builds "holdfast service status". It never opens the data folder, so a container's health check cannot take the
// folder's lock from a node that is starting.
func serviceStatusCommand(e *environment) *cobra.Command {
	var urls bool
	c := &cobra.Command{
		Use: "status", Short: e.text(i18n.T("daemon.statusShort", "Check that the service is running")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			transport, running := browser.DialControl(c.Context(), e.data)
			if !running {
				return fault.New(fault.Unavailable, "command.service", i18n.T(
					"daemon.notRunning", "No node is running on {{.folder}}. Start the service, or read its log.", "folder", e.data,
				))
			}
			var info readyInfo
			if err := e.newClient(transport, nil).call(c.Context(), http.MethodGet, readyInfoPath, nil, &info); err != nil {
				return err
			}
			if urls {
				return e.print(info, func(w printer) { printAddresses(w, info, browser.RunningAddress(c.Context(), e.data)) })
			}
			return e.print(map[string]any{"pid": info.PID, "address": info.Address}, func(w printer) { w.println(readyAt(info.Address)) })
		},
	}
	e.boolFlag(c, &urls, "urls", i18n.T(
		"daemon.urlsFlag", "also show the URLs of the interface and the gateway, which contain access tokens",
	))
	return c
}

// serviceSecretsCommand builds "holdfast service secrets", which shows or deletes what an unattended first start could not show.
func serviceSecretsCommand(e *environment) *cobra.Command {
	var confirm bool
	c := &cobra.Command{
		Use: "secrets", Args: noArgs,
		Short: e.text(i18n.T("daemon.secretsShort", "Show the recovery key and code that the service created at its first start")),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			if confirm {
				if err := conn.call(ctx, http.MethodPost, "/setup/secrets/written", nil, nil); err != nil {
					return err
				}
			}
			return printResponse(ctx, e, conn, http.MethodGet, "/setup/secrets", nil, func(w printer, secrets api.Secrets) {
				if confirm && secrets == (api.Secrets{}) {
					w.println(i18n.T(
						"daemon.secretsDeleted", "The recovery key and code are no longer stored on this node. Keep your copy safe.",
					))
					return
				}
				printStoredSecrets(w, secrets)
			})
		}),
	}
	e.boolFlag(c, &confirm, "delete", i18n.T("daemon.deleteFlag", "delete them from this node, once you have written them down"))
	return c
}

func printStoredSecrets(w printer, secrets api.Secrets) {
	if secrets == (api.Secrets{}) {
		w.println(i18n.T(
			"daemon.noSecrets", "No recovery key or code is stored on this node. To replace a lost key, run “holdfast recovery-key”.",
		))
		return
	}
	if secrets.RecoveryKey != "" {
		w.println(i18n.T("daemon.recoveryKey", "Recovery key of the cluster: {{.key}}", "key", secrets.RecoveryKey))
	}
	if secrets.RecoveryCode != "" {
		w.println(i18n.T("daemon.recoveryCode", "Recovery code of this encrypted data folder: {{.code}}", "code", secrets.RecoveryCode))
	}
	w.println(i18n.T(
		"daemon.writeDown", "Write this down and keep it in a safe place, away from the nodes. Then run “holdfast service secrets --delete”.",
	))
}
