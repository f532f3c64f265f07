package mib

import (
	"cmp"
	"strings"

	"holdfast/backend/itsm/asset"
)

// supplyTypes maps values of PrtMarkerSuppliesTypeTC.
var supplyTypes = map[int64]string{3: "toner", 4: "waste", 5: "ink", 6: "ink", 8: "waste", 9: "drum", 21: "toner"}

// supplies returns a printer's consumables and a UPS's battery.
func (v Values) supplies() (all []asset.Supply) {
	for _, row := range v.rows(prtMarkerSuppliesLevel) {
		supply := asset.Supply{
			Name: cmp.Or(v.text(prtMarkerSuppliesDescription+row), row[1:]), Type: supplyTypes[v.number(prtMarkerSuppliesType+row)],
		}
		printer := row[:strings.LastIndex(row, ".")]
		words := strings.ToLower(v.text(prtMarkerColorantValue+printer+"."+v[prtMarkerSuppliesColorant+row]) + " " + supply.Name)
		for _, colour := range []string{"black", "cyan", "magenta", "yellow"} {
			if strings.Contains(words, colour) {
				supply.Colour = colour
			}
		}
		// Negative values mean "unknown" or "some remains". The level of a waste container is its remaining space.
		if level, capacity := v.number(prtMarkerSuppliesLevel+row), v.number(prtMarkerSuppliesMaxCapacity+row); level >= 0 && capacity > 0 {
			supply.Percent = new(int(100 * float64(min(level, capacity)) / float64(capacity)))
		}
		all = append(all, supply)
	}
	if charge := v.charge(); charge >= 0 && charge <= 100 {
		all = append(all, asset.Supply{Name: "Battery", Type: "battery", Percent: new(int(charge))})
	}
	return all
}

// charge returns the percentage that remains in a UPS's battery. It is negative for other devices.
func (v Values) charge() int64 {
	return max(v.number(upsEstimatedChargeRemaining), v.number(enterprises+v.vendor().charge))
}
