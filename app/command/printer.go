package command

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"holdfast/backend/core/i18n"
)

// printer writes output for people in their language.
type printer struct {
	io.Writer
	locale i18n.Locale
}

// stdout returns a printer that writes translated messages to standard output.
func (e *environment) stdout() printer { return printer{textWriter{e.Stdout}, e.locale()} }

// stderr returns a printer that writes translated messages to standard error.
func (e *environment) stderr() printer { return printer{textWriter{e.Stderr}, e.locale()} }

// text translates a message into the printer's language without printing it.
func (p printer) text(text i18n.Text) string { return p.locale.Text(text) }

func (p printer) println(text i18n.Text) { fmt.Fprintln(p, p.text(text)) }

func (p printer) printIndented(text i18n.Text) { fmt.Fprintln(p, "  "+p.text(text)) }

// headings returns the heading row of a table for a tabwriter.
func (p printer) headings(columns ...i18n.Text) string {
	return strings.ToUpper(p.text(i18n.Join("\t", columns...)))
}

// table returns a writer that aligns tab-separated cells, and begins with the headings if there are any. The caller flushes it.
func (p printer) table(headings ...i18n.Text) *tabwriter.Writer {
	table := tabwriter.NewWriter(p, 0, 0, 2, ' ', 0)
	if len(headings) > 0 {
		fmt.Fprintln(table, p.headings(headings...))
	}
	return table
}

// size formats a number of bytes with a decimal unit that suits it, such as "7.3 kB".
func (p printer) size(bytes int64) string {
	value, unit, decimals := float64(bytes), "B", 0
	for _, larger := range []string{"kB", "MB", "GB"} {
		if value >= 999.95 { // it would be rounded to 1000.0
			value, unit, decimals = value/1000, larger, 1
		}
	}
	return p.locale.Decimal(value, decimals) + " " + unit
}

func yesNo(is bool) i18n.Text {
	if is {
		return i18n.T("command.yes", "yes")
	}
	return i18n.T("command.no", "no")
}

// attachmentCount returns a translatable phrase such as "3 attachments".
func attachmentCount(count int) i18n.Text {
	return i18n.N("command.attachments", count, "{{.count}} attachment", "{{.count}} attachments")
}

// pendingEditCount returns a translatable phrase such as "3 pending edits".
func pendingEditCount(count int) i18n.Text {
	return i18n.N("command.pendingEdits", count, "{{.count}} pending edit", "{{.count}} pending edits")
}

// withSubject prefixes a message with the file or record that it is about.
func withSubject(subject string, message i18n.Text) i18n.Text {
	return i18n.Join(": ", i18n.Verbatim(subject), message)
}

// warn prints a line that is marked as a warning.
func (p printer) warn(warning i18n.Text) {
	p.println(i18n.T("command.warning", "Warning: {{.warning}}", "warning", warning))
}

// print writes value as JSON if --json is set, and calls text otherwise.
func (e *environment) print(value any, text func(w printer)) error {
	if !e.asJSON {
		text(e.stdout())
		return nil
	}
	out := json.NewEncoder(e.Stdout)
	out.SetIndent("", "  ")
	return out.Encode(value)
}

// printResponse makes an API request and prints its response.
func printResponse[T any](ctx context.Context, e *environment, conn *client, method, path string, in any, text func(printer, T)) error {
	var response T
	if err := conn.call(ctx, method, path, in, &response); err != nil {
		return err
	}
	return e.print(response, func(w printer) { text(w, response) })
}

// printInZone prints a value whose text has times in the site's zone.
func (e *environment) printInZone(ctx context.Context, conn *client, value any, text func(printer, *time.Location)) error {
	zone, err := conn.zone(ctx)
	if err != nil {
		return err
	}
	return e.print(value, func(w printer) { text(w, zone) })
}

// printFindings prints the result of a check. If the check failed, the command exits with ExitFindings.
func (e *environment) printFindings(value any, failed bool, text func(printer)) error {
	if err := e.print(value, text); err != nil || !failed {
		return err
	}
	return errFindings
}
