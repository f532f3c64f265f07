package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/site"
)

// ImpactAnalysis is the result of checking a business impact analysis against the dependency graph.
type ImpactAnalysis struct {
	Needs          []RecoveryDependency `json:"needs" doc:"all its hard dependencies, nearest first"`
	Contradictions []ObjectiveConflict  `json:"contradictions"`
}

// RecoveryDependency is a required service or asset with its RTO and RPO in minutes.
type RecoveryDependency struct {
	Record site.Ref `json:"record"`
	RTO    int      `json:"rto" doc:"0 if there is none"`
	RPO    *int     `json:"rpo,omitempty"`
}

// ObjectiveConflict is a recovery objective that cannot be met. Times are in minutes.
type ObjectiveConflict struct {
	Kind     string    `json:"kind" enum:"rto,rpo,harm" doc:"rto: a dependency recovers later; rpo: a dependency loses more data; harm: its own RTO exceeds the tolerable downtime"`
	Analysis site.Ref  `json:"analysis"`
	On       *site.Ref `json:"on,omitempty"`
	Wanted   int       `json:"wanted"`
	Promised int       `json:"promised"`
}

// GetImpactAnalysis returns the hard dependencies of a business impact analysis with their RTO and RPO, and the objectives that cannot
// be met.
func GetImpactAnalysis(_ context.Context, r *site.ReadContext, state *record.State) (ImpactAnalysis, error) {
	needs := bia.Dependencies(state, r.Tables.Relations)
	view := ImpactAnalysis{Needs: []RecoveryDependency{}, Contradictions: objectiveConflicts(r, state, needs)}
	for _, id := range needs {
		objective := RecoveryObjectives(r.Cache)[id]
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
func objectiveConflicts(r *site.ReadContext, analysis *record.State, dependencies []record.ID) []ObjectiveConflict {
	views := []ObjectiveConflict{}
	for _, found := range bia.Contradictions(analysis, dependencies, RecoveryObjectives(r.Cache)) {
		views = append(views, ObjectiveConflict{
			Kind: found.Kind, Analysis: *r.Ref(analysis.ID), On: r.Ref(found.Dependency), Wanted: found.Required, Promised: found.Actual,
		})
	}
	return views
}
