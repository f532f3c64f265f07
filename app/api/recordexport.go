package api

import (
	"cmp"
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/query"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type exportRecordsInput struct {
	site.RecordSelection
	Format   string   `query:"format" enum:"csv,xlsx,pdf" default:"csv"`
	Title    string   `query:"title" doc:"the file name, and the heading of a PDF; defaults to the kind's name"`
	Language string   `query:"language" doc:"the language of headings, choices and a PDF's dates; defaults to English, apart from the labels in your configuration"`
	Words    []string `query:"words,explode" doc:"replacements for built-in labels, such as In progress=In Bearbeitung"`
	Sort     string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Columns  []string `query:"columns,explode" doc:"the fields in column order; also createdAt, changedAt, due, kind and site; defaults to all exportable fields"`
	Headings []string `query:"headings,explode" doc:"the column headings, in order; defaults to the labels on the screen"`
	Text     string   `query:"text" enum:"markdown,plain" default:"markdown" doc:"long texts in CSV and XLSX: markdown for importing, plain for reading"`
}

// exportRecords responds with all pages of a record list as a CSV, XLSX or PDF download, in the requested columns, order and time zone.
func exportRecords(ctx context.Context, r *site.ReadContext, in *exportRecordsInput) (*huma.StreamResponse, error) {
	const op = "api.exportRecords"
	kind, q, _, err := r.BuildQuery(ctx, op, &in.RecordSelection)
	if err != nil {
		return nil, err
	}
	columns, err := site.TableColumns(op, kind, in.Columns, in.Headings, site.RelatedFields(r.Services, kind)...)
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
	if site.HasForeignAmounts(r.Services, kind, ids) { // otherwise scripts get exactly the columns that they name
		columns = site.WithCurrencyColumn(kind, columns)
	}
	localizer := site.Localizer{Locale: i18n.For(in.Language), Location: zone, Overrides: site.ParseOverrides(in.Words)}
	warning := r.MissingSitesOf(in.Kind, q.Filters[query.FacetSite]).Warning(localizer.Locale)
	if in.Format == "pdf" {
		file, err := exportListPDF(ctx, r.Services, kind, in, columns, ids, warning, localizer)
		return web.WithWarnings(file, warning), err
	}
	newWriter, media := tabular.NewCSVWriter, "text/csv; charset=utf-8"
	if in.Format == "xlsx" {
		newWriter = func(to io.Writer) (tabular.Writer, error) {
			return tabular.NewWorkbookWriter(to, localizer.Locale.Term(kind.Label), warning)
		}
		media = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	}
	file := web.Download(
		media, attachment.SanitiseName(cmp.Or(in.Title, kind.Name)+"."+in.Format),
		func(ctx context.Context, w io.Writer) error {
			table, err := newWriter(w)
			if err != nil {
				return err
			}
			if err := site.WriteTable(ctx, r.Services, table, columns, ids, localizer, in.Text == "plain"); err != nil {
				return err
			}
			return table.Close()
		},
	)
	return withZoneHeader(zone, web.WithWarnings(file, warning)), nil
}
