package command

import (
	"cmp"
	"net/url"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// reportCommand builds "holdfast report", which prints a metric, saves it or the service report as a file, or lists all metrics if none
// is named.
func (e *environment) reportCommand() *cobra.Command {
	var where, by []string
	var explain, compare, earlier, denominator, fields bool
	var file string
	queryFlags := map[string]*string{}
	c := &cobra.Command{
		Use:   "report [NAME]",
		Short: e.text(i18n.T("command.reportShort", "Report on a metric or on any type of record, or list all reports")),
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fault.New(fault.Invalid, "command.report", unexpectedArgumentMessage(c, args[1]))
			}
			return nil
		},
		Example: "  holdfast report resolution --from 2026-03-01 --to 2026-04-01 --by team --where priority=1\n" +
			"  holdfast report resolved --by assignee --by week --period 90d\n" +
			"  holdfast report count --kind asset --by site --where warranty_until=..today-1\n" +
			"  holdfast report sla --by team --period quarter --compare --target 95%\n" +
			"  holdfast report service --period last_month --where customer=Billing --out billing.pdf",
		RunE: func(c *cobra.Command, args []string) error {
			if err := checkReportFlags(c, len(args) > 0, file); err != nil {
				return err
			}
			query := url.Values{
				"where": where, "by": {strings.Join(by, ",")}, "explain": {strconv.FormatBool(explain)},
				"compare": {strconv.FormatBool(compare)}, "earlier": {strconv.FormatBool(earlier)},
				"denominator": {strconv.FormatBool(denominator)},
			}
			for name, value := range queryFlags {
				if *value != "" {
					query.Set(cmp.Or(reportParameters[name], name), *value)
				}
			}
			// CSV files are for scripts, like the output of --csv.
			if !query.Has("language") && !e.locale().IsZero() && !strings.EqualFold(filepath.Ext(file), ".csv") {
				query.Set("language", e.locale().Tag())
			}
			return e.withClient(c.Context(), func(conn *client) error {
				if len(args) == 0 {
					return e.printMetricList(c.Context(), conn, "/reports?"+query.Encode())
				}
				path := "/reports/" + url.PathEscape(args[0])
				if fields {
					return printReportFields(c.Context(), e, conn, path+"/fields?"+query.Encode())
				}
				awaitReportData(c.Context(), conn, e.newProgress())
				if file != "" {
					query.Set("format", strings.ToLower(strings.TrimPrefix(filepath.Ext(file), ".")))
					return conn.download(c.Context(), path+"/file?"+query.Encode(), file, e.stderr())
				}
				if args[0] == "service" {
					return fault.New(
						fault.Invalid, "command.report",
						i18n.T(
							"command.serviceReportNeedsFile", "The service report is a document. Specify a file, such as --out report.pdf.",
						),
					)
				}
				return e.printMetric(c.Context(), conn, path+"?"+query.Encode(), i18n.For(query.Get("language")))
			})
		},
	}
	for name, usage := range map[string]i18n.Text{
		"from":       i18n.T("command.reportFromFlag", "first day of the period (inclusive)"),
		"to":         i18n.T("command.reportToFlag", "day after the end of the period (exclusive)"),
		"period":     i18n.T("command.reportPeriodFlag", "period, such as 30d, last_month or 12m; --from and --to replace its ends"),
		"kind":       i18n.T("command.reportKindFlag", "record type for count, sum, average, median and percentile (default: ticket)"),
		"field":      i18n.T("command.reportFieldFlag", "numeric field for sum, average, median and percentile"),
		"date":       i18n.T("command.reportDateFlag", "with --kind: the date field to which the period applies (default: createdAt)"),
		"percentile": i18n.T("command.reportPercentileFlag", "percentile from 1 to 100, of a field or a time metric"),
		"top":        i18n.T("command.reportTopFlag", "show only this many groups, the largest or worst first"),
		"target":     i18n.T("command.reportTargetFlag", "target value, such as 95%, 4h or >=20"),
		"with":       i18n.T("command.reportWithFlag", "second metric, such as resolved, or denominator, such as percent_of:created"),
		"search":     i18n.T("command.reportSearchFlag", "only records that match this search"),
		"column":     i18n.T("command.reportColumnFlag", "with --explain: key of a group of the second --by"),
		"title":      i18n.T("command.reportTitleFlag", "with --out: title of the document"),
		"chart":      i18n.T("command.reportChartFlag", "with --out: chart in a PDF: bar, column, stacked, line, heatmap or pivot"),
		"sections":   i18n.T("command.reportSectionsFlag", "sections of the service report: service, customer or none"),
		"comment":    i18n.T("command.reportCommentFlag", "the owner's comment in the service report"),
		"statistic":  i18n.T("command.reportStatisticFlag", "statistic for durations: median, mean, p90 or sum"),
		"row":        i18n.T("command.reportRowFlag", "with --explain: key of the row to explain"),
		"zone":       i18n.T("command.reportZoneFlag", "time zone in which days begin (default: the site's)"),
		"language": i18n.T(
			"command.reportLanguageFlag", "language of the report: {{.languages}} (default: your language; English for CSV and JSON)",
			"languages", languageChoices(),
		),
	} {
		queryFlags[name] = c.Flags().String(name, "", e.text(usage))
	}
	c.Flags().StringArrayVar(&by, "by", nil, e.text(i18n.T(
		"command.reportByFlag", "group by a field, or by day, week, month, quarter, year or fiscal_year; can be given twice",
	)))
	c.Flags().StringArrayVar(&where, "where", nil, e.text(i18n.T(
		"command.reportWhereFlag", "filter as FIELD=VALUE or FIELD!=VALUE; can be repeated",
	)))
	e.boolFlag(c, &compare, "compare", i18n.T("command.reportCompareFlag", "compare each row with the previous period"))
	e.boolFlag(c, &earlier, "earlier", i18n.T(
		"command.reportEarlierFlag", "with --explain and --compare: list the records of the previous period",
	))
	e.boolFlag(c, &denominator, "denominator", i18n.T(
		"command.reportDenominatorFlag", "with --explain and a ratio: list the records of the denominator",
	))
	e.boolFlag(c, &fields, "fields", i18n.T("command.reportFieldsFlag", "list the fields that the report can use"))
	e.boolFlag(c, &explain, "explain", i18n.T("command.reportExplainFlag", "add the metric's definition and the underlying records"))
	e.boolFlag(c, &e.asCSV, "csv", i18n.T(
		"command.reportCSVFlag",
		"print CSV: the rows, the total if there are none, or the records with --explain; filters and warnings go to standard error",
	))
	e.stringFlag(c, &file, "out", i18n.T("command.reportOutFlag", "write a .pdf, .xlsx or .csv file"))
	return c
}

