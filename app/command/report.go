package command

import (
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/exchange/tabular"
	"holdfast/backend/figure"
	"holdfast/backend/sla"
)

func (e *environment) reportCommand() *cobra.Command {
	var where []string
	var asCSV, explain bool
	var file string
	passed := map[string]*string{}
	c := &cobra.Command{
		Use: "report [NAME]", Short: "A figure, as the dashboards show it; without a name, all that there are", Args: cobra.MaximumNArgs(1),
		Example: "  holdfast report resolution --from 2026-03-01 --to 2026-04-01 --by team --where priority=1\n" +
			"  holdfast report service --period last_month --where customer=Billing --out billing.pdf",
		RunE: func(c *cobra.Command, args []string) error {
			query := url.Values{"where": where, "explain": {strconv.FormatBool(explain)}}
			for name, value := range passed {
				if *value != "" {
					query.Set(name, *value)
				}
			}
			return e.using(c.Context(), func(to *client) error {
				if len(args) == 0 {
					return e.printFigures(c.Context(), to)
				}
				path := "/reports/" + url.PathEscape(args[0])
				if file != "" {
					query.Set("format", strings.ToLower(strings.TrimPrefix(filepath.Ext(file), ".")))
					return to.save(c.Context(), path+"/file?"+query.Encode(), file)
				}
				return e.printFigure(c.Context(), to, path+"?"+query.Encode(), asCSV)
			})
		},
	}
	for name, usage := range map[string]string{
		"from": "the first day, included", "to": "the day after the last, not included", "period": "in place of both: 30d, last_month, 12m and others",
		"by": "a field, or day, week, month, quarter, year", "statistic": "of times: median, mean or p90", "row": "with --explain: the key of one row",
		"zone": "where days begin; the site's zone when left out", "language": "en or de",
	} {
		passed[name] = c.Flags().String(name, "", usage)
	}
	c.Flags().StringArrayVar(&where, "where", nil, "FIELD=VALUE; may be given several times")
	c.Flags().BoolVar(&explain, "explain", false, "add the definition and the records")
	c.Flags().BoolVar(&asCSV, "csv", false, "print CSV: the rows, or the total where there are none, or with --explain the records")
	c.Flags().StringVar(&file, "out", "", "write a .pdf, .xlsx or .csv file")
	return c
}

func (e *environment) printFigures(ctx context.Context, to *client) error {
	var list api.FigureList
	if err := to.call(ctx, http.MethodGet, "/reports", nil, &list); err != nil {
		return err
	}
	return e.print(list, func(w io.Writer) {
		for _, one := range list.Figures {
			fmt.Fprintf(w, "%-20s %s\n", one.Name, one.Definition)
		}
	})
}

func (e *environment) printFigure(ctx context.Context, to *client, path string, asCSV bool) error {
	var report api.Report
	if err := to.call(ctx, http.MethodGet, path, nil, &report); err != nil {
		return err
	}
	zone, err := sla.ZoneNamed(report.Zone)
	if err != nil { // the running program is of an earlier release
		zone = time.Local
	}
	if asCSV {
		for _, note := range report.Notes {
			fmt.Fprintln(e.Stderr, note)
		}
		return csv.NewWriter(e.Stdout).WriteAll(reportLines(&report))
	}
	return e.print(report, func(w io.Writer) {
		table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
		defer table.Flush()
		fmt.Fprintf(table, "%s: %s\n", strings.Join(append([]string{report.Label, report.Period}, report.Where...), ", "), report.Text)
		for _, row := range report.Rows {
			fmt.Fprintf(table, "  %s\t%s\n", row.Label, row.Text)
		}
		for _, line := range append(report.Notes, report.Detail, report.Definition) {
			if line != "" {
				fmt.Fprintln(table, line)
			}
		}
		for _, one := range report.Records {
			fmt.Fprintf(table, "  %s\t%s\t%s\n", atMinute(&one.At, zone), one.Text, called(one.Record))
		}
		fmt.Fprintf(table, "Days and times are in %s.\n", zone)
	})
}

func reportLines(report *api.Report) [][]string {
	if report.Definition != "" {
		lines := [][]string{{"number", "title", "at", "value"}}
		for _, one := range report.Records {
			lines = append(lines, []string{one.Record.Number, tabular.GuardText(one.Record.Title), one.At.Format(time.RFC3339), tabular.GuardText(one.Text)})
		}
		return lines
	}
	lines, rows := [][]string{{"key", "label", "value"}}, report.Rows
	if report.By == "" {
		rows = []api.ReportRow{{Key: "total", Label: report.Label, Value: report.Total}}
	}
	for _, row := range rows {
		value := ""
		if row.Value != nil {
			value = strconv.FormatFloat(*row.Value, 'f', -1, 64)
		}
		if row.Key != figure.None {
			row.Key = tabular.GuardText(row.Key)
		}
		lines = append(lines, []string{row.Key, tabular.GuardText(row.Label), value})
	}
	return lines
}
