package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// The names of the measurements. All contestants use the same name for the same operation.
const (
	firstPage           = "first page after start"
	searchTypical       = "search, top 20, p50"
	searchSlow          = "search, top 20, p99"
	createTypical       = "create, p50"
	createSlow          = "create, p99"
	pageTypical         = "page of 50, p50"
	pageSlow            = "page of 50, p99"
	importListed        = "import, listed"
	importFound         = "import, searchable"
	createDuringImport  = "create during the import, slowest"
	syncListed          = "first sync, listed"
	syncFound           = "first sync, searchable"
	mergeOffline        = "merging offline edits"
	memoryIdle          = "memory, idle"
	memoryPeak          = "memory, peak"
	diskAfterImport     = "disk after the import"
	tenfoldImportTime   = "tenfold import, time"
	tenfoldImportMemory = "tenfold import, peak memory"
	processorIdle       = "processors, idle after the import"
)

// goal is Holdfast's target for one measurement.
type goal struct {
	what     string
	limit    float64            // in the measurement's unit; 0 means no limit
	mustLead bool               // Holdfast must match or beat every other contestant
	ratios   map[string]float64 // the highest allowed ratio of Holdfast's result to that of a contestant
}

// goals are for 100,000 tickets on two cores. SQLite signs and replicates nothing, so for writes it is a floor and not a competitor.
var goals = []goal{
	{what: firstPage, limit: 1000},
	{what: searchTypical, mustLead: true},
	{what: searchSlow, mustLead: true},
	{what: createTypical, ratios: map[string]float64{sqlite: 2.5}},
	{what: createSlow, limit: 7},
	{what: pageTypical, limit: 1, mustLead: true},
	{what: pageSlow, limit: 5},
	{what: importListed, ratios: map[string]float64{pouchdb: 0.5}},
	{what: importFound, ratios: map[string]float64{sqlite: 3}},
	{what: createDuringImport, limit: 50},
	{what: diskAfterImport, ratios: map[string]float64{sqlite: 2.5}},
	{what: syncListed, limit: 5, mustLead: true},
	{what: syncFound, limit: 8},
	{what: mergeOffline, mustLead: true},
	{what: memoryIdle, limit: 300},
	{what: memoryPeak, limit: 600},
	{what: processorIdle, limit: 0.05},
	{what: tenfoldImportTime, limit: 12},
	{what: tenfoldImportMemory, limit: 1500},
}

// printTable prints Holdfast's results beside those of the others, with the ratio to each and whether the goal was reached.
func printTable(to io.Writer, found []measurement) {
	out := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	fmt.Fprintln(out, "\nmeasured\tHoldfast\tothers (Holdfast / other)\tto reach\t")
	for _, g := range goals {
		ours := slices.IndexFunc(found, func(m measurement) bool { return m.Who == holdfast && m.What == g.what })
		if ours < 0 {
			continue
		}
		value, others, compared := found[ours].Value, "", 0
		met := g.limit == 0 || value <= g.limit
		for _, m := range found {
			if m.What != g.what || m.Who == holdfast {
				continue
			}
			others += fmt.Sprintf("%s %.3g (%.2g x)  ", m.Who, m.Value, value/m.Value)
			met = met && (!g.mustLead || value <= m.Value)
			if ratio, limited := g.ratios[m.Who]; limited {
				compared++
				met = met && value <= ratio*m.Value
			}
		}
		result := verdict(met)
		if compared < len(g.ratios) {
			result = "not compared"
		}
		fmt.Fprintf(out, "%s\t%.3g %s\t%s\t%s\t%s\n", g.what, value, found[ours].Unit, others, g.text(found[ours].Unit), result)
	}
	if err := out.Flush(); err != nil {
		fmt.Fprintln(to, err)
	}
}

// text describes the goal for the table, such as "5 s, ahead of all".
func (g goal) text(unit string) string {
	var wanted []string
	if g.limit > 0 {
		wanted = append(wanted, fmt.Sprintf("%g %s", g.limit, unit))
	}
	for who, ratio := range g.ratios {
		wanted = append(wanted, fmt.Sprintf("%g x %s", ratio, who))
	}
	if g.mustLead {
		wanted = append(wanted, "ahead of all")
	}
	return strings.Join(wanted, ", ")
}

// verdict returns "reached" or "MISSED" for a benchmark goal in the results table.
func verdict(met bool) string {
	if met {
		return "reached"
	}
	return "MISSED"
}
