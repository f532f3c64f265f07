package command

import (
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// column is a field that a list prints.
type column struct {
	name, label string
	dateOnly    bool
}

// The columns that are not record fields.
const (
	columnNumber  = "number"
	columnCreated = "createdAt"
	columnChanged = "changedAt"
	columnDue     = "due"
	columnKind    = "kind"
	columnSite    = "site"
)

// selectColumns resolves the column names that the user chose among the kind's fields, except lists, and the built-in columns. If none are
// chosen, it returns the kind's default columns. An unknown name is fault.Invalid.
func selectColumns(kind *api.KindDetail, chosen []string) ([]column, error) {
	known := []column{{name: columnNumber, label: "Number"}}
	add := func(c column) {
		if !slices.ContainsFunc(known, func(k column) bool { return k.name == c.name }) {
			known = append(known, c)
		}
	}
	for _, field := range kind.Fields {
		if field.Rule != string(record.RuleList) {
			add(column{name: field.Name, label: field.Label, dateOnly: field.Day})
		}
	}
	if findColumn(known, columnDue) == nil { // some kinds have a due date field of their own
		add(column{name: columnDue, label: "Due"})
	}
	for _, c := range []column{
		{name: columnCreated, label: "Created"}, {name: columnChanged, label: "Changed"},
		{name: columnKind, label: "Kind"}, {name: columnSite, label: "Site"},
	} {
		add(c)
	}
	if len(chosen) == 0 {
		for _, name := range []string{columnNumber, kind.Title, "status", "stage", "priority", "assignee", "owner", columnChanged} {
			if findColumn(known, name) != nil && (name != columnNumber || kind.Prefix != "") {
				chosen = append(chosen, name)
			}
		}
	}
	columns := make([]column, 0, len(chosen))
	for _, word := range chosen {
		found := findColumn(known, strings.TrimSpace(word))
		if at := findField(kind, strings.TrimSpace(word)); found == nil && at >= 0 {
			found = findColumn(known, kind.Fields[at].Name)
		}
		if found == nil {
			names := make([]string, 0, len(known))
			for _, c := range known {
				names = append(names, c.name)
			}
			return nil, fault.Newf(
				fault.Invalid, "command.list", "%s has no field called %q. There are: %s.", kind.Label, word, strings.Join(names, ", "),
			)
		}
		columns = append(columns, *found)
	}
	return columns, nil
}

// findColumn finds a column by name, by name without the usual prefix or suffix, or by label. For example, "resolved" finds resolved_at
// and "created" finds createdAt.
func findColumn(known []column, word string) *column {
	for _, name := range []string{word, record.CustomFieldPrefix + word, word + "_at", word + "_on", word + "At"} {
		if at := slices.IndexFunc(known, func(c column) bool { return c.name == name }); at >= 0 {
			return &known[at]
		}
	}
	if at := slices.IndexFunc(known, func(c column) bool { return strings.EqualFold(c.label, word) }); at >= 0 {
		return &known[at]
	}
	return nil
}

// formatCell returns the text of a record's value in a column, with dates and the created, changed and due times in zone. A record without
// a number shows its provisional one.
func formatCell(r *api.RecordRow, c column, zone *time.Location) string {
	if c.dateOnly {
		return formatDate(r.Display[c.name], time.DateOnly, zone)
	}
	switch c.name {
	case columnNumber:
		if r.Number != nil {
			return *r.Number
		}
		return r.Provisional
	case columnCreated:
		return formatMinute(&r.CreatedAt, zone)
	case columnChanged:
		return formatMinute(&r.ChangedAt, zone)
	case columnDue:
		return formatMinute(r.Due, zone)
	case columnKind:
		return r.Kind
	case columnSite:
		if name := r.Display[columnSite]; name != "" {
			return name
		}
		return r.Site
	}
	return r.Display[c.name]
}
