package command

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/node/backups"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
	"holdfast/sync/backup/plan"
)

// backupsCommand builds "holdfast backups". Its subcommands cannot belong to "holdfast backup", which takes any word as a file name.
func backupsCommand(e *environment) *cobra.Command {
	root := &cobra.Command{
		Use: "backups", Args: noArgs, RunE: showHelp,
		Short: e.text(i18n.T("backup.commandShort", "Schedule backups to a folder or an S3 bucket, and list them")),
	}
	add := func(name, method, path string, short i18n.Text) {
		run := e.connected(func(ctx context.Context, conn *client, _ []string) error {
			var status operations.BackupStatus
			if err := conn.call(ctx, method, path, nil, &status); err != nil {
				return err
			}
			return e.printFindings(status, !status.Problem.IsZero(), func(w printer) { printBackupStatus(w, &status, conn.running) })
		})
		root.AddCommand(&cobra.Command{Use: name, Short: e.text(short), Args: noArgs, RunE: run})
	}
	add("status", http.MethodGet, "/backups/schedule", i18n.T("backup.statusShort", "Show the schedule and the result of its last run"))
	add("run", http.MethodPost, "/backups/run", i18n.T("backup.runShort", "Run the scheduled backup now and wait for it"))
	add("off", http.MethodPost, "/backups/disable", i18n.T("backup.offShort", "Remove the schedule, and keep the existing backups"))
	root.AddCommand(scheduleBackupsCommand(e), listBackupsCommand(e))
	return root
}

// scheduleBackupsCommand builds "holdfast backups schedule".
func scheduleBackupsCommand(e *environment) *cobra.Command {
	var bucket s3Flags
	given := backups.DefaultSchedule()
	c := &cobra.Command{
		Use: "schedule [TARGET]", Args: atMostOneArg,
		Short: e.text(i18n.T("backup.scheduleShort", "Set up or change this device's scheduled backups")),
		Long: e.text(i18n.T(
			"backup.scheduleLong",
			"Set up or change this device's scheduled backups. TARGET is an existing folder or s3://BUCKET/PREFIX, and is tested first.\nSettings that you leave out stay as they are. If all four --keep flags are 0, no backup is deleted.",
		)),
		Example: "  holdfast backups schedule /mnt/backup/holdfast --at 22:30 --keep-daily 14\n" +
			"  holdfast backups schedule s3://backups/holdfast --endpoint https://s3.example.com --access-key ID --secret-key-file secret.txt",
		RunE: func(c *cobra.Command, args []string) error {
			return e.withClient(c.Context(), func(conn *client) (err error) {
				var before, after operations.BackupStatus
				if err := conn.call(c.Context(), http.MethodGet, "/backups/schedule", nil, &before); err != nil {
					return err
				}
				request := operations.BackupScheduleRequest{Schedule: changedSchedule(c, args, before.Schedule, given)}
				if request.Schedule.Target.Location == "" {
					return usageError{i18n.T("backup.targetRequired", "Name the folder or the bucket for the backups.")}
				}
				if request.SecretKey, err = bucket.apply(&request.Schedule.Target); err != nil {
					return err
				}
				if err := conn.call(c.Context(), http.MethodPut, "/backups/schedule", request, &after); err != nil {
					return err
				}
				return e.print(after, func(w printer) { printBackupStatus(w, &after, conn.running) })
			})
		},
	}
	c.Flags().StringVar(&given.At, "at", given.At, e.text(i18n.T("backup.atFlag", "time of day, in the site's time zone")))
	number := func(value *int, name string, usage i18n.Text) { c.Flags().IntVar(value, name, *value, e.text(usage)) }
	number(&given.EveryHours, "every-hours", i18n.T("backup.everyFlag", "hours between backups: 1, 2, 3, 4, 6, 8, 12 or 24"))
	number(&given.Keep.Last, "keep-last", i18n.T("backup.keepLastFlag", "number of most recent backups to keep"))
	number(&given.Keep.Daily, "keep-daily", i18n.T("backup.keepDailyFlag", "number of daily backups to keep"))
	number(&given.Keep.Weekly, "keep-weekly", i18n.T("backup.keepWeeklyFlag", "number of weekly backups to keep"))
	number(&given.Keep.Monthly, "keep-monthly", i18n.T("backup.keepMonthlyFlag", "number of monthly backups to keep"))
	addS3Flags(e, c, &bucket)
	return c
}

// changedSchedule returns the saved schedule with the settings that the command line names.
func changedSchedule(c *cobra.Command, args []string, saved, given operations.BackupSchedule) operations.BackupSchedule {
	if len(args) > 0 {
		saved.Target.Location = args[0]
	}
	for flag, apply := range map[string]func(){
		"at":           func() { saved.At = given.At },
		"every-hours":  func() { saved.EveryHours = given.EveryHours },
		"keep-last":    func() { saved.Keep.Last = given.Keep.Last },
		"keep-daily":   func() { saved.Keep.Daily = given.Keep.Daily },
		"keep-weekly":  func() { saved.Keep.Weekly = given.Keep.Weekly },
		"keep-monthly": func() { saved.Keep.Monthly = given.Keep.Monthly },
	} {
		if c.Flags().Changed(flag) {
			apply()
		}
	}
	return saved
}

