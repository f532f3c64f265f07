package exchange

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/supply"
)

// isStock reports whether a field is the quantity of a supply, the only counter that a table can fill.
func isStock(kind *record.Kind, field string) bool {
	return kind.Name == supply.Supply && field == supply.FieldQuantity
}

// findSupply returns the existing supply for a row, or nil; problem is set if several match. The same item in another location is another
// supply, with its own stock.
func (t *Table) findSupply(cells []string) (existing *record.State, problem i18n.Text, err error) {
	if existing, err = t.assignID(&Item{}, cells); existing != nil || err != nil {
		return existing, i18n.Text{}, err
	}
	name, location := t.cellOf(cells, t.kind.Title), t.cellOf(cells, supply.FieldLocation)
	var found []*record.State
	for _, known := range t.options.Directory.Match(t.kind.Name, name) {
		state, err := t.views.View(known.ID)
		if err != nil {
			return nil, i18n.Text{}, err
		}
		if state == nil {
			continue
		}
		if stored := state.Shown(supply.FieldLocation).AsText(); location == "" || stored == "" || IsSameName(stored, location) {
			found = append(found, state)
		}
	}
	switch len(found) {
	case 0:
		return nil, i18n.Text{}, nil
	case 1:
		return found[0], i18n.Text{}, nil
	}
	return nil, t.ambiguityMessage(t.headingOf(t.kind.Title), name, t.kind.Name, len(found)), nil
}

// completeStock adds the mutation count, which sets the quantity, to item if the existing supply was never counted. Otherwise the stock
// stays, because withdrawals since the file was written would be lost, and a different quantity is reported in item.
func (t *Table) completeStock(item *Item, existing *record.State, count record.Mutation) {
	stock, counted := existing.Fields[count.Field]
	switch {
	case stock.Sum == count.Delta:
	case !counted:
		item.Mutations = append(item.Mutations, count)
	default:
		item.addKept(t.labelOf(count.Field))
		item.addDifference(count.Field, record.Integer(stock.Sum), record.Integer(count.Delta), true)
	}
}
