package command

import (
	"context"
	"errors"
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

	"holdfast/app/api"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// chunkBytes is how much of a file is uploaded in one request.
const chunkBytes = 256 << 10

type importFlags struct {
	as, kind, mapping string
	answers           map[string]string
	columns, words    map[string]string
	dryRun            bool
}

// importCommand builds "holdfast import", which imports a table, an incident log, an inventory or an export.
func (e *environment) importCommand() *cobra.Command {
	var flags importFlags
	c := &cobra.Command{
		Use: "import FILE", Short: "Import records of any kind from a table, an incident log or a whole export", Args: oneArg("a file"),
		RunE: func(c *cobra.Command, args []string) error {
			return e.withClient(c.Context(), func(conn *client) error { return e.importFile(c.Context(), conn, args[0], flags) })
		},
	}
	c.Flags().
		StringVar(
			&flags.as, "as", api.ImportAuto,
			"what FILE is, where it is not what it looks like: jsonl (an export of Holdfast), csv (a table or workbook, one record a line) or servicenow-log (a log of incidents with their steps)",
		)
	c.Flags().StringVar(
		&flags.kind, "kind", "", "what each line of a table becomes, where the headings do not tell: incident, problem, service, person…",
	)
	c.Flags().StringVar(&flags.mapping, "mapping", "", "a mapping file; left out, Holdfast proposes one and uses it")
	c.Flags().StringToStringVar(
		&flags.answers, "answer", nil, "an answer to a question that the dry run asks, such as dates=day-first or zone=Europe/Berlin",
	)
	c.Flags().StringToStringVar(
		&flags.columns, "column", nil, "what a column goes into, such as 'Ticket subject=title'; 'Colour=' leaves it out",
	)
	c.Flags().StringToStringVar(&flags.words, "word", nil, "what a word of the file stands for in a field, such as status:parked=on_hold")
	c.Flags().BoolVar(&flags.dryRun, "dry-run", false, "say what would be done, and do nothing")
	return c
}

// importFile uploads a file, dry-runs it, imports it and waits for the commit. With --dry-run or an unanswered question it only prints
// the plan. It returns an error if any line cannot be imported.
func (e *environment) importFile(ctx context.Context, conn *client, path string, flags importFlags) error {
	words, err := parseWordFlags(flags.words)
	if err != nil {
		return err
	}
	mapping := ""
	if flags.mapping != "" {
		raw, err := os.ReadFile(flags.mapping)
		if err != nil {
			return fault.Wrap(err, fault.NotFound, "command.import", "The mapping file cannot be read.")
		}
		mapping = string(raw)
	}
	line := e.newProgress()
	defer line.clear()
	x, err := uploadImport(ctx, conn, path, flags, line)
	if err != nil {
		return err
	}
	if err := conn.call(ctx, http.MethodPost, "/imports/"+x.ID+"/dry-run", map[string]any{
		"mapping": mapping, "answers": flags.answers, "columns": flags.columns, "words": words,
	}, nil); err != nil {
		return err
	}
	if x, err = waitForImport(ctx, conn, x.ID, "planned", line); err != nil {
		return withTitleHint(err, x.Table)
	}
	if question := unansweredQuestionError(x.Table); flags.dryRun || question != nil {
		err := e.print(x, func(w io.Writer) {
			printProposal(w, x.Table)
			if question == nil {
				printPlan(w, "Would create", x.Plan)
			}
		})
		if err != nil {
			return err
		}
		return errors.Join(question, failedLinesError(x.Plan))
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
	if err := e.print(x, func(w io.Writer) { printPlan(w, "Created", x.Result); printUnmappedColumns(w, x.Table) }); err != nil {
		return err
	}
	return failedLinesError(x.Result)
}

// parseWordFlags parses the --word flags, which have the form field:word=key, into a map by field and word.
func parseWordFlags(typed map[string]string) (map[string]map[string]string, error) {
	words := map[string]map[string]string{}
	for fieldAndWord, key := range typed {
		field, word, found := strings.Cut(fieldAndWord, ":")
		if !found {
			return nil, usageError{
				fmt.Errorf("--word takes field:word=key, such as status:parked=on_hold, and not %s=%s", fieldAndWord, key),
			}
		}
		if words[field] == nil {
			words[field] = map[string]string{}
		}
		words[field][word] = key
	}
	return words, nil
}

// withTitleHint adds the helpful flags to the error that no column holds the records' titles.
func withTitleHint(err error, table *api.ImportTable) error {
	if table == nil || len(table.Columns) == 0 || !strings.HasPrefix(fault.SentenceOf(err), "No column holds") {
		return err
	}
	help := fmt.Sprintf(" For example with --column '%s=title', or with --kind service where each line is one.", table.Columns[0].Name)
	return fault.New(fault.CodeOf(err), "command.import", fault.SentenceOf(err)+help)
}

// failedLinesError returns an error if any lines could not be imported, so that scripts notice.
func failedLinesError(plan *api.ImportPlan) error {
	if plan == nil || plan.Failed == 0 {
		return nil
	}
	return fault.Newf(
		fault.Invalid,
		"command.import",
		"Lines that cannot be imported: %d. The reasons stand above. Mend them and import the file again: what is here already is skipped.",
		plan.Failed,
	)
}

// uploadImport creates an import job and uploads the file to it in chunks, showing the progress.
func uploadImport(ctx context.Context, conn *client, path string, flags importFlags, line *progress) (api.Import, error) {
	var x api.Import
	file, info, err := openImport(path)
	if err != nil {
		return x, err
	}
	defer file.Close()
	request := api.ImportRequest{As: flags.as, Kind: flags.kind, Name: filepath.Base(path), Size: info.Size()}
	if err := conn.call(ctx, http.MethodPost, "/imports", request, &x); err != nil {
		return x, err
	}
	chunk := make([]byte, chunkBytes)
	for number := 0; ; number++ {
		n, err := io.ReadFull(file, chunk)
		if n > 0 {
			chunkPath := fmt.Sprintf("/imports/%s/chunks/%d", x.ID, number)
			if err := conn.call(ctx, http.MethodPut, chunkPath, map[string][]byte{"data": chunk[:n]}, nil); err != nil {
				return x, err
			}
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return x, nil
		}
		line.show(time.Now(), "Reading %s: %d of %d MB", request.Name, (int64(number)*chunkBytes)>>20, info.Size()>>20)
		if err != nil {
			return x, err
		}
	}
}

// pollInterval is how often a job's progress is requested.
const pollInterval = 100 * time.Millisecond

// waitForImport polls an import, showing its progress, until it reaches state. It returns an error if the import fails or is cancelled, or
// if ctx ends.
func waitForImport(ctx context.Context, conn *client, id, state string, line *progress) (api.Import, error) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	defer line.clear()
	for {
		var x api.Import
		if err := conn.call(ctx, http.MethodGet, "/imports/"+id, nil, &x); err != nil {
			return x, err
		}
		switch x.State {
		case state:
			return x, nil
		case "failed":
			return x, fault.New(fault.Code(x.Problem.Code), x.Problem.Op, x.Problem.Detail)
		case "cancelled":
			return x, fault.New(
				fault.Unavailable, "command.import",
				"The import was cancelled. What was imported so far stays; running it again completes it.",
			)
		}
		line.show(time.Now(), "%s", describeProgress(&x))
		select {
		case <-ctx.Done():
			return x, ctx.Err()
		case <-ticker.C:
		}
	}
}

// describeProgress describes how far an import is. A table is read once before its rows are checked, and their total is unknown until
// then.
func describeProgress(x *api.Import) string {
	activity := "Importing"
	if x.State == "planning" {
		activity = "Checking"
	}
	switch {
	case x.Total > 0:
		return fmt.Sprintf("%s %s: %d of %d (%.0f a second)", activity, x.Name, min(x.Done, x.Total), x.Total, x.Rate)
	case x.Done > 0:
		return fmt.Sprintf("Reading %s: %d rows", x.Name, x.Done)
	}
	return "Reading " + x.Name
}

// printPlan prints the counts, matches, differences, warnings and errors of an import plan or result. verb labels the new records, as
// in "Would create".
func printPlan(w io.Writer, verb string, plan *api.ImportPlan) {
	if len(plan.Create) == 0 && plan.Change+plan.Skip+plan.Failed == 0 {
		fmt.Fprintln(w, "The file has no rows, so there is nothing to import.")
		return
	}
	for _, kind := range slices.Sorted(maps.Keys(plan.Create)) {
		fmt.Fprintf(w, "%s: %d %s\n", verb, plan.Create[kind], kind)
	}
	fmt.Fprintf(w, "Changed: %d, skipped: %d, steps of history: %d\n", plan.Change, plan.Skip, plan.Steps)
	for _, reason := range slices.Sorted(maps.Keys(plan.Reasons)) {
		fmt.Fprintf(w, "Skipped %d: %s\n", plan.Reasons[reason], reason)
	}
	printMatches(w, plan.Matches)
	for _, field := range slices.Sorted(maps.Keys(plan.MissingFields)) {
		fmt.Fprintf(w, "Without %s: %d\n", field, plan.MissingFields[field])
	}
	for _, kind := range slices.Sorted(maps.Keys(plan.LeftOut)) {
		for _, what := range slices.Sorted(maps.Keys(plan.LeftOut[kind])) {
			fmt.Fprintf(w, "Left out of %d %s: %s\n", plan.LeftOut[kind][what], kind, what)
		}
	}
	for _, field := range slices.Sorted(maps.Keys(plan.Kept)) {
		fmt.Fprintf(w, "Kept as changed here, %s: %d\n", field, plan.Kept[field])
	}
	for _, difference := range plan.Differences {
		sentence := "%s, %s: from %q to %q\n"
		if difference.Kept {
			sentence = "%s, %s: %q stays, the file says %q\n"
		}
		if difference.Day {
			difference.Here, _, _ = strings.Cut(difference.Here, "T")
			difference.There, _, _ = strings.Cut(difference.There, "T")
		}
		fmt.Fprintf(w, sentence, difference.Record.Title, difference.Label, difference.Here, difference.There)
	}
	if more := plan.DifferenceCount - len(plan.Differences); more > 0 {
		fmt.Fprintf(w, "More differences: %d\n", more)
	}
	printWarnings(w, plan.Warnings)
	for _, bad := range plan.Errors {
		fmt.Fprintf(w, "Line %d: %s\n", bad.Line, bad.Reason)
	}
}

// printMatches counts the names that match existing records exactly, and lists those that are spelled differently.
func printMatches(w io.Writer, matches []api.ImportMatch) {
	same := map[string]int{}
	for _, match := range matches {
		if name, _, _ := strings.Cut(match.Name, " <"); name == match.Title {
			same[match.Kind]++
			continue
		}
		fmt.Fprintf(w, "Line %d: the %s %q is here already as %s\n", match.Line, match.Kind, match.Name, match.Title)
	}
	for _, kind := range slices.Sorted(maps.Keys(same)) {
		fmt.Fprintf(w, "Here already by name: %d %s\n", same[kind], kind)
	}
}

// exportCommand builds "holdfast export", which writes all records and, by default, their attachments as JSON Lines.
func (e *environment) exportCommand() *cobra.Command {
	var files bool
	c := &cobra.Command{
		Use: "export FILE", Short: "Write all records and attached files as JSON Lines; - is standard output", Args: oneArg("a file"),
		RunE: func(c *cobra.Command, args []string) error {
			return e.withClient(c.Context(), func(conn *client) error {
				return e.saveResponse(c.Context(), conn, fmt.Sprintf("/exports?files=%t", files), args[0])
			})
		},
	}
	c.Flags().BoolVar(&files, "files", true, "with the content of attached files; --files=false writes the records alone")
	return c
}

// saveResponse writes the response of a POST operation to path, or to standard output for "-".
func (e *environment) saveResponse(ctx context.Context, conn *client, operation, path string) (err error) {
	const op = "command.saveTo"
	response, err := conn.send(ctx, http.MethodPost, operation, nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	out := e.Stdout
	if path != "-" {
		file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
		if err != nil {
			return fault.Wrap(err, fault.ReadOnly, op, "The file "+path+" cannot be written.")
		}
		defer closeInto(file.Close, &err)
		out = file
	}
	if _, err := io.Copy(out, response.Body); err != nil {
		if diskfile.Code(err) == fault.DiskFull {
			return fault.Wrap(
				err,
				fault.DiskFull,
				op,
				"The disk that holds "+path+" is full, so the file is not whole. Free some space, or choose another place, and try again.",
			)
		}
		return fault.Wrap(
			err, fault.Unavailable, op, "The file is not whole: it cannot be written further, or Holdfast stopped. Try again.",
		)
	}
	if path != "-" && !e.asJSON {
		fmt.Fprintf(e.Stdout, "Wrote %s.\n", path)
	}
	return nil
}
