package site

import (
	_ "embed"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

//go:embed columnorder.txt
var columnOrders string

// customColumns stands for all of a site's custom fields in a column order.
const customColumns = "*"

// columnOrder returns the names of a kind's released columns, or nil for a newer kind.
func columnOrder(kind string) []string {
	for line := range strings.Lines(columnOrders) {
		if names, found := strings.CutPrefix(line, kind+":"); found {
			return strings.Fields(names)
		}
	}
	return nil
}

// inReleasedOrder sorts the default columns of an export so that the released ones keep their positions, on which scripts rely. Newer
// fields follow them, wherever a kind or a trait defines them.
//
// The restriction is left to WithRestrictionColumn, unless other columns follow it: their positions must not depend on the records.
func inReleasedOrder(kind string, columns []TableColumn) []TableColumn {
	order := columnOrder(kind)
	position := func(column TableColumn) int {
		name := column.Name
		if strings.HasPrefix(name, record.CustomFieldPrefix) {
			name = customColumns
		}
		if at := slices.Index(order, name); at >= 0 {
			return at
		}
		if name == record.FieldRestrictedTo {
			return len(order) + 1
		}
		return len(order)
	}
	slices.SortStableFunc(columns, func(a, b TableColumn) int { return position(a) - position(b) })
	if last := len(columns) - 1; columns[last].Name == record.FieldRestrictedTo {
		return columns[:last]
	}
	return columns
}
