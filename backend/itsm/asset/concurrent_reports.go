package asset

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// CompareReports orders two reports of one source by when they observed a field or section. Reports of the same second are ordered by
// their content, so that the order of their arrival decides nothing.
func CompareReports(a, b *Report, name string) int {
	if order := cmp.Or(cmp.Compare(a.Observed[name], b.Observed[name]), a.LastObserved().Compare(b.LastObserved())); order != 0 {
		return order
	}
	first, _ := json.Marshal(a) // reports always encode
	second, _ := json.Marshal(b)
	return bytes.Compare(first, second)
}

// MergeReports combines two reports of one source that were stored concurrently. Each field and section comes from the one that observed
// it last, and the other fills gaps.
func MergeReports(a, b *Report) *Report {
	byAge := func(name string) (older, newer *Report) {
		if CompareReports(a, b, name) > 0 {
			return b, a
		}
		return a, b
	}
	latest := func(name string) *Report {
		_, newer := byAge(name)
		return newer
	}
	merged := &Report{}
	merged.Ports, merged.Supplies = latest(SectionPorts).Ports, latest(SectionSupplies).Supplies
	merged.Volumes, merged.Defaults = latest(SectionVolumes).Volumes, overlay(b.Defaults, a.Defaults)
	older, newer := byAge(SectionCounters)
	merged.Counters = overlay(older.Counters, newer.Counters)
	older, newer = byAge(SectionProperties)
	merged.Properties = overlay(older.Properties, newer.Properties)
	older, newer = byAge(FieldKeys)
	merged.Keys = slices.Concat(newer.Keys, slices.DeleteFunc(slices.Clone(older.Keys), func(key string) bool {
		keyType, _, _ := strings.Cut(key, ":")
		return slices.ContainsFunc(newer.Keys, func(other string) bool { return strings.HasPrefix(other, keyType+":") })
	}))
	slices.Sort(merged.Keys)

	merged.Observed, merged.Values = overlay(a.Observed, b.Observed), overlay(a.Values, b.Values)
	for name := range merged.Observed {
		merged.Observed[name] = max(a.Observed[name], b.Observed[name])
	}
	for field, value := range merged.Values {
		merged.Values[field] = cmp.Or(latest(field).Values[field], value)
	}
	merged.Components = overlay(a.Components, b.Components)
	for componentType := range merged.Components {
		merged.Components[componentType] = latest(ComponentSection(componentType)).Components[componentType]
	}
	maps.DeleteFunc(merged.Components, func(_ string, components []Component) bool { return len(components) == 0 })
	for _, report := range []*Report{a, b} {
		for _, relation := range report.Relations {
			if latest(relation.Section) == report {
				merged.Relations = append(merged.Relations, relation)
			}
		}
	}
	return merged
}

// overlay returns a new map with the entries of both, and those of above where they share a key.
func overlay[V any](below, above map[string]V) map[string]V {
	both := map[string]V{}
	maps.Copy(both, below)
	maps.Copy(both, above)
	return both
}
