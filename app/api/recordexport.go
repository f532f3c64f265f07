package api

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type exportRecordsInput struct {
	site.RecordSelection
	Format   string   `query:"format" enum:"csv,xlsx,pdf" default:"csv"`
	Title    string   `query:"title" doc:"the file name, and the heading of a PDF; defaults to the kind's name"`
	Language string   `query:"language" default:"en" doc:"for pdf: the language of dates and built-in texts"`
	Words    []string `query:"words,explode" doc:"replacements for built-in labels, such as In progress=In Bearbeitung"`
	Sort     string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Columns  []string `query:"columns,explode" doc:"the fields in column order; also createdAt, changedAt, due, kind and site; defaults to all exportable fields"`
	Headings []string `query:"headings,explode" doc:"the column headings, in order; defaults to fixed English ones in CSV and XLSX"`
}

// exportRecords responds with all pages of a record list as a CSV, XLSX or PDF download, in the requested columns, order and time zone.
func exportRecords(ctx context.Context, r *site.ReadContext, in *exportRecordsInput) (*huma.StreamResponse, error) {
	const op = "api.exportRecords"
	kind, q, _, err := r.BuildQuery(ctx, op, &in.RecordSelection)
	if err != nil {
		return nil, err
	}
	columns, err := tableColumns(op, kind, in.Columns, in.Headings)
	if err != nil {
		return nil, err
	}
	zone, err := r.ZoneByName(in.Zone)
	if err != nil {
		return nil, err
	}
	q.Order, q.Descending = site.ParseSort(r.Tables.For(kind.Name), in.Sort)
	ids, err := site.AllIDs(r.Tables.For(kind.Name), q)
	if err != nil {
		return nil, err
	}
	columns = site.WithRestrictionColumn(r.Services, kind, columns, ids)
	localizer := site.Localizer{Locale: i18n.For(in.Language), Location: zone, Overrides: site.ParseOverrides(in.Words)}
	if in.Format == "pdf" {
		return exportListPDF(ctx, r.Services, kind, in, columns, ids, localizer)
	}
	newWriter, media := tabular.NewCSVWriter, "text/csv; charset=utf-8"
	if in.Format == "xlsx" {
		newWriter = func(to io.Writer) (tabular.Writer, error) { return tabular.NewWorkbookWriter(to, kind.Label) }
		media = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	}
	return withZoneHeader(zone, web.Download(
		media, attachment.SanitiseName(cmp.Or(in.Title, kind.Name)+"."+in.Format),
		func(ctx context.Context, w io.Writer) error {
			table, err := newWriter(w)
			if err != nil {
				return err
			}
			if err := site.WriteTable(ctx, r.Services, table, columns, ids, localizer); err != nil {
				return err
			}
			return table.Close()
		},
	)), nil
}

// tableColumns returns the export columns named in wanted; headings replaces their default headings by position. If wanted is empty, it
// ignores headings and returns every field that fits in a table, the created and changed times and, for records without numbers, the kind.
// An unknown column is fault.Invalid.
func tableColumns(op string, kind *record.Kind, wanted, headings []string) ([]site.TableColumn, error) {
	var known []site.TableColumn
	for _, field := range kind.Fields {
		if field.Rule != record.RuleList && field.Type != record.TypeEntry && !field.Hidden && !record.IsPlacementField(field.Name) {
			known = append(known, site.TableColumn{Name: field.Name, Heading: kind.ReleasedLabel(field), Label: i18n.Term(field.Label)})
		}
	}
	fields := len(known)
	known = append(known, site.BuiltInColumns...)
	for _, counted := range kind.Counted {
		known = append(known, site.TableColumn{Name: counted.Name, Heading: counted.Label, Label: i18n.Term(counted.Label)})
	}
	if len(wanted) == 0 {
		columns := known[:fields+2] // including the created and changed times
		if kind.Prefix == "" {      // without record numbers, an import needs the kind
			columns = append(columns, site.KindColumn)
		}
		return inReleasedOrder(kind.Name, columns), nil
	}
	columns := make([]site.TableColumn, 0, len(wanted))
	for i, name := range wanted {
		at := slices.IndexFunc(known, func(c site.TableColumn) bool { return c.Name == name || c.Name == kind.ResolveFieldName(name) })
		if at < 0 {
			names := make([]string, 0, len(known))
			for _, column := range known {
				names = append(names, column.Name)
			}
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"api.unknownColumn", "The record type “{{.kind}}” has no column “{{.column}}”. Available: {{.available}}.", "kind",
					i18n.Term(kind.Label), "column", name, "available", strings.Join(names, ", "),
				),
			)
		}
		column := known[at]
		if i < len(headings) {
			column.Heading, column.Label = headings[i], i18n.Verbatim(headings[i])
		}
		columns = append(columns, column)
	}
	return columns, nil
}
