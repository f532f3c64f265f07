package api

import (
	"cmp"
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
)

// paperRowsMax bounds a list on paper: a few hundred pages, which nobody reads either.
const paperRowsMax = 10_000

// landscapeColumns is from how many columns on a page lies on its side.
const landscapeColumns = 5

// sheet gathers a table for a document.
type sheet struct {
	reader Localizer
	table  pdf.Table
}

// Write takes the headings first, then row after row.
func (s *sheet) Write(cells []tabular.Cell) error {
	row := make([]string, len(cells))
	for i, cell := range cells {
		switch {
		case cell.At.IsZero():
			row[i] = cell.Text
			if cell.Number && s.reader.German {
				row[i] = strings.Replace(cell.Text, ".", ",", 1)
			}
		case cell.At.Hour() == 0 && cell.At.Minute() == 0:
			row[i] = s.reader.Date(cell.At)
		default:
			row[i] = s.reader.DateTime(cell.At)
		}
	}
	if s.table.Headings == nil {
		s.table.Headings = row
	} else {
		s.table.Rows = append(s.table.Rows, row)
	}
	return nil
}

// Close has nothing to do: whoever gathered the table lays it out.
func (s *sheet) Close() error { return nil }

// listPaper answers with a list as a document, exactly as it is chosen.
func listPaper(
	ctx context.Context, v *Services, kind *record.Kind, in *exportRecordsInput, columns []tableColumn, ids []record.ID, reader Localizer,
) (*huma.StreamResponse, error) {
	if len(ids) > paperRowsMax {
		return nil, ProblemFrom(fault.Newf(
			fault.Invalid, "api.listPaper", "These are %d records, and paper holds %d. Narrow the list down, or save it as a workbook.", len(ids), paperRowsMax,
		))
	}
	gathered := &sheet{reader: reader}
	if err := writeTable(ctx, v, gathered, columns, ids, reader); err != nil {
		return nil, ProblemFrom(err)
	}
	title := cmp.Or(in.Title, reader.Translate(kind.Label))
	letter, err := v.Letterhead(title, "", reader)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	letter.Landscape = len(columns) >= landscapeColumns
	p := pdf.New(letter)
	p.Title("", title)
	p.Table(gathered.table)
	return DownloadPDF(title, p)
}
