package site

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/tabular"
	"holdfast/backend/service/sla"
)

// TableColumn is a column of an exported table.
type TableColumn struct {
	Name  string
	Label i18n.Text
}

var (
	kindColumn    = TableColumn{query.FacetKind, i18n.T("api.columnKind", "Record type")}
	createdColumn = TableColumn{query.OrderCreated, i18n.T("api.columnCreated", "Created")}
	updatedColumn = TableColumn{query.OrderChanged, i18n.T("api.columnUpdated", "Updated")}
)

// builtInColumns are the export columns that are not fields.
var builtInColumns = []TableColumn{
	createdColumn,
	updatedColumn,
	{"due", i18n.T("api.columnDue", "Next due")},
	kindColumn,
	{query.FacetSite, i18n.T("api.columnSite", "Site")},
}

// WithRestrictionColumn appends the column of the team to which a record is restricted, if columns lack it and any of the records is
// restricted. An import of the file then restricts those records again, and the other columns keep their places.
func WithRestrictionColumn(v *Services, kind *record.Kind, columns []TableColumn, ids []record.ID) []TableColumn {
	field, restrictable := kind.Field(record.FieldRestrictedTo)
	if !restrictable || slices.ContainsFunc(columns, func(c TableColumn) bool { return c.Name == field.Name }) {
		return columns
	}
	table := v.Tables.For(kind.Name)
	for _, id := range ids {
		if row, listed := table.Row(id); listed && rowRestriction(table, &row) != (record.ID{}) {
			return append(slices.Clip(columns), TableColumn{field.Name, i18n.Term(field.Label)})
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

// WriteTable writes the headings and a row for each record, skipping records that no longer exist or are of an unknown kind.
// Long texts are Markdown unless isPlain is set.
func WriteTable(
	ctx context.Context, v *Services, table tabular.Writer, columns []TableColumn, ids []record.ID, localizer Localizer, isPlain bool,
) error {
	cells := make([]tabular.Cell, len(columns))
	for i, column := range columns {
		cells[i] = tabular.Cell{Text: localizer.Locale.Text(column.Label)}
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
			cells[i] = tableCell(v, kind, state, column.Name, localizer)
			if field, _ := kind.Field(column.Name); isPlain && field.Type == record.TypeMarkdown {
				cells[i].Text = markdown.PlainText(cells[i].Text)
			}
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
		return tabular.Cell{Text: localizer.Term(kind.Label)}
	}
	for i := range kind.Counted {
		if kind.Counted[i].Name == column {
			return tabular.Cell{Text: strconv.Itoa(v.Tables.For(kind.Name).CountLinked(state.ID, &kind.Counted[i])), Number: true}
		}
	}
	if text := relatedText(v, state, column); text != "" {
		return tabular.Cell{Text: text}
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
	case definition.Denominates && kind.NeedsCurrency(state.Shown):
		return tabular.Cell{Text: v.Currencies().Resolve(value.AsText())}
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

// localizeExportValue translates choices, flags and the types of links. Text that users typed stays unchanged.
func localizeExportValue(v *Services, localizer Localizer, kind *record.Kind, definition record.Definition, value record.Value) string {
	switch definition.Type {
	case record.TypeChoice, record.TypeFlag:
		return localizer.Term(v.ExportValue(kind, definition, value))
	case record.TypeLink:
		return localizer.Locale.Text(v.describeLink(value))
	}
	return v.ExportValue(kind, definition, value)
}

// ExportValue returns a value as text for an export. A reference to a ticket or a similar record is written as its number, so that it
// identifies one record. People, services and records without a number are written by name, which need not be unique.
func (se *Services) ExportValue(kind *record.Kind, definition record.Definition, value record.Value) string {
	target, known := se.Kinds.Kind(definition.Target)
	isNumbered := known && target.Prefix != "" && !se.Presenter(target.Name).ExportedByTitle
	if definition.Type == record.TypeRef && (isNumbered || definition.Target == "") {
		if other := se.Ref(value.AsRef()); other != nil && other.Number != "" {
			return other.Number
		}
	}
	return se.Display(kind.Name, definition, value)
}

// fieldColumns returns the columns of those fields that fit in a table and for which include is true.
func fieldColumns(fields []record.Definition, include func(record.Definition) bool) (columns []TableColumn) {
	for _, field := range fields {
		fits := field.Rule != record.RuleList && field.Type != record.TypeEntry && !field.Hidden && !record.IsPlacementField(field.Name)
		if fits && include(field) {
			columns = append(columns, TableColumn{field.Name, i18n.Term(field.Label)})
		}
	}
	return columns
}

// defaultColumns returns a kind's fields in the order of their declaration, the created and changed times, the kind if the records have no
// number from which an import could tell it, and then the appended fields.
//
// The restriction is left to WithRestrictionColumn, unless appended fields follow it: their positions must not depend on the records.
func defaultColumns(kind *record.Kind) []TableColumn {
	isRestriction := func(field record.Definition) bool { return field.Name == record.FieldRestrictedTo }
	columns := fieldColumns(kind.Fields, func(field record.Definition) bool { return !field.Appended && !isRestriction(field) })
	columns = append(columns, createdColumn, updatedColumn)
	if kind.Prefix == "" {
		columns = append(columns, kindColumn)
	}
	if appended := fieldColumns(kind.Fields, func(field record.Definition) bool { return field.Appended }); len(appended) > 0 {
		return slices.Concat(columns, fieldColumns(kind.Fields, isRestriction), appended)
	}
	return columns
}

// TableColumns returns the export columns named in wanted; headings replaces their labels by position. If wanted is empty, it ignores
// headings and returns the default columns. related are further fields that wanted may name. An unknown column is fault.Invalid.
func TableColumns(op string, kind *record.Kind, wanted, headings []string, related ...record.Definition) ([]TableColumn, error) {
	if len(wanted) == 0 {
		return defaultColumns(kind), nil
	}
	known := append(fieldColumns(kind.Fields, func(record.Definition) bool { return true }), builtInColumns...)
	for _, counted := range kind.Counted {
		known = append(known, TableColumn{counted.Name, i18n.Term(counted.Label)})
	}
	for _, field := range related {
		known = append(known, TableColumn{field.Name, i18n.Term(field.Label)})
	}
	columns := make([]TableColumn, 0, len(wanted))
	for i, name := range wanted {
		at := slices.IndexFunc(known, func(c TableColumn) bool { return c.Name == name || c.Name == kind.ResolveFieldName(name) })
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
			column.Label = i18n.Verbatim(headings[i])
		}
		columns = append(columns, column)
	}
	return columns, nil
}
