package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/node/cluster"
	"holdfast/app/node/recovery"
	"holdfast/app/program"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
)

// recoveryKeyVariable is the environment variable for the recovery key, because other users of the computer can read command lines.
const recoveryKeyVariable = "HOLDFAST_RECOVERY_KEY"

// recoverCommand builds "holdfast recover", which makes this device the first node of a new generation after the Raft cluster has lost
// its quorum permanently.
func (e *environment) recoverCommand() *cobra.Command {
	var key string
	var incomplete, anyway bool
	var numberGap uint32
	c := &cobra.Command{
		Use: "recover",
		Short: e.text(i18n.T(
			"command.recoverShort", "Recover the cluster on this device after permanently losing a majority of its nodes",
		)),
		Args: noArgs,
		Long: e.text(i18n.T(
			"command.recoverLong",
			"Recover the cluster on this device after permanently losing a majority of its nodes.\n\nThis device becomes the first node of a new generation, with all its data. Former nodes that come back are no longer members.\nNewer data on them and on other devices is added when they sync. Quit Holdfast on this data folder first.",
		)),
		RunE: func(c *cobra.Command, _ []string) error {
			if !hasSite(e.data) {
				return noSiteError(e.data)
			}
			text, err := readRecoveryKey(key)
			if err != nil {
				return err
			}
			done, err := recovery.Recover(
				c.Context(),
				program.ForRecovery(program.Config{Data: e.data, Version: e.Version, Keys: e.keys(), Log: e.logger()}),
				recovery.RecoverOptions{Key: text, Incomplete: incomplete, Anyway: anyway, NumberGap: &numberGap},
			)
			if err != nil {
				return explainMissingKey(err, text)
			}
			return e.print(done, func(w printer) { printRecovered(w, &done, numberGap) })
		},
	}
	e.stringFlag(c, &key, "recovery-key", i18n.T(
		"command.recoverKeyFlag", "the cluster's recovery key, or a file that contains it (or set {{.variable}})",
		"variable", recoveryKeyVariable,
	))
	e.boolFlag(c, &incomplete, "incomplete", i18n.T(
		"command.incompleteFlag",
		"continue even if this folder was damaged or lacks restricted records, so that other devices may have more",
	))
	addAnywayFlag(e, c, &anyway)
	addNumberGapFlag(e, c, &numberGap)
	return c
}

// addNumberGapFlag defines --number-gap, which keeps a recovered cluster from issuing the lost cluster's numbers again.
func addNumberGapFlag(e *environment, c *cobra.Command, gap *uint32) {
	c.Flags().Uint32Var(gap, "number-gap", cluster.DefaultNumberGap, e.text(i18n.T(
		"command.numberGapFlag", "how many numbers to skip for each record type and site, because the lost nodes may have issued them",
	)))
}

// addAnywayFlag defines --anyway, which lets a recovery continue although other nodes answer.
func addAnywayFlag(e *environment, c *cobra.Command, anyway *bool) {
	e.boolFlag(c, anyway, "anyway", i18n.T(
		"command.anywayFlag", "continue even if other nodes respond; they step down as soon as they connect to this one",
	))
}

// rejoinCommand builds "holdfast rejoin", with which a damaged or left-behind node hands over its edits, sets its data aside and joins
// as a new device.
func (e *environment) rejoinCommand() *cobra.Command {
	var listen string
	var advertise []string
	c := &cobra.Command{
		Use:   "rejoin INVITE",
		Short: e.text(i18n.T("command.rejoinShort", "Rejoin a node that was left out of a recovery or whose data is damaged")),
		Args:  oneArg,
		Long: e.text(i18n.T(
			"command.rejoinLong",
			"Rejoin a node that was left out of a recovery or whose data is damaged.\n\nThe command waits until a node of the cluster has all data that only this node had. Until then, Ctrl+C cancels without changing anything.\nThe old data is then moved to a subfolder of the data folder, and the node joins as a new device.\nQuit Holdfast on this data folder first. If the command is interrupted, run it again, with a new invitation if the first one was used.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			if !hasSite(e.data) {
				return noSiteError(e.data)
			}
			config := program.Config{
				Data: e.data, Version: e.Version, Listen: listen, Advertise: advertise, Keys: e.keys(), Log: e.quietLogger(),
			}
			done, err := recovery.Rejoin(c.Context(), program.ForRecovery(config), args[0], e.stderr().println)
			if err != nil {
				return err
			}
			return e.print(done, func(w printer) {
				w.println(i18n.T(
					"command.rejoined",
					"This device has rejoined {{.cluster}} as a new node in generation {{.generation}}. Start the node on this folder now.",
					"cluster", done.Cluster, "generation", done.Generation,
				))
				w.println(i18n.T(
					"command.rejoinedOldData",
					"Its previous data is in {{.folder}}. Delete that folder once you are sure that you no longer need it.", "folder",
					done.Aside,
				))
				printRecoveryCode(w, done.Recovery)
			})
		},
	}
	c.Flags().StringVar(
		&listen, "listen", cluster.DefaultListen,
		e.text(i18n.T(
			"command.rejoinListenFlag", "address on which to listen for other devices; if omitted, the node keeps its previous address",
		)),
	)
	addAdvertiseFlag(e, c, &advertise)
	return c
}

