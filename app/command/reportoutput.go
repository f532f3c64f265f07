package command

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/tabular"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// printMetricList fetches the available metrics and prints the name and definition of each.
func (e *environment) printMetricList(ctx context.Context, conn *client, path string) error {
	return printResponse(ctx, e, conn, http.MethodGet, path, nil, func(w printer, list reportingservice.MetricList) {
		for _, entry := range list.Figures {
			fmt.Fprintf(w, "%-20s %s\n", entry.Name, entry.Definition)
		}
		for _, aggregate := range list.Aggregates {
			usage := i18n.T("command.aggregateUsage", "{{.label}} of a numeric field of any record type; see --kind and --field.",
				"label", aggregate.Label)
			if aggregate.Key == metrics.Count {
				usage = i18n.T("command.countUsage", "Number of records of any type; see --kind.")
			}
			fmt.Fprintf(w, "%-20s %s\n", aggregate.Key, w.locale.Text(usage))
		}
	})
}

// printReportFields fetches the fields of a report and prints the name, type and label of each.
func printReportFields(ctx context.Context, e *environment, conn *client, path string) error {
	return printResponse(ctx, e, conn, http.MethodGet, path, nil, func(w printer, list reportingservice.ReportFields) {
		table := w.table()
		defer table.Flush()
		for _, field := range list.Fields {
			fmt.Fprintf(table, "%s\t%s\t%s\n", field.Name, field.Type, site.JoinNonEmpty(" › ", field.Via, field.Label))
		}
	})
}

// awaitReportData waits until the program has read the records that reports need, and shows how far it has got.
func awaitReportData(ctx context.Context, conn *client, line *progress) {
	tick, ready := time.NewTicker(500*time.Millisecond), make(chan struct{})
	defer line.clear()
	defer tick.Stop()
	go func() {
		defer close(ready)
		_ = conn.call(ctx, http.MethodGet, "/reports/created?period=today", nil, nil) // the next report would fail in the same way
	}()
	for {
		select {
		case <-ready:
			return
		case <-tick.C:
		}
		var progress reportingservice.ReportProgress
		if conn.call(ctx, http.MethodGet, "/report-progress", nil, &progress) == nil && !progress.Ready {
			line.show(time.Now(), i18n.T(
				"command.preparingReports", "Preparing reports: {{.done}} of {{.total}} records",
				"done", i18n.Number(progress.Done), "total", i18n.Number(progress.Total),
			))
		}
	}
}

// printMetric fetches a report and prints it as text, JSON or CSV. With CSV, its filters and notes go to standard error.
func (e *environment) printMetric(ctx context.Context, conn *client, path string, language i18n.Locale) error {
	var report reportingservice.Report
	if err := conn.call(ctx, http.MethodGet, path, nil, &report); err != nil {
		return err
	}
	for _, warning := range report.Warnings {
		e.stderr().warn(i18n.Verbatim(warning))
	}
	e.warnOfMissingSites(report.MissingSites)
	zone, err := sla.ZoneNamed(report.Zone)
	if err != nil {
		return err
	}
	if e.asCSV {
		for _, note := range slices.Concat(report.Where, report.OtherNotes()) { // standard output holds only the table
			fmt.Fprintln(e.stderr(), note)
		}
		return csv.NewWriter(e.Stdout).WriteAll(reportCSVRows(&report))
	}
	return e.print(report, func(w printer) {
		table := w.table()
		defer table.Flush()
		heading := append([]string{cmp.Or(report.Subject, report.Label), report.Period}, report.Where...)
		fmt.Fprintf(table, "%s: %s\n", strings.Join(heading, ", "), report.Text)
		printReportRows(table, &report, language)
		for _, line := range append(report.OtherNotes(), report.Missing, report.Detail, report.Definition) {
			if line != "" {
				fmt.Fprintln(table, line)
			}
		}
		for _, entry := range report.Records {
			fmt.Fprintf(table, "  %s\t%s\t%s\n", formatMinute(&entry.At, w.locale, zone), entry.Text, numberAndTitle(entry.Record))
		}
		fmt.Fprintln(table, language.Text(i18n.T("command.reportZone", "Days and times are in {{.zone}}.", "zone", zone)))
	})
}

