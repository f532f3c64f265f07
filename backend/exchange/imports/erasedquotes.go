package imports

import "slices"

// dropQuotes removes what an ended import shows of its records. After an erasure or a restriction, any of it may be the removed text.
// Counts and the errors of rejected rows stay.
func dropQuotes(view *Import) {
	view.Plan, view.Result = withoutQuotes(view.Plan), withoutQuotes(view.Result)
	if table := view.Table; table != nil {
		view.Table = &ImportTable{
			Kind: table.Kind, Tool: table.Tool, Key: table.Key, Columns: slices.Clone(table.Columns), Fields: table.Fields,
			Words: []ImportValueMapping{}, Questions: []ImportQuestion{},
		}
		for i := range view.Table.Columns {
			view.Table.Columns[i].Samples = []string{}
		}
	}
	if view.Documents != nil {
		documents := *view.Documents
		documents.Pages = []ImportPage{}
		view.Documents = &documents
	}
}

func withoutQuotes(plan *ImportPlan) *ImportPlan {
	if plan == nil {
		return nil
	}
	counts := *plan
	counts.Samples, counts.Matches, counts.Preview, counts.Differences, counts.DifferenceCount = []string{}, nil, nil, nil, 0
	counts.Warnings = slices.Clone(plan.Warnings)
	for i := range counts.Warnings {
		counts.Warnings[i].Sample = "…"
	}
	return &counts
}