// printBackupStatus prints the schedule with its last and next run. isServed says whether Holdfast keeps running after the command.
func printBackupStatus(w printer, status *operations.BackupStatus, isServed bool) {
	if !status.Problem.IsZero() {
		w.println(status.Problem)
	}
	if !status.Enabled {
		w.println(backups.NotScheduled)
		return
	}
	schedule, keep := status.Schedule, status.Schedule.Keep
	w.println(i18n.N(
		"backup.statusSchedule", schedule.EveryHours, "Backups go to {{.target}} every hour, starting at {{.time}} ({{.zone}}).",
		"Backups go to {{.target}} every {{.count}} hours, starting at {{.time}} ({{.zone}}).",
		"target", schedule.Target.Location, "time", schedule.At, "zone", status.Zone,
	))
	if plan.Retention(keep).KeepsAll() {
		w.println(i18n.T("backup.statusKeepAll", "All backups are kept."))
	} else {
		w.println(i18n.T(
			"backup.statusKeep", "Retention: {{.last}} most recent, {{.daily}} daily, {{.weekly}} weekly, {{.monthly}} monthly.",
			"last", keep.Last, "daily", keep.Daily, "weekly", keep.Weekly, "monthly", keep.Monthly,
		))
	}
	zone := scheduleZone(status)
	if last := status.Last; last != nil {
		w.println(i18n.T(
			"backup.statusLast", "Last verified backup: {{.time}}, {{.file}}", "time", formatWithZone(last.At, w.locale, zone),
			"file", last.File,
		))
		printDamagedAttachments(w, last.DamagedFiles)
	}
	switch {
	case !isServed:
		w.println(i18n.T("backup.statusStopped", "Holdfast is not running on this data folder. Scheduled backups run only while it is."))
	case status.Running:
		w.println(i18n.T("backup.statusRunning", "A backup is running."))
	case status.Next != nil && status.Next.After(time.Now()):
		w.println(i18n.T("backup.statusNext", "Next backup: {{.time}}", "time", formatWithZone(*status.Next, w.locale, zone)))
	default:
		w.println(i18n.T("backup.statusDue", "The next backup starts within a minute."))
	}
}

// scheduleZone returns the site's time zone, or UTC if this program does not know it.
func scheduleZone(status *operations.BackupStatus) *time.Location {
	if zone, err := time.LoadLocation(status.Zone); err == nil {
		return zone
	}
	return time.UTC
}

// listBackupsCommand builds "holdfast backups list".
func listBackupsCommand(e *environment) *cobra.Command {
	var bucket s3Flags
	c := &cobra.Command{
		Use: "list [TARGET]", Args: atMostOneArg,
		Short: e.text(i18n.T("backup.listShort", "List the scheduled backups in a folder or bucket, newest first")),
		Long: e.text(i18n.T(
			"backup.listLong",
			"List the scheduled backups in a folder or in s3://BUCKET/PREFIX, newest first. This needs no data folder.\nWithout TARGET, list those in the target of this device's schedule.",
		)),
		RunE: func(c *cobra.Command, args []string) error {
			list, zone, err := fetchStoredBackups(c.Context(), e, bucket, args)
			if err != nil {
				return err
			}
			return e.print(list, func(w printer) { printStoredBackups(w, list.Backups, zone) })
		},
	}
	addS3Flags(e, c, &bucket)
	return c
}

// fetchStoredBackups lists the target that args names, or else that of the device's schedule. zone is the site's time zone. A named target
// is listed without opening a site, so its zone is UTC, as in the file names.
func fetchStoredBackups(
	ctx context.Context, e *environment, bucket s3Flags, args []string,
) (list operations.StoredBackups, zone *time.Location, err error) {
	if len(args) == 0 && bucket != (s3Flags{}) {
		return list, nil, errNotABucket
	}
	if len(args) == 0 {
		var status operations.BackupStatus
		err = e.withClient(ctx, func(conn *client) error {
			if err := conn.call(ctx, http.MethodGet, "/backups/schedule", nil, &status); err != nil {
				return err
			}
			return conn.call(ctx, http.MethodGet, "/backups", nil, &list)
		})
		return list, scheduleZone(&status), err
	}
	target, err := bucket.target(args[0])
	if err != nil {
		return list, nil, err
	}
	list, err = backups.ListTarget(ctx, target)
	return list, time.UTC, err
}

// printStoredBackups prints a table of backups.
func printStoredBackups(w printer, list []operations.StoredBackup, zone *time.Location) {
	if len(list) == 0 {
		w.println(i18n.T("backup.listEmpty", "The target contains no scheduled backups. Subfolders are not searched."))
		return
	}
	table := w.table(
		i18n.T("backup.columnCreated", "Created"), i18n.T("backup.columnSize", "Size"), i18n.T("backup.columnVerified", "Verified"),
		i18n.T("backup.columnLocation", "Location"),
	)
	for _, b := range list {
		created := formatWithZone(b.At, w.locale, zone)
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", created, w.size(b.Bytes), w.text(yesNo(b.Verified)), b.Location)
	}
	table.Flush()
}
