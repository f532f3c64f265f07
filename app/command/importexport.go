package command

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

type importFlags struct {
	as, kind, mapping string
	saveMapping       string
	siteName          string // under which the mapping is saved for the site
	removesFromSite   bool
	ignoresSaved      bool
	rejected          string
	answers           map[string]string
	columns, words    map[string]string
	dryRun            bool
}

// importCommand builds "holdfast import", which imports a table, an incident log, an inventory or an export.
func (e *environment) importCommand() *cobra.Command {
	var flags importFlags
	c := &cobra.Command{
		Use: "import FILE", Short: e.text(i18n.T("command.importShort", "Import records from a table, an incident log, a full export, or a file or folder of documents")),
		Args: oneArg,
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			return e.importFile(ctx, conn, args[0], flags)
		}),
	}
	c.Flags().
		StringVar(
			&flags.as, "as", imports.ImportAuto,
			e.text(i18n.T(
				"command.importAsFlag",
				"format of FILE, if it is not detected correctly: jsonl (a Holdfast export), csv (a table or workbook with one record per row), documents (Word, HTML, Markdown or Confluence) or servicenow-log (an incident event log)",
			)),
		)
	e.stringFlag(c, &flags.kind, "kind", i18n.T(
		"command.importKindFlag", "record type of the rows, if the headings do not show it: incident, problem, service, person…; for documents, article or runbook",
	))
	e.stringFlag(c, &flags.mapping, "mapping", i18n.T(
		"command.importMappingFlag", "mapping file (default: the mapping that Holdfast suggests)",
	))
	e.stringFlag(c, &flags.saveMapping, "save-mapping", i18n.T(
		"command.importSaveMappingFlag", "write the complete mapping, including its suggestions, to this file for use with --mapping",
	))
	e.stringFlag(c, &flags.siteName, "save-for-site", i18n.T(
		"command.importSaveForSiteFlag", "save the mapping under this name for all tables with these headers, even in a dry run",
	))
	e.boolFlag(c, &flags.removesFromSite, "remove-from-site", i18n.T(
		"command.importRemoveFromSiteFlag", "remove the site's mapping for these headers, even in a dry run; implies --ignore-saved",
	))
	c.MarkFlagsMutuallyExclusive("save-for-site", "remove-from-site")
	e.boolFlag(c, &flags.ignoresSaved, "ignore-saved", i18n.T(
		"command.importIgnoreSavedFlag", "decline the mappings that the site and this device have saved for these headers",
	))
	e.stringFlag(c, &flags.rejected, "rejected", i18n.T(
		"command.importRejectedFlag", "if rows of a table are rejected, write them to this CSV file to correct and import them",
	))
	c.Flags().StringToStringVar(
		&flags.answers, "answer", nil,
		e.text(i18n.T("command.importAnswerFlag", "answer to a question from the dry run, such as dates=day-first or zone=Europe/Berlin")),
	)
	c.Flags().StringToStringVar(
		&flags.columns, "column", nil,
		e.text(i18n.T("command.importColumnFlag", "map a column to a field, such as 'Ticket subject=title'; 'Colour=' skips the column")),
	)
	c.Flags().StringToStringVar(
		&flags.words, "word", nil,
		e.text(i18n.T("command.importWordFlag", "map a value in the file to a field's choice, such as status:parked=on_hold")),
	)
	e.boolFlag(c, &flags.dryRun, "dry-run", i18n.T("command.dryRunFlag", "preview the import without changing anything"))
	return c
}

