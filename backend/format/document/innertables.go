package document

import (
	"slices"

	"golang.org/x/net/html"
)

// liftInnerTables moves the tables with several rows and columns out of a table's cells, because Markdown cannot nest them. Each follows its
// row, and the outer table continues below with the same header. Nothing moves if rows are merged, or if the outer table is in a cell itself.
func liftInnerTables(table *html.Node) {
	rows := slices.Collect(children(table, "tr"))
	isMerged := func(cell *html.Node) bool { return number(attribute(cell, "rowspan"), 1) > 1 }
	if !slices.ContainsFunc(rows, func(row *html.Node) bool { return find(row, "table") != nil }) ||
		isWithin(table, "td th") || slices.ContainsFunc(findAll(table, "td th"), isMerged) {
		return
	}
	part, next := table, table.NextSibling
	for at, row := range rows {
		if part == nil {
			part = &html.Node{Type: html.ElementNode, Data: "table", Attr: slices.Clone(table.Attr)}
			if table.Parent.InsertBefore(part, next); !hasAttribute(table, headerless) {
				part.AppendChild(copyOf(rows[0]))
			}
		}
		if part != table {
			remove(row)
			part.AppendChild(row)
		}
		for _, inner := range findAll(row, "table") {
			if cells, width := grid(inner); width > 1 && len(cells) > 1 && contains(row, inner) && (at > 0 || hasAttribute(table, headerless)) {
				inner.Parent.InsertBefore(textNode("↓"), inner)
				remove(inner)
				table.Parent.InsertBefore(inner, next)
				part = nil
			}
		}
	}
}
