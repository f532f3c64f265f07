package document

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// chartTable returns the values that a chart has stored, with a column for each series, or nil if there are none.
func chartTable(chart *html.Node) *html.Node {
	const rowsMax, columnsMax = 1000, 50
	all := findAll(chart, "ser")
	if len(all) == 0 || len(all) > columnsMax {
		return nil
	}
	values := func(parent *html.Node) map[int]string {
		byIndex := map[int]string{}
		for _, point := range slices.Backward(findAll(parent, "pt")) {
			byIndex[number(attribute(point, "idx"), 0)] = textOf(point)
		}
		return byIndex
	}
	table := element("table")
	header := add(table, "tr")
	var title strings.Builder
	for _, part := range findAll(child(child(chart, "chart"), "title"), "t v") {
		title.WriteString(textOf(part))
	}
	addText(add(header, "th"), title.String())
	columns := []map[int]string{values(child(all[0], "cat xVal"))}
	for _, series := range all {
		addText(add(header, "th"), textOf(find(child(series, "tx"), "v")))
		columns = append(columns, values(child(series, "val yVal")))
	}
	if len(findAll(chart, "pt")) > rowsMax {
		return nil
	}
	for at := range rowsMax {
		if slices.ContainsFunc(columns, func(column map[int]string) bool { return column[at] != "" }) {
			row := add(table, "tr")
			for _, column := range columns {
				addText(add(row, "td"), column[at])
			}
		}
	}
	if header.NextSibling == nil {
		return nil
	}
	return table
}