// readRecoveryKey resolves --recovery-key, which is a file name or the key itself. Without the flag it reads the environment.
func readRecoveryKey(keyOrPath string) (string, error) {
	if keyOrPath == "" {
		return os.Getenv(recoveryKeyVariable), nil
	}
	raw, err := os.ReadFile(keyOrPath)
	if errors.Is(err, fs.ErrNotExist) && strings.ContainsAny(keyOrPath, `/\.`) {
		return "", fault.New(
			fault.NotFound, "command.recover",
			i18n.T(
				"command.keyFileNotFound", "The recovery key file {{.path}} does not exist. Correct the name, or enter the key itself.",
				"path", keyOrPath,
			),
		)
	}
	// The service's user may be unable to look into root's working directory, where a key is first tried as a file name.
	_, folderErr := os.Stat(".")
	if errors.Is(err, fs.ErrNotExist) || err != nil && folderErr != nil && !strings.ContainsAny(keyOrPath, `/\.`) {
		return keyOrPath, nil
	}
	if err != nil {
		return "", fault.Wrap(
			err, diskfile.Code(err), "command.recover",
			i18n.T("command.keyFileUnreadable", "The file {{.path}} could not be read. Give this user read access.", "path", keyOrPath),
		)
	}
	return strings.TrimSpace(string(raw)), nil
}

// explainMissingKey replaces the error for a mistyped recovery key if no key was given at all.
func explainMissingKey(err error, key string) error {
	if key != "" || !fault.Is(err, enrol.NotARecoveryKey) {
		return err
	}
	return fault.New(enrol.NotARecoveryKey, "command.recover", i18n.T(
		"command.keyMissing",
		"No recovery key was given. Add --recovery-key with the key or a file that contains it, or set {{.variable}}.", "variable",
		recoveryKeyVariable,
	))
}

// printRecovered prints the new generation, each space's commit and digest, the pending edits and former nodes, and what to do next.
func printRecovered(w printer, done *recovery.Recovered, numberGap uint32) {
	w.println(i18n.T(
		"command.recovered", "{{.cluster}} was recovered on this device, in generation {{.generation}}.\n", "cluster", done.Cluster,
		"generation", done.Generation,
	))
	table := w.table(
		i18n.T("command.columnSpace", "Space"),
		i18n.T("command.columnCommit", "Commit"),
		i18n.T("command.columnDigest", "Digest"),
	)
	for _, s := range done.Spaces {
		fmt.Fprintf(table, "%s\t%d\t%.16s\n", w.text(site.SpaceLabel(record.Space(s.Space), s.Team)), s.Commit, s.Digest)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	fmt.Fprintln(w)
	if done.Pending > 0 {
		w.println(i18n.N(
			"command.recoveredPending", done.Pending, "{{.count}} pending edit will be committed at the next start.",
			"{{.count}} pending edits will be committed at the next start.",
		))
	}
	if done.Former > 0 {
		w.println(i18n.N(
			"command.recoveredFormerNodes", done.Former,
			"{{.count}} former node is no longer a member. If it comes back, it hands over any data that only it has.",
			"{{.count}} former nodes are no longer members. If they come back, they hand over any data that only they have.",
		))
	}
	if numberGap > 0 {
		w.println(i18n.T(
			"command.recoveredNumberGap",
			"Numbering skips ahead by {{.gap}} for each record type and site. Newer tickets that sync from other devices get their numbers back.",
			"gap", int(numberGap),
		))
	} else {
		w.println(i18n.T("command.recoveredNoNumberGap", "No numbers are skipped, so those of missing tickets will be issued again."))
	}
	w.println(i18n.T("command.recoveredNext", "Start Holdfast on this folder now, then invite more nodes."))
}

// recoveryKeyCommand builds "holdfast recovery-key", which replaces the cluster's recovery key.
func (e *environment) recoveryKeyCommand() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "recovery-key", Short: e.text(i18n.T("command.recoveryKeyShort", "Create a new recovery key for the cluster")), Args: noArgs,
		Long: e.text(i18n.T(
			"command.recoveryKeyLong",
			"Create a new key for recovering the cluster after losing a majority of its nodes. The previous key stops working. Run this command on a node.",
		)),
		RunE: e.writing(func(ctx context.Context, conn *client, _ []string) error {
			return e.makeRecoveryKey(ctx, conn, file)
		}),
	}
	addRecoveryKeyFileFlag(e, c, &file)
	return c
}

