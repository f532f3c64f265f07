package httpapi

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ImpactView is the dependency graph of a record: what depends on it, or what it depends on.
type ImpactView struct {
	Record    site.RecordSummary `json:"record" doc:"the requested record"`
	Direction string             `json:"direction" enum:"breaks,needs"`
	Depth     int                `json:"depth"`
	// Nodes start with the record itself, or with the assets and services that a ticket refers to.
	Nodes     []assetservice.ImpactNode `json:"nodes" doc:"the roots, then the records reached: hard dependencies before loose ones, nearest first"`
	Edges     []ImpactEdge              `json:"edges" doc:"the edges between the returned nodes"`
	Total     int                       `json:"total" doc:"the number of records reached, without the roots"`
	Kinds     []site.FacetCount         `json:"kinds" doc:"the same count by kind"`
	Further   bool                      `json:"further" doc:"there are more records beyond the depth"`
	Truncated bool                      `json:"cut" doc:"the graph was truncated at its size limit"`
	// People are the users of the nodes, including those beyond the limit, and the requesters of their open tickets.
	People      []site.Ref `json:"people" doc:"the first affected users and requesters"`
	PeopleCount int        `json:"peopleCount"`
}

// ImpactEdge leads from a record to a dependant or a dependency.
type ImpactEdge struct {
	From  string `json:"from"`
	To    string `json:"to"`
	As    string `json:"as" doc:"the link type, from the first record's point of view"`
	Label string `json:"label" doc:"completes “the first …”"`
	Loose bool   `json:"loose"`
	Cycle bool   `json:"circle" doc:"the edge closes a cycle"`
}

type impactInput struct {
	web.ByID
	Direction string   `query:"direction" enum:"breaks,needs" default:"breaks" doc:"breaks: the records affected if it fails; needs: its dependencies"`
	Depth     int      `query:"depth" default:"5" minimum:"1" maximum:"20" doc:"the maximum distance"`
	Kind      []string `query:"kind,explode" doc:"only records of these kinds, such as service; the edges are left out then"`
	Limit     int      `query:"limit" default:"500" minimum:"1" maximum:"2000" doc:"the maximum number of records returned; all are counted"`
}

// registerImpact adds the route that lists the records that are affected if a record fails, or those on which it depends.
func (s routes) registerImpact(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/impact", "impact",
		"List the records that are affected if a record fails, or its dependencies", s.getImpact,
	)
}

// getImpact walks the dependency graph from a record, towards its dependants or its dependencies. It returns the records reached, with
// the open work on them and the affected people.
func (s routes) getImpact(ctx context.Context, in *impactInput) (*web.Body[ImpactView], error) {
	v, state, err := s.LoadRecord(ctx, "api.impact", in.ID)
	if err != nil {
		return nil, err
	}
	from, err := assetservice.ImpactRoots(v, state)
	if err != nil {
		return nil, err
	}
	direction := impact.Direction(in.Direction)
	graph := impact.Walk(
		from, direction, assetservice.RelationsWithUplinks(v.Tables), impact.Limits{Steps: in.Depth, Records: impact.RecordsMax},
	)
	view := ImpactView{
		Record: v.RecordSummary(state.ID), Direction: in.Direction, Depth: in.Depth, Nodes: []assetservice.ImpactNode{},
		Edges: []ImpactEdge{},
		Kinds: []site.FacetCount{}, Further: graph.DepthExceeded, Truncated: graph.Truncated,
	}
	selected := map[string][]query.Row{} // by kind, regardless of the limit
	counts := map[string]int{}
	included := map[record.ID]bool{}
	for _, node := range graph.Nodes {
		row, here := v.Tables.Row(node.ID)
		if !here {
			continue
		}
		if node.Steps > 0 {
			counts[row.Kind]++
			view.Total++
		}
		if len(in.Kind) > 0 && (node.Steps == 0 || !slices.Contains(in.Kind, row.Kind)) {
			continue
		}
		selected[row.Kind] = append(selected[row.Kind], row)
		if len(view.Nodes) < in.Limit {
			included[node.ID] = true
			view.Nodes = append(view.Nodes, assetservice.BuildImpactNode(v, node, &row, assetservice.OpenWorkOn(v, row.Kind, row)))
		}
	}
	affected := map[string]bool{}
	for kind, rows := range selected {
		for _, related := range slices.Concat(rows, assetservice.OpenWorkOn(v, kind, rows...)) {
			assetservice.AddPeople(v, affected, &related)
		}
	}
	for _, kind := range v.Kinds {
		if counts[kind.Name] > 0 {
			view.Kinds = append(view.Kinds, site.FacetCount{Key: kind.Name, Label: kind.PluralLabel(), Count: counts[kind.Name]})
		}
	}
	for _, edge := range graph.Edges {
		if included[edge.From] && included[edge.To] && len(in.Kind) == 0 {
			meaning, _ := link.Of(edge.As)
			view.Edges = append(view.Edges, ImpactEdge{
				From: edge.From.String(), To: edge.To.String(), As: edge.As, Label: meaning.Label, Loose: edge.Soft, Cycle: edge.Cycle,
			})
		}
	}
	view.People, view.PeopleCount = assetservice.FirstPeopleByName(v, affected), len(affected)
	return web.Respond(view, nil)
}
