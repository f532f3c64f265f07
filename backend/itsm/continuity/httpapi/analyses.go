package httpapi

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/bia"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

// Analysis is what follows from an impact analysis and the impact graph.
type Analysis struct {
	Needs          []Need          `json:"needs" doc:"all that it cannot work without, the nearest first"`
	Contradictions []Contradiction `json:"contradictions"`
}

// Need is a service or an asset with what is promised for it, in minutes.
type Need struct {
	Record api.Ref `json:"record"`
	RTO    int     `json:"rto" doc:"0: nothing"`
	RPO    *int    `json:"rpo,omitempty"`
}

// Contradiction is a promise that cannot hold; times are minutes.
type Contradiction struct {
	Kind     string   `json:"kind" enum:"rto,rpo,harm" doc:"what it needs is back later, or loses more; or its own objective is later than can be borne"`
	Analysis api.Ref  `json:"analysis"`
	On       *api.Ref `json:"on,omitempty"`
	Wanted   int      `json:"wanted"`
	Promised int      `json:"promised"`
}

func (s routes) registerAnalyses(router huma.API) {
	api.Handle(router, http.MethodGet, "/continuity/analyses/{id}", "get-analysis", "What an impact analysis needs, and what contradicts it", api.WithReading(s.Server, analysis))
}

func analysis(ctx context.Context, r *api.Reading, in *api.ByID) (Analysis, error) {
	state, err := r.Find(ctx, bia.Kind, in.ID)
	if err != nil {
		return Analysis{}, err
	}
	needs := bia.Needs(state, r.Tables.Relations)
	view := Analysis{Needs: []Need{}, Contradictions: contradictions(r, state, needs)}
	for _, id := range needs {
		objective := continuityservice.Objectives(r.Shelf)[id]
		view.Needs = append(view.Needs, Need{Record: *r.Ref(id), RTO: objective.RTO, RPO: rpoOf(objective)})
	}
	return view, nil
}

func rpoOf(objective bia.Objective) *int {
	if !objective.HasRPO {
		return nil
	}
	return &objective.RPO
}

func contradictions(r *api.Reading, analysis *record.State, needs []record.ID) []Contradiction {
	views := []Contradiction{}
	for _, found := range bia.Contradictions(analysis, needs, continuityservice.Objectives(r.Shelf)) {
		views = append(views, Contradiction{Kind: found.Kind, Analysis: *r.Ref(analysis.ID), On: r.Ref(found.On), Wanted: found.Wanted, Promised: found.Promised})
	}
	return views
}