// addRecoveryKeyFileFlag defines --recovery-key as the file to which a new recovery key is written instead of being printed.
func addRecoveryKeyFileFlag(e *environment, c *cobra.Command, file *string) {
	e.stringFlag(c, file, "recovery-key", i18n.T(
		"command.recoveryKeyFileFlag", "file to write the cluster's recovery key to, instead of showing it",
	))
}

// makeRecoveryKey creates a new recovery key for the cluster, which invalidates the previous one. It writes the key to a new
// file, or prints it to standard error if file is "". If the file cannot be created, it fails before the previous key is invalidated.
func (e *environment) makeRecoveryKey(ctx context.Context, conn *client, file string) error {
	if file != "" {
		if err := checkRecoveryKeyFile(file); err != nil {
			return err
		}
	}
	var created api.RecoveryKey
	if err := conn.call(ctx, http.MethodPost, "/sync/recovery-key", nil, &created); err != nil {
		return err
	}
	if file != "" {
		return writeRecoveryKeyFile(file, created.Key)
	}
	printRecoveryKey(e.stderr(), created.Key) // standard output is for scripts
	return nil
}

// checkRecoveryKeyFile fails if the file exists or cannot be created.
func checkRecoveryKeyFile(file string) error {
	if _, err := os.Lstat(file); err == nil {
		return fault.New(
			fault.Conflict, "command.recovery-key",
			i18n.T(
				"command.keyFileInUse",
				"The file {{.path}} already exists, so no recovery key was created. Run “holdfast recovery-key” with another file name.",
				"path", file,
			),
		)
	}
	err := diskfile.Create(file, []byte("\n"), 0o600)
	if err == nil {
		err = os.Remove(file)
	}
	return fault.Wrap(err, diskfile.Code(err), "command.recovery-key", i18n.T(
		"command.keyFileUnwritable",
		"The file {{.path}} cannot be written, so no recovery key was created. Run “holdfast recovery-key” with a file in another folder.",
		"path", file,
	))
}

// writeRecoveryKeyFile writes the key to a new file that only its owner can read. It never overwrites a file.
func writeRecoveryKeyFile(file, key string) error {
	err := diskfile.Create(file, []byte(key+"\n"), 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fault.Wrap(
			err,
			fault.Conflict,
			"command.recovery-key",
			i18n.T(
				"command.keyFileExists",
				"The file {{.path}} already exists and was not overwritten. The new key is lost. Create another with “holdfast recovery-key”.",
				"path", file,
			),
		)
	}
	return fault.Wrap(
		err,
		diskfile.Code(err),
		"command.recovery-key",
		i18n.T(
			"command.keyFileNotWritten",
			"The recovery key could not be written to {{.path}} and is lost. Create another with “holdfast recovery-key”.", "path", file,
		),
	)
}

// printRecoveryKey prints the cluster's recovery key, with the advice to write it down because it is not shown again.
func printRecoveryKey(w printer, key string) {
	w.println(i18n.T(
		"command.recoveryKey",
		"The cluster's recovery key is\n\n    {{.key}}\n\nWrite it down and keep it in a safe place, away from the nodes. It is not shown again. If the nodes are lost, this key and any one device are enough to recover the cluster.",
		"key", key,
	))
}