// importFile uploads a file, dry-runs it, imports it and waits for the commit. With --dry-run or an unanswered question it only prints
// the plan. It returns an error if any line cannot be imported.
func (e *environment) importFile(ctx context.Context, conn *client, path string, flags importFlags) error {
	words, err := parseWordFlags(flags.words)
	if err = cmp.Or(err, checkRejectedFlag(path, flags.rejected)); err != nil {
		return err
	}
	mapping := ""
	if flags.mapping != "" {
		raw, err := os.ReadFile(flags.mapping)
		if err != nil {
			return fault.Wrap(
				err, fault.NotFound, "command.import", i18n.T("command.mappingUnreadable", "The mapping file cannot be read."),
			)
		}
		mapping = string(raw)
	}
	line := e.newProgress()
	defer line.clear()
	x, err := e.uploadImport(ctx, conn, path, flags, line)
	if err != nil {
		return err
	}
	corrections := map[string]any{"mapping": mapping, "answers": flags.answers, "columns": flags.columns, "words": words}
	if flags.ignoresSaved || flags.removesFromSite {
		corrections["ignoreSaved"] = true
	}
	if err := conn.call(ctx, http.MethodPost, "/imports/"+x.ID+"/dry-run", corrections, nil); err != nil {
		return err
	}
	if x, err = waitForImport(ctx, conn, x.ID, "planned", line); err != nil {
		return err
	}
	if err := saveMapping(flags.saveMapping, x.Mapping); err != nil {
		return err
	}
	if flags.removesFromSite || len(openQuestions(x.Table)) == 0 {
		if err := e.changeSiteMapping(ctx, conn, x.ID, flags); err != nil {
			return err
		}
	}
	if question := cmp.Or(unansweredQuestionError(x.Table), unansweredReadersError(x.Documents)); flags.dryRun || question != nil {
		err := e.print(x, func(w printer) {
			kinds := fetchKindLabels(ctx, e, conn)
			printDocuments(w, x.Documents)
			printSavedMapping(w, x.Table)
			printProposal(w, x.Table, kinds)
			if !slices.ContainsFunc(openQuestions(x.Table), func(q imports.ImportQuestion) bool { return q.Suggested == "" }) &&
				unansweredReadersError(x.Documents) == nil {
				printPreview(w, x.Plan.Preview, kinds)
				printPlan(w, x.Plan, kinds, true)
			}
			printAssumptions(w, x.Table)
			printQuestions(w, x.Table)
		})
		if err != nil || question != nil {
			return cmp.Or(err, question)
		}
		return e.reportRejectedRows(ctx, conn, x.Plan, flags.rejected)
	}
	if err := conn.call(ctx, http.MethodPost, "/imports/"+x.ID+"/run", nil, nil); err != nil {
		return err
	}
	if x, err = waitForImport(ctx, conn, x.ID, "done", line); err != nil {
		return err
	}
	if err := e.awaitCommit(ctx, conn); err != nil {
		return err
	}
	if !conn.running {
		awaitReportData(ctx, conn, line) // the program ends with this command, and its next start would have to do this
	}
	if err := e.print(x, func(w printer) {
		printDocuments(w, x.Documents)
		printSavedMapping(w, x.Table)
		printPlan(w, x.Result, fetchKindLabels(ctx, e, conn), false)
		printUnmappedColumns(w, x.Table)
		printAssumptions(w, x.Table)
	}); err != nil {
		return err
	}
	return e.reportRejectedRows(ctx, conn, x.Result, flags.rejected)
}

// parseWordFlags parses the --word flags, which map a value in an imported file to a field's choice, as in status:parked=on_hold. It
// returns the choice keys by field and by value in the file.
func parseWordFlags(typed map[string]string) (map[string]map[string]string, error) {
	words := map[string]map[string]string{}
	for fieldAndWord, key := range typed {
		field, word, found := strings.Cut(fieldAndWord, ":")
		if !found {
			return nil, usageError{
				i18n.T(
					"command.invalidWordFlag",
					"--word must have the form field:word=key, such as status:parked=on_hold, not {{.word}}={{.key}}.", "word",
					fieldAndWord, "key", key,
				),
			}
		}
		if words[field] == nil {
			words[field] = map[string]string{}
		}
		words[field][word] = key
	}
	return words, nil
}