// printReportRows prints the rows in columns, followed by the totals of the second metric, the previous period and the target. The columns
// have headings if there are several values in a row.
func printReportRows(table io.Writer, report *reportingservice.Report, language i18n.Locale) {
	previous := i18n.T("reporting.previousPeriod", "Previous period")
	verdict := func(met *bool) string {
		if met == nil {
			return ""
		}
		return language.Text(map[bool]i18n.Text{true: i18n.T("reporting.met", "met"), false: i18n.T("reporting.missed", "missed")}[*met])
	}
	printCells := func(cells []string) { fmt.Fprintln(table, "  "+strings.TrimRight(strings.Join(cells, "\t"), "\t")) }
	headings, totals := append(make([]string, len(report.Dimensions)), report.Subject), []string{}
	if report.Previous != nil {
		headings = append(headings, language.Text(previous), language.Text(i18n.T("command.reportChange", "Change")))
		totals = append(totals, fmt.Sprintf("%s, %s: %s", language.Text(previous), report.Before.Label, withBasis(*report.Before)))
	}
	if with := report.With; with != nil {
		headings = append(headings, with.Subject)
		totals = append(totals, site.JoinNonEmpty(" · ", with.Subject+": "+with.Text, with.Detail))
	}
	if len(totals) > 0 && len(report.Rows) > 0 {
		printCells(headings)
	}
	for i, row := range report.Rows {
		if report.Ordered {
			row.Missing = "" // it would repeat for every empty interval
		}
		cells := []string{row.Label, withBasis(row)}
		if len(row.Labels) > 1 {
			cells = append(slices.Clone(row.Labels), withBasis(row))
		}
		if before := cmp.Or(row.Previous, &reportingservice.PreviousValue{}); report.Previous != nil {
			cells = append(cells, withBasis(reportingservice.ReportRow{Text: before.Text, Basis: before.Basis}), before.ChangeText)
		}
		if report.With != nil {
			cells = append(cells, withBasis(report.With.Rows[i]))
		}
		printCells(append(cells, verdict(row.Met)))
	}
	if target := report.Target; target != nil {
		label := language.Text(i18n.T("reporting.target", "Target"))
		totals = append(totals, site.JoinNonEmpty(": ", label+" "+target.Text, verdict(target.Met)))
	}
	for _, line := range totals {
		fmt.Fprintln(table, line)
	}
}

// withBasis returns a row's value, followed by what it was computed from or why it is missing.
func withBasis(row reportingservice.ReportRow) string {
	if row.Basis != "" {
		return row.Text + " (" + row.Basis + ")"
	}
	return site.JoinNonEmpty(" ", row.Text, row.Missing)
}

// reportCSVRows returns a report as CSV rows with a heading: the records behind the metric if --explain asked for them, else one row
// for each group, or else the total. Options such as --compare add columns after key, label and value.
func reportCSVRows(report *reportingservice.Report) [][]string {
	if report.Definition != "" {
		lines := [][]string{{"number", "title", "at", "value"}}
		for _, entry := range report.Records {
			lines = append(lines, []string{
				entry.Record.Number, tabular.EscapeFormula(entry.Record.Title), entry.At.Format(time.RFC3339),
				tabular.EscapeFormula(entry.Text),
			})
		}
		return lines
	}
	headings, rows := []string{"key", "label", "value"}, rowsOrTotal(report)
	lines := make([][]string, len(rows))
	for i, row := range rows {
		lines[i] = []string{csvKey(row.Key), tabular.EscapeFormula(row.Label), csvNumber(row.Value)}
	}
	addColumn := func(heading string, cell func(row int) string) {
		headings = append(headings, heading)
		for i := range lines {
			lines[i] = append(lines[i], cell(i))
		}
	}
	if len(report.Dimensions) > 1 {
		for d := range report.Dimensions {
			addColumn("key"+strconv.Itoa(d+1), func(i int) string { return csvKey(rows[i].Keys[d]) })
			addColumn("label"+strconv.Itoa(d+1), func(i int) string { return tabular.EscapeFormula(rows[i].Labels[d]) })
		}
	}
	if report.Previous != nil {
		before := func(i int) *reportingservice.PreviousValue {
			return cmp.Or(rows[i].Previous, &reportingservice.PreviousValue{})
		}
		addColumn("previous", func(i int) string { return csvNumber(before(i).Value) })
		addColumn("change", func(i int) string { return csvNumber(before(i).Change) })
	}
	if report.With != nil {
		addColumn(report.With.Name, func(i int) string { return csvNumber(rowsOrTotal(report.With)[i].Value) })
	}
	if report.Target != nil {
		addColumn("met", func(i int) string {
			if rows[i].Met == nil {
				return ""
			}
			return strconv.FormatBool(*rows[i].Met)
		})
	}
	if len(headings) > 3 {
		addColumn("count", func(i int) string { return strconv.Itoa(rows[i].Count) })
	}
	return append([][]string{headings}, lines...)
}

// rowsOrTotal returns a report's rows, or its total as the only row if it is not grouped.
func rowsOrTotal(report *reportingservice.Report) []reportingservice.ReportRow {
	if report.By != "" {
		return report.Rows
	}
	return []reportingservice.ReportRow{{
		Key: "total", Label: report.Label, Value: report.Total, Count: report.Count, Previous: report.Previous,
		Met: cmp.Or(report.Target, &reportingservice.ReportTarget{}).Met,
	}}
}

func csvKey(key string) string {
	if key == metrics.None {
		return key
	}
	return tabular.EscapeFormula(key)
}

func csvNumber(value *float64) string {
	if value == nil {
		return ""
	}
	return strconv.FormatFloat(*value, 'f', -1, 64)
}
