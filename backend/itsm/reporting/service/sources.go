package service

import (
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// commonSources are the kinds that most reports are about, in the order in which the builder offers them.
var commonSources = []string{
	allTickets, "incident", "request", "problem", "change", "task", "visit", "asset", "contract", "licence", "service", "article", "person",
	"team", "supplier", "release", "outage", "major_incident", "alert", "risk",
}

// settingsKinds hold the program's own settings and bookkeeping, as do the kinds with trait.Privileged.
var settingsKinds = []string{
	"alert_rule", "canned_response", "category", "cluster", "device", "discovery_range", "invite", "month_close", "report",
	"report_comment", "repository",
	"retention_rule", "software_update", "view",
}

// offeredSources returns those of the reported kinds that the builder offers, the common ones first.
func offeredSources(r *site.ReadContext, kinds []site.Choice) (sources []site.Choice) {
	for _, name := range commonSources {
		if at := indexOfChoice(kinds, name); at >= 0 {
			sources = append(sources, kinds[at])
		}
	}
	for _, kind := range kinds {
		if !slices.Contains(commonSources, kind.Key) && !slices.Contains(settingsKinds, kind.Key) &&
			!r.Kinds.Has(kind.Key, trait.Privileged) {
			sources = append(sources, kind)
		}
	}
	return sources
}
