package exchange

import (
	"io"
	"slices"

	"holdfast/backend/format/tabular"
)

// OriginalRows says how a table was read, so that some of its rows can be copied from the file later.
type OriginalRows struct {
	options    tabular.Options
	headings   []string // that stand in for a missing header row, or nil
	blockLines []int    // see Survey
}

// OriginalRows returns how the table is read. It keeps nothing else of the table in memory.
func (t *Table) OriginalRows() *OriginalRows {
	original := &OriginalRows{options: t.fileOptions, blockLines: t.blockLines}
	if t.Mapping.Headings == HeadingsAbsent && len(t.rows.Head) > 0 {
		original.headings = numberedHeadings(t.rows)
	}
	return original
}

// Copy writes the header row and the rows that begin in the given lines as CSV. The rows of a merged block follow its first one.
func (o *OriginalRows) Copy(to io.Writer, from io.ReadSeeker, lines []int) error {
	rows, err := tabular.Open(from, o.options)
	if err != nil {
		return err
	}
	if o.headings != nil {
		rows.SupplyHeadings(o.headings)
	}
	lines, isInBlock := slices.Sorted(slices.Values(lines)), false
	return rows.CopyRows(to, func(row tabular.Row) bool {
		if isInBlock && len(row.Inherited) > 0 && !slices.Contains(o.blockLines, row.Line) {
			return true
		}
		_, isWanted := slices.BinarySearch(lines, row.Line)
		isInBlock = isWanted && slices.Contains(o.blockLines, row.Line)
		return isWanted
	})
}