// failedLinesError returns an error if any lines could not be imported, so that scripts notice.
func failedLinesError(plan *imports.ImportPlan) error {
	if plan == nil || plan.Failed == 0 {
		return nil
	}
	if len(plan.Errors) == 0 { // documents have no lines
		return fault.New(fault.Invalid, "command.import", i18n.T(
			"command.failedPages", "Pages that cannot be imported: {{.pages}}. The reasons are listed above.", "pages", plan.Failed,
		))
	}
	return fault.New(
		fault.Invalid,
		"command.import",
		i18n.T(
			"command.failedLines",
			"Lines that cannot be imported: {{.lines}}. The reasons are listed above. Correct the lines and import the file again; existing records are skipped.",
			"lines", plan.Failed,
		),
	)
}

// uploadImport creates an import job and uploads the file to it in chunks, showing the progress.
func (e *environment) uploadImport(
	ctx context.Context, conn *client, path string, flags importFlags, line *progress,
) (imports.Import, error) {
	var x imports.Import
	request := imports.ImportRequest{As: flags.as, Kind: flags.kind, Name: filepath.Base(path)}
	file, err := e.openUpload(path, &request)
	if err != nil {
		return x, err
	}
	defer file.Close()
	if err := conn.call(ctx, http.MethodPost, "/imports", request, &x); err != nil {
		return x, err
	}
	sizes := printer{locale: line.locale}
	readErr, err := sendChunks(file, func(number int, data []byte) error {
		err := conn.call(ctx, http.MethodPut, fmt.Sprintf("/imports/%s/chunks/%d", x.ID, number), map[string][]byte{"data": data}, nil)
		if err == nil && len(data) == chunkBytes {
			line.show(time.Now(), i18n.T(
				"command.uploadProgress", "Reading {{.file}}: {{.done}} of {{.total}}", "file", request.Name, "done",
				sizes.size(int64(number)*chunkBytes), "total", sizes.size(request.Size),
			))
		}
		return err
	})
	return x, cmp.Or(err, readErr)
}

// pollInterval is how often a job's progress is requested.
const pollInterval = 100 * time.Millisecond

// waitForImport polls an import, showing its progress, until it reaches state. It returns an error if the import fails or is cancelled, or
// if ctx ends.
func waitForImport(ctx context.Context, conn *client, id, state string, line *progress) (imports.Import, error) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	defer line.clear()
	for {
		var x imports.Import
		if err := conn.call(ctx, http.MethodGet, "/imports/"+id, nil, &x); err != nil {
			return x, err
		}
		switch x.State {
		case state:
			return x, nil
		case "failed":
			return x, fault.New(fault.Code(x.Problem.Code), x.Problem.Op, i18n.Verbatim(x.Problem.Detail))
		case "cancelled":
			if x.Result == nil {
				return x, fault.New(
					fault.Unavailable, "command.import", i18n.T("command.importCheckCancelled", "Cancelled. Nothing was imported."),
				)
			}
			return x, fault.New(
				fault.Unavailable, "command.import",
				i18n.T(
					"command.importCancelled",
					"The import was cancelled. Records imported so far are kept. Run the import again to complete it.",
				),
			)
		}
		line.show(time.Now(), describeProgress(&x))
		select {
		case <-ctx.Done():
			return x, ctx.Err()
		case <-ticker.C:
		}
	}
}

// describeProgress describes how far an import is. A table is read once before its rows are checked, and their total is unknown until
// then.
func describeProgress(x *imports.Import) i18n.Text {
	switch {
	case x.Total > 0 && x.State == "planning":
		return i18n.T(
			"command.checkProgress", "Checking {{.file}}: {{.done}} of {{.total}} ({{.rate}} per second)", "file", x.Name, "done",
			min(x.Done, x.Total), "total", x.Total, "rate", int(x.Rate),
		)
	case x.Total > 0:
		return i18n.T(
			"command.importProgress", "Importing {{.file}}: {{.done}} of {{.total}} ({{.rate}} per second)", "file", x.Name, "done",
			min(x.Done, x.Total), "total", x.Total, "rate", int(x.Rate),
		)
	case x.Done > 0:
		return i18n.N(
			"command.readProgress", x.Done, "Reading {{.file}}: {{.count}} row", "Reading {{.file}}: {{.count}} rows", "file", x.Name,
		)
	}
	return i18n.T("command.reading", "Reading {{.file}}", "file", x.Name)
}

