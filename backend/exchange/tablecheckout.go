package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// checkout is the pair of columns with which Snipe-IT's custom report says who or what has an asset.
type checkout struct {
	holder, holderType int
	found              bool
}

// separateCheckout keeps locations and assets out of the column of the user, where they would be created as people.
func (t *Table) separateCheckout(cells []string) {
	c := t.checkout
	if !c.found || t.targets[c.holder] != asset.FieldUser || len(cells) <= max(c.holder, c.holderType) ||
		strings.TrimSpace(cells[c.holder]) == "" {
		return
	}
	holderType, location := vocabulary.Normalise(cells[c.holderType]), slices.Index(t.targets, asset.FieldLocation)
	switch {
	case holderType == "location" && location >= 0:
		cells[location], cells[c.holder] = cells[c.holder], ""
	case holderType == "location", holderType == "asset":
		t.warn(WarnUnusedText, c.holder, cells[c.holder])
		cells[c.holder] = ""
	}
}
