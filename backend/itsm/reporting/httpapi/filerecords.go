package httpapi

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// recordColumns are the fields that a file of records has, if any of its records has a value in them.
var recordColumns = []struct{ field, label string }{
	{trait.FieldPriority, "Priority"}, {trait.FieldTeam, "Team"}, {trait.FieldAssignee, "Assignee"}, {trait.FieldOwner, "Owner"},
	{trait.FieldCaller, "Requester"}, {trait.FieldService, "Service"},
}

// downloadRecords returns the records behind a cell of a report as a CSV or XLSX file. It needs the permission to export lists.
func downloadRecords(
	ctx context.Context, r *site.ReadContext, in *reportingservice.ReportFile, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	if err := site.CheckPermission(r.Services, policy.ListExport); err != nil {
		return nil, err
	}
	report, err := reportingservice.ComputeReport(ctx, r, in.Name, in.ReportParams, in.DrillDown, localizer)
	if err != nil {
		return nil, err
	}
	headings, rows := recordsTable(r, &report, localizer)
	file := site.TableFile{Format: in.Format}
	name := attachment.SanitiseName(strings.ReplaceAll(cmp.Or(in.Title, report.Subject), "/", "-") + "." + in.Format)
	return withWarnings(web.Download(file.MediaType(), name, func(_ context.Context, to io.Writer) error {
		return file.Write(to, report.Name, headings, rows)
	}), report.Warnings), nil
}

// recordsTable returns the headings and rows of a report's records, without empty columns.
func recordsTable(r *site.ReadContext, report *reportingservice.Report, localizer site.Localizer) ([]string, [][]tabular.Cell) {
	var headings []string
	rows := make([][]tabular.Cell, len(report.Records))
	addColumn := func(label i18n.Text, cellOf func(*reportingservice.ReportRecord) tabular.Cell) {
		cells := make([]tabular.Cell, len(rows))
		for i := range cells {
			cells[i] = cellOf(&report.Records[i])
		}
		if len(cells) > 0 && !slices.ContainsFunc(cells, func(c tabular.Cell) bool { return c.Text != "" || !c.At.IsZero() }) {
			return
		}
		headings = append(headings, localizer.Text(label))
		for i := range rows {
			rows[i] = append(rows[i], cells[i])
		}
	}
	addText := func(label i18n.Text, textOf func(*reportingservice.ReportRecord) string) {
		addColumn(label, func(e *reportingservice.ReportRecord) tabular.Cell { return tabular.Cell{Text: textOf(e)} })
	}
	addText(i18n.Term("Number"), func(e *reportingservice.ReportRecord) string { return cmp.Or(e.Record.Number, e.Record.Provisional) })
	addText(i18n.Term("Title"), func(e *reportingservice.ReportRecord) string { return e.Record.Title })
	addText(i18n.Term("Status"), func(e *reportingservice.ReportRecord) string { return localizer.Term(e.Record.StatusLabel) })
	for _, column := range recordColumns {
		addText(i18n.Term(column.label), func(e *reportingservice.ReportRecord) string {
			return reportingservice.ListedValue(r, e.Record, column.field, localizer)
		})
	}
	addColumn(i18n.T("reporting.recordDate", "Date"), func(e *reportingservice.ReportRecord) tabular.Cell {
		return tabular.Cell{At: e.At.In(localizer.Location)}
	})
	addText(i18n.T("reporting.value", "Value"), func(e *reportingservice.ReportRecord) string { return e.Text })
	return headings, rows
}
