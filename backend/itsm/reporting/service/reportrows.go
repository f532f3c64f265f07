package service

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
)

const (
	// maxCells limits the rows of a report with two groupings.
	maxCells = 50_000
	// keySeparator joins the two keys of a cell to the key of its row.
	keySeparator = "|"
)

// rowUnit returns the unit of a cell. Groups by rating count responses.
func (b *reportBuilder) rowUnit(cell metrics.Cell) string {
	for i, g := range b.groupings {
		if b.ratio == nil && cell[i] != "" && g.field != nil && g.field.is(metrics.Rating) {
			return metrics.Count
		}
	}
	return b.q.Unit
}

// occurringKeys returns the groups of a dimension that have data in the period, or in the previous one if the rows are compared.
func (b *reportBuilder) occurringKeys(dimension int) []string {
	keys := slices.Clone(b.current.table.Groups(dimension))
	if b.params.Compare {
		keys = append(keys, b.previous.table.Groups(dimension)...)
	}
	return keys
}

// arrangeGroups sets the groups of a dimension, in their natural order or else ranked, and cut to the request's top.
func (b *reportBuilder) arrangeGroups(dimension int, keys []string) {
	g := b.groupings[dimension]
	slices.Sort(keys)
	keys = slices.Compact(keys)
	if g.arrange != nil {
		hasNone := slices.Contains(keys, metrics.None)
		keys = g.arrange(slices.DeleteFunc(keys, func(key string) bool { return key == metrics.None }))
		if hasNone && g.Time {
			keys = append(keys, metrics.None)
		} else if hasNone {
			keys = slices.Insert(keys, 0, metrics.None)
		}
	}
	b.setGroups(dimension, keys)
	if g.attribute == metrics.ByTime && b.report.From.IsZero() && len(b.groupings) > 1 && b.ratio == nil {
		g.Groups = withoutEmptyEnds(g.Groups)
	}
	// An ordered dimension is cut only if the report has no ranked one.
	isCut := b.params.Top > 0 && (!g.Ordered || !slices.ContainsFunc(b.groupings, func(other *grouping) bool { return !other.Ordered }) &&
		dimension == slices.IndexFunc(b.groupings, func(other *grouping) bool { return !other.Time }))
	if g.Ordered = g.Ordered && !isCut; !g.Ordered {
		slices.SortFunc(g.Groups, b.compareRanks)
	}
	if isCut && len(g.Groups) > b.params.Top {
		g.Groups, g.Omitted = g.Groups[:b.params.Top], len(g.Groups)-b.params.Top
		b.addNote(i18n.T(
			"reporting.topNote", "{{.field}}: {{.shown}} of {{.all}} groups are shown. The totals cover all of them.", "field", g.Label,
			"shown", i18n.Number(len(g.Groups)), "all", i18n.Number(len(keys)),
		))
	}
}

// withoutEmptyEnds drops the intervals before the first data and after the last, so that a grid over all time does not open on blank years.
func withoutEmptyEnds(groups []ReportRow) []ReportRow {
	for len(groups) > 0 && groups[0].Count == 0 {
		groups = groups[1:]
	}
	for len(groups) > 0 && groups[len(groups)-1].Count == 0 {
		groups = groups[:len(groups)-1]
	}
	return groups
}

// compareRanks puts the worst value first, or the largest if neither direction is better. Groups without a value come last.
func (b *reportBuilder) compareRanks(x, y ReportRow) int {
	order := cmp.Or(int(metrics.BoolValue(x.Value == nil)-metrics.BoolValue(y.Value == nil)), y.Count-x.Count)
	if x.Value != nil && y.Value != nil {
		order = cmp.Or(b.q.Better, metrics.LowerIsBetter) * cmp.Compare(*x.Value, *y.Value)
	}
	if order != 0 {
		return order
	}
	return cmp.Or(b.localizer.CompareNames(x.Label, y.Label), strings.Compare(x.Key, y.Key))
}

