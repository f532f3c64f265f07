package api

import (
	"cmp"
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
	"holdfast/backend/web"
)

// maxPDFRows limits a list in a PDF to a few hundred pages.
const maxPDFRows = 10_000

// landscapeColumns is the number of columns from which a page is in landscape format.
const landscapeColumns = 5

// pdfTableWriter is a tabular.Writer that collects rows for a PDF.
type pdfTableWriter struct {
	localizer site.Localizer
	table     pdf.Table
}

// Write adds a row, formatting dates and decimals for the reader's language. The first row holds the headings.
func (w *pdfTableWriter) Write(cells []tabular.Cell) error {
	row := make([]string, len(cells))
	for i, cell := range cells {
		switch {
		case cell.At.IsZero():
			row[i] = cell.Text
			if cell.Number {
				row[i] = strings.Replace(cell.Text, ".", w.decimalSeparator(), 1)
			}
		case cell.At.Hour() == 0 && cell.At.Minute() == 0:
			row[i] = w.localizer.Date(cell.At)
		default:
			row[i] = w.localizer.DateTime(cell.At)
		}
	}
	if w.table.Headings == nil {
		w.table.Headings = row
	} else {
		w.table.Rows = append(w.table.Rows, row)
	}
	return nil
}

// decimalSeparator returns the reader's decimal separator. Numbers get no thousands separators, because they may be years or codes.
func (w *pdfTableWriter) decimalSeparator() string {
	return strings.Trim(w.localizer.Number(0, 1), "0")
}

// Close does nothing, because the caller renders the table.
func (w *pdfTableWriter) Close() error { return nil }

// exportListPDF responds with the given records and columns as a PDF, with any warning on every page. It fails with fault.Invalid above
// maxPDFRows.
func exportListPDF(
	ctx context.Context, v *site.Services, kind *record.Kind, in *exportRecordsInput, columns []site.TableColumn, ids []record.ID,
	warning string, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	if len(ids) > maxPDFRows {
		return nil, fault.New(
			fault.Invalid, "api.listPaper",
			i18n.T(
				"api.pdfTooLong",
				"The list has {{.records}} records, but a PDF can hold at most {{.max}}. Filter the list, or export it as an Excel workbook.",
				"records", len(ids), "max", maxPDFRows,
			),
		)
	}
	columns = site.WithCurrencyColumn(kind, columns)
	collected := &pdfTableWriter{localizer: localizer}
	if err := site.WriteTable(ctx, v, collected, columns, ids, localizer, true); err != nil {
		return nil, err
	}
	title := cmp.Or(in.Title, localizer.Term(kind.Label))
	letter, err := print.For(v).Letterhead(title, "", localizer)
	if err != nil {
		return nil, err
	}
	letter.Landscape, letter.Marking = len(columns) >= landscapeColumns, warning
	p := pdf.New(letter)
	p.Title("", title)
	p.Table(collected.table)
	return web.DownloadPDF(title, p)
}