// printPlan prints the counts, matches, differences, warnings and errors of an import plan (dryRun) or result.
func printPlan(w printer, plan *imports.ImportPlan, kinds kindLabels, dryRun bool) {
	if len(plan.Create) == 0 && plan.Change+plan.Skip+plan.Failed == 0 {
		w.println(i18n.T("command.importEmpty", "The file has no rows, so there is nothing to import."))
		return
	}
	label := func(key string) i18n.Text {
		if text, found := plan.Labels[key]; found {
			return text
		}
		return i18n.Verbatim(key)
	}
	for _, kind := range slices.Sorted(maps.Keys(plan.Create)) {
		if dryRun {
			w.println(i18n.T(
				"command.importWouldCreate", "{{.kinds}} to create: {{.number}}", "kinds", kinds.plural(kind), "number", plan.Create[kind],
			))
		} else {
			w.println(i18n.T(
				"command.importCreated", "{{.kinds}} created: {{.number}}", "kinds", kinds.plural(kind), "number", plan.Create[kind],
			))
		}
	}
	w.println(i18n.T(
		"command.importCounts", "Changed: {{.changed}}, skipped: {{.skipped}}, history entries: {{.history}}", "changed", plan.Change,
		"skipped", plan.Skip, "history", plan.Steps,
	))
	for _, reason := range slices.Sorted(maps.Keys(plan.Reasons)) {
		w.println(i18n.T(
			"command.importSkipped", "Skipped {{.number}}: {{.reason}}", "number", plan.Reasons[reason], "reason", label(reason),
		))
		if lines := plan.ReasonLines[reason]; len(lines) > 0 {
			w.println(i18n.T("command.importSkippedLines", "  Lines: {{.lines}}", "lines", formatLines(lines, plan.Reasons[reason])))
		}
	}
	for _, team := range slices.Sorted(maps.Keys(plan.Restricted)) {
		w.println(i18n.T(
			"command.importRestricted", "To be restricted to the team {{.team}} by a default restriction: {{.number}}", "team", team,
			"number", plan.Restricted[team],
		))
	}
	printMatches(w, plan.Matches, kinds)
	for _, field := range slices.Sorted(maps.Keys(plan.MissingFields)) {
		w.println(i18n.N(
			"command.importMissingField", plan.MissingFields[field], "{{.count}} new record has no value for “{{.field}}”.",
			"{{.count}} new records have no value for “{{.field}}”.", "field", label(field),
		))
	}
	for _, kind := range slices.Sorted(maps.Keys(plan.LeftOut)) {
		for _, what := range slices.Sorted(maps.Keys(plan.LeftOut[kind])) {
			w.println(i18n.N(
				"command.importLeftOut", plan.LeftOut[kind][what], "Not imported for {{.count}} record of type “{{.kind}}”: {{.what}}",
				"Not imported for {{.count}} records of type “{{.kind}}”: {{.what}}", "kind", kinds.singular(kind), "what", label(what),
			))
		}
	}
	for _, field := range slices.Sorted(maps.Keys(plan.Kept)) {
		w.println(i18n.T(
			"command.importKept", "Edited in Holdfast and not overwritten, {{.field}}: {{.number}}", "field", label(field), "number",
			plan.Kept[field],
		))
	}
	for _, difference := range plan.Differences {
		if difference.Day {
			difference.Here, _, _ = strings.Cut(difference.Here, "T")
			difference.There, _, _ = strings.Cut(difference.There, "T")
		}
		difference.Here = site.JoinNonEmpty(" ", difference.Here, difference.HereCurrency)
		difference.There = site.JoinNonEmpty(" ", difference.There, difference.ThereCurrency)
		if difference.Kept {
			w.println(i18n.T(
				"command.differenceKept", "{{.record}}, {{.field}}: “{{.current}}” is kept, the file has “{{.imported}}”", "record",
				difference.Record.Title, "field", i18n.Term(difference.Label), "current", difference.Here, "imported", difference.There,
			))
		} else {
			w.println(i18n.T(
				"command.difference", "{{.record}}, {{.field}}: from “{{.current}}” to “{{.imported}}”", "record", difference.Record.Title,
				"field", i18n.Term(difference.Label), "current", difference.Here, "imported", difference.There,
			))
		}
	}
	if more := plan.DifferenceCount - len(plan.Differences); more > 0 {
		w.println(i18n.T("command.importMoreDifferences", "More differences: {{.number}}", "number", more))
	}
	printWarnings(w, plan.Warnings)
	printLineErrors(w, plan.Errors)
}

