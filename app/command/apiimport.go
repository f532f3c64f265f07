package command

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/migration"
	migrationapi "holdfast/backend/itsm/migration/httpapi"
	migrationservice "holdfast/backend/itsm/migration/service"
)

// apiImport is an import by API that a command works on.
type apiImport struct {
	e       *environment
	conn    *client
	id      string
	readers string // the flag: agents, or the name of a team
	status  migrationservice.APIImportStatus
}

// apiImportCommand builds "holdfast api-import" with its subcommands. The settings are a record, which "holdfast new" creates.
func apiImportCommand(e *environment) *cobra.Command {
	root := &cobra.Command{
		Use: "api-import", Args: noArgs, RunE: showHelp,
		Short: e.text(i18n.T("migration.commandShort", "Import tickets from ServiceNow, Jira Service Management or Zammad")),
		Example: "  holdfast new api_import title=Helpdesk source_tool=zammad url=https://help.example.com import_mode=all\n" +
			"  holdfast api-import secret Helpdesk < token.txt\n  holdfast api-import preview Helpdesk\n" +
			"  holdfast api-import run Helpdesk --readers agents",
	}
	var readers string
	add := func(name string, short i18n.Text, act func(*apiImport, context.Context) error) *cobra.Command {
		sub := &cobra.Command{Use: name + " NAME", Short: e.text(short), Args: oneArg}
		sub.RunE = e.connected(func(ctx context.Context, conn *client, args []string) error {
			id, err := resolveRecordID(ctx, conn, args[0], migration.Kind)
			if err != nil {
				return err
			}
			i := &apiImport{e: e, conn: conn, id: id, readers: readers}
			if err := i.refresh(ctx); err != nil {
				return err
			}
			return act(i, ctx)
		})
		root.AddCommand(sub)
		return sub
	}
	add("secret", i18n.T("migration.secretShort", "Save the password or token, read from standard input"),
		func(i *apiImport, ctx context.Context) error { return i.saveSecret(ctx, root.InOrStdin()) })
	add("preview", i18n.T("migration.previewShort", "Test the connection and preview the import"), (*apiImport).preview)
	run := add("run", i18n.T("migration.runShort", "Start or resume the import and wait for its reconciliation"),
		func(i *apiImport, ctx context.Context) error { return i.run(ctx, migration.ActionRun) })
	add("status", i18n.T("migration.statusShort", "Show the progress and the last reconciliation"), (*apiImport).report)
	add("stop", i18n.T("migration.stopShort", "Stop the import and its scheduled updates"), (*apiImport).stop)
	var now bool
	cutOver := add("cut-over", i18n.T("migration.cutOverShort", "Update the read-only copies once more and make them editable"),
		func(i *apiImport, ctx context.Context) error {
			if now {
				return i.run(ctx, migration.ActionCutOverNow)
			}
			return i.run(ctx, migration.ActionCutOver)
		},
	)
	for _, sub := range []*cobra.Command{run, cutOver} {
		e.stringFlag(sub, &readers, "readers", i18n.T("migration.readersFlag", "who may read the tickets: agents, or the name of a team"))
	}
	cutOver.Flags().BoolVar(&now, "without-update", false, e.text(i18n.T("migration.withoutUpdateFlag", "do not contact the other tool")))
	return root
}

func (i *apiImport) refresh(ctx context.Context) error {
	i.status = migrationservice.APIImportStatus{}
	return i.conn.call(ctx, http.MethodGet, "/api-imports/"+i.id, nil, &i.status)
}

// saveSecret reads the secret from input, because an argument would show in the process list and the shell's history.
func (i *apiImport) saveSecret(ctx context.Context, input io.Reader) error {
	line, _ := bufio.NewReader(input).ReadString('\n') // the last line need not end
	if line = strings.TrimSpace(line); line == "" {
		return usageError{i18n.T("migration.secretMissing", "Pass the password or token on standard input.")}
	}
	if err := i.conn.call(ctx, http.MethodPost, "/connections/"+i.id+"/secret", map[string]string{"secret": line}, nil); err != nil {
		return err
	}
	i.e.stderr().println(i18n.T("migration.secretSaved", "The secret was encrypted and saved."))
	return i.e.awaitCommit(ctx, i.conn)
}

