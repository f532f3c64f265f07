package command

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/device/hostinventory"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

type inventoryFlags struct {
	output, gateway, authority string
	local, dryRun              bool
}

// inventoryCommand builds "holdfast inventory", which reports the computer that it runs on.
func inventoryCommand(e *environment) *cobra.Command {
	var flags inventoryFlags
	c := &cobra.Command{
		Use:   "inventory",
		Short: e.text(i18n.T("command.inventoryShort", "Report this computer's hardware and software, by default to standard output")),
		Args:  noArgs,
		RunE:  func(c *cobra.Command, _ []string) error { return reportInventory(c.Context(), e, flags) },
	}
	c.Flags().StringVarP(&flags.output, "output", "o", "", e.text(i18n.T(
		"command.inventoryOutputFlag", "write the inventory to this file, or into this folder under the computer's name",
	)))
	e.boolFlag(c, &flags.local, "import", i18n.T("command.inventoryImportFlag", "import the inventory into the site on this device"))
	e.boolFlag(c, &flags.dryRun, "dry-run", i18n.T("command.dryRunFlag", "preview the import without changing anything"))
	e.stringFlag(c, &flags.gateway, "gateway", i18n.T(
		"command.inventoryGatewayFlag", "send the inventory to this URL, which a node prints for inventory agents",
	))
	e.stringFlag(c, &flags.authority, "ca", i18n.T(
		"command.inventoryAuthorityFlag", "PEM file with the certificate to trust for the gateway (default: the system's certificates)",
	))
	return c
}

// reportInventory collects the inventory and delivers it to each destination that the flags name.
func reportInventory(ctx context.Context, e *environment, flags inventoryFlags) (err error) {
	if flags.dryRun && (!flags.local || flags.gateway != "" || flags.output != "") {
		return usageError{i18n.T("command.inventoryDryRun", "Use --dry-run with --import, and without --gateway and --output.")}
	}
	var gateway *hostinventory.Gateway
	if flags.gateway != "" {
		if gateway, err = hostinventory.NewGateway(flags.gateway, flags.authority); err != nil {
			return err
		}
	}
	document, err := hostinventory.Collect(ctx, e.Version, time.Now())
	if err != nil {
		return err
	}
	if flags.output == "-" || flags.output == "" && gateway == nil && !flags.local {
		_, err = e.Stdout.Write(document)
	} else if flags.output != "" {
		var path string
		if path, err = saveInventory(flags.output, document); err == nil && !e.asJSON {
			e.stdout().println(i18n.T("command.fileWritten", "Wrote {{.path}}.", "path", path))
		}
	}
	if err == nil && flags.local {
		err = importInventory(ctx, e, document, flags.dryRun)
	}
	if err != nil || gateway == nil {
		return err
	}
	if err = gateway.Send(ctx, document); err == nil && !e.asJSON && flags.output != "-" {
		e.stdout().println(i18n.T("command.inventorySent", "Sent the inventory to {{.host}}.", "host", gateway.Host()))
	}
	return err
}

// saveInventory writes the inventory to a file or into a folder, and returns the file's path. Others may read it, because a node that
// watches the folder runs under another account.
func saveInventory(path string, document []byte) (string, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		name, _ := os.Hostname() // collecting has already succeeded with it
		path = filepath.Join(path, name+".json")
	}
	if err := os.WriteFile(path, document, 0o644); err != nil {
		return "", diskfile.Wrap(
			err, "command.inventory",
			i18n.T("command.unwritableFile", "The file {{.path}} cannot be written.", "path", path),
		)
	}
	return path, nil
}

// importInventory imports the inventory as "holdfast import" would.
func importInventory(ctx context.Context, e *environment, document []byte, dryRun bool) error {
	folder, err := os.MkdirTemp("", "holdfast-inventory")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	path, err := saveInventory(folder, document)
	if err != nil {
		return err
	}
	flags := importFlags{as: imports.ImportAuto, dryRun: dryRun}
	return e.withClient(ctx, func(conn *client) error { return e.importFile(ctx, conn, path, flags) })
}
