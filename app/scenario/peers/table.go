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
	firstPage          = "first page after start"
	searchTypical      = "search, top 20, p50"
	searchSlow         = "search, top 20, p99"
	createTypical      = "create, p50"
	createSlow         = "create, p99"
	pageTypical        = "page of 50, p50"
	pageSlow           = "page of 50, p99"
	importListed       = "import, listed"
	importFound        = "import, searchable"
	createDuringImport = "create during the import, slowest"
	syncListed         = "first sync, listed"
	syncFound          = "first sync, searchable"
	mergeOffline       = "merging what two did apart"
	memoryIdle         = "memory, idle"
	memoryPeak         = "memory, peak"
	processorIdle      = "processors, idle after the import"
)

// goal is Holdfast's target for one measurement.
type goal struct {
	what     string
	limit    float64 // in the measurement's unit; 0 means no limit
	mustLead bool    // Holdfast must match or beat every other contestant
}

// goals are for 100,000 tickets on two cores.
var goals = []goal{
	{firstPage, 1000, false}, {searchTypical, 0, true}, {searchSlow, 0, true}, {createTypical, 1.5, true}, {createSlow, 7, false},
	{pageTypical, 1, true}, {pageSlow, 5, false}, {importListed, 10, true}, {importFound, 15, true}, {createDuringImport, 50, false},
	{syncListed, 5, true}, {syncFound, 8, false}, {mergeOffline, 0, true}, {memoryIdle, 300, false}, {memoryPeak, 600, false},
	{processorIdle, 0.05, false},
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
		value, others := found[ours].Value, ""
		met := g.limit == 0 || value <= g.limit
		for _, m := range found {
			if m.What != g.what || m.Who == holdfast {
				continue
			}
			others += fmt.Sprintf("%s %.3g (%.2g x)  ", m.Who, m.Value, value/m.Value)
			met = met && (!g.mustLead || value <= m.Value)
		}
		fmt.Fprintf(out, "%s\t%.3g %s\t%s\t%s\t%s\n", g.what, value, found[ours].Unit, others, g.text(found[ours].Unit), verdict(met))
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
