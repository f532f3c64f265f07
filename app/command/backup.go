package command

import (
	"fmt"
	"io"
	"net/http"
	"path/filepath"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/app/recovery"
	"holdfast/backend/core/fault"
)

// backupCommand builds "holdfast backup", which writes an encrypted backup of this device and verifies it with a trial restore.
func (e *environment) backupCommand() *cobra.Command {
	return &cobra.Command{
		Use: "backup FILE", Short: "Write everything that this device holds into an encrypted file, and prove it", Args: oneArg("a file"),
		Long: "Write everything that this device holds into an encrypted file, as of one instant, and prove the file by restoring it once into a folder that is removed again.\n" +
			"It is encrypted to the cluster's recovery key. Holdfast may run meanwhile.",
		RunE: func(c *cobra.Command, args []string) error {
			file, err := filepath.Abs(args[0])
			if err != nil {
				return fault.Wrap(err, fault.Invalid, "command.backup", "The path "+args[0]+" cannot be used.")
			}
			return e.withClient(c.Context(), func(conn *client) error {
				var backup api.Backup
				if err := conn.call(c.Context(), http.MethodPost, "/sync/backup", map[string]string{"file": file}, &backup); err != nil {
					return err
				}
				return e.print(backup, func(w io.Writer) {
					fmt.Fprintf(
						w,
						"%s holds everything that this device has, with %s and %s, in %.1f MB. It was restored once to prove it.\n",
						backup.File,
						pluralise(backup.Files, "attached file", "attached files"),
						pluralise(backup.Waiting, "change that waits", "changes that wait"),
						float64(backup.Bytes)/1e6,
					)
					if backup.DamagedFiles > 0 {
						damaged := pluralise(backup.DamagedFiles, "damaged attachment", "damaged attachments")
						fmt.Fprintf(
							w, "Warning: it leaves out %s. Back up again once another device has supplied an intact copy.\n", damaged,
						)
					}
				})
			})
		},
	}
}

// restoreCommand builds "holdfast restore", which restores a backup into an empty data folder as the first node of a new generation.
func (e *environment) restoreCommand() *cobra.Command {
	var key, device string
	var encrypt, anyway bool
	c := &cobra.Command{
		Use: "restore FILE", Short: "Begin the cluster anew from a backup, in an empty data folder", Args: oneArg("a backup"),
		Long: "Begin the cluster anew from a backup, in an empty data folder.\n\n" +
			"The folder becomes a new device: the first node of a new generation, with all that the backup holds. What other devices hold beyond the backup comes in when they meet.\n" +
			"Whether the folder is encrypted does not depend on the one that the backup was made of: say so with --encrypt.",
		RunE: func(c *cobra.Command, args []string) error {
			text, err := readRecoveryKey(key)
			if err != nil {
				return err
			}
			done, err := recovery.Restore(
				c.Context(),
				program.ForRecovery(program.Config{Data: e.data, Version: e.Version, Keys: e.keys(), Log: e.logger()}),
				recovery.RestoreOptions{File: args[0], Key: text, Device: device, Encrypt: encrypt, Anyway: anyway},
			)
			if err != nil {
				return err
			}
			return e.print(done, func(w io.Writer) {
				printRecovered(w, &done)
				fmt.Fprintln(w, "Whoever works on this device does so in the name of the person who made the backup.")
				fmt.Fprintln(
					w,
					"Numbers that were given after the backup are given again; a ticket that another device still brings gets a new one.",
				)
				printRecoveryCode(w, done.Recovery)
			})
		},
	}
	addEncryptFlag(c, &encrypt)
	addDeviceNameFlag(c, &device)
	addAnywayFlag(c, &anyway)
	c.Flags().StringVar(
		&key, "recovery-key", "", "the recovery key of the time of the backup, or the file that holds it; also "+recoveryKeyVariable,
	)
	return c
}
