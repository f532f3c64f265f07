package exchange

import (
	"fmt"
	"slices"
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset/supply"
)

// withStock returns the row with the total reduced by the pieces that are checked out, if it does not state the remaining ones. That is
// so in the default columns of the list of accessories.
func (s *snipeImport) withStock(cells []string) []string {
	total, _ := parseInteger(s.file.Cell(cells, "total"))
	out, counted := parseInteger(s.file.Cell(cells, "checked out"))
	if s.kind.Name != supply.Supply || total == 0 || !counted || s.file.Cell(cells, "remaining") != "" {
		return cells
	}
	cells = slices.Clone(cells)
	cells[s.file.Column("total")] = strconv.FormatInt(total-out, 10)
	return cells
}

// updateStock brings the stock to the quantity in count, unless somebody has issued or received the item in Holdfast.
func (s *snipeImport) updateStock(item *Item, existing *record.State, count record.Mutation) {
	stock := existing.Fields[count.Field]
	if stock.Sum == count.Delta || !trait.IsCountedOnlyByImports(existing, count.Field) {
		s.completeStock(item, existing, count)
		return
	}
	text := s.options.Locale.Text(i18n.T(
		"exchange.snipeStockNote", "The import from Snipe-IT changed the stock from {{.before}} to {{.after}}.",
		"before", stock.Sum, "after", count.Delta,
	))
	count.Base, count.Delta = record.Integer(stock.Sum), count.Delta-stock.Sum
	item.Mutations = append(item.Mutations, count, record.Mutation{
		Op: record.OpAppend, Record: existing.ID, Field: trait.FieldNotes, On: count.On,
		Item:  s.deriveID("stock", fmt.Sprint(existing.ID, stock.Replaced, count.On)),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	})
}
