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

// rowWriter turns the results of one report into rows.
type rowWriter struct{ *reportBuilder }

// rowUnit returns the unit of a cell. Groups by rating count responses.
func (b *reportBuilder) rowUnit(cell metrics.Cell) string {
	for i, g := range b.groupings {
		if cell[i] != "" && g.field != nil && g.field.is(metrics.Rating) {
			return metrics.Count
		}
	}
	return b.q.Unit
}

// occurringKeys returns the groups of a dimension that have data in the period, or in the previous one if the rows are compared.
func (w rowWriter) occurringKeys(dimension int) []string {
	keys := slices.Clone(w.current.table.Groups(dimension))
	if w.params.Compare {
		keys = append(keys, w.previous.table.Groups(dimension)...)
	}
	return keys
}

// arrange sets the groups of a dimension, in their natural order or else ranked, and cut to the request's top.
func (w rowWriter) arrange(dimension int, keys []string) {
	g := w.groupings[dimension]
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
	w.setGroups(dimension, keys)
	if g.attribute == metrics.ByTime && w.report.From.IsZero() && len(w.groupings) > 1 {
		g.Groups = withoutEmptyEnds(g.Groups)
	}
	// An ordered dimension is cut only if the report has no ranked one.
	isCut := w.params.Top > 0 && (!g.Ordered || !slices.ContainsFunc(w.groupings, func(other *grouping) bool { return !other.Ordered }) &&
		dimension == slices.IndexFunc(w.groupings, func(other *grouping) bool { return !other.Time }))
	if g.Ordered = g.Ordered && !isCut; !g.Ordered {
		slices.SortFunc(g.Groups, w.compareRanks)
	}
	if isCut && len(g.Groups) > w.params.Top {
		g.Groups, g.Omitted = g.Groups[:w.params.Top], len(g.Groups)-w.params.Top
		w.addNote(i18n.T(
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
func (w rowWriter) compareRanks(a, b ReportRow) int {
	order := cmp.Or(int(metrics.BoolValue(a.Value == nil)-metrics.BoolValue(b.Value == nil)), b.Count-a.Count)
	if a.Value != nil && b.Value != nil {
		order = cmp.Or(w.q.Better, metrics.LowerIsBetter) * cmp.Compare(*a.Value, *b.Value)
	}
	if order != 0 {
		return order
	}
	return cmp.Or(strings.Compare(a.Label, b.Label), strings.Compare(a.Key, b.Key))
}

// setGroups gives a dimension one group, with its subtotal, for each key.
func (w rowWriter) setGroups(dimension int, keys []string) {
	g := w.groupings[dimension]
	g.Groups = make([]ReportRow, len(keys))
	for i, key := range keys {
		var cell metrics.Cell
		cell[dimension] = key
		row := w.values(cell)
		row.Key, row.Keys, row.Label = key, []string{key}, key
		if g.Time && key != metrics.None {
			row.Display = w.localizer.Text(intervalLabel(key))
		} else {
			row.Label, row.Display = w.keyLabel(g.field, key), w.keyDisplay(g.field, key)
		}
		row.Labels = []string{cmp.Or(row.Display, row.Label)}
		g.Groups[i] = row
	}
}

// finish copies the groups to the report, and sets its rows: the groups of a single dimension, or the combinations of two that have data.
// It fails with metrics.TooManyCells.
func (w rowWriter) finish() error {
	for _, g := range w.groupings {
		w.report.Dimensions = append(w.report.Dimensions, g.ReportDimension)
	}
	if len(w.groupings) == 1 {
		w.report.Rows = slices.Clip(w.groupings[0].Groups)
	}
	if len(w.groupings) < 2 {
		return nil
	}
	rows, columns := w.groupings[0].Groups, w.groupings[1].Groups
	places := w.occupiedPlaces(rows, columns)
	if len(places) > maxCells {
		return metrics.TooManyCells(maxCells)
	}
	w.report.Rows = make([]ReportRow, len(places))
	for i, place := range places {
		first, second := &rows[place/len(columns)], &columns[place%len(columns)]
		row := w.values(metrics.Cell{first.Key, second.Key})
		row.Key, row.Label = first.Key+keySeparator+second.Key, first.Label+" · "+second.Label
		row.Keys, row.Labels = []string{first.Key, second.Key}, []string{first.Labels[0], second.Labels[0]}
		w.report.Rows[i] = row
	}
	return nil
}

// occupiedPlaces returns, in ascending order, row*len(columns)+column for each combination of groups that has data.
func (w rowWriter) occupiedPlaces(rows, columns []ReportRow) (places []int) {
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
	if w.current.table.EachCell(add); w.params.Compare {
		w.previous.table.EachCell(add)
	}
	slices.Sort(places)
	return slices.Compact(places)
}

// values returns a row with a cell's values, but without its keys and labels.
func (w rowWriter) values(cell metrics.Cell) ReportRow {
	unit := w.rowUnit(cell)
	row := w.rowOf(w.current.result(cell, unit), unit)
	if w.hasTargetFor(cell) && row.Value != nil {
		row.Met = new(w.target.IsMetBy(*row.Value))
	}
	if w.params.Compare && w.previous.covers(cell) {
		before := w.rowOf(w.previous.result(cell, unit), unit)
		row.Previous = &PreviousValue{Value: before.Value, Text: before.Text, Count: before.Count, Basis: before.Basis}
		if row.Value != nil && before.Value != nil {
			row.Previous.Change = new(math.Round((*row.Value-*before.Value)*1000) / 1000)
		}
		row.Previous.ChangeText = w.formatChange(row.Previous.Change, unit)
	}
	return row
}

// rowOf formats a result.
func (w rowWriter) rowOf(result metrics.Result, unit string) ReportRow {
	row := ReportRow{Value: result.Value, Text: w.formatValue(result.Value, unit), Count: result.Count}
	if unit != metrics.Count {
		row.Basis, row.Missing = w.explainValue(result)
	}
	return row
}
