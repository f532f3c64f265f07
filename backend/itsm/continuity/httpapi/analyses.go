package httpapi

import (
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/bia"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

// ImpactAnalysis is the result of checking a business impact analysis against the dependency graph.
type ImpactAnalysis struct {
	Needs          []RecoveryDependency `json:"needs" doc:"all its hard dependencies, nearest first"`
	Contradictions []ObjectiveConflict  `json:"contradictions"`
}

// RecoveryDependency is a required service or asset with its RTO and RPO in minutes.
type RecoveryDependency struct {
	Record api.Ref `json:"record"`
	RTO    int     `json:"rto" doc:"0 if there is none"`
	RPO    *int    `json:"rpo,omitempty"`
}

// ObjectiveConflict is a recovery objective that cannot be met. Times are in minutes.
type ObjectiveConflict struct {
	Kind     string   `json:"kind" enum:"rto,rpo,harm" doc:"rto: a dependency recovers later; rpo: a dependency loses more data; harm: its own RTO exceeds the tolerable downtime"`
	Analysis api.Ref  `json:"analysis"`
	On       *api.Ref `json:"on,omitempty"`
	Wanted   int      `json:"wanted"`
	Promised int      `json:"promised"`
}

// registerAnalyses adds the route to return a business impact analysis with its dependencies and contradictions.
func (s routes) registerAnalyses(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/continuity/analyses/{id}", "get-analysis",
		"Get the dependencies and inconsistencies of a business impact analysis",
		api.WithReadContext(s.Server, getImpactAnalysis),
	)
}

// getImpactAnalysis returns the hard dependencies of a business impact analysis with their RTO and RPO, and the objectives that cannot
// be met.
func getImpactAnalysis(ctx context.Context, r *api.ReadContext, in *api.ByID) (ImpactAnalysis, error) {
	state, err := r.Find(ctx, bia.Kind, in.ID)
	if err != nil {
		return ImpactAnalysis{}, err
	}
	needs := bia.Dependencies(state, r.Tables.Relations)
	view := ImpactAnalysis{Needs: []RecoveryDependency{}, Contradictions: objectiveConflicts(r, state, needs)}
	for _, id := range needs {
		objective := continuityservice.RecoveryObjectives(r.Cache)[id]
		view.Needs = append(view.Needs, RecoveryDependency{Record: *r.Ref(id), RTO: objective.RTO, RPO: rpoOf(objective)})
	}
	return view, nil
}

// rpoOf returns an objective's RPO in minutes, or nil if it has none.
func rpoOf(objective bia.Objective) *int {
	if !objective.HasRPO {
		return nil
	}
	return &objective.RPO
}

// objectiveConflicts returns the recovery objectives of an analysis that its dependencies or its own tolerable downtime contradict.
func objectiveConflicts(r *api.ReadContext, analysis *record.State, dependencies []record.ID) []ObjectiveConflict {
	views := []ObjectiveConflict{}
	for _, found := range bia.Contradictions(analysis, dependencies, continuityservice.RecoveryObjectives(r.Cache)) {
		views = append(views, ObjectiveConflict{
			Kind: found.Kind, Analysis: *r.Ref(analysis.ID), On: r.Ref(found.Dependency), Wanted: found.Required, Promised: found.Actual,
		})
	}
	return views
}
