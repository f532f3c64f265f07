package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
	"holdfast/sync/bundle"
)

// bundleCommand builds "holdfast bundle", which groups the commands for offline bundles.
func (e *environment) bundleCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "bundle", Short: e.text(i18n.T("command.bundleShort", "Sync with unreachable devices through offline bundles")), Args: noArgs,
		Long: e.text(i18n.T(
			"command.bundleLong",
			"Sync with unreachable devices through offline bundles, for example on a USB drive.\nA bundle is signed by this device and encrypted so that only the devices of its organisation can read it. It is safe to import a bundle twice.",
		)),
		RunE: showHelp,
	}
	c.AddCommand(e.bundleExportCommand(), e.bundleImportCommand(), e.bundleInspectCommand(), e.bundleWaitingCommand())
	return c
}

type bundleFlags struct {
	request  operations.WriteBundleRequest
	partSize string
}

// bundleExportCommand builds "holdfast bundle export", which writes pending and committed edits into a bundle of one or more parts.
func (e *environment) bundleExportCommand() *cobra.Command {
	var flags bundleFlags
	c := &cobra.Command{
		Use: "export FILE", Short: e.text(i18n.T("command.bundleExportShort", "Export pending and committed edits to an offline bundle")),
		Args: oneArg,
		Long: e.text(i18n.T(
			"command.bundleExportLong",
			"Export all pending edits, whoever made them, and the committed edits that the recipients are not known to have.\nWith --part-size, the bundle may be split into FILE.001, FILE.002 and so on. If FILE is a folder, the bundle is named automatically.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			size, err := parseBytes(flags.partSize)
			if err != nil {
				return err
			}
			if size != 0 && size < bundle.PartBytesMin {
				return usageError{i18n.T("command.partSizeTooSmall", "--part-size must be at least 4MiB.")}
			}
			if !slices.Contains([]string{"lacking", "all", "none"}, flags.request.Commits) {
				return usageError{
					i18n.T(
						"command.invalidCommits", "--commits must be lacking, all or none, not “{{.value}}”.", "value",
						flags.request.Commits,
					),
				}
			}
			flags.request.PartBytes = size
			return e.withClient(c.Context(), func(conn *client) error { return e.exportBundle(c.Context(), conn, args[0], flags) })
		},
	}
	e.stringFlag(c, &flags.request.For, "for", i18n.T(
		"command.bundleForFlag", "name or ID of the receiving device; the bundle starts at that device's last known state",
	))
	c.Flags().StringVar(
		&flags.request.Commits, "commits", "lacking",
		e.text(i18n.T(
			"command.bundleCommitsFlag", "committed edits to include: lacking (those the recipients are not known to have), all or none",
		)),
	)
	e.boolFlag(c, &flags.request.NoFiles, "no-files", i18n.T("command.bundleNoFilesFlag", "leave out attachments"))
	e.stringFlag(c, &flags.partSize, "part-size", i18n.T(
		"command.bundlePartSizeFlag", "maximum size of each part, such as 32MB (default: one file of any size)",
	))
	return c
}

// parseBytes parses a size such as "32MB", "32MiB" or "700000". An empty text is zero.
func parseBytes(text string) (int64, error) {
	if text == "" {
		return 0, nil
	}
	units := []struct {
		name  string
		bytes int64
	}{
		{"kib", 1 << 10}, {"mib", 1 << 20}, {"gib", 1 << 30}, {"kb", 1e3}, {"mb", 1e6}, {"gb", 1e9}, {"k", 1e3}, {"m", 1e6}, {"g", 1e9},
		{"b", 1}, {"", 1},
	}
	lower := strings.ToLower(strings.TrimSpace(text))
	for _, unit := range units {
		digits, is := strings.CutSuffix(lower, unit.name)
		if !is {
			continue
		}
		n, err := strconv.ParseInt(strings.TrimSpace(digits), 10, 64)
		if err != nil || n <= 0 || n > (1<<62)/unit.bytes {
			break
		}
		return n * unit.bytes, nil
	}
	return 0, usageError{i18n.T("command.invalidSize", "“{{.value}}” is not a valid size. Enter a size such as 32MB.", "value", text)}
}

// exportResult is the JSON output of "bundle export".
type exportResult struct {
	operations.BundleWriteResult
	Paths []string `json:"paths"`
}

// exportBundle runs an export job and saves its parts at path, or under a generated name if path is a folder. It never overwrites a
// file.
func (e *environment) exportBundle(ctx context.Context, conn *client, path string, flags bundleFlags) error {
	if err := conn.resolveDevices(ctx, &flags.request.For); err != nil {
		return err
	}
	var j operations.BundleJob
	if err := conn.call(ctx, http.MethodPost, "/bundles", flags.request, &j); err != nil {
		return err
	}
	defer cancelBundleJob(conn, j.ID)
	j, err := e.waitForBundleJob(ctx, conn, j.ID)
	if err != nil {
		return err
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, "holdfast-"+time.Now().Format("2006-01-02-150405")+bundleExtension)
	}
	paths := make([]string, len(j.Written.Parts))
	for i := range paths {
		paths[i] = bundle.PartName(path, i+1, len(paths))
		if _, err := os.Lstat(paths[i]); err == nil {
			return fault.New(
				fault.Conflict, "command.bundle",
				i18n.T(
					"command.fileExists", "The file {{.path}} already exists. Choose another name or delete the file.", "path", paths[i],
				),
			)
		}
	}
	for i, target := range paths {
		if err := savePart(ctx, conn, j.ID, i+1, target); err != nil {
			return err
		}
	}
	return e.print(exportResult{*j.Written, paths}, func(w printer) { printExportResult(w, j.Written, paths, newSpaceLabels(ctx, conn)) })
}

