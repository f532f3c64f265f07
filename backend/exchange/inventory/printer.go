package inventory

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/itsm/asset"
)

// supplyTypes maps the agents' names of supplies, without the colour, to types.
var supplyTypes = map[string]string{
	"toner": "toner", "cartridge": "ink", "drum": "drum", "wastetoner": "waste", "developer": "developer", "fuserkit": "fuser",
	"transferkit": "transfer", "maintenancekit": "maintenance",
}

// supplies returns a printer's supplies. Agents write {"tonerblack": 71}, whereas the schema describes a name and a value.
func supplies(content element) (found []asset.Supply) {
	for _, entry := range content.all("cartridges") {
		if name := entry.text("name"); name != "" {
			entry = element{name: entry["value"]}
		}
		for _, key := range slices.Sorted(maps.Keys(entry)) {
			found = append(found, readSupply(Clean(key), entry.text(key)))
		}
	}
	return found
}

// readSupply converts a key such as "tonerblack" and its level, which is a percentage or a text such as "OK" or "0g".
func readSupply(key, level string) asset.Supply {
	supply, rest := asset.Supply{}, strings.ToLower(key)
	for _, colour := range []string{"black", "cyan", "magenta", "yellow"} {
		if before, found := strings.CutSuffix(rest, colour); found {
			supply.Colour, rest = colour, before
		}
	}
	if supply.Type = supplyTypes[rest]; supply.Type == "" {
		supply.Name = key
	}
	switch percent, err := strconv.Atoi(strings.TrimSuffix(level, "%")); {
	case err != nil || percent > 100:
		supply.Level = level
	case percent >= 0: // the Printer MIB uses negative numbers for an unknown level
		supply.Percent = &percent
	}
	return supply
}

// pageCounters returns a printer's counters by name.
func pageCounters(content element) map[string]int64 {
	counters, section := map[string]int64{}, content.child("pagecounters")
	for _, key := range slices.Sorted(maps.Keys(section)) {
		if section.number(key) > 0 || section.text(key) == "0" {
			counters[strings.Replace(Clean(key), "rectoverso", "duplex", 1)] = section.number(key)
		}
	}
	return counters
}
