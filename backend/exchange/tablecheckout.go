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

// separateCheckout empties, in place, the user cell of a Snipe-IT row whose asset is checked out to a location or another asset, which
// would otherwise be created as a person. A location moves to the location column if there is one; anything else causes a warning.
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