// cancelBundleJob cancels a job, so that Holdfast deletes its copy of the parts. If the request fails, Holdfast deletes them later.
func cancelBundleJob(conn *client, id string) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = conn.call(ctx, http.MethodPost, "/bundles/jobs/"+id+"/cancel", nil, nil)
}

// waitForBundleJob polls a job until it has ended, and returns an error if the job failed or was cancelled. If ctx ends between polls, it
// cancels the job.
func (e *environment) waitForBundleJob(ctx context.Context, conn *client, id string) (operations.BundleJob, error) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		var j operations.BundleJob
		if err := conn.call(ctx, http.MethodGet, "/bundles/jobs/"+id, nil, &j); err != nil {
			return j, err
		}
		switch j.State {
		case "done":
			return j, nil
		case "failed":
			return j, fault.New(fault.Code(j.Problem.Code), j.Problem.Op, i18n.Verbatim(j.Problem.Detail))
		case "cancelled":
			return j, fault.New(
				fault.Unavailable, "command.bundle",
				i18n.T(
					"command.bundleCancelled",
					"The bundle operation was cancelled. Data imported so far is kept; nothing else was changed.",
				),
			)
		}
		select {
		case <-ctx.Done():
			cancelBundleJob(conn, id)
			return j, ctx.Err()
		case <-ticker.C:
		}
	}
}

// savePart downloads one part (numbered from 1) of the export job id into a new file at path. It flushes the file to disk, because people
// unplug USB drives early.
func savePart(ctx context.Context, conn *client, id string, number int, path string) error {
	response, err := conn.send(ctx, http.MethodGet, fmt.Sprintf("/bundles/jobs/%s/parts/%d", id, number), nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	if err == nil {
		_, err = io.Copy(file, response.Body)
		if err == nil {
			err = file.Sync()
		}
		if err = errors.Join(err, file.Close()); err != nil {
			err = errors.Join(err, os.Remove(path))
		}
	}
	return diskfile.Wrap(
		err,
		"command.bundle",
		i18n.T(
			"command.partNotWritten",
			"The part {{.path}} could not be written: the disk is full or access was denied. Choose another location or a smaller part size.",
			"path", path,
		),
	)
}

// bundleImportCommand builds "holdfast bundle import", which imports bundles or their parts in any order.
func (e *environment) bundleImportCommand() *cobra.Command {
	return &cobra.Command{
		Use: "import FILE…", Short: e.text(i18n.T("command.bundleImportShort", "Import offline bundles or their parts, in any order")),
		Args: atLeastOneArg,
		Long: e.text(i18n.T(
			"command.bundleImportLong",
			"Import offline bundles or their parts, in any order. FILE also matches FILE.001, FILE.002 and so on. For a folder, the bundles that were exported to it are imported.\nIf earlier parts are missing, later ones are kept until the rest is imported. A damaged part is rejected entirely; the other parts are kept.",
		)),
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			return e.readBundles(ctx, conn, args, false)
		}),
	}
}

// bundleInspectCommand builds "holdfast bundle inspect", which describes bundles without importing them. A device without a site prints
// only their unencrypted headers.
func (e *environment) bundleInspectCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "inspect FILE…",
		Short: e.text(i18n.T("command.bundleInspectShort", "Show the contents of an offline bundle without importing it")),
		Args:  atLeastOneArg,
		Long: e.text(i18n.T(
			"command.bundleInspectLong",
			"Show the contents of an offline bundle without importing it. Only devices of the organisation that it is encrypted for can see its author and contents.\nOther devices can only check that it is intact, and when and in which cluster it was created.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			if _, err := os.Stat(filepath.Join(e.data, "device", "membership.json")); errors.Is(err, fs.ErrNotExist) {
				return e.inspectHeaders(c.Context(), args)
			}
			return e.withClient(c.Context(), func(conn *client) error { return e.readBundles(c.Context(), conn, args, true) })
		},
	}
}

// bundleWaitingCommand builds "holdfast bundle waiting", which lists the bundles that lack parts, or discards one with --forget.
func (e *environment) bundleWaitingCommand() *cobra.Command {
	var forget string
	c := &cobra.Command{
		Use: "waiting", Short: e.text(i18n.T("command.bundleWaitingShort", "List or discard incomplete offline bundles")), Args: noArgs,
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			method, path := http.MethodGet, "/bundles/waiting"
			if forget != "" {
				method, path = http.MethodPost, "/bundles/waiting/"+forget+"/forget"
			}
			var waiting api.IncompleteBundles
			if err := conn.call(ctx, method, path, nil, &waiting); err != nil {
				return err
			}
			return e.printInZone(ctx, conn, waiting, func(w printer, zone *time.Location) {
				for i := range waiting.Bundles {
					info := &waiting.Bundles[i]
					w.println(i18n.T(
						"command.incompleteBundle", "{{.bundle}} from {{.origin}}: missing {{.missing}} of {{.parts}}", "bundle",
						info.Bundle, "origin", describeOrigin(info, zone), "missing", bundle.FormatPartNumbers(info.Missing), "parts",
						info.Parts,
					))
				}
				if len(waiting.Bundles) == 0 {
					w.println(i18n.T("command.noIncompleteBundles", "There are no incomplete bundles."))
				}
			})
		}),
	}
	e.stringFlag(c, &forget, "forget", i18n.T("command.bundleForgetFlag", "ID of an incomplete bundle whose parts to discard"))
	return c
}
