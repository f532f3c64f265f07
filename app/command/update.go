package command

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/selfupdate"
	updateservice "holdfast/backend/itsm/update/service"
)

const opUpdate = "command.update"

// updateCommand builds "holdfast update", which lists the software updates, and its subcommands.
func updateCommand(e *environment) *cobra.Command {
	c := &cobra.Command{
		Use: "update", Args: noArgs, Short: e.text(i18n.T("update.commandShort", "List, add and install signed updates of Holdfast")),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			return printResponse(ctx, e, conn, http.MethodGet, "/updates", nil, writeUpdates)
		}),
	}
	c.AddCommand(
		installUpdateCommand(e), revertUpdateCommand(e), updateKeysCommand(e), updateManifestCommand(e), addUpdateCommand(e),
		withdrawUpdateCommand(e),
	)
	return c
}

// writeUpdates prints this device's version, and each update with its status.
func writeUpdates(w printer, list updateservice.SoftwareUpdates) {
	w.println(i18n.T(
		"update.running", "This device runs Holdfast {{.version}} ({{.target}}).", "version", list.Version, "target", list.Target,
	))
	if list.RestartNeeded {
		w.println(i18n.T("update.restartNeeded", "Another version has been installed. Restart Holdfast to use it."))
	}
	if !list.KeysError.IsZero() {
		w.println(list.KeysError)
	} else if len(list.Keys) == 0 {
		w.println(noTrustedKeys())
	}
	if len(list.Updates) == 0 {
		w.println(i18n.T("update.none", "No updates have been added."))
	}
	for _, u := range list.Updates {
		w.printIndented(withSubject(u.Version, u.Message))
	}
	next := slices.IndexFunc(list.Updates, isInstallable)
	switch {
	case list.RestartNeeded || next < 0:
	case list.Updates[next].Status == update.Available:
		w.println(i18n.T(
			"update.downloadHint", "To download the package, run “holdfast update install”. Run it again once the package has arrived.",
		))
	case list.Updates[next].Status == updateservice.Ready:
		w.println(i18n.T("update.installHint", "To install the update, run “holdfast update install”."))
	}
}

// findUpdates returns the updates with a version, or all of them if version is empty, the highest first. It fails if there are none.
func findUpdates(ctx context.Context, conn *client, version string) ([]updateservice.SoftwareUpdate, error) {
	var list updateservice.SoftwareUpdates
	if err := conn.call(ctx, http.MethodGet, "/updates", nil, &list); err != nil {
		return nil, err
	}
	found := slices.DeleteFunc(list.Updates, func(u updateservice.SoftwareUpdate) bool { return version != "" && u.Version != version })
	if len(found) == 0 {
		return nil, fault.New(fault.NotFound, opUpdate, i18n.T(
			"update.notFound", "No matching update has reached this device. “holdfast update” lists those that have.",
		))
	}
	return found, nil
}

// installUpdateCommand builds "holdfast update install".
func installUpdateCommand(e *environment) *cobra.Command {
	var version string
	var anyway bool
	c := &cobra.Command{
		Use: "install", Args: noArgs,
		Short: e.text(i18n.T("update.installShort", "Verify an update and install it, or save its package for you to install")),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			found, err := findUpdates(ctx, conn, version)
			if err != nil {
				return err
			}
			// If none can be installed, the refusal of the highest says why.
			chosen := found[max(0, slices.IndexFunc(found, func(u updateservice.SoftwareUpdate) bool {
				return isInstallable(u) || anyway && u.Status == updateservice.Waiting
			}))]
			path := fmt.Sprintf("/updates/%s/install?anyway=%t", chosen.ID, anyway)
			var result selfupdate.Result
			if err := conn.call(ctx, http.MethodPost, path, nil, &result); err != nil {
				return errorAbout(chosen.Version, err)
			}
			return printUpdateResult(e, result)
		}),
	}
	e.stringFlag(c, &version, "version", i18n.T("update.installVersionFlag", "version to install instead of the highest"))
	e.boolFlag(c, &anyway, "anyway", i18n.T("update.anywayFlag", "install even if a sync node runs an older version"))
	return c
}

func isInstallable(u updateservice.SoftwareUpdate) bool {
	return u.Status == updateservice.Ready || u.Status == updateservice.Downloading || u.Status == update.Available
}

// revertUpdateCommand builds "holdfast update revert". It does not open the data folder, which would upgrade it again after a rollback.
func revertUpdateCommand(e *environment) *cobra.Command {
	return &cobra.Command{
		Use: "revert", Args: noArgs,
		Short: e.text(i18n.T("update.revertShort", "Restore the program from before the last update, and keep the data as it is")),
		RunE: func(c *cobra.Command, _ []string) error {
			installer := selfupdate.Installer{Installation: selfupdate.Running()}
			result, err := installer.Revert(c.Context())
			if err != nil {
				return err
			}
			return printUpdateResult(e, result)
		},
	}
}

func printUpdateResult(e *environment, result selfupdate.Result) error {
	return e.print(result, func(w printer) {
		w.println(result.Message)
		if result.Command != "" {
			fmt.Fprintln(w, "  "+result.Command)
		}
	})
}

// errorAbout names the file or version that an error concerns.
func errorAbout(subject string, err error) error {
	return fault.Wrap(err, fault.CodeOf(err), opUpdate, withSubject(subject, fault.MessageOf(err)))
}