// setGroups gives a dimension one group, with its subtotal, for each key.
func (b *reportBuilder) setGroups(dimension int, keys []string) {
	g := b.groupings[dimension]
	g.Groups = make([]ReportRow, len(keys))
	for i, key := range keys {
		var cell metrics.Cell
		cell[dimension] = key
		row := b.cellValues(cell)
		row.Key, row.Keys, row.Label = key, []string{key}, key
		if g.Time && key != metrics.None {
			row.Display = b.localizer.Text(intervalLabel(key))
		} else {
			row.Label = b.groupLabel(g.field, key)
		}
		row.Labels = []string{cmp.Or(row.Display, row.Label)}
		g.Groups[i] = row
	}
}

// finishRows copies the groups to the report, and sets its rows: the groups of a single dimension, or the combinations of two that have
// data. It fails with metrics.TooManyCells.
func (b *reportBuilder) finishRows() error {
	for _, g := range b.groupings {
		b.report.Dimensions = append(b.report.Dimensions, g.ReportDimension)
	}
	if len(b.groupings) == 1 {
		b.report.Rows = slices.Clip(b.groupings[0].Groups)
	}
	if len(b.groupings) < 2 {
		return nil
	}
	rows, columns := b.groupings[0].Groups, b.groupings[1].Groups
	places := b.occupiedPlaces(rows, columns)
	if len(places) > maxCells {
		return metrics.TooManyCells(maxCells)
	}
	b.report.Rows = make([]ReportRow, len(places))
	for i, place := range places {
		first, second := &rows[place/len(columns)], &columns[place%len(columns)]
		row := b.cellValues(metrics.Cell{first.Key, second.Key})
		row.Key, row.Label = first.Key+keySeparator+second.Key, first.Label+" · "+second.Label
		row.Keys, row.Labels = []string{first.Key, second.Key}, []string{first.Labels[0], second.Labels[0]}
		b.report.Rows[i] = row
	}
	return nil
}

// occupiedPlaces returns, in ascending order, row*len(columns)+column for each combination of groups that has data.
func (b *reportBuilder) occupiedPlaces(rows, columns []ReportRow) (places []int) {
	positions := func(groups []ReportRow) map[string]int {
		byKey := make(map[string]int, len(groups))
		for i := range groups {
			byKey[groups[i].Key] = i
		}
		return byKey
	}
	rowAt, columnAt := positions(rows), positions(columns)
	add := func(cell metrics.Cell) {
		row, hasRow := rowAt[cell[0]]
		if column, hasColumn := columnAt[cell[1]]; hasRow && hasColumn {
			places = append(places, row*len(columns)+column)
		}
	}
	if b.current.table.EachCell(add); b.params.Compare {
		b.previous.table.EachCell(add)
	}
	if b.ratio != nil && len(b.ratio.matched) == len(b.groupings) {
		b.ratio.divisor.current.table.EachCell(add)
	}
	slices.Sort(places)
	return slices.Compact(places)
}

// cellValues returns a row with a cell's values, but without its keys and labels.
func (b *reportBuilder) cellValues(cell metrics.Cell) ReportRow {
	unit := b.rowUnit(cell)
	row := b.rowIn(cell, false)
	if b.hasTargetFor(cell) && row.Value != nil {
		row.Met = new(b.target.IsMetBy(*row.Value))
	}
	if b.params.Compare && b.previous.covers(cell) {
		before := b.rowIn(cell, true)
		row.Previous = &PreviousValue{Value: before.Value, Text: before.Text, Count: before.Count, Basis: before.Basis}
		if row.Value != nil && before.Value != nil {
			row.Previous.Change = new(math.Round((*row.Value-*before.Value)*1000) / 1000)
		}
		row.Previous.ChangeText = b.formatChange(row.Previous.Change, unit)
	}
	return row
}

// rowIn formats a cell's result in the period, or in the previous one.
func (b *reportBuilder) rowIn(cell metrics.Cell, isEarlier bool) ReportRow {
	if b.ratio != nil {
		return b.ratioRow(cell, isEarlier)
	}
	from, unit := b.current, b.rowUnit(cell)
	if isEarlier {
		from = b.previous
	}
	result := from.result(cell, unit)
	row := ReportRow{Value: result.Value, Text: b.formatValue(result.Value, unit), Count: result.Count}
	if unit != metrics.Count {
		row.Basis, row.Missing = b.explainValue(result)
	}
	return row
}