// printMatches counts the names that match existing records exactly, and lists those that are spelled differently.
func printMatches(w printer, matches []imports.ImportMatch, kinds kindLabels) {
	same := map[string]int{}
	for _, match := range matches {
		if name, _, _ := strings.Cut(match.Name, " <"); name == match.Title {
			same[match.Kind]++
			continue
		}
		w.println(i18n.T(
			"command.importMatch", "Line {{.line}}: “{{.name}}” matches the existing record {{.title}} ({{.kind}})", "line", match.Line,
			"kind", kinds.singular(match.Kind), "name", match.Name, "title", match.Title,
		))
	}
	for _, kind := range slices.Sorted(maps.Keys(same)) {
		w.println(i18n.T(
			"command.importMatchedByName", "{{.kinds}} matched by name: {{.number}}", "number", same[kind], "kinds", kinds.plural(kind),
		))
	}
}

// exportCommand builds "holdfast export", which writes all records and, by default, their attachments as JSON Lines.
func (e *environment) exportCommand() *cobra.Command {
	var files bool
	c := &cobra.Command{
		Use:   "export FILE",
		Short: e.text(i18n.T("command.exportShort", "Export all records and attachments as JSON Lines (- for standard output)")),
		Args:  oneArg,
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			return e.saveResponse(ctx, conn, fmt.Sprintf("/exports?files=%t", files), args[0], e.exportCopier(args[0]))
		}),
	}
	c.Flags().BoolVar(
		&files, "files", true,
		e.text(i18n.T("command.exportFilesFlag", "include the content of attachments; --files=false exports only the records")),
	)
	return c
}

// exportCopier returns the copier for an export that replaces the file at path. A missing attachment gets only a warning, because a laptop
// need not store every file.
func (e *environment) exportCopier(path string) copier {
	return func(to io.Writer, export io.Reader) error {
		var earlier io.Reader = http.NoBody
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && path != "-" {
			if file, err := os.Open(path); err == nil {
				defer file.Close()
				earlier = file
			}
		}
		absent, err := exchange.CopyExport(to, export, earlier)
		for _, name := range absent {
			e.stderr().println(i18n.T(
				"command.attachmentAbsent",
				"Warning: the export lacks the attachment “{{.name}}”, which is damaged or not stored on this device.", "name", name,
			))
		}
		return err
	}
}

// saveResponse sends a POST request without a body to the API path operation. It writes the response to the file at path, or to
// standard output for "-".
func (e *environment) saveResponse(ctx context.Context, conn *client, operation, path string, write copier) error {
	e.warnOfUnsyncedSites(ctx, conn)
	response, err := conn.send(ctx, http.MethodPost, operation, nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if path == "-" {
		return downloadError(write(e.Stdout, response.Body), path)
	}
	if err := saveDownload(path, response.Body, write); err != nil {
		return err
	}
	if !e.asJSON {
		e.stdout().println(i18n.T("command.fileWritten", "Wrote {{.path}}.", "path", path))
	}
	return nil
}
