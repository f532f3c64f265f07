package service

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
)

// ListedValue returns the label of a record's value in a facet of its list, or "".
func ListedValue(r *site.ReadContext, of site.RecordSummary, facet string, localizer site.Localizer) string {
	table := r.Tables.For(of.Kind)
	if table == nil {
		return ""
	}
	row, listed := table.Row(uuid.MustParse(of.ID))
	if !listed {
		return ""
	}
	key := cmp.Or(table.Values(&row, facet)...)
	if id, err := uuid.Parse(key); err == nil || key == query.None {
		return r.Ref(id).TitleOrEmpty()
	}
	return localizer.Term(r.Label(of.Kind, facet, key))
}

// recordColumns are the fields that a file of records has, if any of its records has a value in them.
var recordColumns = []struct{ field, label string }{
	{trait.FieldPriority, "Priority"}, {trait.FieldTeam, "Team"}, {trait.FieldAssignee, "Assignee"}, {trait.FieldOwner, "Owner"},
	{trait.FieldCaller, "Requester"}, {trait.FieldService, "Service"},
}

// RecordsTable returns the headings and rows of a report's records, without empty columns.
func RecordsTable(r *site.ReadContext, report *Report, localizer site.Localizer) ([]string, [][]tabular.Cell) {
	var headings []string
	rows := make([][]tabular.Cell, len(report.Records))
	addColumn := func(label i18n.Text, cellOf func(*ReportRecord) tabular.Cell) {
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
	addText := func(label i18n.Text, textOf func(*ReportRecord) string) {
		addColumn(label, func(e *ReportRecord) tabular.Cell { return tabular.Cell{Text: textOf(e)} })
	}
	addText(i18n.Term("Number"), func(e *ReportRecord) string { return cmp.Or(e.Record.Number, e.Record.Provisional) })
	addText(i18n.Term("Title"), func(e *ReportRecord) string { return e.Record.Title })
	addText(i18n.Term("Status"), func(e *ReportRecord) string { return localizer.Term(e.Record.StatusLabel) })
	for _, column := range recordColumns {
		addText(i18n.Term(column.label), func(e *ReportRecord) string {
			return ListedValue(r, e.Record, column.field, localizer)
		})
	}
	addColumn(i18n.T("reporting.recordDate", "Date"), func(e *ReportRecord) tabular.Cell {
		return tabular.Cell{At: e.At.In(localizer.Location)}
	})
	addText(i18n.T("reporting.value", "Value"), func(e *ReportRecord) string { return e.Text })
	return headings, rows
}