// request saves a request and shows the progress until isOver. It fails if no leader answers within the --wait time.
func (i *apiImport) request(ctx context.Context, action string, isOver func() bool) error {
	if i.status.NeedsReaders && i.readers == "" && (action == migration.ActionRun || action == migration.ActionCutOver) {
		return fault.New(fault.Invalid, "command.apiImport", i18n.T(
			"migration.readersQuestion",
			"Nothing was imported, because the permissions in {{.tool}} cannot be read. If all agents may read the tickets, use --readers agents. To restrict them to a team, use --readers 'TEAM'.",
			"tool", i.status.Tool,
		))
	}
	if !i.status.HasSecret && action != migration.ActionStop && action != migration.ActionCutOverNow {
		return fault.New(fault.Invalid, "command.apiImport", i18n.T(
			"migration.noSecret", "This API import has no password or token. Save one with “holdfast api-import secret”.",
		))
	}
	body := migrationapi.APIImportRequest{Action: action, Readers: i.readers}
	if i.readers != "" && i.readers != migration.ReadersAgents {
		var err error
		if body.Readers, err = resolveRecordID(ctx, i.conn, i.readers, identity.Team); err != nil {
			return err
		}
	}
	if err := i.conn.call(ctx, http.MethodPost, "/api-imports/"+i.id+"/requests", body, nil); err != nil {
		return err
	}
	if err := i.e.awaitCommit(ctx, i.conn); err != nil {
		return err
	}
	progress := i.e.newProgress()
	defer progress.clear()
	for online := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		if err := i.refresh(ctx); err != nil || isOver() {
			return err
		}
		if !i.status.Offline {
			online = time.Now()
		} else if time.Since(online) > i.e.wait {
			return fault.New(fault.Unavailable, "command.apiImport", i18n.T(
				"migration.noLeader", "No sync node is reachable. The request is saved, and is carried out when one is.",
			))
		}
		if action != migration.ActionPreview {
			progress.show(time.Now(), describeAPIImport(&i.status))
		}
	}
}

func (i *apiImport) preview(ctx context.Context) error {
	if err := i.request(ctx, migration.ActionPreview, func() bool { return i.status.Preview.State != "waiting" }); err != nil {
		return err
	}
	s := i.status.Preview.Sample
	if s == nil {
		return fault.New(fault.Unavailable, "command.apiImport", i.status.Preview.Error)
	}
	return i.e.print(s, func(w printer) {
		w.println(i18n.T("migration.connected", "The connection to {{.tool}} works. Nothing was imported.", "tool", i.status.Tool))
		if s.Total > 0 {
			w.println(i18n.T("migration.previewTotal", "Tickets to import: {{.total}}", "total", s.Total))
		}
		w.println(i18n.T(
			"migration.previewSample",
			"Tickets in the sample: {{.tickets}} (imported earlier: {{.existing}}, left out: {{.refused}}). Replies: {{.replies}}. Internal notes: {{.notes}}. Attachments: {{.files}}. New people: {{.people}}. New teams: {{.teams}}.",
			"tickets", s.Counts.Tickets, "existing", s.Existing, "refused", s.Refused, "replies", s.Counts.Replies, "notes", s.Counts.Notes,
			"files", s.Counts.Attachments, "people", s.NewPeople, "teams", s.NewTeams,
		))
		for _, value := range s.Values {
			fmt.Fprintf(w, "  %s: %q → %s\n", value.Field, value.From, cmp.Or(w.locale.Term(value.To), "–"))
		}
	})
}

func (i *apiImport) stop(ctx context.Context) error {
	if err := i.request(ctx, migration.ActionStop, func() bool { return true }); err != nil {
		return err
	}
	return i.e.print(i.status, func(w printer) { w.println(describeAPIImport(&i.status)) })
}

func (i *apiImport) run(ctx context.Context, action string) error {
	isOver := func() bool {
		return slices.Contains([]string{migration.PhaseDone, "failed", "stopped"}, i.status.State)
	}
	if err := i.request(ctx, action, isOver); err != nil {
		return err
	}
	if action != migration.ActionRun && i.status.State == migration.PhaseDone {
		i.e.stderr().println(i18n.T("migration.cutOverDone", "The copies can now be edited in Holdfast. Scheduled updates have ended."))
	}
	return i.report(ctx)
}

