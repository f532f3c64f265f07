package service

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// ImpactNode is an asset or a service, with the open work on it.
type ImpactNode struct {
	Record    site.RecordSummary   `json:"record"`
	Class     string               `json:"class,omitempty" doc:"for an asset: the key of its class"`
	Steps     int                  `json:"steps" doc:"the distance from the roots"`
	Loose     bool                 `json:"loose" doc:"it keeps working, and only loses a backup or a connection"`
	Work      []site.RecordSummary `json:"work" doc:"its open tickets, problems, changes and similar records, at most five: incidents, problems, then the newest"`
	WorkCount int                  `json:"workCount"`
}

// ImpactRoots returns the start of the graph: the record itself if it can have dependencies, such as an asset or a service, and
// otherwise all such records that it refers to.
func ImpactRoots(v *site.Services, state *record.State) ([]record.ID, error) {
	if v.Kinds.Has(state.Kind, trait.HasDependencies) {
		return []record.ID{state.ID}, nil
	}
	var about []record.ID
	add := func(id record.ID) {
		if row, here := v.Tables.Row(id); here && v.Kinds.Has(row.Kind, trait.HasDependencies) && !slices.Contains(about, id) {
			about = append(about, id)
		}
	}
	links, err := v.Desk.Links(state)
	for _, linked := range links {
		add(linked.To)
	}
	if kind, known := v.Kinds.Kind(state.Kind); known {
		for _, field := range kind.Fields {
			if v.Kinds.Has(field.Target, trait.HasDependencies) && field.Rule == record.RuleRegister {
				add(state.Shown(field.Name).AsRef())
			}
		}
	}
	return about, err
}

// maxWorkShown limits the open records listed on a node.
const maxWorkShown = 5

// BuildImpactNode returns the view of a node of the dependency graph. row is the node's own list row and supplies its asset class. work
// holds the open tickets, changes and similar records about it; all are counted, and up to maxWorkShown are listed.
func BuildImpactNode(v *site.Services, node impact.Node, row *query.Row, work []query.Row) ImpactNode {
	view := ImpactNode{Record: v.RecordSummary(node.ID), Steps: node.Steps, Loose: node.Degraded, Work: []site.RecordSummary{}}
	if keys := v.Tables.For(row.Kind).Values(row, asset.FieldClass); len(keys) > 0 && keys[0] != query.None {
		view.Class = keys[0]
	}
	view.WorkCount = len(work)
	for _, workRow := range work[:min(len(work), maxWorkShown)] {
		view.Work = append(view.Work, v.RecordSummary(workRow.ID))
	}
	return view
}

// AddPeople adds a row's user or requester to the set.
func AddPeople(v *site.Services, affected map[string]bool, row *query.Row) {
	for _, field := range []string{asset.FieldUser, trait.FieldCaller} {
		for _, id := range v.Tables.For(row.Kind).Values(row, field) {
			if id != query.None {
				affected[id] = true
			}
		}
	}
}

// maxPeopleShown limits the affected users listed by name.
const maxPeopleShown = 12

// FirstPeopleByName returns up to maxPeopleShown people, sorted by name.
func FirstPeopleByName(v *site.Services, people map[string]bool) []site.Ref {
	named := make([]site.Ref, 0, len(people))
	for key := range people {
		if id, err := site.ParseID(key); err == nil {
			named = append(named, *v.Ref(id))
		}
	}
	slices.SortFunc(named, func(a, b site.Ref) int { return cmp.Or(cmp.Compare(a.Title, b.Title), cmp.Compare(a.ID, b.ID)) })
	return named[:min(len(named), maxPeopleShown)]
}

// urgencyByKind ranks the kinds that report a failure above planned work.
var urgencyByKind = map[string]int{ticket.Incident: 2, problem.Problem: 1}

// OpenWorkOn returns the open or paused tickets, problems, changes and similar records, but not contracts, that refer to any of the given
// assets or services by a link or a filterable field, or that these link to. All rows in about must be of aboutKind.
func OpenWorkOn(v *site.Services, aboutKind string, about ...query.Row) []query.Row {
	underWay := []string{string(workflow.Open), string(workflow.Paused)}
	var ids []record.ID
	var keys []string
	for i := range about {
		keys = append(keys, about[i].ID.String())
	}
	for _, kind := range v.Kinds {
		if !kind.Has(trait.HasWorkflow) || !kind.Has(trait.Linked) {
			continue
		}
		for _, field := range kind.Fields {
			if field.Name != record.FieldLinks && (field.Target != aboutKind || !field.Facet && !field.Filter) {
				continue
			}
			ids = append(ids, v.Tables.For(kind.Name).Matching(map[string][]string{
				field.Name: keys, query.FacetPhase: underWay, query.FacetKind: {kind.Name},
			})...)
		}
	}
	for i := range about {
		for _, key := range v.Tables.For(aboutKind).Values(&about[i], record.FieldLinks) {
			if id, err := site.ParseID(key); err == nil {
				ids = append(ids, id)
			}
		}
	}
	var work []query.Row
	seen := map[record.ID]bool{}
	for _, id := range ids {
		row, here := v.Tables.Row(id)
		// an active contract is not open work
		if !here || seen[id] || !v.Kinds.Has(row.Kind, trait.HasWorkflow) || row.Kind == contract.Contract {
			continue
		}
		seen[id] = true
		if phases := v.Tables.For(row.Kind).Values(&row, query.FacetPhase); len(phases) > 0 && slices.Contains(underWay, phases[0]) {
			work = append(work, row)
		}
	}
	slices.SortFunc(work, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(urgencyByKind[b.Kind], urgencyByKind[a.Kind]), cmp.Compare(b.Created, a.Created))
	})
	return work
}
