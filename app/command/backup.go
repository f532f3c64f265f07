package command

import (
	"net/http"
	"path/filepath"

	"github.com/spf13/cobra"

	"holdfast/app/node/recovery"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
)

// backupCommand builds "holdfast backup", which writes an encrypted backup of this device and verifies it with a trial restore.
func (e *environment) backupCommand() *cobra.Command {
	return &cobra.Command{
		Use: "backup FILE", Short: e.text(i18n.T("command.backupShort", "Create and verify an encrypted backup of this device")),
		Args: oneArg,
		Long: e.text(i18n.T(
			"command.backupLong",
			"Write a consistent snapshot of all data on this device to an encrypted file, and verify it with a test restore into a temporary folder.\nThe backup is encrypted with the cluster's recovery key. Holdfast can keep running during the backup.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			file, err := filepath.Abs(args[0])
			if err != nil {
				return fault.Wrap(
					err, fault.Invalid, "command.backup",
					i18n.T("command.invalidPath", "The path {{.path}} cannot be used.", "path", args[0]),
				)
			}
			return e.withClient(c.Context(), func(conn *client) error {
				e.warnOfUnsyncedSites(c.Context(), conn)
				request := map[string]string{"file": file}
				return printResponse(c.Context(), e, conn, http.MethodPost, "/sync/backup", request, func(
					w printer, backup operations.Backup,
				) {
					w.println(i18n.T(
						"command.backupDone",
						"Backed up all data on this device to {{.file}} ({{.attachments}}, {{.edits}}, {{.size}}). The backup was verified with a test restore.",
						"file", backup.File, "attachments", attachmentCount(backup.Files), "edits", pendingEditCount(backup.Waiting),
						"size", w.size(int64(backup.Bytes)),
					))
					printDamagedAttachments(w, backup.DamagedFiles)
				})
			})
		},
	}
}

// printDamagedAttachments warns if a backup has left out any attachments.
func printDamagedAttachments(w printer, count int) {
	if count > 0 {
		w.println(i18n.N(
			"command.backupDamaged", count,
			"Warning: {{.count}} damaged attachment was left out. Back up again once another device has supplied an intact copy.",
			"Warning: {{.count}} damaged attachments were left out. Back up again once another device has supplied intact copies.",
		))
	}
}

// restoreCommand builds "holdfast restore", which restores a backup into an empty data folder as the first node of a new generation.
func (e *environment) restoreCommand() *cobra.Command {
	var key, device string
	var anyway bool
	var numberGap uint32
	var bucket s3Flags
	c := &cobra.Command{
		Use: "restore FILE", Short: e.text(i18n.T("command.restoreShort", "Restore the cluster from a backup into an empty data folder")),
		Args: oneArg,
		Long: e.text(i18n.T(
			"command.restoreLong",
			"Restore the cluster from a backup into an empty data folder.\n\nThe folder becomes a new device: the first node of a new generation, with all data from the backup. Newer data on other devices is added when they sync.\nA desktop's backup is restored encrypted if this computer's keyring works, and a node's only with --encrypt.",
		)),
		Example: "  holdfast restore /mnt/backup/holdfast-monday.age --recovery-key key.txt\n" +
			"  holdfast restore s3://backups/holdfast/NAME.age --recovery-key key.txt " +
			"--endpoint https://s3.example.com --access-key ID --secret-key-file secret.txt",
		RunE: func(c *cobra.Command, args []string) error {
			text, err := readRecoveryKey(key)
			if err != nil {
				return err
			}
			download, err := bucket.downloader(args[0])
			if err != nil {
				return err
			}
			encrypt, isChosen := e.encryptionChoice()
			done, err := recovery.Restore(
				c.Context(),
				program.ForRecovery(program.Config{Data: e.data, Version: e.Version, Keys: e.keys(), Log: e.logger()}),
				recovery.RestoreOptions{
					File: args[0], Download: download, Key: text, Device: device, Anyway: anyway, NumberGap: &numberGap,
					Encrypt: encrypt, NoEncryption: isChosen && !encrypt,
				},
			)
			if err != nil {
				return explainMissingKey(err, text)
			}
			return e.print(done, func(w printer) {
				printRecovered(w, &done, numberGap)
				w.println(i18n.T(
					"command.restoreUser", "Work on this device is recorded under the name of the person who made the backup.",
				))
				w.println(i18n.T(
					"backup.scheduleNotRestored", "Backup schedules are not restored. Set one up with “holdfast backups schedule”.",
				))
				printNewEncryption(w, done.Recovery)
			})
		},
	}
	addS3Flags(e, c, &bucket)
	addDesktopEncryptFlag(e, c)
	addDeviceNameFlag(e, c, &device)
	addAnywayFlag(e, c, &anyway)
	addNumberGapFlag(e, c, &numberGap)
	e.stringFlag(c, &key, "recovery-key", i18n.T(
		"command.restoreKeyFlag", "recovery key that was valid when the backup was made, or a file that contains it (or set {{.variable}})",
		"variable", recoveryKeyVariable,
	))
	return c
}