// report prints the status with all differences. It returns the import's error, or errFindings if there are differences.
func (i *apiImport) report(ctx context.Context) error {
	result := struct {
		migrationservice.APIImportStatus
		Differences []migrationservice.APIImportDifference `json:"differences"`
	}{i.status, []migrationservice.APIImportDifference{}}
	for page, pages := 1, 1; page <= pages && i.status.Reconciliation != nil; page++ {
		var list migrationservice.APIImportDifferences
		if err := i.conn.call(ctx, http.MethodGet, fmt.Sprintf("/api-imports/%s/differences?page=%d", i.id, page), nil, &list); err != nil {
			return err
		}
		result.Differences, pages = append(result.Differences, list.Differences...), list.Pages
	}
	err := i.e.print(result, func(w printer) {
		w.println(describeAPIImport(&i.status))
		if at := i.status.CurrentAsOf; !at.IsZero() {
			w.println(i18n.T("migration.currentAsOf", "Current as of: {{.time}}", "time", formatLocalTime(at)))
		}
		if at := i.status.NextRun; !at.IsZero() {
			w.println(i18n.T("migration.nextRun", "Next run: {{.time}}", "time", formatLocalTime(at)))
		}
		if i.status.Reconciliation != nil {
			writeReconciliation(w, i.status.Tool, i.status.Reconciliation)
		}
		for _, difference := range result.Differences {
			w.printIndented(withSubject(cmp.Or(difference.Number, i.status.Tool), difference.Message))
		}
	})
	switch {
	case i.status.State == "failed":
		return fault.New(fault.Unavailable, "command.apiImport", i.status.Error)
	case err == nil && len(result.Differences) > 0:
		return errFindings
	}
	return err
}

// describeAPIImport says in one line what an import is doing.
func describeAPIImport(status *migrationservice.APIImportStatus) i18n.Text {
	p := status.Progress
	done := fmt.Sprint(p.Done)
	if p.Total > 0 {
		done += fmt.Sprint("/", max(p.Done, p.Total))
	}
	switch state := status.State; {
	case state == "none":
		return i18n.T("migration.notStarted", "The import has not been started.")
	case state == "waiting":
		return i18n.T("migration.waiting", "Waiting for the sync node…")
	case state == "stopped" || state == "failed":
		return i18n.T("migration.stopped", "The import has stopped and can be resumed. Tickets read: {{.done}}", "done", done)
	case state == migration.PhaseDone:
		return i18n.T(
			"migration.finished", "The import has finished. Created: {{.created}}. Updated: {{.updated}}. Archived: {{.archived}}.",
			"created", p.Created, "updated", p.Updated, "archived", p.Archived,
		)
	case !status.ThrottledUntil.IsZero():
		return i18n.T(
			"migration.pausing", "Waiting for the rate limit of {{.tool}} until {{.time}}. Tickets read: {{.done}}",
			"tool", status.Tool, "time", formatLocalTime(status.ThrottledUntil), "done", done,
		)
	case state == migration.PhaseImporting:
		return i18n.T("migration.importing", "Importing tickets: {{.done}}", "done", done)
	}
	return i18n.T("migration.reconciling", "Reconciling tickets: {{.done}}", "done", done)
}

func writeReconciliation(w printer, tool string, r *migration.ImportReconciliation) {
	table := w.table(i18n.T("migration.countHeadings", "Reconciliation\tTickets\tReplies\tNotes\tAttachments\tHash"))
	row := func(name string, c migration.ImportCounts) {
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%.16s\n", name, c.Tickets, c.Replies, c.Notes, c.Attachments, c.Hash)
	}
	row(tool, r.Source)
	row("Holdfast", r.Stored)
	table.Flush()
	w.println(i18n.T(
		"migration.differenceCount", "Differences at {{.time}}: {{.differences}}",
		"time", formatLocalTime(r.At), "differences", r.Differences,
	))
}
