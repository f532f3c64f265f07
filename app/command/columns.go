package command

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// column is a field that a list prints.
type column struct {
	name     string
	label    i18n.Text
	choice   bool // its values are labels
	dateOnly bool
	money    bool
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
func selectColumns(kind *site.KindDetail, chosen []string) ([]column, error) {
	known := []column{{name: columnNumber, label: i18n.T("command.columnNumber", "Number")}}
	add := func(c column) {
		if !slices.ContainsFunc(known, func(k column) bool { return k.name == c.name }) {
			known = append(known, c)
		}
	}
	for _, field := range kind.Fields {
		if field.Rule != string(record.RuleList) {
			add(column{
				name: field.Name, label: i18n.Term(field.Label), choice: hasLabelValues(field.Type, field.Rule), dateOnly: field.Day,
				money: field.Type == string(record.TypeMoney),
			})
		}
	}
	if findColumn(known, columnDue) == nil { // some kinds have a due date field of their own
		add(column{name: columnDue, label: i18n.T("command.columnDue", "Due")})
	}
	for _, c := range []column{
		{name: columnCreated, label: i18n.T("command.columnCreated", "Created")},
		{name: columnChanged, label: i18n.T("command.columnChanged", "Updated")},
		{name: columnKind, label: i18n.T("command.columnKind", "Record type")},
		{name: columnSite, label: i18n.T("command.columnSite", "Site")},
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
			return nil, fault.New(fault.Invalid, "command.list", unknownFieldMessage(kind, word, names))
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
	isCalled := func(c column) bool {
		return strings.EqualFold(c.label.String(), word) || strings.EqualFold(c.name, word) || strings.EqualFold(c.name, word+"At")
	}
	if at := slices.IndexFunc(known, isCalled); at >= 0 {
		return &known[at]
	}
	return nil
}

// formatCell returns the text of a record's value in a column, with dates and the created, changed and due times in zone. A record without
// a number shows its provisional one.
func formatCell(r *site.RecordRow, c column, locale i18n.Locale, zone *time.Location) string {
	if label := supersededLabel(r, c); label != "" {
		return label
	}
	if c.dateOnly {
		return formatDate(r.Display[c.name], locale, zone)
	}
	switch c.name {
	case columnNumber:
		return displayNumber(r.Number, r.Provisional)
	case columnCreated:
		return formatMinute(&r.CreatedAt, locale, zone)
	case columnChanged:
		return formatMinute(&r.ChangedAt, locale, zone)
	case columnDue:
		return formatMinute(r.Due, locale, zone)
	case columnKind:
		return r.Kind
	case columnSite:
		return cmp.Or(r.Display[columnSite], r.Site)
	}
	return r.Display[c.name]
}

// supersededLabel returns what the status column shows for a record that was moved or merged, and "" for any other cell.
func supersededLabel(r *site.RecordRow, c column) string {
	if c.name != "status" {
		return ""
	}
	if r.StatusPhase == query.PhaseMerged && r.StatusLabel == site.ConvertedLabel {
		return r.StatusLabel
	}
	return site.SupersededLabels[r.StatusPhase]
}

// hasLabelValues reports whether a field's values are shown as labels, which are translated, rather than as what somebody typed.
func hasLabelValues(fieldType, rule string) bool {
	return fieldType == string(record.TypeChoice) || rule == string(record.RuleState)
}
