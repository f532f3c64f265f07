package document

import (
	"slices"

	"golang.org/x/net/html"
)

// liftInnerTables moves the tables with several rows and columns out of a table's cells, because Markdown cannot nest them. Each follows
// its row, and the outer table continues below with the same header. Nothing moves amid merged rows, within a cell or below a huge header.
func liftInnerTables(table *html.Node) {
	const headerMax = 1000 // in bytes and in elements
	rows, hasHeader := slices.Collect(children(table, "tr")), !hasAttribute(table, headerless)
	isMerged := func(cell *html.Node) bool { return number(attribute(cell, "rowspan"), 1) > 1 }
	if !slices.ContainsFunc(rows, func(row *html.Node) bool { return find(row, "table") != nil }) ||
		isWithin(table, "td th") || slices.ContainsFunc(findAll(table, "td th"), isMerged) ||
		hasHeader && max(len(textOf(rows[0])), len(slices.Collect(rows[0].Descendants()))) > headerMax {
		return
	}
	part, next := table, table.NextSibling
	for at, row := range rows {
		if part == nil {
			part = &html.Node{Type: html.ElementNode, Data: "table", Attr: slices.Clone(table.Attr)}
			if table.Parent.InsertBefore(part, next); hasHeader {
				part.AppendChild(copyOf(rows[0]))
			}
		}
		if part != table {
			remove(row)
			part.AppendChild(row)
		}
		for _, inner := range findAll(row, "table") {
			if cells, width := grid(inner); width > 1 && len(cells) > 1 && contains(row, inner) && (at > 0 || !hasHeader) {
				inner.Parent.InsertBefore(textNode("↓"), inner)
				remove(inner)
				table.Parent.InsertBefore(inner, next)
				part = nil
			}
		}
	}
}
