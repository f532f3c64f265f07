package api

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
	"holdfast/backend/service/sla"
)

type exportRecordsInput struct {
	RecordSelection
	Format   string   `query:"format" enum:"csv,xlsx,pdf" default:"csv"`
	Title    string   `query:"title" doc:"the file name, and the heading of a PDF; defaults to the kind's name"`
	Language string   `query:"language" default:"en" doc:"for pdf: the language of dates and built-in texts"`
	Words    []string `query:"words,explode" doc:"replacements for built-in labels, such as In progress=In Bearbeitung"`
	Sort     string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Columns  []string `query:"columns,explode" doc:"the fields in column order; also createdAt, changedAt, due, kind and site; defaults to all exportable fields"`
	Headings []string `query:"headings,explode" doc:"the column headings, in order; defaults to fixed English ones in CSV and XLSX"`
}

// tableColumn is a column of an exported table.
type tableColumn struct {
	name    string
	heading string    // in CSV and XLSX files; scripts read it, so it keeps its released wording
	label   i18n.Text // the heading in a PDF
}

// kindColumn holds the record type.
var kindColumn = tableColumn{query.FacetKind, "Kind", i18n.T("api.columnKind", "Record type")}

// builtInColumns are the export columns that are not fields.
var builtInColumns = []tableColumn{
	{query.OrderCreated, "Created", i18n.T("api.columnCreated", "Created")},
	{query.OrderChanged, "Changed", i18n.T("api.columnUpdated", "Updated")},
	{"due", "Due", i18n.T("api.columnDue", "Due")},
	kindColumn,
	{query.FacetSite, "Site", i18n.T("api.columnSite", "Site")},
}

// exportRecords responds with all pages of a record list as a CSV, XLSX or PDF download, in the requested columns, order and time zone.
func (s *Server) exportRecords(ctx context.Context, in *exportRecordsInput) (*huma.StreamResponse, error) {
	const op = "api.exportRecords"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	kind, q, _, err := v.BuildQuery(ctx, op, &in.RecordSelection)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	columns, err := tableColumns(op, kind, in.Columns, in.Headings)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	zone, err := v.ZoneByName(in.Zone)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	q.Order, q.Descending = parseSort(v.Tables.For(kind.Name), in.Sort)
	ids, err := AllIDs(v.Tables.For(kind.Name), q)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	columns = withRestrictionColumn(v, kind, columns, ids)
	localizer := Localizer{Locale: i18n.For(in.Language), Location: zone, Overrides: ParseOverrides(in.Words)}
	if in.Format == "pdf" {
		return exportListPDF(ctx, v, kind, in, columns, ids, localizer)
	}
	newWriter, media := tabular.NewCSVWriter, "text/csv; charset=utf-8"
	if in.Format == "xlsx" {
		newWriter = func(to io.Writer) (tabular.Writer, error) { return tabular.NewWorkbookWriter(to, kind.Label) }
		media = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	}
	return withZoneHeader(zone, Download(
		media, attachment.SanitiseName(cmp.Or(in.Title, kind.Name)+"."+in.Format),
		func(ctx context.Context, w io.Writer) error {
			table, err := newWriter(w)
			if err != nil {
				return err
			}
			if err := writeTable(ctx, v, table, columns, ids, localizer); err != nil {
				return err
			}
			return table.Close()
		},
	)), nil
}

// withRestrictionColumn appends the column of the team to which a record is restricted, if columns lack it and any of the records is
// restricted. An import of the file then restricts those records again, and the columns that scripts know keep their places.
func withRestrictionColumn(v *Services, kind *record.Kind, columns []tableColumn, ids []record.ID) []tableColumn {
	field, restrictable := kind.Field(record.FieldRestrictedTo)
	if !restrictable || slices.ContainsFunc(columns, func(c tableColumn) bool { return c.name == field.Name }) {
		return columns
	}
	table := v.Tables.For(kind.Name)
	for _, id := range ids {
		if row, listed := table.Row(id); listed && rowRestriction(table, &row) != (record.ID{}) {
			return append(slices.Clip(columns), tableColumn{field.Name, field.Label, i18n.Term(field.Label)})
		}
	}
	return columns
}

// AllIDs returns the ids on all pages of a query, in order. It removes duplicates, because the list may change between pages.
func AllIDs(table *query.Table, q query.Request) ([]record.ID, error) {
	var ids []record.ID
	seen := map[record.ID]bool{}
	for q.Limit = limit.PageRowsMax; ; q.Offset += q.Limit {
		page, err := table.List(q)
		if err != nil {
			return nil, err
		}
		for i := range page.Rows {
			if id := page.Rows[i].ID; !seen[id] {
				seen[id] = true
				ids = append(ids, id)
			}
		}
		if q.Offset+q.Limit >= page.Total {
			return ids, nil
		}
	}
}