// reportParameters has the API parameters whose flags have another name.
var reportParameters = map[string]string{"search": "q"}

// checkReportFlags refuses the flags that would have no effect. named says that the user named a report, and file is the value of --out.
func checkReportFlags(c *cobra.Command, named bool, file string) error {
	const op = "command.report"
	var unusable []string
	switch {
	case !named:
		unusable = []string{
			"kind", "field", "date", "percentile", "top", "target", "with", "search", "column", "compare", "earlier", "fields", "title",
			"chart", "sections", "comment", "denominator", "from", "to", "period", "by", "statistic", "row", "where", "explain", "csv",
			"out",
		}
	case file == "":
		unusable = []string{"title", "chart", "sections", "comment"}
	default:
		unusable = []string{"column", "earlier", "fields", "denominator", "explain", "row"}
		if !strings.EqualFold(filepath.Ext(file), ".csv") {
			unusable = append(unusable, "csv")
		}
	}
	for _, name := range unusable {
		switch {
		case !c.Flags().Changed(name):
		case named && file == "":
			return fault.New(
				fault.Invalid, op, i18n.T("command.flagNeedsOut", "--{{.flag}} needs a file, such as --out report.pdf.", "flag", name),
			)
		case named:
			return fault.New(
				fault.Invalid, op,
				i18n.T("command.flagWithOut", "--{{.flag}} cannot be combined with --out. Omit one of them.", "flag", name),
			)
		default:
			return fault.New(
				fault.Invalid, op,
				i18n.T(
					"command.flagNeedsReport", "--{{.flag}} needs the name of a report. Run “holdfast report” without flags to list them.",
					"flag", name,
				),
			)
		}
	}
	return nil
}
