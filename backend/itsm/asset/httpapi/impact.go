package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

// ImpactView is what hangs on a record, or what it needs, as a graph.
type ImpactView struct {
	Record    api.LinkedView `json:"record" doc:"the one that was asked about"`
	Direction string         `json:"direction" enum:"breaks,needs"`
	Depth     int            `json:"depth"`
	// Nodes begin with the record itself, or with the assets and services that a ticket is about.
	Nodes   []ImpactNode     `json:"nodes" doc:"where it begins, then what was reached: what breaks or is needed before what only loses something, the nearest first"`
	Edges   []ImpactEdge     `json:"edges" doc:"between the nodes that are given"`
	Total   int              `json:"total" doc:"how many records were reached, beside those where it begins"`
	Kinds   []api.FacetCount `json:"kinds" doc:"the same by their kind"`
	Further bool             `json:"further" doc:"there is more beyond the depth"`
	Cut     bool             `json:"cut" doc:"there is more than one walk takes in"`
	// People use what is given, or called because of it.
	People      []api.Ref `json:"people" doc:"who uses what breaks, or called about it: the first ones"`
	PeopleCount int       `json:"peopleCount"`
}

// ImpactNode is an asset or a service, with what is being done about it.
type ImpactNode struct {
	Record api.LinkedView `json:"record"`
	Class  string         `json:"class,omitempty" doc:"of an asset: the key of its class"`
	Steps  int            `json:"steps" doc:"how far from where it begins"`
	Loose  bool           `json:"loose" doc:"it goes on working, and loses a backup or a connection only"`
	// Work are open tickets, problems and the like about it.
	Work      []api.LinkedView `json:"work" doc:"open tickets, problems, changes and the like about it, at most five: incidents, problems, then the newest"`
	WorkCount int              `json:"workCount"`
}

// ImpactEdge leads from a record to one that hangs on it, or that it needs.
type ImpactEdge struct {
	From   string `json:"from"`
	To     string `json:"to"`
	As     string `json:"as" doc:"what the first is to the second: the key of a meaning"`
	Label  string `json:"label" doc:"completes “the first …”"`
	Loose  bool   `json:"loose"`
	Circle bool   `json:"circle" doc:"it leads back to a record on the way to it"`
}

type impactInput struct {
	api.ByID
	Direction string   `query:"direction" enum:"breaks,needs" default:"breaks" doc:"breaks: what breaks if it fails; needs: what it needs to work"`
	Depth     int      `query:"depth" default:"5" minimum:"1" maximum:"20" doc:"how many steps away"`
	Kind      []string `query:"kind,explode" doc:"only records of these kinds, such as service; the edges are left out then"`
	Limit     int      `query:"limit" default:"500" minimum:"1" maximum:"2000" doc:"how many records are given; all are counted"`
}

func (s routes) registerImpact(router huma.API) {
	api.Handle(router, http.MethodGet, "/records/{id}/impact", "impact", "What breaks if something fails, or what it needs", s.impact)
}

func (s routes) impact(ctx context.Context, in *impactInput) (*api.Body[ImpactView], error) {
	v, state, err := s.LoadRecord(ctx, "api.impact", in.ID)
	if err != nil {
		return nil, err
	}
	from, err := aboutOf(v, state)
	if err != nil {
		return nil, err
	}
	direction := impact.Direction(in.Direction)
	graph := impact.Walk(from, direction, v.Tables.Relations, impact.Limits{Steps: in.Depth, Records: impact.RecordsMax})
	view := ImpactView{
		Record: v.LinkedView(state.ID), Direction: in.Direction, Depth: in.Depth, Nodes: []ImpactNode{}, Edges: []ImpactEdge{}, Kinds: []api.FacetCount{},
		Further: graph.Further, Cut: graph.Cut,
	}
	hit := map[string]bool{}
	counts := map[string]int{}
	given := map[record.ID]bool{}
	for _, node := range graph.Nodes {
		row, here := v.Tables.Row(node.ID)
		if !here {
			continue
		}
		if node.Steps > 0 {
			counts[row.Kind]++
			view.Total++
		}
		if len(view.Nodes) < in.Limit && (len(in.Kind) == 0 || node.Steps > 0 && slices.Contains(in.Kind, row.Kind)) {
			given[node.ID] = true
			work := workOn(v, &row)
			view.Nodes = append(view.Nodes, impactNode(v, node, &row, work))
			for _, one := range append(work, row) {
				addPeople(v, hit, &one)
			}
		}
	}
	for _, kind := range v.Kinds {
		if counts[kind.Name] > 0 {
			view.Kinds = append(view.Kinds, api.FacetCount{Key: kind.Name, Label: kind.Several(), Count: counts[kind.Name]})
		}
	}
	for _, edge := range graph.Edges {
		if given[edge.From] && given[edge.To] && len(in.Kind) == 0 {
			meaning, _ := link.Of(edge.As)
			view.Edges = append(view.Edges, ImpactEdge{
				From: edge.From.String(), To: edge.To.String(), As: edge.As, Label: meaning.Label, Loose: edge.Loose, Circle: edge.Circle,
			})
		}
	}
	view.People, view.PeopleCount = named(v, hit), len(hit)
	return api.Respond(view, nil)
}