// tableColumns returns the export columns named in wanted; headings replaces their default headings by position. If wanted is empty, it
// ignores headings and returns every field that fits in a table, the created and changed times and, for records without numbers, the kind.
// The restriction is then left to withRestrictionColumn. An unknown column is fault.Invalid.
func tableColumns(op string, kind *record.Kind, wanted, headings []string) ([]tableColumn, error) {
	var known []tableColumn
	for _, field := range kind.Fields {
		if field.Rule != record.RuleList && field.Type != record.TypeEntry && !field.Hidden && !record.IsPlacementField(field.Name) {
			known = append(known, tableColumn{field.Name, kind.ReleasedLabel(field), i18n.Term(field.Label)})
		}
	}
	fields := len(known)
	known = append(known, builtInColumns...)
	for _, counted := range kind.Counted {
		known = append(known, tableColumn{counted.Name, counted.Label, i18n.Term(counted.Label)})
	}
	if len(wanted) == 0 {
		columns := known[:fields+2] // including the created and changed times
		columns = slices.DeleteFunc(columns, func(c tableColumn) bool { return c.name == record.FieldRestrictedTo })
		if kind.Prefix == "" { // without record numbers, an import needs the kind
			columns = append(slices.Clone(columns), kindColumn)
		}
		return columns, nil
	}
	columns := make([]tableColumn, 0, len(wanted))
	for i, name := range wanted {
		at := slices.IndexFunc(known, func(c tableColumn) bool { return c.name == name || c.name == kind.ResolveFieldName(name) })
		if at < 0 {
			names := make([]string, 0, len(known))
			for _, column := range known {
				names = append(names, column.name)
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
			column.heading, column.label = headings[i], i18n.Verbatim(headings[i])
		}
		columns = append(columns, column)
	}
	return columns, nil
}

// writeTable writes the headings and a row for each record, skipping records that no longer exist or are of an unknown kind.
func writeTable(ctx context.Context, v *Services, table tabular.Writer, columns []tableColumn, ids []record.ID, localizer Localizer) error {
	cells := make([]tabular.Cell, len(columns))
	for i, column := range columns {
		cells[i] = tabular.Cell{Text: column.heading}
	}
	if err := table.Write(cells); err != nil {
		return err
	}
	for _, id := range ids {
		if err := ctx.Err(); err != nil {
			return err
		}
		state, err := v.Store.View(id)
		if err != nil {
			return err
		}
		if state == nil {
			continue
		}
		kind, known := v.Kinds.Kind(state.Kind)
		if !known {
			continue
		}
		for i, column := range columns {
			cells[i] = tableCell(v, kind, state, column.name, localizer)
		}
		if err := table.Write(cells); err != nil {
			return err
		}
	}
	return nil
}

// tableCell returns a record's value for a field, a built-in column or a count of linked records, in a form that an import can read back.
// Times are in the localizer's time zone, and the members of a set are joined with semicolons.
func tableCell(v *Services, kind *record.Kind, state *record.State, column string, localizer Localizer) tabular.Cell {
	zone := localizer.Location
	switch column {
	case query.OrderCreated:
		return tabular.Cell{At: state.Created.When().Time().In(zone)}
	case query.OrderChanged:
		return tabular.Cell{At: state.LastChange(trait.SLALogFields...).Time().In(zone)}
	case "due":
		if row, listed := v.Tables.Row(state.ID); listed && row.Due != 0 {
			return tabular.Cell{At: row.Due.Time().In(zone)}
		}
		return tabular.Cell{}
	case query.FacetKind:
		return tabular.Cell{Text: localizer.Override(kind.Label)}
	}
	for i := range kind.Counted {
		if kind.Counted[i].Name == column {
			return tabular.Cell{Text: strconv.Itoa(v.Tables.For(kind.Name).CountLinked(state.ID, &kind.Counted[i])), Number: true}
		}
	}
	definition, has := kind.Field(column)
	if !has && column == query.FacetSite {
		return tabular.Cell{Text: state.Space.Site()}
	}
	field := state.Fields[column]
	if definition.Rule == record.RuleCounter {
		return tabular.Cell{Text: strconv.FormatInt(field.Sum, 10), Number: true}
	}
	if definition.Rule == record.RuleSet {
		words := make([]string, 0, len(field.Elements))
		for _, element := range field.Elements {
			words = append(words, localizeExportValue(v, localizer, kind, definition, element.Value))
		}
		return tabular.Cell{Text: strings.Join(words, "; ")}
	}
	value := state.Shown(column)
	switch {
	case len(value) == 0:
		return tabular.Cell{}
	case definition.Day:
		return tabular.Cell{At: sla.DateFromStored(value.AsInstant().Time(), zone).Midnight(zone)}
	case definition.Type == record.TypeInstant:
		return tabular.Cell{At: value.AsInstant().Time().In(zone)}
	}
	return tabular.Cell{
		Text:   localizeExportValue(v, localizer, kind, definition, value),
		Number: definition.Type == record.TypeInteger || definition.Type == record.TypeMoney,
	}
}

// localizeExportValue applies the reader's label overrides to choices and flags. Text that users typed stays unchanged.
func localizeExportValue(v *Services, localizer Localizer, kind *record.Kind, definition record.Definition, value record.Value) string {
	words := v.ExportValue(kind, definition, value)
	if definition.Type == record.TypeChoice || definition.Type == record.TypeFlag {
		return localizer.Override(words)
	}
	return words
}

// ExportValue returns a value as text for an export. A reference to a ticket or a similar record is written as its number, so that it
// identifies one record. People, services and records without a number are written by name, which need not be unique.
func (se *Services) ExportValue(kind *record.Kind, definition record.Definition, value record.Value) string {
	target, known := se.Kinds.Kind(definition.Target)
	isNumbered := known && target.Prefix != "" && !se.presenter(target.Name).ExportedByTitle
	if definition.Type == record.TypeRef && (isNumbered || definition.Target == "") {
		if other := se.Ref(value.AsRef()); other != nil && other.Number != "" {
			return other.Number
		}
	}
	return se.display(kind.Name, definition, value)
}