// aboutOf gives where a walk from a record begins: at itself if it is an asset, a service or the like, and otherwise at all of these that it names.
func aboutOf(v *api.Services, state *record.State) ([]record.ID, error) {
	if v.Kinds.Has(state.Kind, trait.Related) {
		return []record.ID{state.ID}, nil
	}
	var about []record.ID
	add := func(id record.ID) {
		if row, here := v.Tables.Row(id); here && v.Kinds.Has(row.Kind, trait.Related) && !slices.Contains(about, id) {
			about = append(about, id)
		}
	}
	links, err := v.Desk.Links(state)
	for _, linked := range links {
		add(linked.To)
	}
	if kind, known := v.Kinds.Kind(state.Kind); known {
		for _, field := range kind.Fields {
			if v.Kinds.Has(field.Target, trait.Related) && field.Rule == record.RuleRegister {
				add(state.Shown(field.Name).AsRef())
			}
		}
	}
	return about, err
}

// workShown is how many of the open records about an asset or service its node names.
const workShown = 5

func impactNode(v *api.Services, node impact.Node, row *query.Row, work []query.Row) ImpactNode {
	view := ImpactNode{Record: v.LinkedView(node.ID), Steps: node.Steps, Loose: node.Loose, Work: []api.LinkedView{}}
	if keys := v.Tables.For(row.Kind).Values(row, asset.FieldClass); len(keys) > 0 && keys[0] != query.None {
		view.Class = keys[0]
	}
	view.WorkCount = len(work)
	for _, one := range work[:min(len(work), workShown)] {
		view.Work = append(view.Work, v.LinkedView(one.ID))
	}
	return view
}

// addPeople notes who uses an asset, or who called.
func addPeople(v *api.Services, hit map[string]bool, row *query.Row) {
	for _, field := range []string{asset.FieldUser, trait.FieldCaller} {
		for _, id := range v.Tables.For(row.Kind).Values(row, field) {
			if id != query.None {
				hit[id] = true
			}
		}
	}
}

// peopleShown is how many people are named.
const peopleShown = 12

func named(v *api.Services, people map[string]bool) []api.Ref {
	named := make([]api.Ref, 0, len(people))
	for key := range people {
		if id, err := api.ParseID(key); err == nil {
			named = append(named, *v.Ref(id))
		}
	}
	slices.SortFunc(named, func(a, b api.Ref) int { return cmp.Or(cmp.Compare(a.Title, b.Title), cmp.Compare(a.ID, b.ID)) })
	return named[:min(len(named), peopleShown)]
}

// alarming ranks the kinds that say that something is broken; they come before what is planned.
var alarming = map[string]int{ticket.Incident: 2, problem.Problem: 1}

// workOn gives the open tickets, problems and whatever else is worked on by somebody that name an asset or a service, or that it names.
func workOn(v *api.Services, about *query.Row) []query.Row {
	underWay := []string{string(workflow.Open), string(workflow.Paused)}
	var ids []record.ID
	for _, kind := range v.Kinds {
		if !kind.Has(trait.Staged) || !kind.Has(trait.Linked) {
			continue
		}
		for _, field := range kind.Fields {
			if field.Name != record.FieldLinks && (field.Target != about.Kind || !field.Facet && !field.Filter) {
				continue
			}
			ids = append(ids, v.Tables.For(kind.Name).Having(map[string][]string{
				field.Name: {about.ID.String()}, query.FacetPhase: underWay, query.FacetKind: {kind.Name},
			})...)
		}
	}
	for _, key := range v.Tables.For(about.Kind).Values(about, record.FieldLinks) {
		if id, err := api.ParseID(key); err == nil {
			ids = append(ids, id)
		}
	}
	var work []query.Row
	met := map[record.ID]bool{}
	for _, id := range ids {
		row, here := v.Tables.Row(id)
		if !here || met[id] || !v.Kinds.Has(row.Kind, trait.Staged) || row.Kind == contract.Contract { // one in force is nobody's work
			continue
		}
		met[id] = true
		if phases := v.Tables.For(row.Kind).Values(&row, query.FacetPhase); len(phases) > 0 && slices.Contains(underWay, phases[0]) {
			work = append(work, row)
		}
	}
	slices.SortFunc(work, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(alarming[b.Kind], alarming[a.Kind]), cmp.Compare(b.Created, a.Created))
	})
	return work
}
